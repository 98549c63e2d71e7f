package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ClientRates;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.ElectionsState;
import io.lifeboat.console.application.state.FaultsState;
import io.lifeboat.console.application.state.LinksState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.LogsState;
import io.lifeboat.console.application.state.QuotaState;
import io.lifeboat.console.application.state.RunHistory;
import io.lifeboat.console.application.state.RunInfo;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.WorkState;
import io.lifeboat.console.application.state.alarm.AlarmEngine;
import io.lifeboat.console.application.state.narration.NarrationHistory;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.state.timeline.TimelineState;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A mutable copy of the state for a {@link ReducerStep}. It is used on one thread only. */
final class StateBuilder {
  // The current fact
  long sequence;
  long at;
  @Nullable CommandId cause;

  // The visible state
  final NodeViewBuilders nodes;
  RunInfo run;
  ClusterState cluster;
  ServiceState service;
  ElectionsState elections;
  LogsState logs;
  QuotaState quota;
  LinksState links;
  FaultsState ledger;
  Set<SwitchName> switchesOn;
  WorkloadSettings workload;
  ClientRates client;
  TimelineState timeline;
  SafetyState safety;
  DetectionState detection;
  DegradationState degradation;
  WorkState work;
  Chronicle<ClusterEvent> events;
  List<Failover> failovers;
  Chronicle<LoggedCommand> commands;

  // Internal data
  FailoverTracker tracker;
  @Nullable Long downSinceMicros;
  DigestTracker digests;
  final AlarmEngine alarms;
  SafetyChecker checker;
  Reachability reachability;
  final NarrationHistory narration;

  /** Whether the current fact affects leadership, links or the status of the service. */
  boolean structureChanged;

  boolean digestsChanged;

  StateBuilder(ConsoleState state, ReducerMemory memory) {
    sequence = state.lastSequence();
    at = state.nowMicros();
    nodes = new NodeViewBuilders(state.nodes());
    run = state.run();
    cluster = state.cluster();
    service = state.service();
    elections = state.elections();
    logs = state.logs();
    quota = state.quota();
    links = state.links();
    ledger = state.ledger();
    switchesOn = state.switchesOn();
    workload = state.workload();
    client = state.client();
    timeline = state.timeline();
    safety = state.safety();
    detection = state.detection();
    degradation = state.degradation();
    work = state.work();
    events = state.record().events();
    failovers = state.record().failovers();
    commands = state.record().commands();
    tracker = memory.failovers();
    downSinceMicros = memory.downSinceMicros();
    digests = memory.digests();
    alarms = memory.alarms();
    checker = memory.checker();
    reachability = memory.reachability();
    narration = memory.narration();
  }

  void addEvent(ClusterEvent event) {
    events = events.plus(event);
  }

  void addMark(TimelineMark.Kind kind, @Nullable NodeId node) {
    timeline = timeline.plus(new TimelineMark(at, kind, node));
  }

  void setDeployment(DeploymentState next) {
    run = run.with(next);
    structureChanged = true;
  }

  ConsoleReducer result() {
    ConsoleState state =
        new ConsoleState(
            run,
            sequence,
            at,
            nodes.views(),
            cluster,
            service,
            elections,
            logs,
            quota,
            links,
            ledger,
            switchesOn,
            workload,
            client,
            timeline,
            safety,
            detection,
            degradation,
            work,
            alarms.view(),
            new RunHistory(events, failovers, commands));
    return new ConsoleReducer(
        state,
        new ReducerMemory(
            tracker, downSinceMicros, digests, alarms, checker, reachability, narration));
  }
}
