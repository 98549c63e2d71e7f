package io.lifeboat.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Hazard;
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
import org.junit.jupiter.params.provider.EnumSource;

class CommandKindTest {
  private static final NodeId N2 = NodeId.of(2);

  @Test
  void everyCommandIsDescribed() {
    Set<Class<?>> described =
        Stream.of(CommandKind.values())
            .flatMap(kind -> records(kind.description().type()))
            .collect(Collectors.toSet());

    assertThat(described).isEqualTo(records(Command.class).collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @EnumSource
  void everyHazardIsDescribed(Hazard hazard) {
    CommandKind kind = CommandKind.of(hazard);

    assertThat(kind.createUsual(N2, 5))
        .isEqualTo(new NemesisCommand.CauseHazard(N2, hazard, hazard.usualSeconds(), 5));
    assertThat(kind.description().requires(Description.Precondition.TLS))
        .isEqualTo(hazard.needsSecurity());
  }

  @ParameterizedTest
  @EnumSource
  void parametersAreComponentsWithValidDefaults(CommandKind kind) {
    Class<?> type =
        kind == CommandKind.DISTURB_LINKS ? LinkEffect.class : kind.description().type();
    for (Parameter parameter : kind.description().parameters()) {
      assertThat(type.getRecordComponents())
          .extracting(RecordComponent::getName)
          .contains(parameter.name());
      assertThat(parameter.accepts(parameter.usual())).isTrue();
      assertThat(parameter.fallback() == null || parameter.accepts(parameter.fallback())).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void commandsOnNodesHaveNode(CommandKind kind) {
    if (kind.description().targets().isNode()) {
      Command command =
          kind.create(Arguments.NONE.with(Arguments.NODE, N2).with("flags", List.of()));

      assertThat(CommandKind.of(command)).isEqualTo(kind);
      assertThat(Arguments.of(command).node()).isEqualTo(N2);
      assertThat(kind.create(Arguments.of(command))).isEqualTo(command);
    }
  }

  @Test
  void namesTheParameterThatIsOutOfRange() {
    assertThat(error(new NemesisCommand.FlapLeader(199, 0)))
        .contains("periodMs is below its minimum of 200");
    assertThat(error(new NemesisCommand.SlowClient(0, 60_001, 0)))
        .contains("jitterMs is not in the range from 0 to 60000");
    assertThat(error(new NemesisCommand.Overload(Double.NaN, 0)))
        .contains("factor is not in the range from 0.5 to 4");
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
