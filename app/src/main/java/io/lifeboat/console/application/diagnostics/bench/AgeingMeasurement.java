package io.lifeboat.console.application.diagnostics.bench;

import org.jspecify.annotations.Nullable;

/**
 * The figures of a console at one age. Times are medians of the step's kills, at the default load.
 *
 * @param writes acknowledged writes so far
 * @param failoverMs from the kill of the leader to the first acknowledged write
 * @param afterDetectionMs the part of it after another node had noticed the loss
 * @param terms the most terms that one of the elections needed
 * @param restartMs from the start of the killed node until it has applied all entries
 * @param clusterRestartMs from the start of all nodes, after all were killed, until a write is
 *     acknowledged and all have applied it
 * @param heapBytes after a garbage collection
 * @param diskBytes the files of all nodes
 * @param openFiles null where the system does not report it
 */
public record AgeingMeasurement(
    long writes,
    double failoverMs,
    double afterDetectionMs,
    long terms,
    double restartMs,
    double clusterRestartMs,
    long heapBytes,
    long diskBytes,
    int threads,
    @Nullable Long openFiles,
    long recordingBytes) {}
