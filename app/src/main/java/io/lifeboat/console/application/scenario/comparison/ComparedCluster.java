package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Strategy;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.Variant;
import java.util.EnumSet;
import java.util.Set;

/** The clusters that can be compared: tolerance levels, strategies and algorithms. */
public enum ComparedCluster {
  NONE,
  LOW,
  MEDIUM,
  HIGH,
  NOTHING,
  RETRY,
  DEGRADE,
  BACKUP,
  EVERYTHING,
  RAFT,
  PAXOS,
  ETCD;

  /** Whether it is one of the four tolerance levels. */
  public boolean isLevel() {
    return compareTo(NOTHING) < 0;
  }

  public boolean isAlgorithm() {
    return this == RAFT || this == PAXOS || this == ETCD;
  }

  public boolean isStrategy() {
    return !isLevel() && !isAlgorithm();
  }

  /** The name on the command line and in reports. */
  public String id() {
    return variant(ToleranceLevel.LOW).name();
  }

  /** Algorithms are compared at the level of the scenario. */
  Variant variant(ToleranceLevel ofScenario) {
    return switch (this) {
      case RAFT -> Variant.of(Algorithm.RAFT, ofScenario);
      case PAXOS -> Variant.of(Algorithm.PAXOS, ofScenario);
      case ETCD -> Variant.of(EngineKind.ETCD, ofScenario);
      case NONE -> Variant.of(ToleranceLevel.NONE);
      case LOW -> Variant.of(ToleranceLevel.LOW);
      case MEDIUM -> Variant.of(ToleranceLevel.MEDIUM);
      case HIGH -> Variant.of(ToleranceLevel.HIGH);
      case NOTHING -> Variant.of(Set.of());
      case RETRY -> Variant.of(EnumSet.of(Strategy.RETRY));
      case DEGRADE -> Variant.of(EnumSet.of(Strategy.DEGRADE));
      case BACKUP -> Variant.of(EnumSet.of(Strategy.BACKUP));
      case EVERYTHING -> Variant.of(EnumSet.allOf(Strategy.class));
    };
  }
}
