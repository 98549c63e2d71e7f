package io.lifeboat.cluster.model;

import java.util.EnumSet;
import java.util.Set;

/** How many protections are enabled: none, low, medium or high. */
public enum ToleranceLevel {
  /** One node, without detection or repair of errors. */
  NONE,
  /** Three nodes with error detection and failover. */
  LOW,
  /** Adds degradation by a policy, and retries, a circuit breaker and limits at the gateway. */
  MEDIUM,
  /** Five nodes. Adds backups, encryption with pinned certificates, and an audit log. */
  HIGH;

  /** The number of nodes for this level. */
  public int nodes() {
    return switch (this) {
      case NONE -> 1;
      case LOW, MEDIUM -> 3;
      case HIGH -> 5;
    };
  }

  /** The switches that it turns on. It turns all others off. */
  public Set<SwitchName> switches() {
    if (this == NONE) {
      // These are part of the engines, and not protections of ours.
      return EnumSet.of(SwitchName.PRE_VOTE, SwitchName.QUORUM_READS);
    }
    Set<SwitchName> on = SwitchName.ofCluster();
    on.remove(SwitchName.AUTO_REPAIR);
    if (this != HIGH) {
      on.remove(SwitchName.SCHEDULED_BACKUP);
    }
    return on;
  }

  /** The strategies that it enables. */
  public Set<Strategy> strategies() {
    return switch (this) {
      case NONE, LOW -> Set.of();
      case MEDIUM -> EnumSet.of(Strategy.RETRY, Strategy.DEGRADE);
      case HIGH -> EnumSet.allOf(Strategy.class);
    };
  }

  /** Whether a policy controls degradation, with retries, circuit breaker and limits. */
  public boolean degrades() {
    return this == MEDIUM || this == HIGH;
  }

  /** Whether commands are audited, and even connections within one machine are protected. */
  public boolean isSecure() {
    return this == HIGH;
  }

  /** Whether nodes use TLS with pinned certificates. On a real network, they always do. */
  public boolean usesTls(Placement placement) {
    return isSecure() || placement == Placement.HOSTS;
  }
}
