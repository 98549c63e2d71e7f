package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeMap;
import java.util.List;

/**
 * Checks Log Matching (Raft Figure 3): if two logs contain an entry with the same index and term,
 * they are identical in all entries up to it. This also holds for logs at different moments,
 * because the entry was created once, by one leader, after one prefix. So the last report of every
 * node is kept over restarts, and each new report is compared with all of them. Terms are compared
 * in the reports, contents by the digests of committed blocks. Immutable.
 */
record LogMatching(NodeMap<LogTerms> shapes, BlockReports blocks, SafetyFinding finding) {
  /** Paxos reports blocks of decrees without terms, so the same comparison checks its property. */
  static LogMatching start(SafetyProperty property) {
    return new LogMatching(NodeMap.empty(), BlockReports.none(), SafetyFinding.none(property));
  }

  LogMatching next(FactRecord record) {
    return switch (record.fact()) {
      case Fact.LogShape f -> onLogShape(new LogTerms(f, record.sequence()), record);
      case Fact.LogBlock f -> onLogBlock(f, record);
      case Fact.QuorumRecovered _ -> new LogMatching(shapes, BlockReports.none(), finding);
      case Fact.FactsDropped f -> new LogMatching(shapes, blocks, finding.withMissing(f.count()));
      default -> this;
    };
  }

  private LogMatching onLogShape(LogTerms terms, FactRecord record) {
    SafetyFinding found = finding;
    for (LogTerms other : shapes.values()) {
      LogTerms.Comparison comparison = other.compare(terms);
      if (comparison == null) {
        continue;
      }
      Long differ = comparison.differ();
      if (differ != null) {
        found =
            found.withViolation(
                new Contradiction.DifferentPrefixes(
                    other.node(),
                    terms.node(),
                    comparison.agree(),
                    terms.termAt(comparison.agree()),
                    differ,
                    other.termAt(differ),
                    terms.termAt(differ),
                    List.of(other.sequence(), record.sequence())),
                record.atMicros());
      } else if (!other.node().equals(terms.node())) {
        found = found.withConfirmedRange(comparison.agree(), comparison.agree());
      }
    }
    return new LogMatching(shapes.with(terms.node(), terms), blocks, found);
  }

  private LogMatching onLogBlock(Fact.LogBlock block, FactRecord record) {
    BlockReports.Report first = blocks.firstReport(block);
    if (first == null) {
      return new LogMatching(shapes, blocks.plus(block, record.sequence()), finding);
    }
    if (first.block().term() != block.term()) {
      // The last entries differ, so this property does not apply.
      return this;
    }
    if (first.block().digest().equals(block.digest())) {
      return first.block().node().equals(block.node())
          ? this
          : new LogMatching(
              shapes, blocks, finding.withConfirmedRange(block.fromIndex(), block.toIndex()));
    }
    return new LogMatching(
        shapes,
        blocks,
        finding.withViolation(
            new Contradiction.DifferentEntries(
                first.block().node(),
                block.node(),
                block.fromIndex(),
                block.toIndex(),
                List.of(first.sequence(), record.sequence())),
            record.atMicros()));
  }
}
