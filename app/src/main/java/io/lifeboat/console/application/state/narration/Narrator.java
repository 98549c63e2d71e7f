package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.narration.NarrationHistory.NarrationState;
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
  public static List<NarratedEvent> narrate(NarrationContext context) {
    FactRecord record = context.record();
    NarrationHistory narration = context.history();
    List<NarratedEvent> events = new ArrayList<>();
    EventText own = event(context, record.fact());
    if (own != null) {
      events.add(new NarratedEvent(toStandaloneEvent(narration, record, own), false));
    }
    derivedEvents(context)
        .forEach(event ->
            events.add(new NarratedEvent(toStandaloneEvent(narration, record, event), true)));
    return events;
  }

  private static ClusterEvent toStandaloneEvent(
      NarrationHistory narration, FactRecord record, EventText event) {
    NarrationState state = new NarrationState(narration, Chronicle.ofCapacity(1));
    return state.plus(record, event).events().getLast();
  }

  /**
   * A reported event.
   *
   * @param isDerived whether it follows from several facts rather than from a single one
   */
  public record NarratedEvent(ClusterEvent event, boolean isDerived) {}

  /** The history and the event log after another fact. */
  public static NarrationState next(NarrationContext context, Chronicle<ClusterEvent> events) {
    FactRecord record = context.record();
    NarrationState state = new NarrationState(context.history(), events);
    EventText own = event(context, record.fact());
    if (own != null && !DegradationEvents.isPartOfStartup(context)) {
      state = state.plus(record, DeploymentEvents.withClockAccuracy(context, own));
    }
    for (EventText event : derivedEvents(context)) {
      state = state.plusDerivedEvent(record, event);
    }
    return record.fact() instanceof Fact.LeaderHeard f
        ? new NarrationState(state.history().withLeaderContact(record, f), state.events())
        : state;
  }

  private static List<EventText> derivedEvents(NarrationContext context) {
    return context.record().fact() instanceof Fact.VersionsObserved f
        ? EtcdEvents.versionChanges(context.before().run().deployment().external(), f)
        : DerivedEvents.of(context);
  }

  private static @Nullable EventText event(NarrationContext context, Fact fact) {
    return switch (fact) {
      case Fact.HostClock f -> DeploymentEvents.describeHostChange(context, f);
      case Fact.ConnectionRefused f -> DeploymentEvents.describeRefusal(f);
      case Fact.Level _,
          Fact.SystemChanged _,
          Fact.LeaderPlaced _,
          Fact.LeaseWritten _,
          Fact.ElectionTimer _,
          Fact.OutputSampled _,
          Fact.SnapshotsChecked _,
          Fact.MachineBusy _,
          Fact.ClusterAtRest _,
          Fact.WriteFollowed _,
          Fact.OperationHistory _,
          Fact.OperationsJudged _ ->
          null;
      case Fact.ClusterStarting f -> ProcessEvents.starting(f);
      case Fact.ClusterStopped _ -> ProcessEvents.stopped();
      case Fact.FactsDropped f -> ProcessEvents.factsDropped(f.count());
      case Fact.MachinePaused f -> ProcessEvents.paused(f);
      case Fact.ClockChanged f -> ClockEvents.changed(f);
      case Fact.ClockStepped f -> ClockEvents.stepped(f);
      case Fact.NodeStarting f -> ProcessEvents.nodeStarting(context, f.node());
      case Fact.NodeStarted f -> ProcessEvents.nodeStarted(context, f);
      case Fact.NodeStartRefused f -> ProcessEvents.startRefused(context, f);
      case Fact.NodeStopped f ->
          ProcessEvents.processLost(
              context,
              f.node(),
              FactsMsg.NODE_STOPPED,
              FactsMsg.NODE_STOPPED_LEADER,
              FactsMsg.NODE_STOPPED_WHY);
      case Fact.NodeKilled f ->
          ProcessEvents.processLost(
              context,
              f.node(),
              f.exited() == null ? FactsMsg.NODE_KILLED : FactsMsg.NODE_EXITED,
              f.exited() == null ? FactsMsg.NODE_KILLED_LEADER : FactsMsg.NODE_EXITED_LEADER,
              FactsMsg.NODE_KILLED_WHY);
      case Fact.NodeFrozen f ->
          ProcessEvents.processLost(
              context,
              f.node(),
              FactsMsg.NODE_FROZEN,
              FactsMsg.NODE_FROZEN_LEADER,
              FactsMsg.NODE_FROZEN_WHY);
      case Fact.NodeDied f -> ProcessEvents.died(f);
      case Fact.NodeUnfrozen f -> ProcessEvents.unfrozen(context, f.node());
      case Fact.NodeAnswering f -> ProcessEvents.responsivenessChanged(context, f);
      case Fact.RoleChanged f -> ElectionEvents.roleChanged(context, f);
      case Fact.TermAdvanced f -> ElectionEvents.termAdvanced(context, f);
      case Fact.LeaderElected f -> ElectionEvents.elected(context, f);
      case Fact.LeaderReady f -> ElectionEvents.leaderReady(context, f);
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
      case Fact.DiskLatency f -> DeploymentEvents.describeDiskLatency(f);
      case Fact.SpaceAlarm f -> EtcdEvents.spaceAlarm(f);
      case Fact.StoreAlarm f -> EtcdEvents.storeAlarm(f);
      case Fact.KeysDeleted f -> EtcdEvents.keysDeleted(f);
      case Fact.KeysOverwritten f -> EtcdEvents.keysOverwritten(f);
      case Fact.StoreDiscarded f -> EtcdEvents.storeDiscarded(f);
      case Fact.MaintenanceObserved f -> EtcdEvents.maintenance(f);
      case Fact.HistoryRestarted f -> EtcdEvents.historyRestarted(f);
      case Fact.RevisionSetBack f -> EtcdEvents.revisionSetBack(f);
      case Fact.HistoryResumed f -> DetectionEvents.historyResumed(f);
      case Fact.DiskSpace f -> ProcessEvents.diskSpaceChanged(context, f);
      case Fact.VoteRefused f -> VoteEvents.describeGuardRejection(context, f);
      case Fact.ConfigurationChanged f -> MembershipEvents.configurationChanged(context, f);
      case Fact.NodeRemoved f -> MembershipEvents.removed(context, f);
      case Fact.LogEntries f -> MembershipEvents.logRead(context, f);
      case Fact.RecordWithheld f -> DetectionEvents.recordWithheld(f);
      case Fact.DamageFound f -> DetectionEvents.damageFound(context, f);
      case Fact.NodeQuarantined f -> DetectionEvents.quarantined(context, f);
      case Fact.JournalRecords f -> DetectionEvents.recordsRead(context, f);
      case Fact.ReplicasDiffer f -> DetectionEvents.replicasDiffer(context, f);
      case Fact.KeysDiffer f -> DetectionEvents.keysDiffer(context, f);
      case Fact.StateReceived f -> DetectionEvents.stateReceived(f);
      case Fact.RepairWaiting f -> DetectionEvents.repairWaiting(f);
      case Fact.RepairChanged f -> DetectionEvents.repairChanged(context, f);
      case Fact.BackupWritten f -> DetectionEvents.backupWritten(context, f);
      case Fact.BackupChecked f -> DetectionEvents.backupChecked(context, f);
      case Fact.QuorumRecovered f -> DetectionEvents.quorumRecovered(context, f);
      case Fact.BackupRestored f -> DetectionEvents.backupRestored(context, f);
      case Fact.CommandRequested f -> FaultEvents.requested(context, f);
      case Fact.CommandCompleted f -> FaultEvents.completed(context, f.id(), f.outcome());
      case Fact.FaultChanged f -> FaultEvents.faultChanged(context, f);
      case Fact.FaultsBlocked f -> FaultEvents.faultsLocked(context, f);
      case Fact.FaultsRearmed _ -> FaultEvents.faultsUnlocked(context);
      case Fact.SwitchChanged f -> FaultEvents.switchChanged(context, f.name(), f.on());
      case Fact.DegradeSwitchChanged f -> DegradationEvents.switchChanged(context, f);
      case Fact.ServiceLevelChanged f -> DegradationEvents.levelChanged(context, f);
      case Fact.TreatmentsChanged _ -> DegradationEvents.handlingChanged(context);
      case Fact.BreakerChanged f -> DegradationEvents.breakerChanged(context, f.breaker());
      case Fact.PolicyActivated f -> DegradationEvents.policyActivated(context, f);
      case Fact.PolicyFaulted f -> DegradationEvents.policyFaulted(context, f);
      case Fact.PolicyRecovered f -> DegradationEvents.policyRecovered(context, f.policy());
      case Fact.ToleranceChanged f -> DegradationEvents.toleranceChanged(context, f.level());
      case Fact.WorkloadChanged f -> ClientEvents.workload(context, f.settings());
      case Fact.LeaseTimesSet f -> WorkerEvents.timesSet(context, f.times());
      case Fact.WorkerChanged f -> WorkerEvents.changed(context, f.worker());
      case Fact.LedgerWritten f -> WorkerEvents.written(context, f);
      case Fact.WorkersRemoved _ -> WorkerEvents.removed(context);
      case Fact.KeyChanged f -> ClientEvents.keyChanged(f);
      case Fact.OperationsNotKnown f -> ClientEvents.outcomeUnknown(context, f);
      case Fact.FirstWriteAcknowledged f -> ElectionEvents.firstWrite(context, f);
      case Fact.ServiceUnavailable f -> ClientEvents.unavailable(context, f);
      case Fact.ServiceAvailable f -> ClientEvents.available(context, f);
    };
  }
}
