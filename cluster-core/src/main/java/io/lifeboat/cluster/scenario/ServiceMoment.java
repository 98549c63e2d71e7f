package io.lifeboat.cluster.scenario;

/**
 * How client requests ended in one period.
 *
 * @param atMs the end of the period, after the start of the scenario's clock
 * @param periodMs the length of the period
 * @param acknowledged answered in full or by a replica
 * @param refused refused with a reason
 * @param inVain failed or not answered
 */
public record ServiceMoment(
    long atMs, long periodMs, long acknowledged, long refused, long inVain) {}
