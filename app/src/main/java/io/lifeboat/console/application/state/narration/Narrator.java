package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.narration.NarrationHistory.Chapter;
import io.lifeboat.console.application.state.timeline.Chronicle;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes each fact that is not a level in one sentence, explains the rule behind it, and lists
 * the facts that led to it. It reports only what the facts prove.
 */
public final class Narrator {
  private Narrator() {}

  /**
   * The events for one fact. Levels and counted messages have none, unless they make something
   * certain.
   */
  public static List<Narrated> narrate(NarrationContext context) {
    FactRecord record = context.record();
    NarrationHistory story = context.story();
    List<Narrated> told = new ArrayList<>();
    EventText own = event(context, record.fact());
    if (own != null) {
      told.add(new Narrated(alone(story, record, own), false));
    }
    DerivedEvents.of(context)
        .forEach(event -> told.add(new Narrated(alone(story, record, event), true)));
    return told;
  }

  private static ClusterEvent alone(NarrationHistory story, FactRecord record, EventText event) {
    Chapter chapter = new Chapter(story, Chronicle.ofCapacity(1));
    return chapter.plus(record, event).occurrences().getLast();
  }

  /**
   * A reported event.
   *
   * @param calledOut whether it follows from several facts rather than from a single one
   */
  public record Narrated(ClusterEvent occurrence, boolean calledOut) {}

  /** The history and the event log after another fact. */
  public static Chapter next(NarrationContext context, Chronicle<ClusterEvent> occurrences) {
    FactRecord record = context.record();
    Chapter chapter = new Chapter(context.story(), occurrences);
    EventText own = event(context, record.fact());
    if (own != null && !DegradationEvents.isPartOfStartup(context)) {
      chapter = chapter.plus(record, SurroundingsEvents.timed(context, own));
    }
    for (EventText event : DerivedEvents.of(context)) {
      chapter = chapter.plusCallout(record, event);
    }
    return record.fact() instanceof Fact.LeaderHeard f
        ? new Chapter(chapter.story().plusHeard(record, f), chapter.occurrences())
        : chapter;
  }

  private static @Nullable EventText event(NarrationContext context, Fact fact) {
    return switch (fact) {
      case Fact.HostClock f -> SurroundingsEvents.host(context, f);
      case Fact.ConnectionRefused f -> SurroundingsEvents.refused(f);
      case Fact.Level _, Fact.OperationHistory _, Fact.OperationsJudged _ -> null;
      case Fact.ClusterStarting f -> ProcessEvents.starting(f);
      case Fact.ClusterStopped _ -> ProcessEvents.stopped();
      case Fact.FactsDropped f -> ProcessEvents.missing(f.count());
      case Fact.MachinePaused f -> ProcessEvents.paused(f);
      case Fact.NodeStarting f -> ProcessEvents.nodeStarting(context, f.node());
      case Fact.NodeStarted f -> ProcessEvents.nodeStarted(context, f);
      case Fact.NodeStartRefused f -> ProcessEvents.startRefused(context, f);
      case Fact.NodeStopped f ->
          ProcessEvents.lost(
              context,
              f.node(),
              FactsMsg.NODE_STOPPED,
              FactsMsg.NODE_STOPPED_LEADER,
              FactsMsg.NODE_STOPPED_WHY);
      case Fact.NodeKilled f ->
          ProcessEvents.lost(
              context,
              f.node(),
              FactsMsg.NODE_KILLED,
              FactsMsg.NODE_KILLED_LEADER,
              FactsMsg.NODE_KILLED_WHY);
      case Fact.NodeFrozen f ->
          ProcessEvents.lost(
              context,
              f.node(),
              FactsMsg.NODE_FROZEN,
              FactsMsg.NODE_FROZEN_LEADER,
              FactsMsg.NODE_FROZEN_WHY);
      case Fact.NodeDied f -> ProcessEvents.died(f);
      case Fact.NodeUnfrozen f -> ProcessEvents.unfrozen(context, f.node());
      case Fact.NodeAnswering f -> ProcessEvents.answering(context, f);
      case Fact.RoleChanged f -> ElectionEvents.became(context, f);
      case Fact.TermAdvanced f -> ElectionEvents.term(context, f);
      case Fact.LeaderElected f -> ElectionEvents.elected(context, f);
      case Fact.LeaderReady f -> ElectionEvents.ready(context, f);
      case Fact.SteppedDown f -> ElectionEvents.steppedDown(context, f);
      case Fact.SlotsTakenOver f -> PaxosEvents.takenOver(context, f);
      case Fact.BallotOvertaken f -> PaxosEvents.overtaken(context, f);
      case Fact.LogCompacted f -> MembershipEvents.compacted(context, f);
      case Fact.MessageSent f -> MessageEvents.sent(context, f);
      case Fact.MessageAnswered f -> MessageEvents.answered(context, f);
      case Fact.MessageUnanswered f -> MessageEvents.unanswered(context, f);
      case Fact.LinkCut f -> LinkEvents.cut(context, f);
      case Fact.LinkHealed f -> LinkEvents.healed(context, f);
      case Fact.LinkDisturbed f -> LinkEvents.disturbed(context, f);
      case Fact.MessageActedOn f -> MessageEvents.actedOn(context, f);
      case Fact.DiskSpace f -> ProcessEvents.disk(context, f);
      case Fact.VoteRefused f -> VoteEvents.guarded(context, f);
      case Fact.ConfigurationChanged f -> MembershipEvents.configured(context, f);
      case Fact.NodeRemoved f -> MembershipEvents.removed(context, f);
      case Fact.LogEntries f -> MembershipEvents.read(context, f);
      case Fact.RecordWithheld f -> DetectionEvents.withheld(f);
      case Fact.DamageFound f -> DetectionEvents.damageFound(context, f);
      case Fact.NodeQuarantined f -> DetectionEvents.quarantined(context, f);
      case Fact.JournalRecords f -> DetectionEvents.recordsRead(context, f);
      case Fact.ReplicasDiffer f -> DetectionEvents.differ(context, f);
      case Fact.KeysDiffer f -> DetectionEvents.keysDiffer(context, f);
      case Fact.RepairChanged f -> DetectionEvents.repair(context, f);
      case Fact.BackupWritten f -> DetectionEvents.backedUp(context, f);
      case Fact.BackupChecked f -> DetectionEvents.backupChecked(context, f);
      case Fact.BackupRestored f -> DetectionEvents.restored(context, f);
      case Fact.CommandRequested f -> FaultEvents.requested(f);
      case Fact.CommandCompleted f -> FaultEvents.completed(context, f.id(), f.outcome());
      case Fact.FaultChanged f -> FaultEvents.fault(context, f);
      case Fact.FaultsBlocked f -> FaultEvents.blocked(context, f);
      case Fact.FaultsRearmed _ -> FaultEvents.rearmed(context);
      case Fact.SwitchChanged f -> FaultEvents.switched(context, f.name(), f.on());
      case Fact.DegradeSwitchChanged f -> DegradationEvents.turned(context, f);
      case Fact.ServiceLevelChanged f -> DegradationEvents.level(context, f);
      case Fact.TreatmentsChanged _ -> DegradationEvents.treated(context);
      case Fact.BreakerChanged f -> DegradationEvents.breaker(context, f.breaker());
      case Fact.PolicyActivated f -> DegradationEvents.activated(context, f);
      case Fact.PolicyFaulted f -> DegradationEvents.faulted(context, f);
      case Fact.PolicyRecovered f -> DegradationEvents.recovered(context, f.policy());
      case Fact.ToleranceChanged f -> DegradationEvents.tolerance(context, f.level());
      case Fact.WorkloadChanged f -> ClientEvents.workload(context, f.settings());
      case Fact.OperationsNotKnown f -> ClientEvents.notKnown(context, f);
      case Fact.FirstWriteAcknowledged f -> ElectionEvents.firstWrite(context, f);
      case Fact.ServiceUnavailable f -> ClientEvents.unavailable(context, f);
      case Fact.ServiceAvailable f -> ClientEvents.available(context, f);
    };
  }
}
