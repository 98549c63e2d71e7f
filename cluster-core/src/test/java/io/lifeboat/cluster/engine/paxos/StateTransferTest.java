package io.lifeboat.cluster.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A donor and a download, joined by a link that keeps its order unless a test says otherwise. */
class StateTransferTest {
  private static final NodeId DONOR = NodeId.of(1);
  private static final NodeId RECEIVER = NodeId.of(2);
  private static final int PARTS = 12;

  private final Deque<TransferMessage> link = new ArrayDeque<>();
  private final List<Bytes> captured = new ArrayList<>();
  private StateDonor donor = startDonor();
  private final StateDownload download = new StateDownload(DONOR, 7, link::add);
  private PaxosMessage.@Nullable State received;
  private int partsDelivered;

  /** Each capture has the same slot and size, but another content. */
  private StateDonor startDonor() {
    return new StateDonor(
        () -> {
          byte[] content = new byte[PARTS * StateDonor.PART_BYTES - 5];
          new Random(captured.size()).nextBytes(content);
          captured.add(Bytes.of(content));
          return CompletableFuture.completedFuture(StateDonor.Encoded.of(40, captured.getLast()));
        },
        (_, part) -> link.add(part),
        300);
  }

  private void deliver(TransferMessage sent) {
    switch (PaxosCodec.readTransferMessage(PaxosCodec.write(sent))) {
      case TransferMessage.Request request -> donor.onRequest(RECEIVER, request);
      case TransferMessage.Done done -> donor.onDone(RECEIVER, done);
      case TransferMessage.Offer _ -> download.onDonorHeard();
      case TransferMessage.Part part -> {
        partsDelivered++;
        received = download.onPart(part);
      }
    }
  }

  @Test
  void slowLinkCarriesEachPartOnce() {
    while (received == null) {
      TransferMessage next = link.remove();
      // A part takes twenty heartbeats, and the answers to the probes wait behind it.
      for (int i = 0; next instanceof TransferMessage.Part && i < 20; i++) {
        download.tick();
        link.add(new TransferMessage.Offer(1));
      }
      deliver(next);
    }

    assertThat(received.content()).isEqualTo(captured.getFirst());
    assertThat(partsDelivered).isEqualTo(PARTS);
  }

  @Property(tries = 60)
  void survivesLossRepetitionReorderingAndRestartOfDonor(@ForAll long seed) {
    new StateTransferTest().transferWithFaults(new Random(seed));
  }

  private void transferWithFaults(Random random) {
    int restartAt = random.nextInt(60);
    for (int step = 0; received == null && step < 5_000; step++) {
      donor = step == restartAt ? startDonor() : donor;
      download.tick();
      download.onDonorHeard();
      TransferMessage next = random.nextInt(5) == 0 ? link.pollLast() : link.poll();
      if (next != null && random.nextInt(4) > 0) {
        deliver(next);
      }
      if (next != null && random.nextInt(6) == 0) {
        link.add(next);
      }
    }

    assertThat(Objects.requireNonNull(received).content()).isIn(captured);
  }
}
