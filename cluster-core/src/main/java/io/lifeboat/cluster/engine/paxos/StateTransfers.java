package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Moves whole states between a node and its peers: when a learner needs decrees that were
 * forgotten, and for a repair. A transfer may take any time, and fails when no part comes. Runs on
 * the node's thread, except where noted.
 */
final class StateTransfers {
  static final int STALL_SECONDS = 10;

  /** No node has a decree for slot 0, so it offers its state. */
  private static final PaxosMessage PROBE = new PaxosMessage.Fetch(-1);

  private final PaxosNode node;
  private final Host host;
  private final int stallHeartbeats;
  private final StateDonor donor;
  private final Random ids;
  private final AtomicLong progress = new AtomicLong();
  private volatile boolean isWithheld;
  private @Nullable StateDownload download;

  /** Not null if the download is for a repair. */
  private @Nullable CompletableFuture<Void> repair;

  /** What transfers need of the node's process. */
  interface Host {
    void send(NodeId to, PaxosMessage message);

    void send(NodeId to, TransferMessage message);

    /** Encodes the present state on another thread, and completes on the node's. */
    CompletableFuture<StateDonor.Encoded> captureState();

    /**
     * Takes a state that has arrived.
     *
     * @param repair if not null, the state replaces the replica's even if it is not newer
     */
    void onStateReceived(
        NodeId from, PaxosMessage.State state, @Nullable CompletableFuture<Void> repair);
  }

  StateTransfers(PaxosNode node, Host host, int heartbeatMs, Random ids) {
    this.ids = ids;
    this.node = node;
    this.host = host;
    this.stallHeartbeats =
        Math.max(2 * OpenRequest.PATIENCE_HEARTBEATS, STALL_SECONDS * 1_000 / heartbeatMs);
    this.donor = new StateDonor(host::captureState, this::sendUnlessWithheld, 3 * stallHeartbeats);
  }

  /** Callable from any thread. */
  void setWithheld(boolean withheld) {
    isWithheld = withheld;
  }

  boolean isWithheld() {
    return isWithheld;
  }

  /** Changes with each part that arrives. Callable from any thread. */
  long progress() {
    return progress.get();
  }

  boolean isRepairing() {
    return repair != null;
  }

  void offerTo(NodeId learner) {
    sendUnlessWithheld(learner, new TransferMessage.Offer(node.memory().trimmedSlot()));
  }

  private void sendUnlessWithheld(NodeId to, TransferMessage message) {
    if (!isWithheld) {
      host.send(to, message);
    }
  }

  /** Fetches the state of this node for a repair, in place of any other transfer. */
  void copyFrom(NodeId source, CompletableFuture<Void> done) {
    startDownload(source);
    repair = done;
  }

  private void startDownload(NodeId source) {
    if (download != null) {
      download.end();
    }
    download = new StateDownload(source, ids.nextLong(), message -> host.send(source, message));
  }

  void receive(NodeId from, TransferMessage message) {
    switch (message) {
      case TransferMessage.Offer offer -> onOffer(from, offer);
      case TransferMessage.Part part -> onPart(from, part);
      case TransferMessage.Done done -> donor.onDone(from, done);
      case TransferMessage.Request request -> {
        if (!isWithheld) {
          donor.onRequest(from, request);
        }
      }
    }
  }

  private void onOffer(NodeId from, TransferMessage.Offer offer) {
    StateDownload open = download;
    if (open != null && open.donor().equals(from)) {
      open.onDonorHeard();
    } else if (repair == null
        && node.decidedSlot() < offer.trimmedSlot()
        && (open == null || isReplaceable(open, from))) {
      startDownload(from);
    }
  }

  /** A silent donor may only be slow, unless another node has become the leader. */
  private boolean isReplaceable(StateDownload open, NodeId offering) {
    return offering.equals(node.leader())
        && open.stalledHeartbeats() > OpenRequest.PATIENCE_HEARTBEATS;
  }

  private void onPart(NodeId from, TransferMessage.Part part) {
    StateDownload open = download;
    if (open == null || !open.donor().equals(from)) {
      return;
    }
    int before = open.receivedBytes();
    PaxosMessage.State state = open.onPart(part);
    if (open.receivedBytes() != before) {
      progress.incrementAndGet();
    }
    if (state != null) {
      CompletableFuture<Void> done = repair;
      download = null;
      repair = null;
      host.onStateReceived(from, state, done);
    }
  }

  /** Call this once for each heartbeat interval. */
  void tick() {
    if (isWithheld) {
      donor.abandonAll();
    }
    donor.tick();
    StateDownload open = download;
    if (open == null) {
      return;
    }
    if (open.stalledHeartbeats() >= stallHeartbeats) {
      giveUp(Explanation.COPY_STALLED.of(open.donor(), STALL_SECONDS));
    } else {
      open.tick();
      // A donor that does not lead sends nothing by itself, so a lost part would go unnoticed.
      host.send(open.donor(), PROBE);
    }
  }

  /** Ends the download. The repair that it was for has changed nothing. */
  private void giveUp(Phrase reason) {
    if (download != null) {
      download.end();
    }
    if (repair != null) {
      repair.completeExceptionally(new RefusedByNodeException(reason));
    }
    download = null;
    repair = null;
  }
}
