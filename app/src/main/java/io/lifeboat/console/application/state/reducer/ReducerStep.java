package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of {@link ConsoleReducer}: processes a fact without alarms and events, and creates the
 * next immutable state. {@link FactRouter} passes the fact to the reducer of each subject, and
 * {@link DerivedState} then updates what depends on all of them. Use it on one thread only.
 */
// Unchanged parts are shared between states, and comparing their contents would take time.
@SuppressWarnings("ReferenceEquality")
final class ReducerStep {
  private final StateBuilder draft;
  private final FactRouter router;
  private final DerivedState derived;

  // What the verdicts and the failovers in the draft were last computed from
  private SafetyChecker shownChecker;
  private FailoverTracker shownTracker;

  ReducerStep(ConsoleReducer start) {
    draft = new StateBuilder(start.state(), start.memory());
    router = new FactRouter(draft);
    derived = new DerivedState(draft);
    shownChecker = draft.checker;
    shownTracker = draft.tracker;
  }

  void add(FactRecord record) {
    draft.sequence = record.sequence();
    draft.at = record.atMicros();
    draft.cause = record.cause();
    draft.structureChanged = isStructural(record.fact());
    updateCluster(record);
    router.route(record);
    draft.logs = draft.logs.with(draft.logs.committed().next(record.fact()));
    Fact shown =
        record.fact() instanceof Fact.CommandCompleted f ? router.explained(f) : record.fact();
    draft.detection = DetectionReducer.updateReplicas(draft.detection, shown, draft.at);
    draft.detection = ObsoleteDamageReducer.next(draft.detection, record, draft.cluster);
    if (draft.digests.isOverdue(draft.at)) {
      draft.digests = draft.digests.withoutWaiting();
      draft.digestsChanged = true;
    }
    draft.tracker = draft.tracker.next(record);
    checkSafety(record);
    if (draft.structureChanged) {
      derived.update();
      draft.digestsChanged = true;
    }
  }

  private void updateCluster(FactRecord record) {
    ClusterState before = draft.cluster;
    draft.cluster = before.next(record.fact(), draft.at);
    draft.structureChanged |=
        draft.cluster.nodes() != before.nodes() || draft.cluster.members() != before.members();
    KnownDamage damage = draft.cluster.damage();
    if (damage != before.damage()) {
      draft.detection = DetectionReducer.withDamage(draft.detection, damage);
      draft.ledger = FaultLedgerReducer.withDamage(draft.ledger, damage.injected());
    }
  }

  /** The state after all facts so far. */
  ConsoleReducer result() {
    updateVerdicts();
    if (draft.digestsChanged) {
      derived.updateDigestMatches();
      draft.digestsChanged = false;
    }
    if (!draft.tracker.hasFailoversOf(shownTracker)) {
      draft.failovers = draft.tracker.failovers();
    }
    shownTracker = draft.tracker;
    return draft.result();
  }

  /** Checks the safety properties with this fact. */
  void checkSafety(FactRecord record) {
    SafetyChecker was = draft.checker;
    draft.checker = was.next(record);
    Fact fact = record.fact();
    if ((draft.checker == was || draft.checker.violations() == was.violations())
        && !(fact instanceof Fact.ClusterStarting || fact instanceof Fact.OperationsJudged)) {
      return;
    }
    SafetyState before = draft.safety;
    updateVerdicts();
    if (fact instanceof Fact.ClusterStarting) {
      draft.safety = OperationsReducer.onRunStarted(draft.safety);
    } else if (fact instanceof Fact.OperationsJudged judged) {
      draft.safety = OperationsReducer.onOperationsChecked(draft.safety, judged, record);
    }
    List<ClusterEvent> broken =
        SafetyReducer.violationEvents(before, draft.safety, draft.at, draft.sequence);
    for (ClusterEvent event : broken) {
      draft.addEvent(event);
      draft.addMark(TimelineMark.Kind.SAFETY_BROKEN, null);
    }
  }

  private void updateVerdicts() {
    if (draft.checker != shownChecker) {
      draft.safety = SafetyReducer.view(draft.safety, shownChecker, draft.checker);
      shownChecker = draft.checker;
    }
  }

  /**
   * Frequent facts affect neither leadership nor links nor the status of the service by themselves.
   */
  private static boolean isStructural(Fact fact) {
    return !(fact instanceof Fact.Level
        || fact instanceof Fact.OperationHistory
        || fact instanceof Fact.OperationsJudged
        || fact instanceof Fact.MessageSent
        || fact instanceof Fact.MessageAnswered
        || fact instanceof Fact.MessageUnanswered);
  }

  void addMark(TimelineMark.Kind kind, @Nullable NodeId node) {
    draft.addMark(kind, node);
  }

  void addEvent(ClusterEvent event) {
    draft.addEvent(event);
  }
}
