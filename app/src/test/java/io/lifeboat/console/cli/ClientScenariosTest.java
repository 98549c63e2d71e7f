package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow and cut-off clients get what the switches and the manual promise. */
@Timeout(300)
@Tag("integration")
class ClientScenariosTest {
  private static final Path FOLDER = Path.of("src/test/resources/clients");

  static Stream<Arguments> casesOnRaftAndPaxos() throws IOException {
    return Stream.concat(cases(EngineKind.ATOMIX), cases(EngineKind.PAXOS));
  }

  static Stream<Arguments> casesOnEtcd() throws IOException {
    return cases(EngineKind.ETCD);
  }

  /**
   * {@code -Dclients='ETCD slow.*'} selects cases. etcd cannot be made to apply a write wrongly.
   */
  private static Stream<Arguments> cases(EngineKind engine) throws IOException {
    String selected = System.getProperty("clients", ".*");
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList().stream()
          .filter(file -> !(engine.isExternal() && file.contains("applied-wrongly")))
          .filter(file -> (engine.name() + " " + file).matches(selected))
          .map(file -> Arguments.of(engine, file));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"client-with-minority.json", "slow-client-has-no-leader.json", "stale-age.json"})
  void scenarioHoldsOnDefaultEngine(String file) {
    assertHolds(EngineKind.ATOMIX, file, "simulated");
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("casesOnRaftAndPaxos")
  @Tag("slow")
  void scenarioHoldsOnRaftAndPaxos(EngineKind engine, String file) {
    assertHolds(engine, file, "simulated");
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("casesOnEtcd")
  @Tag("slow")
  @NeedsTiming
  void scenarioHoldsOnEtcd(EngineKind engine, String file) {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty(), "etcd is not installed");
    assertHolds(engine, file, "real");
  }

  private static void assertHolds(EngineKind engine, String file, String time) {
    CommandRun run =
        CommandRun.of(
            "run",
            FOLDER.resolve(file).toString(),
            "--seed",
            "2",
            "--time",
            time,
            "--engine",
            engine.name().toLowerCase(Locale.ROOT));

    assertThat(run.code()).as(run.output()).isEqualTo(ExitCode.HOLDS);
  }
}
