package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.cli.ConsoleCommandTest;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class RehearseCommandTest extends ConsoleCommandTest {
  private static final String DRILL =
      """
      {"id": "mine", "grade": "basic", "title": "Mine", "story": "-",
       "cluster": {"nodes": 3, "workload": {"operationsPerSecond": 20}},
       "malfunctions": [{"kind": "node-killed",
         "steps": [{"atMs": 500, "do": "kill", "target": "follower"}]}],
       "tasks": [
         {"id": "cause", "cue": {"brokenMs": 500, "text": "-"}, "points": 10,
          "standard": {"do": "diagnose", "withinMs": 60000}, "met": "-", "notMet": "-"},
         {"id": "mend", "cue": {"after": "cause", "text": "-"}, "points": 10,
          "standard": {"do": "nodes-running", "withinMs": 60000}, "met": "-", "notMet": "-"}],
       "checklist": {}, "limits": {"timeMs": 240000},
       "cure": [{"do": "start", "target": "faulty"}],
       "rule": {"text": "-", "section": "-"}}
      """;

  private static final String SIMULATED = "Time is simulated, so no duration is a measurement";

  private final List<TimeMode> clusterTimes = new ArrayList<>();

  private String write(String text) throws IOException {
    return Files.writeString(directory.resolve("mine.drill.json"), text).toString();
  }

  private int rehearse(String text, String... options) throws IOException {
    Terminal terminal = new Terminal(new PrintWriter(out, true), new PrintWriter(err, true));
    List<String> arguments =
        new ArrayList<>(List.of("drill", "rehearse", write(text), "--seed", "7", "--lang", "en"));
    arguments.addAll(List.of(options));
    return new LifeboatCommand(_ -> OPENED, this::newCluster, RunLimits.DEFAULT, terminal)
        .execute(arguments);
  }

  private EmbeddedCluster newCluster(ClusterConfig config) {
    clusterTimes.add(config.time());
    return new EmbeddedCluster(config);
  }

  @Test
  @Tag("integration")
  void showsThatDoingNothingFailsAndTheCurePasses() throws IOException {
    assertThat(rehearse(DRILL)).as("%s", out).isZero();
    assertThat(out.toString())
        .containsSubsequence(
            "seed 7",
            SIMULATED,
            "Doing nothing",
            "(node-down)",
            "Clients",
            "The cluster can lose one node (not met)",
            "Stopped after",
            "Not passed",
            "succeeded",
            "The cluster can lose one node (met)",
            "The drill works");
    assertThat(clusterTimes).containsExactly(TimeMode.SIMULATED, TimeMode.SIMULATED);
  }

  @Test
  @Tag("integration")
  void sameSeedPrintsSameRehearsal() throws IOException {
    assertThat(rehearse(DRILL)).as("%s", out).isZero();
    String first = out.toString();
    out.getBuffer().setLength(0);

    rehearse(DRILL, "--time", "simulated");

    assertThat(out.toString()).isEqualTo(first);
  }

  @Test
  @Tag("slow")
  void playsInRealTimeWhenAsked() throws IOException {
    assertThat(rehearse(DRILL, "--time", "real")).as("%s", out).isZero();
    assertThat(out.toString()).contains("The drill works").doesNotContain(SIMULATED);
    assertThat(clusterTimes).containsExactly(TimeMode.REAL, TimeMode.REAL);
  }

  @Test
  void refusesSimulatedTimeWithNodeProcesses() throws IOException {
    assertThat(rehearse(DRILL, "--time", "simulated", "--processes")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("cannot be simulated for nodes in separate processes");
    assertThat(clusterTimes).isEmpty();
  }

  @Test
  void refusesSimulatedTimeOnEtcd() throws IOException {
    Programs.assumeInstalled("etcd");
    String text = DRILL.replace("\"nodes\": 3", "\"engine\": \"etcd\"");

    assertThat(rehearse(text, "--time", "simulated")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("cannot be simulated for etcd");
    assertThat(clusterTimes).isEmpty();
  }

  @Test
  @Tag("integration")
  void reportsTheStepAtWhichACureFails() throws IOException {
    assertThat(rehearse(DRILL.replace("faulty", "stopped")))
        .as("%s", out)
        .isEqualTo(ExitCode.BROKEN);
    assertThat(out.toString())
        .contains("step 1 (start) found no such node", "so does the solution");
  }

  @Test
  @Tag("integration")
  void waitsForADrillThatPassesByItself() throws IOException {
    String text =
        DRILL
            .replace("diagnose", "nodes-running")
            .replace("\"follower\"", "\"follower\", \"durationMs\": 25000");

    assertThat(rehearse(text)).as("%s", out).isEqualTo(ExitCode.BROKEN);
    assertThat(out.toString()).contains("Doing nothing passes").doesNotContain("Stopped after");
  }

  @Test
  @Tag("integration")
  void explainsWhyAMalfunctionCouldNotBeCaused() throws IOException {
    String text =
        DRILL
            .replace("node-killed", "silent-change")
            .replace("\"kill\"", "\"change-state\", \"key\": \"missing\"");

    assertThat(rehearse(text)).as("%s", out).isEqualTo(ExitCode.NOT_KNOWN);
    assertThat(out.toString()).contains("could not be caused", "The drill’s step", "Not known");
  }

  @Test
  void refusesAStepThatNeedsProcessesBeforeItStarts() throws IOException {
    String text = DRILL.replace("\"kill\"", "\"fill-disk\"");

    assertThat(rehearse(text)).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("In “node-killed”: Step 1 (fill-disk) cannot run");
    assertThat(execute("drill", "check", write(text))).isZero();
  }

  @Test
  void checkReportsAStepThatTheEngineNeverOffers() throws IOException {
    String text =
        DRILL.replace("\"kill\"", "\"fill-disk\"").replace("\"nodes\": 3", "\"engine\": \"etcd\"");

    assertThat(execute("drill", "check", write(text), "--lang", "zh")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("mine.drill.json:4:14: 步骤 \"fill-disk\" 无法运行");
  }
}
