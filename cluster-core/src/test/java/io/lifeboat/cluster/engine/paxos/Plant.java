package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Mistakes that are easily made in an implementation of Paxos, each of which must be found. */
enum Plant {
  NONE,
  /** A restarted acceptor breaks its promise. */
  CRASH_FORGETS_PROMISE,
  /** A restarted acceptor has forgotten for what it voted. */
  CRASH_FORGETS_VOTES,
  /** A node comes back under its name with an empty disk. */
  CRASH_WIPES_DISK,
  /** Answers are sent before what they promise is on disk. */
  MESSAGES_LEAVE_FIRST,
  /** A restarted proposer uses its ballot for something else. */
  CRASH_FORGETS_OWN_BALLOT,
  /** The new leader proposes any decree that was accepted, not that of the highest ballot. */
  ANY_ACCEPTED_DECREE,
  /** The new leader goes by what it knew when it asked for promises. */
  OLD_KNOWLEDGE,
  /** An acceptor that missed phase 1 still accepts lower ballots after its vote. */
  VOTE_IS_NO_PROMISE,
  /** The new leader leaves holes as they are. */
  HOLES_STAY,
  /** The leader answers reads from its state without asking whether it leads. */
  READS_UNCONFIRMED,
  /** A client's command that is sent again counts as another one. */
  RETRIES_COUNT_TWICE,
  /** A leader announces all that it has learned, even what a higher ballot has decided. */
  ANNOUNCES_FETCHED_SLOTS,
  /** A rebuilt node copies the file of one other node, with its promise and votes, and votes. */
  REBUILD_COPIES_ONE_NODE,
  /** A rebuilt node asks a majority, but not every running member. */
  REBUILD_ASKS_ONLY_A_MAJORITY;

  /** Where to start looking: the mistakes that few schedules find would take seconds else. */
  long firstSeed() {
    return this == OLD_KNOWLEDGE ? 4_500 : 1;
  }

  boolean readsUnconfirmed() {
    return this == READS_UNCONFIRMED;
  }

  boolean renumbersRetries() {
    return this == RETRIES_COUNT_TWICE;
  }

  /** What is on the disk of a node that is rebuilt. */
  List<DiskRecord> afterWipe(
      long incarnation, List<NodeId> stopped, List<NodeId> members, List<DiskRecord> donor) {
    return switch (this) {
      case REBUILD_COPIES_ONE_NODE -> donor;
      case REBUILD_ASKS_ONLY_A_MAJORITY -> List.of(new DiskRecord.Wiped(incarnation, members));
      default -> List.of(new DiskRecord.Wiped(incarnation, stopped));
    };
  }

  /** What a node sends in place of this message. */
  PaxosMessage sent(PaxosMessage message, PaxosNode sender) {
    if (this != ANNOUNCES_FETCHED_SLOTS || sender.role() != Role.LEADER) {
      return message;
    }
    return switch (message) {
      case PaxosMessage.Heartbeat(Ballot ballot, long number, long _)
          when ballot.equals(sender.ballot()) ->
          new PaxosMessage.Heartbeat(ballot, number, sender.decidedSlot());
      case PaxosMessage.Accept(Ballot ballot, long slot, Decree decree, long _)
          when ballot.equals(sender.ballot()) ->
          new PaxosMessage.Accept(ballot, slot, decree, sender.decidedSlot());
      default -> message;
    };
  }

  /** What is on a node's disk when it comes back. */
  List<DiskRecord> afterCrash(NodeId node, List<DiskRecord> disk) {
    return switch (this) {
      case CRASH_WIPES_DISK -> new ArrayList<>();
      case CRASH_FORGETS_PROMISE ->
          new ArrayList<>(
              disk.stream().filter(each -> !(each instanceof DiskRecord.Promised)).toList());
      case CRASH_FORGETS_OWN_BALLOT ->
          replaceOpen(disk, ballot -> ballot.number() > 0 && ballot.proposer().equals(node), false);
      case CRASH_FORGETS_VOTES -> replaceOpen(disk, ballot -> true, true);
      default -> disk;
    };
  }

  /** Forgets some of the votes for slots that are not decided, and perhaps their ballots too. */
  private static List<DiskRecord> replaceOpen(
      List<DiskRecord> disk, Predicate<Ballot> forgotten, boolean keepPromises) {
    long decided = DiskRecords.replay(disk).decidedSlot();
    List<DiskRecord> kept = new ArrayList<>();
    for (DiskRecord each : disk) {
      switch (each) {
        case DiskRecord.Voted(long slot, Ballot ballot, Decree decree)
            when slot > decided && forgotten.test(ballot) -> {
          if (keepPromises) {
            kept.add(new DiskRecord.Promised(ballot));
          }
        }
        case DiskRecord.Promised(Ballot ballot) when !keepPromises && forgotten.test(ballot) -> {
          // Forgotten too.
        }
        default -> kept.add(each);
      }
    }
    return kept;
  }

  PaxosNode.AcceptorFactory acceptors() {
    return this == VOTE_IS_NO_PROMISE ? ForgetfulAcceptor::new : Acceptor::new;
  }

  Supplier<Takeover> takeovers() {
    return switch (this) {
      case ANY_ACCEPTED_DECREE -> CarelessTakeover::new;
      case OLD_KNOWLEDGE -> OutdatedTakeover::new;
      case HOLES_STAY -> HollowTakeover::new;
      default -> Takeover::new;
    };
  }

  private static final class CarelessTakeover extends Takeover {
    @Override
    Vote selectVote(Vote one, Vote other) {
      return one;
    }
  }

  private static final class OutdatedTakeover extends Takeover {
    @Override
    long decidedSlot(long own) {
      return super.decidedSlot(0);
    }
  }

  private static final class HollowTakeover extends Takeover {
    @Override
    void fillWithNoOp(long hole, NavigableMap<Long, Decree> proposals) {
      // The hole stays.
    }
  }

  /** Counts only what it said in phase 1. */
  private static final class ForgetfulAcceptor extends Acceptor {
    private final PaxosDurableState durableState;
    private final Outbox outbox;
    private Ballot promised;

    ForgetfulAcceptor(PaxosDurableState durableState, Outbox outbox) {
      super(durableState, outbox);
      this.durableState = durableState;
      this.outbox = outbox;
      this.promised = durableState.promisedBallot();
    }

    @Override
    Ballot promisedBallot() {
      return promised;
    }

    @Override
    boolean promise(Ballot ballot) {
      if (ballot.isBelow(promised)) {
        return false;
      }
      promised = ballot;
      outbox.write(new DiskRecord.Promised(ballot));
      return true;
    }

    @Override
    boolean accept(Ballot ballot, long slot, Decree decree) {
      if (ballot.isBelow(promised)) {
        return false;
      }
      if (slot > durableState.decidedSlot()) {
        outbox.write(new DiskRecord.Voted(slot, ballot, decree));
      }
      return true;
    }
  }
}
