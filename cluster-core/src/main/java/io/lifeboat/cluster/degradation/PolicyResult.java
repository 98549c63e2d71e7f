package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.ServiceLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a policy requests for one measurement. A script gives no reasons, so it is asked a second
 * time without the signs of load. The classes that differ are degraded because of the load.
 *
 * @param table for the measurement
 * @param withoutLoad for the same cluster without queue, lag, latency and errors
 */
public record PolicyResult(PolicyTable table, PolicyTable withoutLoad) {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyResult.class);
  private static final PolicyTable EVERYTHING = BuiltInPolicy.fullServiceTable();

  /** Asks a script. */
  public static PolicyResult of(Policy policy, Health health) throws PolicyFaultException {
    PolicyTable table = PolicyTable.of(policy, health);
    if (table.equals(EVERYTHING)) {
      return new PolicyResult(table, table);
    }
    try {
      return new PolicyResult(table, PolicyTable.of(policy, withoutLoad(health)));
    } catch (PolicyFaultException e) {
      // Only a real measurement can fault a policy. Its table then applies strictly.
      LOG.debug("{} has no answer without load", policy.source().name(), e);
      return new PolicyResult(table, table);
    }
  }

  /** Whether a script would decide the same if the replicas' data were this much older. */
  public boolean holdsForOlderData(Policy policy, Health health, long olderByMs) {
    try {
      return table.equals(
          PolicyTable.of(policy, health.withStaleMillis(health.staleMillis() + olderByMs)));
    } catch (PolicyFaultException e) {
      LOG.debug("{} has no answer for older data", policy.source().name(), e);
      return false;
    }
  }

  /** Asks the built-in rules. */
  public static PolicyResult builtIn(Health health) {
    return new PolicyResult(BuiltInPolicy.table(health), BuiltInPolicy.table(withoutLoad(health)));
  }

  private static Health withoutLoad(Health health) {
    return new Health(
        health.hasQuorum(),
        health.leaderKnown(),
        health.quorumMargin(),
        /* commitLag= */ 0,
        /* applyLag= */ 0,
        /* queueDepth= */ 0,
        health.checksumOk(),
        /* p99Millis= */ 0,
        /* errorRate= */ 0,
        health.samples(),
        health.staleMillis(),
        health.diskFreeRatio(),
        // Policies read their own reaction to load from this level.
        health.level() == ServiceLevel.REDUCED ? ServiceLevel.NORMAL : health.level(),
        health.levelAgeMillis());
  }
}
