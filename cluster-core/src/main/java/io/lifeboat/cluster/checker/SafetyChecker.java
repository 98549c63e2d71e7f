package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import java.util.List;

/**
 * Checks Raft's five safety properties (Figure 3) as facts arrive. The checker is immutable, so the
 * live view, a recording and a scenario's report get the same verdicts from the same facts.
 *
 * <p>It assumes that a node reports its roles and its log in the order in which they happened, and
 * a description of a log ({@link Fact.LogShape}) is atomic. It assumes no order between nodes and
 * makes no comparison that needs one, so a verdict of <em>broken</em> is never a matter of timing.
 * Memory is bounded: old terms and indices are forgotten, and a property that was broken stays
 * broken for the run.
 *
 * <p>A {@link Fact.QuorumRecovered} gives up committed entries on purpose, so what was committed or
 * applied before it is not compared with what follows. The ledger of writes counts the loss.
 */
public final class SafetyChecker {
  private static final SafetyChecker START = start(EngineKind.ATOMIX, true);

  private final LeaderPerTerm elections;
  private final LeaderAppendOnly appends;
  private final LogMatching matching;
  private final LeaderCompleteness completeness;
  private final StateMachineSafety states;

  /** Whether nodes report their own logs. If not, the end of a log is only a lower bound. */
  private final boolean seesLogs;

  private SafetyChecker(
      LeaderPerTerm elections,
      LeaderAppendOnly appends,
      LogMatching matching,
      LeaderCompleteness completeness,
      StateMachineSafety states,
      boolean seesLogs) {
    this.seesLogs = seesLogs;
    this.elections = elections;
    this.appends = appends;
    this.matching = matching;
    this.completeness = completeness;
    this.states = states;
  }

  /** The state before any fact. */
  public static SafetyChecker start() {
    return START;
  }

  private static SafetyChecker start(EngineKind engine, boolean seesFaults) {
    return new SafetyChecker(
        LeaderPerTerm.start(),
        LeaderAppendOnly.start(),
        LogMatching.start(SafetyProperty.LOG_MATCHING.forAlgorithm(engine.algorithm())),
        LeaderCompleteness.start(),
        StateMachineSafety.start(seesFaults, engine.isExternal()),
        engine.has(EngineKind.Trait.VISIBLE_LOG));
  }

  /** The state before any fact, for a stream that leaves out the facts about faults. */
  public static SafetyChecker withHiddenFaults() {
    return start(EngineKind.ATOMIX, false);
  }

  /**
   * The state after another fact; the same object when the fact does not matter. A new run starts
   * from the beginning.
   */
  @SuppressWarnings("ReferenceEquality") // The same object is returned if nothing has changed.
  public SafetyChecker next(FactRecord record) {
    if (record.fact() instanceof Fact.ClusterStarting starting) {
      return starting.engine() == EngineKind.ATOMIX && states.seesFaults()
          ? START
          : start(starting.engine(), states.seesFaults());
    }
    if (!isEvidence(record.fact())) {
      return this;
    }
    LeaderPerTerm nextElections = elections.next(record);
    LeaderAppendOnly nextAppends = seesLogs ? appends.next(record) : appends;
    LogMatching nextMatching = matching.next(record);
    LeaderCompleteness nextCompleteness = completeness.next(record);
    StateMachineSafety nextStates = states.next(record);
    boolean same =
        nextElections == elections
            && nextAppends == appends
            && nextMatching == matching
            && nextCompleteness == completeness
            && nextStates == states;
    return same
        ? this
        : new SafetyChecker(
            nextElections, nextAppends, nextMatching, nextCompleteness, nextStates, seesLogs);
  }

  /** False for the frequent facts that say nothing about roles, logs or states. */
  private static boolean isEvidence(Fact fact) {
    return !(fact instanceof Fact.LeaderHeard
        || fact instanceof Fact.ElectionTimer
        || fact instanceof Fact.Suspicions
        || fact instanceof Fact.Replication
        || fact instanceof Fact.ClientTally
        || fact instanceof Fact.WritesCounted
        || fact instanceof Fact.QuotaUsed
        || fact instanceof Fact.MessageSent
        || fact instanceof Fact.MessageAnswered
        || fact instanceof Fact.Traffic
        || fact instanceof Fact.ClientOperations);
  }

  /** How many properties are violated. */
  public int violations() {
    return violations(elections.finding())
        + violations(appends.finding())
        + violations(matching.finding())
        + violations(completeness.finding())
        + violations(states.finding());
  }

  private static int violations(SafetyFinding finding) {
    return finding.contradiction() == null ? 0 : 1;
  }

  public SafetyFinding finding(SafetyProperty property) {
    return switch (property) {
      case ELECTION_SAFETY -> elections.finding();
      case LEADER_APPEND_ONLY -> appends.finding();
      case LOG_MATCHING, ONE_DECREE_PER_SLOT ->
          matching.finding().property() == property
              ? matching.finding()
              : SafetyFinding.none(property);
      case LEADER_COMPLETENESS -> completeness.finding();
      case STATE_MACHINE_SAFETY -> states.finding();
    };
  }

  /** The properties of the run's algorithm; those of Raft in the order of Figure 3. */
  public List<SafetyFinding> findings() {
    if (matching.finding().property() == SafetyProperty.ONE_DECREE_PER_SLOT) {
      return List.of(matching.finding(), states.finding());
    }
    return List.of(
        elections.finding(),
        appends.finding(),
        matching.finding(),
        completeness.finding(),
        states.finding());
  }
}
