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

/** Slow and cut-off clients get what the switches and the manual promise, on real clusters. */
@Timeout(300)
@Tag("integration")
@NeedsTiming
class ClientScenariosTest {
  private static final Path FOLDER = Path.of("src/test/resources/clients");

  /**
   * {@code -Dclients='ETCD slow.*'} selects cases. etcd cannot be made to apply a write wrongly.
   */
  static Stream<Arguments> cases() throws IOException {
    String selected = System.getProperty("clients", ".*");
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList().stream()
          .flatMap(file ->
              Stream.of(EngineKind.values())
                  .filter(engine -> !(engine.isExternal() && file.contains("applied-wrongly")))
                  .filter(engine -> (engine.name() + " " + file).matches(selected))
                  .map(engine -> Arguments.of(engine, file)));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"client-with-minority.json", "slow-client-has-no-leader.json", "stale-age.json"})
  void holdsOnDefaultEngine(String file) {
    assertHolds(EngineKind.ATOMIX, file);
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag("slow")
  void holdsOnEveryEngine(EngineKind engine, String file) {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty(), "etcd is not installed");
    assertHolds(engine, file);
  }

  private static void assertHolds(EngineKind engine, String file) {
    CommandRun run =
        CommandRun.of(
            "run",
            FOLDER.resolve(file).toString(),
            "--seed",
            "2",
            "--engine",
            engine.name().toLowerCase(Locale.ROOT));

    assertThat(run.code()).as(run.output()).isEqualTo(ExitCode.HOLDS);
  }
}
