package io.lifeboat.console.application.state.reducer;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.quorum.MemberConfiguration;
import io.lifeboat.cluster.quorum.Membership;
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
  private final StateBuilder builder;
  private final FactRouter router;
  private final DerivedState derived;

  // What the verdicts and the failovers in the draft were last computed from
  private SafetyChecker shownChecker;
  private FailoverTracker shownTracker;

  ReducerStep(ConsoleReducer start) {
    builder = new StateBuilder(start.state(), start.memory());
    router = new FactRouter(builder);
    derived = new DerivedState(builder);
    shownChecker = builder.checker;
    shownTracker = builder.tracker;
  }

  void add(FactRecord record) {
    // Failed requests also age while none is reported.
    boolean isNewSlot =
        record.atMicros() / ServiceAccount.SLOT_MICROS != builder.at / ServiceAccount.SLOT_MICROS;
    builder.sequence = record.sequence();
    builder.at = record.atMicros();
    builder.cause = record.cause();
    builder.structureChanged = isStructural(record.fact());
    updateCluster(record);
    router.route(record);
    builder.logs = builder.logs.with(builder.logs.committed().next(record.fact()));
    Fact shown =
        record.fact() instanceof Fact.CommandCompleted f ? router.explained(f) : record.fact();
    builder.detection = DetectionReducer.updateReplicas(builder.detection, shown, builder.at);
    builder.detection = ObsoleteDamageReducer.next(builder.detection, record, builder.cluster);
    if (builder.digests.isOverdue(builder.at)) {
      builder.digests = builder.digests.withoutWaiting();
      builder.digestsChanged = true;
    }
    builder.tracker = builder.tracker.next(record);
    checkSafety(record);
    if (builder.structureChanged) {
      derived.update();
      builder.digestsChanged = true;
    }
    if (builder.structureChanged || isNewSlot || isAboutClients(record.fact())) {
      builder.service = ServiceJudge.judge(builder.result().state());
    }
  }

  private static boolean isAboutClients(Fact fact) {
    return fact instanceof Fact.GatewayFigures
        || fact instanceof Fact.ClientOperations
        || fact instanceof Fact.QuotaUsed;
  }

  private void updateCluster(FactRecord record) {
    ClusterState before = builder.cluster;
    builder.cluster = before.next(record.fact(), builder.at);
    builder.structureChanged |=
        builder.cluster.nodes() != before.nodes() || builder.cluster.members() != before.members();
    if (record.fact() instanceof Fact.ConfigurationChanged f && isChange(f, before.members())) {
      builder.addMark(TimelineMark.Kind.CONFIGURATION, f.node());
    }
    KnownDamage damage = builder.cluster.damage();
    if (damage != before.damage()) {
      builder.structureChanged = true;
      builder.detection = DetectionReducer.withDamage(builder.detection, damage);
      builder.ledger = FaultLedgerReducer.withDamage(builder.ledger, damage.injected());
    }
  }

  /** A node that restarts reports the members that it already had. */
  private static boolean isChange(Fact.ConfigurationChanged f, Membership before) {
    MemberConfiguration own = before.reported().getOrDefault(f.node(), before.current());
    return f.index() > 0
        && !ImmutableSet.copyOf(own.members()).equals(ImmutableSet.copyOf(f.members()));
  }

  /** The state after all facts so far. */
  ConsoleReducer result() {
    updateVerdicts();
    if (builder.digestsChanged) {
      derived.updateDigestMatches();
      builder.digestsChanged = false;
    }
    if (!builder.tracker.hasFailoversOf(shownTracker)) {
      builder.failovers = builder.tracker.failovers();
    }
    shownTracker = builder.tracker;
    return builder.result();
  }

  /** Checks the safety properties with this fact. */
  void checkSafety(FactRecord record) {
    SafetyChecker was = builder.checker;
    builder.checker = was.next(record);
    Fact fact = record.fact();
    if ((builder.checker == was || builder.checker.violations() == was.violations())
        && !(fact instanceof Fact.ClusterStarting || fact instanceof Fact.OperationsJudged)) {
      return;
    }
    SafetyState before = builder.safety;
    updateVerdicts();
    if (fact instanceof Fact.ClusterStarting) {
      builder.safety = OperationsReducer.onRunStarted(builder.safety);
    } else if (fact instanceof Fact.OperationsJudged judged) {
      builder.safety = OperationsReducer.onOperationsChecked(builder.safety, judged, record);
    }
    List<ClusterEvent> broken =
        SafetyReducer.violationEvents(before, builder.safety, builder.at, builder.sequence);
    for (ClusterEvent event : broken) {
      builder.addEvent(event);
      builder.addMark(TimelineMark.Kind.SAFETY_BROKEN, null);
    }
  }

  private void updateVerdicts() {
    if (builder.checker != shownChecker) {
      builder.safety = SafetyReducer.view(builder.safety, shownChecker, builder.checker);
      shownChecker = builder.checker;
    }
  }

  /** Frequent facts affect neither leadership nor links nor outages by themselves. */
  private static boolean isStructural(Fact fact) {
    return !(fact instanceof Fact.Level
        || fact instanceof Fact.LedgerWritten
        || fact instanceof Fact.LeaseWritten
        || fact instanceof Fact.OperationHistory
        || fact instanceof Fact.OperationsJudged
        || fact instanceof Fact.ElectionTimer
        || fact instanceof Fact.MessageSent
        || fact instanceof Fact.MessageAnswered
        || fact instanceof Fact.MessageUnanswered);
  }

  void addMark(TimelineMark.Kind kind, @Nullable NodeId node) {
    builder.addMark(kind, node);
  }

  void addEvent(ClusterEvent event) {
    builder.addEvent(event);
  }
}
