package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Strategy;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.Variant;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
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
    return compareTo(RAFT) >= 0;
  }

  /** Whether it is an engine that its algorithm does not imply. */
  public boolean isNamedEngine() {
    return isAlgorithm() && !engine().isImplied();
  }

  /** The engine of an algorithm. Levels and strategies run on the engine of the scenario. */
  EngineKind engine() {
    return switch (this) {
      case RAFT -> EngineKind.ATOMIX;
      case PAXOS -> EngineKind.PAXOS;
      case ETCD -> EngineKind.ETCD;
      default -> throw new IllegalStateException(this + " is not an algorithm");
    };
  }

  public boolean isStrategy() {
    return !isLevel() && !isAlgorithm();
  }

  /** The name on the command line and in reports. */
  public String id() {
    return variant(ToleranceLevel.LOW).name();
  }

  public Text title() {
    return switch (this) {
      case NONE -> DegradationFormatter.of(ToleranceLevel.NONE);
      case LOW -> DegradationFormatter.of(ToleranceLevel.LOW);
      case MEDIUM -> DegradationFormatter.of(ToleranceLevel.MEDIUM);
      case HIGH -> DegradationFormatter.of(ToleranceLevel.HIGH);
      case NOTHING -> Text.of(ComparisonMsg.CLUSTER_NOTHING);
      case RETRY -> Text.of(ComparisonMsg.CLUSTER_RETRY);
      case DEGRADE -> Text.of(ComparisonMsg.CLUSTER_DEGRADE);
      case BACKUP -> Text.of(ComparisonMsg.CLUSTER_BACKUP);
      case EVERYTHING -> Text.of(ComparisonMsg.CLUSTER_EVERYTHING);
      case RAFT, PAXOS, ETCD -> Text.of(ComparisonMsg.CLUSTER_ALGORITHM, engine().title());
    };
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
