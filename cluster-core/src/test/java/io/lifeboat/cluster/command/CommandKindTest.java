package io.lifeboat.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CommandKindTest {
  private static final NodeId N2 = NodeId.of(2);

  @Test
  void everyCommandIsDescribed() {
    Set<Class<?>> described =
        CommandType.all().stream()
            .flatMap(kind -> records(kind.description().type()))
            .collect(Collectors.toSet());

    assertThat(described).isEqualTo(records(Command.class).collect(Collectors.toSet()));
  }

  @Test
  void faultsAreListedAmongTheCommandsThatEndThem() {
    assertThat(CommandType.all())
        .map(CommandType::word)
        .startsWith("kill", "stop", "start")
        .containsSequence("rolling-restart", "freeze", "unfreeze", "slow-disk", "isolate", "rejoin")
        .containsSequence("act-on-message", "transfer-leadership", "step-down")
        .containsSequence("flap-leader", "add-node")
        .containsSequence("hot-key", "workload")
        .containsSequence("apply-wrongly", "compact")
        .containsSequence("grow-store", "renew-certificates");
  }

  @ParameterizedTest
  @MethodSource("io.lifeboat.cluster.command.CommandType#all")
  void parametersAreComponentsWithValidDefaults(CommandType kind) {
    Class<?> type =
        kind.description().type() == NemesisCommand.DisturbLinks.class
            ? LinkEffect.class
            : kind.description().type();
    for (Parameter parameter : kind.description().parameters()) {
      assertThat(type.getRecordComponents())
          .extracting(RecordComponent::getName)
          .contains(parameter.name());
      assertThat(parameter.accepts(parameter.usual())).isTrue();
      assertThat(parameter.fallback() == null || parameter.accepts(parameter.fallback())).isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource("io.lifeboat.cluster.command.CommandType#all")
  void commandsOnNodesHaveNode(CommandType kind) {
    if (kind.description().targets().isNode()) {
      Command command =
          kind.create(Arguments.NONE.with(Arguments.NODE, N2).with("flags", List.of()));

      assertThat(CommandType.of(command)).isEqualTo(kind);
      assertThat(Arguments.of(command).node()).isEqualTo(N2);
      assertThat(kind.create(Arguments.of(command))).isEqualTo(command);
    }
  }

  @Test
  void namesTheParameterThatIsOutOfRange() {
    assertThat(error(new NemesisCommand.FlapLeader(199, 0)))
        .contains("periodMs must be at least 200");
    assertThat(error(new NemesisCommand.SlowClient(0, 60_001, 0)))
        .contains("jitterMs must be from 0 to 60000");
    assertThat(error(new NemesisCommand.Overload(Double.NaN, 0)))
        .contains("factor must be from 0.5 to 4");
    assertThat(error(new SwitchCommand.ChooseLevel(null, "Ada", "", 0L, false))).isPresent();
    assertThat(error(new SwitchCommand.ChooseLevel(null, "Ada", "", null, false))).isEmpty();
  }

  private static Optional<String> error(Command command) {
    return CommandKind.findOutOfRange(command).map(parameter -> parameter.rangeError().toString());
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(CommandKindTest::records);
  }
}
