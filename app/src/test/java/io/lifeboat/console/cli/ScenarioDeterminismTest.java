package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.application.classroom.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In simulated time, a seed gives the same recording. The second run is in another JVM, because the
 * order of the JDK's sets and identity hashes differ between JVMs.
 */
@Tag("slow")
@Timeout(1_800)
class ScenarioDeterminismTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path otherFolder;

  private static Process otherJvm;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  /** Takes a folder and the scenarios to record in it. */
  static final class OtherJvm {
    private OtherJvm() {}

    static void main(String[] arguments) {
      Path folder = Path.of(arguments[0]);
      for (String name : List.of(arguments).subList(1, arguments.length)) {
        ScenarioPlay.of(name, TimeMode.SIMULATED, folder);
      }
      System.exit(0);
    }
  }

  /** {@code -Dscenarios='leader-.*'} selects scenarios. */
  static List<String> scenarios() {
    return TestScenarios.shipped(Placement.THREADS).stream()
        .filter(name -> name.matches(System.getProperty("scenarios", ".*")))
        .toList();
  }

  /** The order is reversed, so that a run cannot depend on those before it either. */
  @BeforeAll
  static void startOtherJvm() throws IOException {
    String[] arguments =
        Stream.concat(Stream.of(otherFolder.toString()), scenarios().reversed().stream())
            .toArray(String[]::new);
    otherJvm = JavaProcess.start(otherFolder, "other", OtherJvm.class, arguments);
  }

  @AfterAll
  static void stopOtherJvm() throws InterruptedException {
    otherJvm.destroyForcibly().waitFor();
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void seedGivesSameRecordingInAnotherJvm(String name) throws IOException, InterruptedException {
    List<String> here =
        linesAfterHeader(ScenarioPlay.of(name, TimeMode.SIMULATED, folder).recording());
    assertThat(otherJvm.waitFor()).as(Files.readString(otherFolder.resolve("other.log"))).isZero();
    List<String> there =
        linesAfterHeader(ScenarioPlay.recordingOf(name, TimeMode.SIMULATED, otherFolder));

    for (int i = 0; i < Math.min(here.size(), there.size()); i++) {
      assertThat(there.get(i)).as("line %d", i + 2).isEqualTo(here.get(i));
    }
    assertThat(there.size()).as("lines").isPositive().isEqualTo(here.size());
  }

  private static List<String> linesAfterHeader(Path recording) throws IOException {
    return Files.readAllLines(recording).stream().skip(1).toList();
  }
}
