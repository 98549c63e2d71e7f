package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import org.jspecify.annotations.Nullable;

/**
 * The first description of each block of committed entries, for the last {@value #BLOCKS} blocks.
 * Immutable.
 */
record BlockReports(BoundedIndexMap<Report> byEnd) {
  static final int BLOCKS = 8_192;

  /** A block as it was first reported, and the sequence number of that report. */
  record Report(Fact.LogBlock block, long sequence) {}

  static BlockReports none() {
    return new BlockReports(BoundedIndexMap.ofCapacity(BLOCKS));
  }

  /** The first report of the same index range, or null. */
  @Nullable Report firstReport(Fact.LogBlock block) {
    Report first = byEnd.get(block.toIndex());
    return first != null && first.block.fromIndex() == block.fromIndex() ? first : null;
  }

  /** Adds this block, unless a block with the same end was reported before. */
  BlockReports plus(Fact.LogBlock block, long sequence) {
    return byEnd.get(block.toIndex()) != null
        ? this
        : new BlockReports(byEnd.with(block.toIndex(), new Report(block, sequence)));
  }
}
