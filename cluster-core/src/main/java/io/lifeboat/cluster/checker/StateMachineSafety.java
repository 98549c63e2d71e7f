package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;

/**
 * Checks State Machine Safety (Raft Figure 3): no two servers apply different entries for the same
 * index. The digests of replicas at equal indices are compared, whenever they were reported, the
 * committed entries in the journals, and the terms of the entries that each node has applied. The
 * last {@value #INDICES} indices are kept; replicas that are further apart are not compared. Memory
 * that was changed on purpose is no violation ({@link ChangedMemory}). Immutable.
 *
 * @param seesFaults if faults are hidden, any digest may be of changed memory, so only logs prove a
 *     violation
 * @param servesFromFiles whether replicas serve from their files, so that damage there changes
 *     their state
 */
record StateMachineSafety(
    BoundedIndexMap<DigestReport> digests,
    BlockReports blocks,
    AppliedTerms terms,
    SafetyFinding finding,
    ChangedMemory memory,
    boolean seesFaults,
    boolean servesFromFiles) {
  static final int INDICES = 8_192;

  private record DigestReport(NodeId node, String digest, long sequence) {}

  static StateMachineSafety start(boolean seesFaults, boolean servesFromFiles) {
    return new StateMachineSafety(
        BoundedIndexMap.ofCapacity(INDICES),
        BlockReports.none(),
        AppliedTerms.none(),
        SafetyFinding.none(SafetyProperty.STATE_MACHINE_SAFETY),
        ChangedMemory.NONE,
        seesFaults,
        servesFromFiles);
  }

  StateMachineSafety next(FactRecord record) {
    return switch (record.fact()) {
      case Fact.ReplicaDigest f -> memory.contains(f.node()) ? this : onDigest(f, record);
      case Fact.LogBlock f -> onLogBlock(f, record);
      case Fact.NodeStarted f -> with(terms.withRestart(f.node()));
      case Fact.NodeLevels f -> with(terms.withAppliedIndex(f.node(), f.appliedIndex()));
      case Fact.LogShape f -> onLogShape(f, record);
      case Fact.QuorumRecovered _, Fact.HistoryRestarted _ ->
          with(
              BoundedIndexMap.ofCapacity(INDICES),
              BlockReports.none(),
              AppliedTerms.none(),
              finding);
      case Fact.FactsDropped f -> with(digests, blocks, terms, finding.withMissing(f.count()));
      case Fact.FaultChanged f when servesFromFiles && f.fault() == FaultKind.FILES ->
          with(memory.onFault(f));
      default -> with(memory.next(record.fact()));
    };
  }

  private StateMachineSafety with(
      BoundedIndexMap<DigestReport> digests,
      BlockReports blocks,
      AppliedTerms terms,
      SafetyFinding finding) {
    return new StateMachineSafety(
        digests, blocks, terms, finding, memory, seesFaults, servesFromFiles);
  }

  private StateMachineSafety with(ChangedMemory next) {
    return next.equals(memory)
        ? this
        : new StateMachineSafety(
            digests, blocks, terms, finding, next, seesFaults, servesFromFiles);
  }

  private StateMachineSafety with(AppliedTerms next) {
    return with(digests, blocks, next, finding);
  }

  private StateMachineSafety onLogShape(Fact.LogShape shape, FactRecord record) {
    Contradiction conflict = terms.findConflict(shape, record.sequence());
    return conflict == null
        ? with(terms.plus(shape, record.sequence()))
        : withViolation(record, conflict);
  }

  private StateMachineSafety onDigest(Fact.ReplicaDigest f, FactRecord record) {
    DigestReport first = digests.get(f.index());
    if (first == null) {
      DigestReport report = new DigestReport(f.node(), f.digest(), record.sequence());
      return with(digests.with(f.index(), report), blocks, terms, finding);
    }
    if (!first.digest.equals(f.digest())) {
      if (!seesFaults) {
        return this;
      }
      return withViolation(
          record,
          new Contradiction.DifferentStates(
              first.node,
              f.node(),
              f.index(),
              first.digest,
              f.digest(),
              List.of(first.sequence, record.sequence())));
    }
    return first.node.equals(f.node())
        ? this
        : with(digests, blocks, terms, finding.withConfirmedRange(f.index(), f.index()));
  }

  private StateMachineSafety onLogBlock(Fact.LogBlock block, FactRecord record) {
    BlockReports.Report first = blocks.firstReport(block);
    if (first == null) {
      return with(digests, blocks.plus(block, record.sequence()), terms, finding);
    }
    if (first.block().digest().equals(block.digest())) {
      return first.block().node().equals(block.node())
          ? this
          : with(
              digests, blocks, terms, finding.withConfirmedRange(block.toIndex(), block.toIndex()));
    }
    return withViolation(
        record,
        new Contradiction.DifferentEntries(
            first.block().node(),
            block.node(),
            block.fromIndex(),
            block.toIndex(),
            List.of(first.sequence(), record.sequence())));
  }

  private StateMachineSafety withViolation(FactRecord record, Contradiction what) {
    return with(digests, blocks, terms, finding.withViolation(what, record.atMicros()));
  }
}
