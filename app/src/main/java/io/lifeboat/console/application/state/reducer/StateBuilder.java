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
import io.lifeboat.console.application.state.ClientView;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.CommandView;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationView;
import io.lifeboat.console.application.state.DetectionView;
import io.lifeboat.console.application.state.ElectionsView;
import io.lifeboat.console.application.state.FaultsView;
import io.lifeboat.console.application.state.LinksView;
import io.lifeboat.console.application.state.LogsView;
import io.lifeboat.console.application.state.RecordView;
import io.lifeboat.console.application.state.RunView;
import io.lifeboat.console.application.state.SafetyView;
import io.lifeboat.console.application.state.ServiceView;
import io.lifeboat.console.application.state.SurroundingsView;
import io.lifeboat.console.application.state.alarm.AlarmEngine;
import io.lifeboat.console.application.state.narration.NarrationHistory;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import io.lifeboat.console.application.state.timeline.TimelineView;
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
  RunView run;
  ClusterState cluster;
  ServiceView service;
  ElectionsView elections;
  LogsView logs;
  LinksView links;
  FaultsView ledger;
  Set<SwitchName> switchesOn;
  WorkloadSettings workload;
  ClientView client;
  TimelineView timeline;
  SafetyView safety;
  DetectionView detection;
  DegradationView degradation;
  Chronicle<ClusterEvent> occurrences;
  List<Failover> failovers;
  Chronicle<CommandView> commands;

  // Internal data
  FailoverTracker tracker;
  @Nullable Long downSinceMicros;
  DigestTracker digests;
  final AlarmEngine alarms;
  SafetyChecker checker;
  Reachability reachability;
  final NarrationHistory story;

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
    links = state.links();
    ledger = state.ledger();
    switchesOn = state.switchesOn();
    workload = state.workload();
    client = state.client();
    timeline = state.timeline();
    safety = state.safety();
    detection = state.detection();
    degradation = state.degradation();
    occurrences = state.record().occurrences();
    failovers = state.record().failovers();
    commands = state.record().commands();
    tracker = memory.failovers();
    downSinceMicros = memory.downSinceMicros();
    digests = memory.digests();
    alarms = memory.alarms();
    checker = memory.checker();
    reachability = memory.reachability();
    story = memory.story();
  }

  void addEvent(ClusterEvent occurrence) {
    occurrences = occurrences.plus(occurrence);
  }

  void addMark(TimelineMark.Kind kind, @Nullable NodeId node) {
    timeline = timeline.plus(new TimelineMark(at, sequence, kind, node));
  }

  void setSurroundings(SurroundingsView next) {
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
            links,
            ledger,
            switchesOn,
            workload,
            client,
            timeline,
            safety,
            detection,
            degradation,
            alarms.view(),
            new RecordView(occurrences, failovers, commands));
    return new ConsoleReducer(
        state,
        new ReducerMemory(tracker, downSinceMicros, digests, alarms, checker, reachability, story));
  }
}
