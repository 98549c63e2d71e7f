package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.model.NodeId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a node's state to the nodes that ask for it. Runs on the node's thread. */
final class StateDonor {
  static final int PART_BYTES = 32 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger(StateDonor.class);

  private final Supplier<CompletableFuture<Encoded>> capture;
  private final BiConsumer<NodeId, TransferMessage> network;
  private final int idleHeartbeats;
  private final Map<NodeId, Transfer> transfers = new HashMap<>();

  /** A state that can be sent. */
  record Encoded(TransferMessage.Image image, Bytes content) {
    static Encoded of(long slot, Bytes content) {
      return new Encoded(TransferMessage.Image.of(slot, content.array()), content);
    }
  }

  private static final class Transfer {
    final long id;
    @Nullable Encoded state;
    int offset;
    int idle;

    Transfer(long id) {
      this.id = id;
    }
  }

  /**
   * @param capture encodes the present state; completes on the node's thread
   * @param idleHeartbeats how long a state is kept for a receiver that has stopped asking
   */
  StateDonor(
      Supplier<CompletableFuture<Encoded>> capture,
      BiConsumer<NodeId, TransferMessage> network,
      int idleHeartbeats) {
    this.capture = capture;
    this.network = network;
    this.idleHeartbeats = idleHeartbeats;
  }

  void onRequest(NodeId from, TransferMessage.Request request) {
    Transfer transfer = transfers.get(from);
    if (transfer == null || transfer.id != request.transfer()) {
      start(from, request.transfer());
    } else {
      transfer.offset = request.offset();
      transfer.idle = 0;
      sendPart(from, transfer);
    }
  }

  private void start(NodeId to, long id) {
    Transfer transfer = new Transfer(id);
    transfers.put(to, transfer);
    var _ =
        capture
            .get()
            .whenComplete((state, error) -> {
              if (error != null) {
                LOG.warn("{} does not get the state: {}", to, Futures.unwrap(error).toString());
              } else if (transfer.equals(transfers.get(to))) {
                transfer.state = state;
                sendPart(to, transfer);
              }
            });
  }

  private void sendPart(NodeId to, Transfer transfer) {
    Encoded state = transfer.state;
    if (state != null) {
      // An offset past the end belongs to a larger state that was captured earlier.
      int from = transfer.offset < state.image.size() ? transfer.offset : 0;
      byte[] part =
          Arrays.copyOfRange(
              state.content.array(), from, Math.min(state.image.size(), from + PART_BYTES));
      network.accept(to, new TransferMessage.Part(transfer.id, state.image, from, Bytes.of(part)));
    }
  }

  void onDone(NodeId from, TransferMessage.Done done) {
    transfers.computeIfPresent(from, (_, open) -> open.id == done.transfer() ? null : open);
  }

  /** Call this once for each heartbeat interval. */
  void tick() {
    transfers.values().removeIf(transfer -> ++transfer.idle > idleHeartbeats);
  }

  void abandonAll() {
    transfers.clear();
  }
}
