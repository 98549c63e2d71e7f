package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.RingMoment;
import io.lifeboat.console.application.scenario.comparison.ComparedRuns;
import io.lifeboat.console.ui.pages.comparison.ComparisonPanel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;

class ComparisonPanelTest extends GuiTest {
  private void openPanel() throws Exception {
    open(new ScriptedCluster(3, true), 1_440, 900);
    click("show-comparison");
    await("the panel", () -> isThere("compare-run"));
  }

  private void seed(String seed) throws Exception {
    onFx(() -> {
      ((TextField) find("compare-seed")).setText(seed);
      return null;
    });
  }

  @Test
  void comparesSavesAndOpens() throws Exception {
    CountDownLatch second = new CountDownLatch(1);
    runner =
        (scenario, config, variant) -> {
          if (!variant.name().equals("none")) {
            second.await();
          }
          return ComparedRuns.run(scenario.name(), config.seed(), variant);
        };
    openPanel();
    assertThat(isThere("compare-empty")).isTrue();
    seed("x");
    await("no run without a seed", () -> find("compare-run").isDisabled());
    seed("7");
    click("compare-with-medium");
    click("compare-with-high");
    await(
        "what it is on the command line",
        () ->
            ((TextField) find("compare-command"))
                .getText()
                .equals("lifeboat compare leader-loss --levels none,low --seed 7"));
    click("compare-run");
    await("the second run", () -> textOf("compare-status").equals("2 of 2: low …"));
    assertThat(find("compare-run").isDisabled()).isTrue();
    assertThat(((ComboBox<?>) find("compare-scenario")).isDisabled()).isTrue();
    second.countDown();
    await("the end", () -> textOf("compare-status").equals("All 2 runs are complete."));
    assertThat(textOf("compare-acknowledged-low")).isEqualTo("1,600");
    assertThat(textOf("compare-recovered-low")).isEqualTo("–");
    assertThat(find("compare-recovered-low").getAccessibleText()).contains("not measured");
    awaitFrames(); // Before its first layout, the chart has no room to number its marks.
    assertThat(find("compare-chart-low").getAccessibleText())
        .containsSubsequence(
            "low",
            "1,600 served (latency not recorded)",
            "800 refused",
            "240 timed out or failed",
            "The highest load was 200 per second.",
            "1 kill at 2 s",
            "2 start at 9 s");
    Path file = folder.resolve("report.json");
    files.next = file;
    click("compare-save");
    await("the file", () -> textOf("compare-status").equals("Saved as report.json."));
    assertThat(files.suggested).isEqualTo("compare-leader-loss-7.json");
    Files.writeString(
        file, Files.readString(file).replace("\"seed\": 7", "\"seed\": 7, \"sead\": 8"));
    click("compare-open");
    await("the refusal", () -> textOf("compare-status").contains("not a comparison report"));
    assertThat(textOf("compare-status")).contains("sead");
  }

  @Test
  void cancelAbortsRun() throws Exception {
    runner =
        (scenario, config, variant) -> {
          new CountDownLatch(1).await();
          throw new AssertionError("never reached");
        };
    openPanel();
    click("compare-run");
    click("compare-cancel");
    await("the end", () -> textOf("compare-status").equals("Cancelled after 0 of 4 runs."));
    assertThat(find("compare-run").isDisabled()).isFalse();
  }

  @Test
  void showsBothAlgorithmsSideBySide() throws Exception {
    runner =
        (scenario, config, variant) -> {
          ComparedRun run = ComparedRuns.run(scenario.name(), config.seed(), variant);
          long elected = variant.algorithm() == Algorithm.RAFT ? 700 : 600;
          return new ComparedRun(
              variant,
              run.report(),
              run.service(),
              List.of(
                  new RingMoment(
                      elected, NodeId.of(2), NodeStatus.RUNNING, Role.LEADER, 2, true, false, 0)),
              0L,
              null,
              null);
        };
    openPanel();
    onFx(() -> {
      ((ComparisonPanel) find("comparison")).compareAlgorithms();
      return null;
    });
    await(
        "both rings",
        () ->
            textOf("compare-ring-paxos").equals("No leader") && !find("compare-run").isDisabled());
    awaitFrames();
    reveal("compare-ring-next");
    click("compare-ring-next");
    await("the first leader", () -> textOf("compare-ring-paxos").startsWith("n2 leads"));
    assertThat(onFx(() -> textOf("compare-ring-raft"))).isEqualTo("No leader");
  }
}
