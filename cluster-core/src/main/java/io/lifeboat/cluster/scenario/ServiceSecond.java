package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.model.RequestCounts;

/**
 * The requests that were due in one second, however late they ended.
 *
 * @param fromMs the start of the second, after the start of the scenario's clock
 * @param late the answers that took longer than {@link Requests#LATE_MS}
 * @param retries the clients' attempts after a request's first
 */
public record ServiceSecond(long fromMs, RequestCounts counts, long late, long retries) {}
