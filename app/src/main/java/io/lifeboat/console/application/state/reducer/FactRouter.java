package io.lifeboat.console.application.state.reducer;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.ClockCommand;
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
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.RequestOutcomes;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.state.timeline.TimelineReducer;
import java.util.HashSet;
import java.util.Set;

/** Passes a fact to the reducers of the subjects that it concerns. */
record FactRouter(StateBuilder builder) {
  void route(FactRecord record) {
    if (builder.ledger.hidden()) {
      recordReportFrom(record.observer());
    }
    // The cases are tested in order, so the frequent ones come first.
    switch (record.fact()) {
      case Fact.NodeLevels f -> RaftReducer.onNodeLevels(builder, f);
      case Fact.LeaderHeard f -> {
        builder.elections = ElectionsReducer.onHeartbeat(builder.elections, f);
        new TimersReducer(builder).onLeaderHeard(f);
      }
      case Fact.ReplicaDigest f -> {
        builder.digests = builder.digests.plus(f.node(), f.index(), f.digest(), builder.at);
        builder.digestsChanged = true;
      }
      case Fact.Replication f -> builder.logs = LogsReducer.onReplication(builder.logs, f);
      case Fact.LogBlock _, Fact.BallotOvertaken _, Fact.ConnectionRefused _ -> {}
      case Fact.ClientTally _,
          Fact.ValuesSampled _,
          Fact.RequestAnswered _,
          Fact.KeysDeleted _,
          Fact.KeysOverwritten _,
          Fact.KeyChanged _ -> {}
      case Fact.LedgerWritten _,
          Fact.LeaseWritten _,
          Fact.WorkerChanged _,
          Fact.LeaseTimesSet _,
          Fact.WorkersRemoved _ ->
          builder.work = builder.work.next(record);
      case Fact.QuotaUsed f -> builder.quota = builder.quota.with(f);
      case Fact.StoreMeasured f -> builder.quota = builder.quota.with(f, builder.at);
      case Fact.WritesCounted f -> builder.client = builder.client.with(f);
      case Fact.Traffic f -> builder.links = LinksReducer.onTraffic(builder.links, f);
      case Fact.ClientOperations f -> onClientOperations(f);
      case Fact.LogShape f -> builder.logs = LogsReducer.onLogShape(builder.logs, f);
      case Fact.Suspicions f -> onSuspicions(f);
      case Fact.MessageSent f -> {
        if (f.message() == MessageKind.INSTALL) {
          builder.logs = LogsReducer.onSnapshotChunkSent(builder.logs, f, builder.at);
        }
        VotesReducer.onMessageSent(builder, f);
      }
      case Fact.ElectionTimer f -> new TimersReducer(builder).onTimer(f);
      case Fact.MessageAnswered f -> VotesReducer.onResponse(builder, f);
      case Fact.ClusterStarting f -> NodeLifecycleReducer.onClusterStarting(builder, f);
      case Fact.ClusterStopped _ -> NodeLifecycleReducer.onClusterStopped(builder);
      case Fact.FactsDropped _ -> builder.addMark(TimelineMark.Kind.FACTS_MISSING, null);
      case Fact.MachinePaused f -> onMachinePaused(f);
      case Fact.ClockChanged _,
          Fact.ClockStepped _,
          Fact.ClusterAtRest _,
          Fact.WriteFollowed _,
          Fact.ClockWaited _ ->
          updateClock(record.fact());
      case Fact.NodeStarting f -> NodeLifecycleReducer.onNodeStarting(builder, f.node());
      case Fact.NodeStarted f -> NodeLifecycleReducer.onNodeStarted(builder, f);
      case Fact.NodeStartRefused f ->
          NodeLifecycleReducer.onNodeFailed(builder, f.node(), f.explanation());
      case Fact.NodeDied f -> NodeLifecycleReducer.onNodeFailed(builder, f.node(), f.explanation());
      case Fact.NodeStopped f ->
          NodeLifecycleReducer.onNodeEnded(builder, f.node(), NodeStatus.STOPPED);
      case Fact.NodeKilled f ->
          NodeLifecycleReducer.onNodeEnded(builder, f.node(), NodeStatus.KILLED);
      case Fact.NodeRemoved f -> NodeLifecycleReducer.onNodeRemoved(builder, f.node());
      case Fact.QuorumRecovered f -> NodeLifecycleReducer.onQuorumRecovered(builder, f);
      case Fact.HistoryRestarted f -> {
        NodeLifecycleReducer.onHistoryRestarted(builder, f);
        onExternalFact(f);
      }
      case Fact.MembersSetUp _,
          Fact.KeysObserved _,
          Fact.MetricsScraped _,
          Fact.VersionsObserved _,
          Fact.RevisionSetBack _,
          Fact.SpaceAlarm _,
          Fact.StoreAlarm _ ->
          onExternalFact(record.fact());
      case Fact.NodeFrozen _,
          Fact.NodeUnfrozen _,
          Fact.NodeAnswering _,
          Fact.TermAdvanced _,
          Fact.ConfigurationChanged _ -> {}
      case Fact.RoleChanged f -> RaftReducer.onRoleChanged(builder, f);
      case Fact.LeaderElected f -> RaftReducer.onLeaderElected(builder, f);
      case Fact.LeaderReady f -> RaftReducer.onLeaderReady(builder, f);
      case Fact.SteppedDown f -> RaftReducer.onSteppedDown(builder, f.node());
      case Fact.LogCompacted f -> RaftReducer.onLogCompacted(builder, f);
      case Fact.NodesHosted f -> builder.setDeployment(builder.run.deployment().with(f));
      case Fact.ProcessFigures f -> builder.setDeployment(builder.run.deployment().with(f));
      case Fact.HostClock f -> builder.setDeployment(builder.run.deployment().with(f));
      case Fact.Certificates f -> builder.setDeployment(builder.run.deployment().with(f));
      case Fact.Slots f -> builder.logs = builder.logs.with(builder.logs.slots().with(f.row()));
      case Fact.SlotsTakenOver f -> builder.logs = builder.logs.with(builder.logs.slots().with(f));
      case Fact.LogEntries f -> builder.logs = LogsReducer.onEntriesFetched(builder.logs, f);
      case Fact.DiskLatency f ->
          builder.setDeployment(builder.run.deployment().withSlowDisk(f.node(), f.slow()));
      case Fact.DiskSpace f -> builder.logs = LogsReducer.onDiskSpace(builder.logs, f);
      case Fact.VoteRefused f -> builder.addMark(TimelineMark.Kind.VOTE_REFUSED, f.node());
      case Fact.RepairWaiting f ->
          builder.detection = DetectionReducer.onRepairWaiting(builder.detection, f);
      case Fact.StateReceived _, Fact.StoreDiscarded _, Fact.MaintenanceObserved _ -> {
        // It appears only in the event log.
      }
      case Fact.OutputSampled _, Fact.MachineBusy _ -> {
        // Only a drill uses it.
      }
      case Fact.RecordWithheld f -> builder.addMark(TimelineMark.Kind.DAMAGE, f.node());
      case Fact.MessageUnanswered f -> VotesReducer.onNoResponse(builder, f);
      case Fact.MessagesInFlight f ->
          builder.links = LinksReducer.onMessagesInFlight(builder.links, f);
      case Fact.MessageActedOn f -> builder.addMark(TimelineMark.Kind.MESSAGE, f.message().from());
      case Fact.LinkCut f ->
          builder.links =
              LinksReducer.withCut(
                  builder.links, new Link(f.from(), f.to()), builder.cluster.links().cut());
      case Fact.LinkHealed f ->
          builder.links =
              LinksReducer.withCut(
                  builder.links, new Link(f.from(), f.to()), builder.cluster.links().cut());
      case Fact.LinkDisturbed f -> builder.links = LinksReducer.onLinkDisturbed(builder.links, f);
      case Fact.ScrubProgress f ->
          builder.detection = DetectionReducer.onScanProgress(builder.detection, f);
      case Fact.NodeScrubbed f ->
          builder.detection = DetectionReducer.onScanCompleted(builder.detection, f, builder.at);
      case Fact.DamageFound f -> {
        builder.detection = DetectionReducer.withoutScanProgress(builder.detection, f.node());
        builder.addMark(TimelineMark.Kind.DAMAGE, f.node());
      }
      case Fact.NodeQuarantined f -> NodeLifecycleReducer.onNodeQuarantined(builder, f);
      case Fact.JournalRecords f ->
          builder.detection = DetectionReducer.onJournalRecords(builder.detection, f);
      case Fact.ReplicasAgree f ->
          builder.detection = DetectionReducer.onReplicasAgree(builder.detection, f);
      case Fact.ReplicasDiffer f -> {
        builder.detection = DetectionReducer.onReplicasDiffer(builder.detection, f);
        f.suspects().forEach(node -> builder.addMark(TimelineMark.Kind.DAMAGE, node));
      }
      case Fact.KeysDiffer f ->
          builder.detection = DetectionReducer.onKeysDiffer(builder.detection, f);
      case Fact.RepairChanged f -> {
        builder.detection =
            DetectionReducer.onRepairChanged(builder.detection, f, builder.at, builder.cause);
        builder.addMark(TimelineMark.Kind.REPAIR, f.node());
      }
      case Fact.BackupWritten f ->
          builder.detection =
              DetectionReducer.onBackupWritten(builder.detection, f, isCausedByRestore());
      case Fact.BackupChecked f ->
          builder.detection = DetectionReducer.onBackupChecked(builder.detection, f);
      case Fact.BackupsListed f ->
          builder.detection = DetectionReducer.onBackupsListed(builder.detection, f);
      case Fact.BackupsCounted f ->
          builder.detection = DetectionReducer.onBackupsCounted(builder.detection, f);
      case Fact.BackupRestored _,
          Fact.SystemChanged _,
          Fact.LeaderPlaced _,
          Fact.HistoryResumed _,
          Fact.SnapshotsChecked _ -> {}
      case Fact.CommandRequested f -> onCommandRequested(f);
      case Fact.CommandCompleted f ->
          builder.commands =
              FaultLedgerReducer.onCommandCompleted(
                  builder.commands, f.id(), explained(f).outcome(), builder.at);
      case Fact.FaultChanged f -> {
        builder.detection = DetectionReducer.onFaultChanged(builder.detection, f);
        builder.ledger =
            FaultLedgerReducer.onFaultChanged(builder.ledger, f, builder.at, builder.cause);
        builder.timeline =
            TimelineReducer.onFaultChanged(builder.timeline, f, builder.at, builder.sequence);
      }
      case Fact.FaultsBlocked f ->
          builder.ledger = FaultLedgerReducer.withLockReason(builder.ledger, f.reason());
      case Fact.FaultsRearmed _ ->
          builder.ledger = FaultLedgerReducer.withLockReason(builder.ledger, null);
      case Fact.SwitchChanged f -> onSwitchChanged(f);
      case Fact.DegradeSwitchChanged f ->
          builder.degradation =
              DegradationReducer.onSwitchChanged(builder.degradation, f, builder.at);
      case Fact.ServiceLevelChanged f ->
          builder.degradation =
              DegradationReducer.onServiceLevelChanged(builder.degradation, f, builder.at);
      case Fact.TreatmentsChanged f ->
          builder.degradation =
              DegradationReducer.onHandlingChanged(
                  builder.degradation, f, builder.sequence, builder.at);
      case Fact.HealthMeasured f ->
          builder.degradation = DegradationReducer.withHealth(builder.degradation, f, builder.at);
      case Fact.BreakerChanged f ->
          builder.degradation = DegradationReducer.withBreaker(builder.degradation, f.breaker());
      case Fact.GatewayFigures f -> onGatewayFigures(f);
      case Fact.PolicyActivated f ->
          builder.degradation =
              DegradationReducer.onPolicyActivated(builder.degradation, f, builder.at);
      case Fact.PolicyFaulted f ->
          builder.degradation =
              DegradationReducer.onPolicyFaulted(builder.degradation, f, builder.at);
      case Fact.PolicyRecovered _ ->
          builder.degradation = DegradationReducer.onPolicyRecovered(builder.degradation);
      case Fact.ToleranceChanged f ->
          builder.degradation =
              DegradationReducer.withTolerance(builder.degradation, f.level(), builder.at);
      case Fact.WorkloadChanged f -> {
        builder.workload = f.settings();
        builder.run = builder.run.withClientRequests(f.settings().enabled());
      }
      case Fact.OperationsNotKnown _, Fact.OperationHistory _, Fact.OperationsJudged _ -> {}
      case Fact.FirstWriteAcknowledged _ -> builder.run = builder.run.withClientsServed();
      case Fact.ServiceUnavailable f -> {
        builder.downSinceMicros = f.sinceMicros();
        builder.timeline =
            TimelineReducer.markUnavailable(builder.timeline, f.sinceMicros(), builder.sequence);
      }
      case Fact.ServiceAvailable _ -> {
        builder.downSinceMicros = null;
        builder.run = builder.run.withClientsServed();
        builder.timeline =
            TimelineReducer.markAnswered(
                builder.timeline, ServiceJudge.isLeaderless(builder), builder.at, builder.sequence);
      }
    }
  }

  private boolean isCausedByRestore() {
    return builder.commands.stream()
        .anyMatch(each ->
            each.id().equals(builder.cause)
                && each.command() instanceof OperatorCommand.RestoreBackup);
  }

  private void onExternalFact(Fact fact) {
    builder.setDeployment(
        builder.run.deployment().with(builder.run.deployment().external().next(fact)));
  }

  /** The reason is settled now, because a later state says nothing about this request. */
  Fact.CommandCompleted explained(Fact.CommandCompleted f) {
    if (f.outcome() instanceof Outcome.Ok) {
      return f;
    }
    Command asked =
        builder.commands.stream()
            .filter(each -> each.id().equals(f.id()))
            .map(LoggedCommand::command)
            .findFirst()
            .orElse(null);
    return new Fact.CommandCompleted(
        f.id(),
        RequestOutcomes.explain(asked, f.outcome(), builder.cluster.topology(), builder.ledger));
  }

  private void updateClock(Fact fact) {
    builder.run = builder.run.with(builder.run.clock().next(fact, builder.at));
  }

  private void onCommandRequested(Fact.CommandRequested f) {
    updateClock(f);
    builder.commands =
        builder.commands.plus(
            new LoggedCommand(f.id(), f.command(), builder.at, builder.at, null, f.actor()));
    if (!(f.command() instanceof LogbookCommand || f.command() instanceof ClockCommand)) {
      builder.addMark(TimelineMark.Kind.COMMAND, null);
    } else if (f.command() instanceof LogbookCommand.WriteNote) {
      builder.addMark(TimelineMark.Kind.NOTE, null);
    } else if (f.command() instanceof LogbookCommand.Housekeeping(boolean begins)) {
      builder.run = builder.run.withHousekeeping(begins);
    } else if (f.command() instanceof LogbookCommand.BeginDrill start && builder.ledger.hidden()) {
      // A trainee learns only of drills that conceal comparisons, so the last digests would go
      // stale.
      builder.digests = DigestTracker.EMPTY;
      builder.digestsChanged = true;
      builder.ledger = builder.ledger.withDrill(start.drill());
    }
  }

  private void onSwitchChanged(Fact.SwitchChanged f) {
    if (f.name() == SwitchName.AUTO_REPAIR && !f.on()) {
      builder.detection = DetectionReducer.withoutWaits(builder.detection);
    }
    Set<SwitchName> next = new HashSet<>(builder.switchesOn);
    if (f.on()) {
      next.add(f.name());
    } else {
      next.remove(f.name());
    }
    builder.switchesOn = ImmutableSet.copyOf(next);
  }

  private void onGatewayFigures(Fact.GatewayFigures f) {
    builder.client = builder.client.with(builder.client.account().next(f, builder.at));
    builder.degradation = DegradationReducer.onGatewayFigures(builder.degradation, f, builder.at);
  }

  /** A sleep is no part of an outage. */
  private void onMachinePaused(Fact.MachinePaused f) {
    builder.run = builder.run.withPause(builder.at, f);
    if (f.pausedMs() >= Fact.MachinePaused.SLEEP_MS) {
      long micros = f.pausedMs() * 1_000;
      builder.timeline =
          TimelineReducer.markPaused(
              builder.timeline, builder.at, builder.at + micros, builder.sequence);
      if (builder.downSinceMicros != null) {
        builder.downSinceMicros += micros;
      }
    }
  }

  private void onClientOperations(Fact.ClientOperations f) {
    builder.structureChanged |= builder.downSinceMicros != null && !builder.workload.enabled();
    builder.client =
        ClientsReducer.onOperations(builder.client, f)
            .with(builder.client.account().next(f, builder.at));
    if (builder.run.unserved() && f.acknowledgedReads() + f.acknowledgedWrites() > 0) {
      builder.run = builder.run.withClientsServed();
      builder.structureChanged = true;
    }
    builder.timeline =
        TimelineReducer.onOperations(
            builder.timeline,
            f,
            ServiceJudge.isLeaderless(builder),
            builder.workload.enabled(),
            builder.at,
            builder.sequence);
  }

  /**
   * A newly suspected node gets a mark, for comparison with the time when Raft asks for pre-votes.
   */
  private void onSuspicions(Fact.Suspicions f) {
    Set<NodeId> before = builder.detection.suspectedNodes();
    builder.detection = DetectionReducer.onSuspicions(builder.detection, f);
    for (NodeId node : builder.detection.suspectedNodes()) {
      if (!before.contains(node)) {
        builder.addMark(TimelineMark.Kind.SUSPECTED, node);
      }
    }
    if (builder.ledger.hidden()) {
      new DerivedState(builder).updateReachability(f);
    }
  }

  private void recordReportFrom(String observer) {
    for (ObservedNode node : builder.nodes.views()) {
      if (node.node().value().equals(observer)) {
        builder.reachability = builder.reachability.withReportFrom(node.node(), builder.at);
      }
    }
  }
}
