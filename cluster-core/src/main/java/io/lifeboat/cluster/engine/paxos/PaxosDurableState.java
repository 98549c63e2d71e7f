package io.lifeboat.cluster.engine.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node's durable state. It changes only through records, so recovery after a crash restores it
 * exactly.
 */
final class PaxosDurableState {
  private Ballot promised = Ballot.NONE;
  private final NavigableMap<Long, Vote> votes = new TreeMap<>();
  private final NavigableMap<Long, Decree> known = new TreeMap<>();
  private long knownBytes;
  private long decidedSlot;
  private DiskRecord.@Nullable Checkpoint checkpoint;
  private DiskRecord.@Nullable Wiped wiped;
  private long incarnation;

  /**
   * Applies the next record.
   *
   * @throws IllegalStateException when it does not follow from those before it
   */
  void add(DiskRecord next) {
    switch (next) {
      case DiskRecord.Promised(Ballot ballot) -> promised = Ballot.max(promised, ballot);
      case DiskRecord.Voted(long slot, Ballot ballot, Decree decree) -> {
        promised = Ballot.max(promised, ballot);
        votes.put(slot, new Vote(ballot, decree));
      }
      case DiskRecord.Learned(long slot, Decree decree) -> remember(slot, decree);
      case DiskRecord.DecidedUpTo(long slot) -> decideUpTo(slot);
      case DiskRecord.Checkpoint taken -> {
        checkpoint = taken;
        decidedSlot = taken.slot();
        trimDecrees(0, 0);
        votes.headMap(decidedSlot, true).clear();
      }
      case DiskRecord.Wiped loss -> {
        wiped = loss;
        incarnation = loss.incarnation();
      }
      case DiskRecord.Rejoined(long as) -> {
        wiped = null;
        incarnation = as;
      }
    }
  }

  private void decideUpTo(long last) {
    for (long slot = decidedSlot + 1; slot <= last; slot++) {
      Vote vote = votes.remove(slot);
      if (!known.containsKey(slot)) {
        if (vote == null) {
          throw new IllegalStateException("the decree of slot " + slot + " is missing");
        }
        remember(slot, vote.decree());
      }
      decidedSlot = slot;
    }
  }

  /** The loss that the node has not made up for yet; null if it may vote. */
  DiskRecord.@Nullable Wiped pendingWipe() {
    return wiped;
  }

  /** Identifies the node's life since its last wipe; 0 if it was never wiped. */
  long incarnation() {
    return incarnation;
  }

  /** The promised ballot. No lower ballot may be accepted. */
  Ballot promisedBallot() {
    return promised;
  }

  /** The votes for slots that are not decided as far as this node knows. */
  NavigableMap<Long, Vote> votes() {
    return votes;
  }

  /** All slots up to this one are decided, and their decrees known. */
  long decidedSlot() {
    return decidedSlot;
  }

  /** The decided decree of a slot; null if it is unknown or was discarded. */
  @Nullable Decree decree(long slot) {
    return known.get(slot);
  }

  /**
   * The recovered checkpoint that the known decrees follow, or null if they start at the first
   * slot.
   */
  DiskRecord.@Nullable Checkpoint takeCheckpoint() {
    DiskRecord.Checkpoint taken = checkpoint;
    checkpoint = null;
    return taken;
  }

  /** The first slot from this one on whose decree, or else vote, has this argument; or 0. */
  long findCommand(Bytes argument, long fromSlot) {
    NavigableMap<Long, Decree> decrees = new TreeMap<>(known.tailMap(fromSlot, true));
    votes.tailMap(fromSlot, true).forEach((slot, vote) -> decrees.putIfAbsent(slot, vote.decree()));
    return decrees.entrySet().stream()
        .filter(each -> each.getValue().argument().equals(argument))
        .mapToLong(Map.Entry::getKey)
        .findFirst()
        .orElse(0);
  }

  /** Forgets decrees that only nodes far behind could ask for. */
  void trimDecrees(int keptDecrees, long keptBytes) {
    while (!known.isEmpty()
        && known.firstKey() <= decidedSlot
        && (known.firstKey() <= decidedSlot - keptDecrees || knownBytes > keptBytes)) {
      knownBytes -= known.pollFirstEntry().getValue().size();
    }
  }

  /** The last slot whose decree was forgotten; 0 if there is none. */
  long trimmedSlot() {
    return known.isEmpty() ? decidedSlot : Math.min(decidedSlot, known.firstKey() - 1);
  }

  private void remember(long slot, Decree decree) {
    Decree before = known.put(slot, decree);
    knownBytes += decree.size() - (before == null ? 0 : before.size());
  }

  /**
   * A compact set of records for the same state.
   *
   * @param state the state after the slot {@link #decidedSlot}
   */
  List<DiskRecord> toCompactedRecords(Bytes state) {
    List<DiskRecord> records = new ArrayList<>();
    if (wiped != null) {
      records.add(wiped);
    } else if (incarnation != 0) {
      records.add(new DiskRecord.Rejoined(incarnation));
    }
    records.add(new DiskRecord.Promised(promised));
    records.add(new DiskRecord.Checkpoint(decidedSlot, state));
    votes.forEach(
        (slot, vote) -> records.add(new DiskRecord.Voted(slot, vote.ballot(), vote.decree())));
    known
        .tailMap(decidedSlot, false)
        .forEach((slot, decree) -> records.add(new DiskRecord.Learned(slot, decree)));
    return records;
  }
}
