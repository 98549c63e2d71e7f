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
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reference's table of faults is made from their descriptions and texts. */
class FaultTableTest {
  private static final Path PAGE = Path.of("../docs/reference/scenarios.md");
  private static final Path GENERATED = Path.of("target/golden/scenarios.md");
  private static final String HEAD =
      "| `do` | fields | needs | with its defaults |\n|---|---|---|---|\n";
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  @Test
  void referenceListsEveryFaultOfANodeOrOfTheCluster() throws IOException {
    String page = Files.readString(PAGE);
    int start = page.indexOf(HEAD) + HEAD.length();
    String rows = faults().map(FaultTableTest::row).collect(Collectors.joining());
    String current =
        page.substring(0, start) + rows + page.substring(page.indexOf("\n\n", start - 1) + 1);
    Files.createDirectories(GENERATED.getParent());
    Files.writeString(GENERATED, current);

    assertThat(page.lines())
        .as("The table is out of date. Run: cp app/%s docs/reference/", GENERATED)
        .containsExactlyElementsOf(current.lines().toList());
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
        .filter(
            fault ->
                fault.description().targets().isNode()
                    || fault.description().targets() == Targets.CLUSTER);
  }

  private static String row(FaultDefinition<?> fault) {
    String fields =
        StepKinds.TIMED.kinds().get(fault.word()).properties().stream()
            .filter(field -> StepKinds.fields(fault.word()).contains(field.name()))
            .map(
                field ->
                    "`"
                        + field.name()
                        + (field.isRequired() ? "`" : "`?")
                        + range(fault, field.name()))
            .collect(Collectors.joining(", "));
    return "| `%s` | %s | %s | %s |\n"
        .formatted(
            fault.word(), fields, needs(fault), ENGLISH.format(preview(fault)).replace("|", "\\|"));
  }

  private static String range(FaultDefinition<?> fault, String field) {
    return fault.description().parameters().stream()
        .filter(parameter -> parameter.name().equals(field))
        .map(
            it ->
                " ("
                    + (it.hasUpperLimit()
                        ? plain(it.min()) + " to " + plain(it.max())
                        : "at least " + plain(it.min()))
                    + (it.fallback() == null ? "" : "; default " + plain(it.fallback()))
                    + ")")
        .collect(Collectors.joining());
  }

  private static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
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
            .with("key", "");
    for (Parameter each : fault.description().parameters()) {
      arguments =
          arguments.with(each.name(), Objects.requireNonNullElse(each.fallback(), each.usual()));
    }
    return fault.create(arguments);
  }
}
