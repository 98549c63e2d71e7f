package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.FaultsState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.RequestOutcomes;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.state.timeline.TimelineReducer;
import java.util.HashSet;
import java.util.Set;

/** Passes a fact to the reducers of the subjects that it concerns. */
record FactRouter(StateBuilder draft) {
  void route(FactRecord record) {
    if (draft.ledger.hidden()) {
      recordReportFrom(record.observer());
    }
    // The cases are tested in order, so the frequent ones come first.
    switch (record.fact()) {
      case Fact.NodeLevels f -> RaftReducer.onNodeLevels(draft, f);
      case Fact.LeaderHeard f -> draft.elections = ElectionsReducer.onHeartbeat(draft.elections, f);
      case Fact.ReplicaDigest f -> {
        draft.digests = draft.digests.plus(f.node(), f.index(), f.digest(), draft.at);
        draft.digestsChanged = true;
      }
      case Fact.Replication f -> draft.logs = LogsReducer.onReplication(draft.logs, f);
      case Fact.LogBlock _, Fact.BallotOvertaken _, Fact.ConnectionRefused _ -> {}
      case Fact.ClientTally _,
          Fact.ValuesSampled _,
          Fact.RequestAnswered _,
          Fact.KeysDeleted _,
          Fact.KeysOverwritten _,
          Fact.KeyChanged _,
          Fact.StoreMeasured _ -> {}
      case Fact.WritesCounted f -> draft.client = draft.client.with(f);
      case Fact.Traffic f -> draft.links = LinksReducer.onTraffic(draft.links, f);
      case Fact.ClientOperations f -> onClientOperations(f);
      case Fact.LogShape f -> draft.logs = LogsReducer.onLogShape(draft.logs, f);
      case Fact.Suspicions f -> onSuspicions(f);
      case Fact.MessageSent f -> {
        if (f.message() == MessageKind.INSTALL) {
          draft.logs = LogsReducer.onSnapshotChunkSent(draft.logs, f, draft.at);
        }
        VotesReducer.onMessageSent(draft, f);
      }
      case Fact.MessageAnswered f -> VotesReducer.onResponse(draft, f);
      case Fact.ClusterStarting f -> NodeLifecycleReducer.onClusterStarting(draft, f);
      case Fact.ClusterStopped _ -> NodeLifecycleReducer.onClusterStopped(draft);
      case Fact.FactsDropped _ -> draft.addMark(TimelineMark.Kind.FACTS_MISSING, null);
      case Fact.MachinePaused f -> onMachinePaused(f);
      case Fact.NodeStarting f -> NodeLifecycleReducer.onNodeStarting(draft, f.node());
      case Fact.NodeStarted f -> NodeLifecycleReducer.onNodeStarted(draft, f);
      case Fact.NodeStartRefused f ->
          NodeLifecycleReducer.onNodeFailed(draft, f.node(), f.explanation());
      case Fact.NodeDied f -> NodeLifecycleReducer.onNodeFailed(draft, f.node(), f.explanation());
      case Fact.NodeStopped f ->
          NodeLifecycleReducer.onNodeEnded(draft, f.node(), NodeStatus.STOPPED);
      case Fact.NodeKilled f ->
          NodeLifecycleReducer.onNodeEnded(draft, f.node(), NodeStatus.KILLED);
      case Fact.NodeRemoved f -> NodeLifecycleReducer.onNodeRemoved(draft, f.node());
      case Fact.QuorumRecovered f -> NodeLifecycleReducer.onQuorumRecovered(draft, f);
      case Fact.HistoryRestarted f -> {
        NodeLifecycleReducer.onHistoryRestarted(draft, f);
        onExternalFact(f);
      }
      case Fact.MembersSetUp _, Fact.KeysObserved _, Fact.SpaceAlarm _, Fact.StoreAlarm _ ->
          onExternalFact(record.fact());
      case Fact.NodeFrozen _, Fact.NodeUnfrozen _, Fact.NodeAnswering _, Fact.TermAdvanced _ -> {}
      case Fact.RoleChanged f -> RaftReducer.onRoleChanged(draft, f);
      case Fact.LeaderElected f -> RaftReducer.onLeaderElected(draft, f);
      case Fact.LeaderReady f -> RaftReducer.onLeaderReady(draft, f);
      case Fact.SteppedDown f -> RaftReducer.onSteppedDown(draft, f.node());
      case Fact.LogCompacted f -> RaftReducer.onLogCompacted(draft, f);
      case Fact.NodesHosted f -> draft.setDeployment(draft.run.deployment().with(f));
      case Fact.ProcessFigures f -> draft.setDeployment(draft.run.deployment().with(f));
      case Fact.HostClock f -> draft.setDeployment(draft.run.deployment().with(f));
      case Fact.Certificates f -> draft.setDeployment(draft.run.deployment().with(f));
      case Fact.Slots f -> draft.logs = draft.logs.with(draft.logs.slots().with(f.row()));
      case Fact.SlotsTakenOver f -> draft.logs = draft.logs.with(draft.logs.slots().with(f));
      case Fact.LogEntries f -> draft.logs = LogsReducer.onEntriesFetched(draft.logs, f);
      case Fact.DiskLatency f ->
          draft.setDeployment(draft.run.deployment().withSlowDisk(f.node(), f.slow()));
      case Fact.DiskSpace f -> draft.logs = LogsReducer.onDiskSpace(draft.logs, f);
      case Fact.VoteRefused f -> draft.addMark(TimelineMark.Kind.VOTE_REFUSED, f.node());
      case Fact.RepairWaiting f ->
          draft.detection = DetectionReducer.onRepairWaiting(draft.detection, f);
      case Fact.StateReceived _ -> {
        // It appears only in the event log.
      }
      case Fact.RecordWithheld f -> draft.addMark(TimelineMark.Kind.DAMAGE, f.node());
      case Fact.ConfigurationChanged f -> RaftReducer.onConfigurationChanged(draft, f);
      case Fact.MessageUnanswered f -> VotesReducer.onNoResponse(draft, f);
      case Fact.MessagesInFlight f -> draft.links = LinksReducer.onMessagesInFlight(draft.links, f);
      case Fact.MessageActedOn f -> draft.addMark(TimelineMark.Kind.MESSAGE, f.message().from());
      case Fact.LinkCut f ->
          draft.links =
              LinksReducer.withCut(
                  draft.links, new Link(f.from(), f.to()), draft.cluster.links().cut());
      case Fact.LinkHealed f ->
          draft.links =
              LinksReducer.withCut(
                  draft.links, new Link(f.from(), f.to()), draft.cluster.links().cut());
      case Fact.LinkDisturbed f -> draft.links = LinksReducer.onLinkDisturbed(draft.links, f);
      case Fact.ScrubProgress f ->
          draft.detection = DetectionReducer.onScanProgress(draft.detection, f);
      case Fact.NodeScrubbed f ->
          draft.detection = DetectionReducer.onScanCompleted(draft.detection, f, draft.at);
      case Fact.DamageFound f -> {
        draft.detection = DetectionReducer.withoutScanProgress(draft.detection, f.node());
        draft.addMark(TimelineMark.Kind.DAMAGE, f.node());
      }
      case Fact.NodeQuarantined f -> NodeLifecycleReducer.onNodeQuarantined(draft, f);
      case Fact.JournalRecords f ->
          draft.detection = DetectionReducer.onJournalRecords(draft.detection, f);
      case Fact.ReplicasAgree f ->
          draft.detection = DetectionReducer.onReplicasAgree(draft.detection, f);
      case Fact.ReplicasDiffer f -> {
        draft.detection = DetectionReducer.onReplicasDiffer(draft.detection, f);
        f.suspects().forEach(node -> draft.addMark(TimelineMark.Kind.DAMAGE, node));
      }
      case Fact.KeysDiffer f -> draft.detection = DetectionReducer.onKeysDiffer(draft.detection, f);
      case Fact.RepairChanged f -> {
        draft.detection =
            DetectionReducer.onRepairChanged(draft.detection, f, draft.at, draft.cause);
        draft.addMark(TimelineMark.Kind.REPAIR, f.node());
      }
      case Fact.BackupWritten f ->
          draft.detection =
              DetectionReducer.onBackupWritten(draft.detection, f, isCausedByRestore());
      case Fact.BackupChecked f ->
          draft.detection = DetectionReducer.onBackupChecked(draft.detection, f);
      case Fact.BackupsListed f ->
          draft.detection = DetectionReducer.onBackupsListed(draft.detection, f);
      case Fact.BackupsCounted f ->
          draft.detection = DetectionReducer.onBackupsCounted(draft.detection, f);
      case Fact.BackupRestored _, Fact.HistoryResumed _ -> {}
      case Fact.CommandRequested f -> onCommandRequested(f);
      case Fact.CommandCompleted f ->
          draft.commands =
              FaultLedgerReducer.onCommandCompleted(draft.commands, f.id(), explained(f).outcome());
      case Fact.FaultChanged f -> {
        draft.detection = DetectionReducer.onFaultChanged(draft.detection, f);
        draft.ledger = FaultLedgerReducer.onFaultChanged(draft.ledger, f, draft.at, draft.cause);
        draft.timeline =
            TimelineReducer.onFaultChanged(draft.timeline, f, draft.at, draft.sequence);
      }
      case Fact.FaultsBlocked f ->
          draft.ledger = FaultLedgerReducer.withLockReason(draft.ledger, f.reason());
      case Fact.FaultsRearmed _ ->
          draft.ledger = FaultLedgerReducer.withLockReason(draft.ledger, null);
      case Fact.SwitchChanged f -> onSwitchChanged(f);
      case Fact.DegradeSwitchChanged f ->
          draft.degradation = DegradationReducer.onSwitchChanged(draft.degradation, f, draft.at);
      case Fact.ServiceLevelChanged f ->
          draft.degradation =
              DegradationReducer.onServiceLevelChanged(draft.degradation, f, draft.at);
      case Fact.TreatmentsChanged f ->
          draft.degradation =
              DegradationReducer.onHandlingChanged(draft.degradation, f, draft.sequence, draft.at);
      case Fact.HealthMeasured f ->
          draft.degradation =
              DegradationReducer.withHealth(draft.degradation, f.health(), draft.at);
      case Fact.BreakerChanged f ->
          draft.degradation = DegradationReducer.withBreaker(draft.degradation, f.breaker());
      case Fact.GatewayFigures f -> onGatewayFigures(f);
      case Fact.PolicyActivated f ->
          draft.degradation = DegradationReducer.onPolicyActivated(draft.degradation, f, draft.at);
      case Fact.PolicyFaulted f ->
          draft.degradation = DegradationReducer.onPolicyFaulted(draft.degradation, f, draft.at);
      case Fact.PolicyRecovered _ ->
          draft.degradation = DegradationReducer.onPolicyRecovered(draft.degradation);
      case Fact.ToleranceChanged f ->
          draft.degradation =
              DegradationReducer.withTolerance(draft.degradation, f.level(), draft.at);
      case Fact.WorkloadChanged f -> {
        draft.workload = f.settings();
        draft.run = draft.run.withClientRequests(f.settings().enabled());
      }
      case Fact.OperationsNotKnown _, Fact.OperationHistory _, Fact.OperationsJudged _ -> {}
      case Fact.FirstWriteAcknowledged _ -> draft.run = draft.run.withClientsServed();
      case Fact.ServiceUnavailable f -> {
        draft.downSinceMicros = f.sinceMicros();
        draft.timeline =
            TimelineReducer.markUnavailable(draft.timeline, f.sinceMicros(), draft.sequence);
      }
      case Fact.ServiceAvailable _ -> {
        draft.downSinceMicros = null;
        draft.run = draft.run.withClientsServed();
        draft.timeline = TimelineReducer.markAvailable(draft.timeline, draft.at, draft.sequence);
      }
    }
  }

  private boolean isCausedByRestore() {
    return draft.commands.stream()
        .anyMatch(
            each ->
                each.id().equals(draft.cause)
                    && each.command() instanceof OperatorCommand.RestoreBackup);
  }

  private void onExternalFact(Fact fact) {
    draft.setDeployment(draft.run.deployment().with(draft.run.deployment().external().next(fact)));
  }

  /** The reason is settled now, because a later state says nothing about this request. */
  Fact.CommandCompleted explained(Fact.CommandCompleted f) {
    if (f.outcome() instanceof Outcome.Ok) {
      return f;
    }
    Command asked =
        draft.commands.stream()
            .filter(each -> each.id().equals(f.id()))
            .map(LoggedCommand::command)
            .findFirst()
            .orElse(null);
    return new Fact.CommandCompleted(
        f.id(),
        RequestOutcomes.explain(asked, f.outcome(), draft.cluster.topology(), draft.ledger));
  }

  private void onCommandRequested(Fact.CommandRequested f) {
    draft.commands =
        draft.commands.plus(new LoggedCommand(f.id(), f.command(), draft.at, null, f.actor()));
    if (!(f.command() instanceof LogbookCommand)) {
      draft.addMark(TimelineMark.Kind.COMMAND, null);
    } else if (f.command() instanceof LogbookCommand.WriteNote) {
      draft.addMark(TimelineMark.Kind.NOTE, null);
    } else if (f.command() instanceof LogbookCommand.Housekeeping(boolean begins)) {
      draft.run = draft.run.withHousekeeping(begins);
    } else if (f.command() instanceof LogbookCommand.BeginDrill start && draft.ledger.hidden()) {
      // A trainee learns only of drills that conceal comparisons, so the last digests would go
      // stale.
      draft.digests = DigestTracker.EMPTY;
      draft.digestsChanged = true;
      draft.ledger = draft.ledger.withSymptomsOnly(start.drill().equals(FaultsState.ON_CALL));
    }
  }

  private void onSwitchChanged(Fact.SwitchChanged f) {
    if (f.name() == SwitchName.AUTO_REPAIR && !f.on()) {
      draft.detection = DetectionReducer.withoutWaits(draft.detection);
    }
    Set<SwitchName> next = new HashSet<>(draft.switchesOn);
    if (f.on()) {
      next.add(f.name());
    } else {
      next.remove(f.name());
    }
    draft.switchesOn = Set.copyOf(next);
  }

  private void onGatewayFigures(Fact.GatewayFigures f) {
    draft.client = draft.client.with(draft.client.account().next(f, draft.at));
    draft.degradation = DegradationReducer.onGatewayFigures(draft.degradation, f, draft.at);
  }

  /** A sleep is no part of an outage. */
  private void onMachinePaused(Fact.MachinePaused f) {
    draft.run = draft.run.withPause(draft.at, f);
    if (f.pausedMs() >= Fact.MachinePaused.SLEEP_MS) {
      long micros = f.pausedMs() * 1_000;
      draft.timeline =
          TimelineReducer.markPaused(draft.timeline, draft.at, draft.at + micros, draft.sequence);
      if (draft.downSinceMicros != null) {
        draft.downSinceMicros += micros;
      }
    }
  }

  private void onClientOperations(Fact.ClientOperations f) {
    draft.structureChanged |= draft.downSinceMicros != null && !draft.workload.enabled();
    draft.client =
        ClientsReducer.onOperations(draft.client, f).with(draft.client.account().next(f, draft.at));
    if (draft.run.unserved() && f.acknowledgedReads() + f.acknowledgedWrites() > 0) {
      draft.run = draft.run.withClientsServed();
      draft.structureChanged = true;
    }
    draft.timeline = TimelineReducer.onOperations(draft.timeline, f, draft.at, draft.sequence);
  }

  /**
   * A newly suspected node gets a mark, for comparison with the time when Raft asks for pre-votes.
   */
  private void onSuspicions(Fact.Suspicions f) {
    Set<NodeId> before = draft.detection.suspectedNodes();
    draft.detection = DetectionReducer.onSuspicions(draft.detection, f);
    for (NodeId node : draft.detection.suspectedNodes()) {
      if (!before.contains(node)) {
        draft.addMark(TimelineMark.Kind.SUSPECTED, node);
      }
    }
    if (draft.ledger.hidden()) {
      new DerivedState(draft).updateReachability(f);
    }
  }

  private void recordReportFrom(String observer) {
    for (ObservedNode node : draft.nodes.views()) {
      if (node.node().value().equals(observer)) {
        draft.reachability = draft.reachability.withReportFrom(node.node(), draft.at);
      }
    }
  }
}
