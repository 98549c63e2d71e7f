package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Describes the slots of one node as facts. Runs on the node's thread. */
final class SlotFacts {
  /**
   * Digests cover blocks of slots that start at 1, 17, 33 …, so that those of all nodes can be
   * compared.
   */
  private static final int BLOCK = 16;

  private static final int DECIDED_SHOWN = 32;
  private static final int SHOWN_BEFORE_TAKEOVER = 4;

  private final NodeId self;
  private final CRC32C digest = new CRC32C();
  private long blockFrom;
  private long nextSlot;

  SlotFacts(NodeId self) {
    this.self = self;
  }

  /** Adds the next decided slot, and returns the block that it completes, or null. */
  Fact.@Nullable LogBlock addDecided(Effects.Slot slot) {
    long number = slot.number();
    if (number % BLOCK == 1) {
      digest.reset();
      blockFrom = number;
    } else if (number != nextSlot) {
      return null; // a checkpoint replaced the start of this block
    }
    nextSlot = number + 1;
    digest.update(PaxosCodec.write(slot.decree()));
    return number % BLOCK == 0
        ? new Fact.LogBlock(
            self, blockFrom, number, 0, HexFormat.of().toHexDigits(digest.getValue()))
        : null;
  }

  /** The last decided slots and the open ones. */
  Fact.Slots describeLogTail(PaxosNode node) {
    long first = Math.max(1, node.decidedSlot() - DECIDED_SHOWN + 1);
    return new Fact.Slots(
        SlotRow.of(self, first, node.lastSlot(), slot -> state(node.memory(), slot)));
  }

  private static SlotState state(PaxosDurableState durableState, long slot) {
    Decree decree = durableState.decree(slot);
    if (decree != null) {
      return decree.isNoOp() ? SlotState.NO_OP : SlotState.DECIDED;
    }
    return state(durableState.decidedSlot(), durableState.votes(), slot);
  }

  private static SlotState state(long decided, Map<Long, Vote> votes, long slot) {
    if (slot <= decided) {
      return SlotState.DECIDED;
    }
    return votes.containsKey(slot) ? SlotState.ACCEPTED : SlotState.HOLE;
  }

  Fact.SlotsTakenOver describeTakeover(PhaseOneResult won) {
    long first = Math.max(1, won.decided() - SHOWN_BEFORE_TAKEOVER + 1);
    long last = won.decided() + won.proposals().size();
    List<SlotRow> promises = new ArrayList<>();
    // Acceptors do not report slots that the proposer knows to be decided.
    won.promises()
        .forEach((node, promise) ->
            promises.add(
                SlotRow.of(
                    node,
                    first,
                    last,
                    slot ->
                        state(Math.max(won.known(), promise.decided()), promise.votes(), slot))));
    long filled = won.proposals().values().stream().filter(Decree::isNoOp).count();
    return new Fact.SlotsTakenOver(
        self,
        won.ballot().number(),
        won.decided() - won.known(),
        won.proposals().size() - filled,
        filled,
        promises,
        SlotRow.of(self, first, last, slot -> proposalState(won.proposals().get(slot))));
  }

  private static SlotState proposalState(@Nullable Decree decree) {
    if (decree == null) {
      return SlotState.DECIDED;
    }
    return decree.isNoOp() ? SlotState.NO_OP : SlotState.ACCEPTED;
  }
}
