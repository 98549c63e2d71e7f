package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Collects the pending effects of a node's components. */
final class Outbox {
  private final NodeId self;
  private final List<NodeId> members;
  private final PaxosDurableState durableState;
  private List<DiskRecord> records = new ArrayList<>();
  private List<Effects.Envelope> messages = new ArrayList<>();
  private List<NodeId> needState = new ArrayList<>();
  private List<Long> confirmedReads = new ArrayList<>();
  private List<Long> refusedReads = new ArrayList<>();
  private long handedOut;

  Outbox(NodeId self, List<NodeId> members, PaxosDurableState durableState) {
    this.self = self;
    this.members = members;
    this.durableState = durableState;
  }

  void write(DiskRecord next) {
    durableState.add(next);
    if (next instanceof DiskRecord.DecidedUpTo
        && !records.isEmpty()
        && records.getLast() instanceof DiskRecord.DecidedUpTo) {
      records.removeLast();
    }
    records.add(next);
  }

  void send(NodeId to, PaxosMessage message) {
    messages.add(new Effects.Envelope(to, message));
  }

  void broadcast(PaxosMessage message) {
    for (NodeId member : members) {
      if (!member.equals(self)) {
        send(member, message);
      }
    }
  }

  void sendState(NodeId to) {
    if (!needState.contains(to)) {
      needState.add(to);
    }
  }

  void confirmRead(long read) {
    confirmedReads.add(read);
  }

  void refuseRead(long read) {
    refusedReads.add(read);
  }

  /** Returns the effects collected since the last call. */
  Effects drain() {
    DiskRecord.Checkpoint state = durableState.takeCheckpoint();
    if (state != null) {
      handedOut = state.slot();
    }
    List<Effects.Slot> decrees = new ArrayList<>();
    while (handedOut < durableState.decidedSlot()) {
      handedOut++;
      Decree decree = durableState.decree(handedOut);
      if (decree == null) {
        throw new IllegalStateException("the decree of slot " + handedOut + " was forgotten");
      }
      decrees.add(new Effects.Slot(handedOut, decree));
    }
    Effects step =
        new Effects(records, messages, state, decrees, needState, confirmedReads, refusedReads);
    records = new ArrayList<>();
    messages = new ArrayList<>();
    needState = new ArrayList<>();
    confirmedReads = new ArrayList<>();
    refusedReads = new ArrayList<>();
    return step;
  }
}
