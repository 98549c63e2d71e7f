package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What keeps the cluster from being normal, although no command of healing changes it. */
final class Symptoms {
  private static final PolicySource DEFAULT_POLICY =
      BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA);

  private Symptoms() {}

  /** All of them, as parts of a sentence. */
  static List<Text> of(ConsoleState state) {
    List<Text> parts = new ArrayList<>(ofNodes(state));
    if (parts.isEmpty() || WriteRefusal.of(state).isPresent()) {
      ofService(state).ifPresent(parts::add);
    }
    for (AlarmLine alarm : activeAlarms(state).toList()) {
      if (alarm.key().kind() == AlarmKind.SAFETY_BROKEN) {
        parts.add(Text.of(HealingMsg.LEFT_VIOLATION, alarm.title()));
      } else if (parts.isEmpty() && alarm.key().kind() == AlarmKind.LEADER_FLAPPING) {
        parts.add(Text.of(HealingMsg.LEFT_FLAPPING));
      }
    }
    return parts;
  }

  static List<Text> ofNodes(ConsoleState state) {
    List<Text> parts = new ArrayList<>();
    ServiceState service = state.service();
    if (service.leader() == null || !service.leaderReady()) {
      parts.add(Text.of(HealingMsg.LEFT_NO_LEADER));
    } else if (service.downSinceMicros() != null) {
      parts.add(Text.of(HealingMsg.LEFT_UNSERVED));
    }
    for (ObservedNode node : state.nodes()) {
      if (node.canParticipate() && node.unreachable()) {
        if (!state.cluster().links().silent().contains(node.node())) {
          parts.add(Text.of(HealingMsg.LEFT_SILENT, node.node()));
        }
      } else if (Learners.isReadyForPromotion(node, state)) {
        parts.add(Text.of(HealingMsg.LEFT_LEARNER, node.node()));
      } else if (isJoining(node)) {
        parts.add(Text.of(HealingMsg.LEFT_JOINING, node.node()));
      }
    }
    return parts;
  }

  static boolean isJoining(ObservedNode node) {
    return node.status().isUp()
        && (node.status() == NodeStatus.STARTING || node.role() == Role.PROMOTABLE);
  }

  /** The most telling symptom among those that usually end a few seconds after their cause. */
  static Optional<Text> ofService(ConsoleState state) {
    Optional<Text> refusal = WriteRefusal.of(state).map(WriteRefusal::reason);
    // A known deviation says more than the alarms that it raises.
    if (refusal.isPresent()
        || Deviation.of(state, "").stream().anyMatch(each -> each.kind() != Deviation.Kind.LOCK)) {
      return refusal;
    }
    if (state.degradation().isDegraded()) {
      return Optional.of(Text.of(HealingMsg.LEFT_DEGRADED));
    }
    return activeAlarms(state)
        .filter(alarm ->
            alarm.key().kind() != AlarmKind.SAFETY_BROKEN
                && alarm.key().kind() != AlarmKind.LEADER_FLAPPING)
        .findFirst()
        .map(alarm -> Text.of(HealingMsg.LEFT_ALARM, alarm.title()));
  }

  static Stream<AlarmLine> activeAlarms(ConsoleState state) {
    return state.alarms().standing();
  }

  /** The way back, which replaces a choice of the user and so is only offered; null for none. */
  static @Nullable Command remedy(ConsoleState state) {
    DegradationState degradation = state.degradation();
    if (!ofNodes(state).isEmpty() && WriteRefusal.of(state).isEmpty()) {
      return null;
    }
    if (degradation.isDegraded() || degradation.policy().trouble() != null) {
      if (degradation.policy().source() != null
          && !DEFAULT_POLICY.equals(degradation.policy().source())) {
        return new SwitchCommand.ActivatePolicy(DEFAULT_POLICY, OperatorName.current());
      }
      WorkloadSettings load = state.workload();
      int usual = WorkloadSettings.DEFAULT.operationsPerSecond();
      if (load.enabled() && load.operationsPerSecond() > usual) {
        return new OperatorCommand.SetWorkload(load.withOperationsPerSecond(usual));
      }
    }
    return activeAlarms(state)
            .anyMatch(alarm -> alarm.key().kind() == AlarmKind.CERTIFICATE_EXPIRING)
        ? new OperatorCommand.RenewCertificates()
        : null;
  }
}
