package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.FaultDefinition;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.ScenarioFormat;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.console.application.FieldCells;
import io.lifeboat.console.application.ManualTable;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reference's tables of a scenario's fields, steps and checks are made from its format. */
class ScenarioTablesTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  /** The page describes these once, above the tables. */
  private static final List<String> IN_EVERY_STEP =
      List.of("do", "atMs", "expect", "when", "whenNode", "withinMs");

  @Test
  void referenceIsCurrent() throws IOException {
    ManualTable.verify(
        "scenarios.md",
        FieldCells.tableOfFields("field", ScenarioFormat.SHAPE),
        faultTable(),
        otherStepTable(),
        checkTable());
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void everyFaultHasItsRequestAndItsPreview(Language language) {
    Messages messages = Messages.strict(language);
    faults()
        .flatMap(fault -> Stream.of(CommandText.of(usual(fault)).request(), preview(fault)))
        .forEach(text -> assertThat(messages.format(text)).isNotBlank().doesNotContain("{"));
  }

  private static Stream<FaultDefinition<?>> faults() {
    return Faults.ALL.stream()
        .filter(fault -> StepKinds.names().contains(fault.word()))
        .filter(fault ->
            fault.description().targets().isNode()
                || fault.description().targets() == Targets.CLUSTER
                || fault.description().targets() == Targets.SITE);
  }

  private static ManualTable faultTable() {
    ManualTable table = new ManualTable("`do`", "fields", "needs", "example");
    FieldCells fields = new FieldCells();
    for (FaultDefinition<?> fault : faults().toList()) {
      table.add(
          "`" + fault.word() + "`",
          fields.of(StepKinds.IN_SCENARIO.kinds().get(fault.word()), IN_EVERY_STEP),
          needs(fault),
          ENGLISH.format(preview(fault)));
    }
    return table;
  }

  private static ManualTable otherStepTable() {
    ManualTable table = new ManualTable("`do`", "fields", "effect");
    FieldCells fields = new FieldCells();
    Map<String, Shape.Obj> steps = new LinkedHashMap<>(StepKinds.IN_SCENARIO.kinds());
    faults().forEach(fault -> steps.remove(fault.word()));
    steps.forEach((word, step) -> table.add("`" + word + "`", fields.of(step, IN_EVERY_STEP)));
    return table;
  }

  private static ManualTable checkTable() {
    ManualTable table = new ManualTable("`name` and fields", "holds if");
    FieldCells fields = new FieldCells();
    Shape.Tagged checks = (Shape.Tagged) ScenarioFormat.CHECKS.shape().item();
    for (Map.Entry<String, Shape.Obj> check : checks.kinds().entrySet()) {
      String own = fields.of(check.getValue(), List.of("name", "expect"));
      table.add("`" + check.getKey() + "`" + (own.isEmpty() ? "" : " with " + own));
    }
    return table;
  }

  /** What a reader must choose. What depends on the machine is left to the program's message. */
  private static String needs(FaultDefinition<?> fault) {
    Command command = usual(fault);
    List<String> needs = new ArrayList<>();
    List<String> engines =
        Stream.of(EngineKind.values())
            .filter(engine -> NotOffered.by(engine, command).isEmpty())
            .map(EngineKind::title)
            .toList();
    if (engines.size() < EngineKind.values().length) {
      needs.add(String.join(" or ", engines));
    }
    if (fault.described().needs().contains(FaultCapability.PROCESSES)) {
      needs.add("processes");
    }
    if (fault.described().needs().contains(FaultCapability.HOSTS)) {
      needs.add("hosts");
    }
    if (fault.description().requires(Precondition.TLS)) {
      needs.add("tolerance `high`");
    }
    return String.join("; ", needs);
  }

  private static Text preview(FaultDefinition<?> fault) {
    List<NodeId> nodes = fault.description().targets().isNode() ? List.of(NodeId.of(2)) : List.of();
    return PreviewFormatter.describeNemesisCommand(
        (NemesisCommand) usual(fault), nodes, Facts.healthy(5).state());
  }

  /** Aimed at n2, with the values of a step that omits them, or else the usual ones. */
  private static Command usual(FaultDefinition<?> fault) {
    Arguments arguments =
        Arguments.NONE
            .with(Arguments.NODE, fault.description().targets().isNode() ? NodeId.of(2) : null)
            .with("damage", FileDamage.FLIP_BITS)
            .with("key", "")
            .with(Arguments.SITE, "Paris");
    for (Parameter each : fault.description().parameters()) {
      arguments =
          arguments.with(each.name(), Objects.requireNonNullElse(each.fallback(), each.usual()));
    }
    return fault.create(arguments);
  }
}
