package io.lifeboat.console.application.state;

/**
 * What impatient clients did, per second.
 *
 * @param retries the attempts after a request's first
 * @param late the answers that came after their client had given up
 */
public record RetryRates(double retries, double late) {}
