package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;

/**
 * The five properties that Raft guarantees at all times (Figure 3), and the safety property of
 * Paxos.
 */
public enum SafetyProperty {
  /** At most one leader can be elected in a given term (§5.2). */
  ELECTION_SAFETY("one-leader-per-term"),
  /** A leader never overwrites or deletes entries in its log; it only appends (§5.3). */
  LEADER_APPEND_ONLY("leader-append-only"),
  /**
   * If two logs contain an entry with the same index and term, they are identical up to that index
   * (§5.3).
   */
  LOG_MATCHING("log-matching"),
  /**
   * An entry committed in a term is in the logs of the leaders of all higher-numbered terms (§5.4).
   */
  LEADER_COMPLETENESS("leader-completeness"),
  /** No two servers ever apply different entries for the same index (§5.4.3). */
  STATE_MACHINE_SAFETY("state-machine-safety"),
  /** Only a single value is chosen for a slot ("Paxos Made Simple" §2.1). */
  ONE_DECREE_PER_SLOT("one-decree-per-slot");

  private final String checkName;

  SafetyProperty(String checkName) {
    this.checkName = checkName;
  }

  /** Its stable name in scenario files and reports. */
  public String checkName() {
    return checkName;
  }

  /** This property if the algorithm has it, or else the one that takes its place. */
  public SafetyProperty forAlgorithm(Algorithm algorithm) {
    return switch (algorithm) {
      case RAFT -> this == ONE_DECREE_PER_SLOT ? LOG_MATCHING : this;
      case PAXOS -> this == STATE_MACHINE_SAFETY ? this : ONE_DECREE_PER_SLOT;
    };
  }

  /** Whether an engine's nodes report enough to check it. */
  public boolean isObservableOn(EngineKind engine) {
    return engine.has(EngineKind.Trait.VISIBLE_LOG)
        || this == ELECTION_SAFETY
        || this == STATE_MACHINE_SAFETY;
  }
}
