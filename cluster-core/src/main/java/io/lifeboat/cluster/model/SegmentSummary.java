package io.lifeboat.cluster.model;

/**
 * The result of a scan for one file of a log.
 *
 * @param lastIndex the index of the last intact record; {@code firstIndex - 1} when there is none
 * @param records the number of intact records
 * @param bytes the size up to the end of the last record
 * @param damaged the number of damaged regions
 */
public record SegmentSummary(
    String file, long firstIndex, long lastIndex, long records, long bytes, long damaged) {}
