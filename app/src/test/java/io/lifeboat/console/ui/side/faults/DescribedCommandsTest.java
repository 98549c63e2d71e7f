package io.lifeboat.console.ui.side.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.scenario.StepOrder;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.command.NumberInput;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The form, the scenario parser and the cluster agree on every command, and each has its texts. */
class DescribedCommandsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final long DURATION_MS = 5_000;

  /** Stands for the upper limit of a parameter that has none. */
  private static final double LARGE = 1_000_000;

  private static final ConsoleState STATE = Facts.healthy(5).state();

  static List<FaultType> types() {
    return FaultType.ALL;
  }

  static Stream<FaultType> typesWithParameters() {
    return FaultType.ALL.stream().filter(type -> !type.parameters().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("typesWithParameters")
  void formParserAndClusterAcceptTheSameValues(FaultType type) {
    for (Parameter parameter : type.parameters()) {
      double min = parameter.min();
      double max = parameter.hasUpperLimit() ? parameter.max() : LARGE;
      double step = parameter.isWhole() ? 1 : 0.125;
      for (double value : List.of(min - step, min, parameter.usual(), max, max + step)) {
        FaultForm form =
            filledIn(type).withParameterText(parameter, new NumberInput(parameter).format(value));
        List<Command> ofForm = FaultPlan.of(form, STATE, DURATION_MS).commands();

        String what = parameter.name() + " = " + value;
        assertThat(parse(type, parameter, value)).as(what).isEqualTo(ofForm);
        assertThat(isAcceptedByCluster(type, parameter, value))
            .as(what)
            .isEqualTo(!ofForm.isEmpty());
      }
    }
  }

  @Test
  void formRefusesFlapPeriodThatClusterRefuses() {
    Parameter period =
        CommandType.of(NemesisCommand.FlapLeader.class).description().parameter("periodMs");
    FaultForm form = FaultForm.of(NemesisCommand.FlapLeader.class).withParameterText(period, "1");

    assertThat(Messages.strict(Language.ENGLISH).format(FaultPlan.of(form, STATE, 0).problem()))
        .isEqualTo("Every: enter a whole number of at least 200.");
  }

  @ParameterizedTest
  @MethodSource("types")
  void everyFaultHasItsTexts(FaultType type) {
    Command command = FaultPlan.of(filledIn(type), STATE, DURATION_MS).commands().getFirst();
    List<Text> texts = new ArrayList<>();
    texts.add(Text.of(type.message()));
    texts.add(Text.of(type.about()));
    texts.add(Text.of(CommandKey.FAMILY.of(type.family())));
    texts.add(CommandText.of(command).name());
    texts.add(CommandText.of(command).request());
    type.parameters().forEach(each -> texts.add(Text.of(new NumberInput(each).unit())));

    assertComplete(texts);
  }

  @ParameterizedTest
  @MethodSource("io.lifeboat.cluster.command.CommandType#all")
  void everyParameterHasItsError(CommandType kind) {
    assertComplete(
        kind.description().parameters().stream()
            .map(each -> new NumberInput(each).rangeError())
            .toList());
  }

  @ParameterizedTest
  @MethodSource("faults")
  void everyFaultHasItsNamesAndAKnownDiagnosis(FaultDescription fault) {
    assertThat(FaultKindNames.noun(fault.kind(), List.of(N2)).key())
        .isEqualTo(CommandKey.FAULT.of(fault.kind()));
    assertComplete(
        List.of(
            FaultKindNames.noun(fault.kind(), List.of(N2)),
            FaultKindNames.label(fault.kind(), List.of(N2))));
    if (fault.diagnosis() != null) {
      assertThat(MalfunctionKind.ofWord(fault.diagnosis())).as(fault.diagnosis()).isPresent();
    }
  }

  static Stream<Named<FaultDescription>> faults() {
    return Faults.ALL.stream().map(fault -> Named.of(fault.word(), fault.described()));
  }

  @Test
  void missingTextIsNamedWithItsFile() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CommandKey.DO.of("my-fault"))
        .withMessage("commands.properties lacks the key do-my-fault");
  }

  private static void assertComplete(List<Text> texts) {
    for (Language language : Language.values()) {
      texts.forEach(text ->
          assertThat(Messages.strict(language).format(text)).isNotBlank().doesNotContain("{"));
    }
  }

  private static FaultForm filledIn(FaultType type) {
    return FaultForm.of(type)
        .withTargets(TargetChoice.named(Set.of(N2)))
        .withSides(Set.of(N1), Set.of(N2));
  }

  /** The commands of the step that says the same as the form; none if the parser refuses it. */
  private static List<Command> parse(FaultType type, Parameter changed, double value) {
    Map<String, Object> step = new HashMap<>(Map.of("atMs", 0, "do", type.kind().word()));
    if (type.targets().isNode()) {
      step.put("target", "n2");
    } else if (type.targets() == Description.Targets.LINKS) {
      step.putAll(Map.of("from", "n1", "to", "n2"));
    }
    if (type.kind().description().hasDuration()) {
      step.put(Arguments.DURATION, DURATION_MS);
    }
    if (type.kind().description().type() == NemesisCommand.DamageFiles.class) {
      step.put("damage", "flip-bits");
    }
    type.parameters().forEach(each -> step.put(each.name(), each.usual()));
    step.put(changed.name(), value);
    try {
      Located json = Located.parse("x.json", JsonMappers.ONE_LINE.writeValueAsString(step));
      StepKinds.Context context =
          new StepKinds.Context(5, 2 * (long) LARGE, WorkloadSettings.DEFAULT);
      return StepOrder.of(
              StepKinds.read("x.json", json, context).action(), DescribedCommandsTest::byName)
          .commands();
    } catch (BadScenarioException e) {
      return List.of();
    }
  }

  private static List<NodeId> byName(Target target, Set<NodeId> gone) {
    return List.of(((Target.Named) target.selectors().getFirst()).node());
  }

  /** Asks what the cluster asks before it handles a command. A link effect checks itself. */
  private static boolean isAcceptedByCluster(FaultType type, Parameter changed, double value) {
    Arguments arguments = Arguments.NONE.with("links", Set.of()).with("kinds", Set.of());
    for (Parameter parameter : type.kind().description().parameters()) {
      arguments = arguments.with(parameter.name(), Math.max(1, parameter.usual()));
    }
    try {
      // No component can hold a value that is larger than its type.
      return value <= Integer.MAX_VALUE
          && CommandKind.findOutOfRange(type.kind().create(arguments.with(changed.name(), value)))
              .isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
