package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.command.SwitchCommand.ActivatePolicy;
import io.lifeboat.cluster.command.SwitchCommand.ChooseLevel;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.console.application.command.DataLoss;
import io.lifeboat.console.application.engine.TerminalSetUp;
import io.lifeboat.console.application.engine.TerminalStep;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a {@link RecoveryPlan}.
 *
 * @param command null if the step is to wait, or the console has no command for it
 * @param benefit what it will bring
 * @param evidence what calls for it
 * @param terminalLines the commands for a shell that do the same
 * @param losesData whether it gives up data, or may; <em>Heal all</em> stops before such a step
 */
public record PlanStep(
    Text name,
    @Nullable Command command,
    Text benefit,
    Text evidence,
    List<String> terminalLines,
    boolean losesData) {

  public PlanStep {
    terminalLines = List.copyOf(terminalLines);
  }

  static PlanStep of(Command command, Text benefit, Text evidence, ConsoleState state) {
    return new PlanStep(
        nameOf(command, state),
        command,
        benefit,
        evidence,
        terminalLinesOf(command, state),
        DataLoss.replacesData(command));
  }

  static PlanStep waitFor(Text name, Text evidence) {
    return new PlanStep(name, null, Text.of(PlanMsg.BY_ITSELF), evidence, List.of(), false);
  }

  /** Words in place of a step. */
  static PlanStep note(PlanMsg name, PlanMsg explanation, Text evidence) {
    return new PlanStep(Text.of(name), null, Text.of(explanation), evidence, List.of(), false);
  }

  static PlanStep of(TerminalStep step, ConsoleState state) {
    List<String> lines = EngineAdapters.of(state).forInstalledVersion(step.lines(), state);
    return new PlanStep(
        step.name(),
        null,
        step.benefit(),
        step.evidence(),
        TerminalSetUp.withVariables(lines),
        false);
  }

  /** For an alarm that no command of the console ends: the engine's step, or general guidance. */
  static PlanStep of(AlarmLine alarm, ConsoleState state) {
    AlarmKind kind = alarm.key().kind();
    return of(
        EngineAdapters.of(state)
            .stepToEnd(kind, state)
            .orElseGet(() ->
                new TerminalStep(alarm.title(), kind.guidance(), kind.condition(), List.of())),
        state);
  }

  /** Marks a step that gives up data, but has no command from which that could be told. */
  PlanStep withDataLoss() {
    return new PlanStep(name, command, benefit, evidence, terminalLines, true);
  }

  PlanStep afterFailure(Text failure) {
    return new PlanStep(
        name, command, Wording.joinSentences(failure, benefit), evidence, terminalLines, losesData);
  }

  /** Says why the step is no longer offered. */
  PlanStep blockedBy(Text obstacle) {
    Text advice = Wording.joinSentences(obstacle, Text.of(PlanMsg.REMOVE_CAUSE));
    return new PlanStep(Text.of(PlanMsg.BLOCKED, name), null, advice, evidence, List.of(), false);
  }

  /** The lines for a terminal, which then also finds Lifeboat if it is not on the PATH. */
  public String script() {
    return terminalLines.isEmpty() ? "" : TerminalSetUp.onPath(String.join("\n", terminalLines));
  }

  /** The name, or a shorter one for a button. */
  public Text label() {
    return switch (command) {
      case RevertFault _ when name.key() == PlanMsg.REVERT -> Text.of(PlanMsg.REVERT_BUTTON);
      case ForceSwitch _, ChooseLevel _ -> Text.of(PlanMsg.AUTO_BUTTON);
      case RecoverQuorum _ -> Text.of(PlanMsg.RECOVER_BUTTON);
      case null, default -> name;
    };
  }

  private static Text nameOf(Command command, ConsoleState state) {
    return switch (command) {
      case RebuildNode(NodeId node) -> Text.of(CommandMsg.ACTION_REPAIR, node);
      case ActivatePolicy _ -> Text.of(HealingMsg.RESET_POLICY);
      case SetWorkload _ -> Text.of(HealingMsg.RESET_LOAD);
      case RevertFault(String id) ->
          state.faults().stream()
              .filter(fault -> fault.id().equals(id))
              .map(PlanStep::nameOfRevert)
              .findFirst()
              .orElseThrow();
      default -> CommandText.of(command).name();
    };
  }

  private static Text nameOfRevert(InjectedFault fault) {
    return switch (fault.kind()) {
      case PARTITION, BRIDGE, MAJORITIES_RING -> Text.of(PlanMsg.END_PARTITION);
      case OVERLOAD -> Text.of(PlanMsg.END_OVERLOAD);
      default -> Text.of(PlanMsg.REVERT, FaultKindNames.noun(fault.kind(), fault.targets()));
    };
  }

  private static List<String> terminalLinesOf(Command command, ConsoleState state) {
    List<String> ofEngine = EngineAdapters.of(state).terminalLines(command, state);
    if (!ofEngine.isEmpty() || command instanceof ActivatePolicy) {
      return TerminalSetUp.withVariables(ofEngine);
    }
    String fields =
        switch (command) {
          case RevertFault(String id) -> id;
          case ForceSwitch c -> EnumNames.kebabCase(c.name()) + " auto";
          case SwitchCommand.SetSwitch c ->
              EnumNames.kebabCase(c.name()) + (c.on() ? " on" : " off");
          case ChooseLevel _ -> "auto";
          case SetWorkload c -> "operationsPerSecond=" + c.settings().operationsPerSecond();
          case OperatorCommand.FenceSite(String site) ->
              state.system().findSite(site).map(Site::word).orElse(site);
          default ->
              CommandText.arguments(command).stream()
                  .map(first ->
                      first instanceof NodeId node ? state.system().nameOf(node) : first.toString())
                  .findFirst()
                  .orElse("");
        };
    return List.of(("lifeboat do " + CommandType.of(command).word() + " " + fields).strip());
  }
}
