package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.NodeScans;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.Reserve;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmContext;
import io.lifeboat.console.application.state.alarm.AlarmContext.Replica;
import io.lifeboat.console.application.state.alarm.AlarmContext.ViolatedProperty;
import io.lifeboat.console.application.state.alarm.AlarmContext.Voters;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmMsg;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.alarm.DamageConditions;
import io.lifeboat.console.application.state.alarm.ShelvingPeriod;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Extracts the data for alarms from the state, and adds alarm transitions to the event log. */
final class AlarmDataExtractor {
  private static final KeysByName<AlarmTransition.Reason> TITLES =
      KeysByName.of(AlarmTransition.Reason.class, AlarmMsg.class, "alarm-*");

  private AlarmDataExtractor() {}

  static AlarmContext situation(ConsoleState state) {
    ServiceState service = state.service();
    // All nodes are stopped on purpose, so no response is needed.
    boolean rests = state.run().housekeeping();
    return new AlarmContext(
        switch (state.phase()) {
          case BLANK -> AlarmContext.Phase.BLANK;
          case STARTING -> AlarmContext.Phase.STARTING;
          case RUNNING ->
              state.run().isStarting() ? AlarmContext.Phase.STARTING : AlarmContext.Phase.RUNNING;
          case STOPPED -> AlarmContext.Phase.OVER;
        },
        new AlarmContext.Timing(state.electionTimeoutMs(), state.heartbeatMs(), state.system()),
        rests
            ? new AlarmContext.Service(true, service.leader(), null, null)
            : new AlarmContext.Service(
                service.leader() != null,
                service.leader(),
                service.downSinceMicros(),
                RequestAlarms.extract(state)),
        voters(state, rests),
        replicas(state),
        state.cutLinks(),
        violatedProperties(state.safety()),
        damage(state),
        DegradationAlarms.extract(state.degradation()),
        StateConditions.of(state),
        state.ledger().symptomsOnly());
  }

  private static Voters voters(ConsoleState state, boolean rests) {
    ServiceState service = state.service();
    int count = service.voters();
    Set<NodeId> silent =
        nodes(
            state,
            node -> node.canParticipate() && state.cluster().links().isUnresponsive(node.node()));
    if (rests) {
      return new Voters(count, count, Quorum.margin(count, count), 0, Set.of(), silent);
    }
    Set<NodeId> down = downNodes(state);
    int reserve = down.isEmpty() ? 0 : Reserve.marginOf(state);
    return new Voters(count, service.available(), service.margin(), reserve, down, silent);
  }

  /** Members whose processes have ended, except quarantined ones, which have their own alarm. */
  private static Set<NodeId> downNodes(ConsoleState state) {
    Set<NodeId> voters = state.members().voters();
    return nodes(
        state,
        node ->
            voters.contains(node.node())
                && (node.status() == NodeStatus.KILLED
                    || node.status() == NodeStatus.STOPPED
                    || state.cluster().links().isUnresponsive(node.node())));
  }

  static List<ViolatedProperty> violatedProperties(SafetyState safety) {
    if (!safety.hasViolation()) {
      return List.of();
    }
    return safety.judgements().stream()
        .filter(result -> result.verdict() == SafetyState.Verdict.BROKEN)
        .map(result ->
            new ViolatedProperty(
                EnumNames.kebabCase(result.property()),
                Wording.of(result.property()),
                result.evidence()))
        .toList();
  }

  private static DamageConditions damage(ConsoleState state) {
    DetectionState detection = state.detection();
    return new DamageConditions(
        nodes(state, node -> detection.filesOf(node.node()).isDamaged()),
        nodes(state, node -> node.status() == NodeStatus.QUARANTINED),
        nodes(state, node -> detection.filesOf(node.node()).isDiskEmpty()),
        nodes(state, node -> detection.stateOf(node.node()).integrity() == Integrity.DAMAGED),
        detection.isUndecided(),
        nodes(state, node -> hasRepairFailed(detection.repairs().get(node.node()))),
        state.switchesOn().contains(SwitchName.SCRUBBING) ? scannedMicros(state) : NodeMap.empty());
  }

  private static NodeMap<Long> scannedMicros(ConsoleState state) {
    NodeMap<Long> scanned = NodeMap.empty();
    for (ObservedNode node : state.nodes()) {
      NodeScans files = state.detection().filesOf(node.node());
      if (node.canParticipate() && files.scan() != null) {
        scanned = scanned.with(node.node(), files.scannedMicros());
      }
    }
    return scanned;
  }

  private static boolean hasRepairFailed(DetectionState.@Nullable RepairState repair) {
    return repair != null && repair.isOutstanding();
  }

  private static Set<NodeId> nodes(ConsoleState state, Predicate<ObservedNode> which) {
    NodeSet found = NodeSet.NONE;
    for (ObservedNode node : state.nodes()) {
      found = which.test(node) ? found.plus(node.node()) : found;
    }
    return found;
  }

  private static List<Replica> replicas(ConsoleState state) {
    Set<NodeId> silent = state.cluster().links().silent();
    List<Replica> replicas = new ArrayList<>();
    for (ObservedNode node : state.nodes()) {
      if (node.status() != NodeStatus.REMOVED) {
        boolean runs = node.canParticipate() && !silent.contains(node.node());
        replicas.add(new Replica(node.node(), runs, node.staleLeader()));
      }
    }
    return replicas;
  }

  /** The operator's response to alarms in a fact, or null. */
  static @Nullable AlarmAction action(Fact fact, AlarmSummary alarms) {
    if (!(fact instanceof Fact.CommandRequested request)
        || !(request.command() instanceof LogbookCommand.ActOnAlarm act)) {
      return null;
    }
    if (act.alarm() == null) {
      return act.act() == LogbookCommand.AlarmAct.ACKNOWLEDGE
          ? new AlarmAction.AcknowledgeAll()
          : null;
    }
    return alarms
        .find(act.alarm())
        .map(key ->
            switch (act.act()) {
              case ACKNOWLEDGE -> new AlarmAction.Acknowledge(key);
              case DISMISS -> new AlarmAction.Dismiss(key);
              case SHELVE ->
                  new AlarmAction.Shelve(key, ShelvingPeriod.ofMinutes(act.shelveMinutes()));
              case UNSHELVE -> new AlarmAction.Unshelve(key);
            })
        .orElse(null);
  }

  /**
   * One sentence about the transition of an alarm, with the sequence number of the last fact before
   * it.
   */
  static ClusterEvent toEvent(AlarmTransition transition, long sequence) {
    return new ClusterEvent(
        sequence,
        transition.atMicros(),
        Category.ALARM,
        severity(transition),
        TITLES.text(transition.reason(), transition.title()),
        explanation(transition),
        transition.alarm().subject().nodes(),
        null);
  }

  private static Severity severity(AlarmTransition transition) {
    // The event log already contains the end of the process.
    boolean isKnown = transition.alarm().kind() == AlarmKind.NODE_DOWN;
    return switch (transition.reason()) {
      case RAISED -> isKnown ? Severity.NORMAL : Severity.ABNORMAL;
      case CLEARED -> isKnown ? Severity.NORMAL : Severity.NOTICE;
      case ACKNOWLEDGED, DISMISSED, SHELVED, UNSHELVED -> Severity.NORMAL;
      case SHELF_TIME_OVER ->
          transition.to() == AlarmState.NORMAL ? Severity.NORMAL : Severity.NOTICE;
    };
  }

  private static Text explanation(AlarmTransition transition) {
    AlarmKind kind = transition.alarm().kind();
    return switch (transition.reason()) {
      case RAISED ->
          Text.of(AlarmMsg.ALARM_RAISED_WHY, kind.condition(), kind.consequence(), kind.guidance());
      case CLEARED ->
          Text.of(
              transition.to() == AlarmState.RETURNED
                  ? AlarmMsg.ALARM_CLEARED_WHY
                  : AlarmMsg.ALARM_CLEARED_KNOWN_WHY);
      case ACKNOWLEDGED -> Text.of(AlarmMsg.ALARM_ACKNOWLEDGED_WHY);
      case DISMISSED -> Text.of(AlarmMsg.ALARM_DISMISSED_WHY);
      case SHELVED -> Text.of(AlarmMsg.ALARM_SHELVED_WHY);
      case UNSHELVED, SHELF_TIME_OVER -> Text.of(AlarmMsg.ALARM_BACK_WHY, transition.to().label());
    };
  }
}
