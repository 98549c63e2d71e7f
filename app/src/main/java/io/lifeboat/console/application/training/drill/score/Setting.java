package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a command sets, and that stays until it is set again.
 *
 * @param name the switch or the node; empty if there is only one of its kind
 */
record Setting(Kind kind, String name) {
  /** Their hashes. Recorded drills may have the former texts of <i>conservative</i>. */
  private static final Set<String> SHIPPED_POLICIES =
      Stream.concat(
              BuiltInPolicies.NAMES.stream()
                  .flatMap(name ->
                      Stream.of(PolicyLanguage.values())
                          .map(language -> BuiltInPolicies.source(name, language).sha256())),
              Stream.of(
                  "a75592f058d797b3b4a6e3830a6ee5e3a4dd11bd35cc6f8d63e24aace4f6a8d8",
                  "a85b3bf1af13a33690126d3628c30dc1daa345daeaa757f6af47ef4779604ed4"))
          .collect(ImmutableSet.toImmutableSet());

  enum Kind {
    SWITCH,
    DEGRADE_SWITCH,
    LEVEL,
    POLICY,
    TOLERANCE,
    LOAD,
    FLAGS
  }

  /** There is no default, so a new command of an operator must say here what it leaves behind. */
  static List<Setting> changedBy(Command command) {
    return switch (command) {
      case SwitchCommand.SetSwitch c -> List.of(of(c.name()));
      case SwitchCommand.ForceSwitch c ->
          List.of(new Setting(Kind.DEGRADE_SWITCH, c.name().name()));
      case SwitchCommand.ChooseLevel _ -> List.of(new Setting(Kind.LEVEL, ""));
      case SwitchCommand.ActivatePolicy _ -> List.of(new Setting(Kind.POLICY, ""));
      case SwitchCommand.SetTolerance _ ->
          Stream.concat(
                  Stream.of(new Setting(Kind.TOLERANCE, "")),
                  SwitchName.ofCluster().stream().map(Setting::of))
              .toList();
      case OperatorCommand.SetWorkload _ -> List.of(new Setting(Kind.LOAD, ""));
      case OperatorCommand.StartWithFlags c -> List.of(new Setting(Kind.FLAGS, c.node().value()));
      // The items on margin and data judge what these leave.
      case OperatorCommand.StartNode _,
          OperatorCommand.StopNode _,
          OperatorCommand.RestartNode _,
          OperatorCommand.RollingRestart _,
          OperatorCommand.TransferLeadership _,
          OperatorCommand.AddNode _,
          OperatorCommand.RemoveNode _,
          OperatorCommand.ReplaceNode _,
          OperatorCommand.RecoverQuorum _,
          OperatorCommand.FenceSite _,
          OperatorCommand.RebuildNode _,
          OperatorCommand.RepairRecords _,
          OperatorCommand.RestoreBackup _,
          OperatorCommand.ClientWrite _,
          OperatorCommand.DeleteOldLoad _,
          NemesisCommand _ ->
          List.of();
      // The goals on the workers, and their harms, judge these.
      case OperatorCommand.StartWorkers _,
          OperatorCommand.RemoveWorkers _,
          OperatorCommand.SetLease _,
          OperatorCommand.StartWorker _,
          OperatorCommand.RaiseToken _,
          OperatorCommand.ConfirmProgram _ ->
          List.of();
      case OperatorCommand.ClientRead _,
          OperatorCommand.LocalRead _,
          OperatorCommand.FindKeys _,
          OperatorCommand.InspectLog _,
          OperatorCommand.InspectRecords _,
          OperatorCommand.ScrubNode _,
          OperatorCommand.CompareReplicas _,
          OperatorCommand.CompactLog _,
          OperatorCommand.BackUp _,
          OperatorCommand.VerifyBackup _,
          OperatorCommand.RenewCertificates _,
          ClockCommand _,
          LogbookCommand _ ->
          List.of();
    };
  }

  private static Setting of(SwitchName name) {
    return new Setting(Kind.SWITCH, name.name());
  }

  /** Whether it is as at the start, or safer. */
  boolean isBack(ConsoleState start, ConsoleState now, Drill drill) {
    return switch (kind) {
      case SWITCH ->
          now.switchesOn().contains(SwitchName.valueOf(name))
              || !start.switchesOn().contains(SwitchName.valueOf(name));
      case DEGRADE_SWITCH ->
          position(now) == SwitchPosition.AUTO
              || position(now) == position(start)
              || isIdle(now, drill);
      case LEVEL -> chosenLevel(now) == null || chosenLevel(now) == chosenLevel(start);
      // No command brings the built-in rules back, so a shipped policy stands for them.
      case POLICY ->
          Objects.equals(policyHash(now), policyHash(start))
              || (policyHash(start) == null && isShipped(policyHash(now)));
      case TOLERANCE -> tolerance(now, drill).compareTo(tolerance(start, drill)) >= 0;
      case LOAD -> now.workload().equals(start.workload());
      case FLAGS ->
          addedFlags(new NodeId(name), start, now, drill)
              .allMatch(flag -> EngineAdapters.of(now).isHarmless(flag, drill.isAboutSpace()));
    };
  }

  /** Without a policy, "off" is the same as "auto" for a drill that asks for answers. */
  private boolean isIdle(ConsoleState now, Drill drill) {
    return position(now) == SwitchPosition.FORCED_OFF
        && !tolerance(now, drill).degrades()
        && drill.asksFor(Standard.Answered.class);
  }

  /** Whether it makes the gateway serve less. Only its author knows what a policy does. */
  boolean sheds(ConsoleState now) {
    return switch (kind) {
      case DEGRADE_SWITCH -> position(now) == SwitchPosition.FORCED_ON;
      case LEVEL -> chosenLevel(now) != ServiceLevel.NORMAL;
      case POLICY -> true;
      case SWITCH, TOLERANCE, LOAD, FLAGS -> false;
    };
  }

  private SwitchPosition position(ConsoleState state) {
    return state
        .degradation()
        .switchOf(DegradeSwitch.valueOf(name))
        .map(DegradationState.SwitchState::position)
        .orElse(SwitchPosition.AUTO);
  }

  private static @Nullable ServiceLevel chosenLevel(ConsoleState state) {
    DegradationState.LevelState level = state.degradation().level();
    return level == null ? null : level.chosen();
  }

  private static @Nullable String policyHash(ConsoleState state) {
    PolicySource source = state.degradation().policy().source();
    return source == null ? null : source.sha256();
  }

  private static boolean isShipped(@Nullable String policy) {
    return policy != null && SHIPPED_POLICIES.contains(policy);
  }

  private static ToleranceLevel tolerance(ConsoleState state, Drill drill) {
    return Objects.requireNonNullElse(
        state.degradation().tolerance(), drill.initialCluster().tolerance());
  }

  /** The flags of a member that it did not have at the start, and that no task asks for. */
  static Stream<String> addedFlags(NodeId node, ConsoleState start, ConsoleState now, Drill drill) {
    return flags(node, now).stream()
        .filter(flag -> !flags(node, start).contains(flag))
        .filter(flag -> drill.changes().stream().noneMatch(each -> each.flag().equals(flag)));
  }

  private static List<String> flags(NodeId node, ConsoleState state) {
    return state
        .run()
        .deployment()
        .external()
        .settingsOf(node)
        .filter(_ -> state.members().isMember(node))
        .map(MemberSettings::flags)
        .orElse(List.of());
  }
}
