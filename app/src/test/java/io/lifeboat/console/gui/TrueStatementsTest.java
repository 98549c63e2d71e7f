package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.Pacing;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.scene.image.WritableImage;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;

/** What the window says about reasons, effects and outages, by clicks on a real cluster. */
class TrueStatementsTest extends GuiTest {
  private static final PolicySource WARY =
      PolicySource.of(
          "wary",
          PolicyLanguage.LUA,
          """
          function decide(r, h)
            if not h.leaderKnown then return "QUEUED" end
            if r.kind == "SCAN" and not h.checksumOk then return "SHED" end
            return r.priority == "BATCH" and h.queueDepth > 200 and "SHED" or "FULL"
          end
          """);

  private EmbeddedCluster openShop(ToleranceLevel level, int nodes) throws Exception {
    EmbeddedCluster cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(130)
                .withSize(nodes)
                .withTolerance(level)
                .withWorkload(WorkloadSettings.SHOP)
                .withPolicy(WARY));
    open(cluster, 1_280, 640);
    await("service", () -> textOf("headline").startsWith("Clients are served"));
    return cluster;
  }

  private void shotInBothLanguages(String name) throws Exception {
    for (Language language : new Language[] {Language.CHINESE, Language.ENGLISH}) {
      language(language);
      awaitFrames();
      shot(name + "-" + language);
    }
  }

  @Test
  void damagedReplicaIsTheReasonAndNoConflictOfLogs() throws Exception {
    openShop(ToleranceLevel.MEDIUM, 5);
    click("quick-damage-data");
    await("the damage", () -> state().degradation().isOn(DegradeSwitch.PAUSE_SCANS));
    awaitFrames();
    assertThat(onFx(this::hasEntryInColourOfConflict)).isFalse();
    shotInBothLanguages("damaged-logs");

    long term = state().service().term();
    click("quick-kill-leader");
    await("a leader", () -> state().service().leaderReady() && state().service().term() > term);
    click("quick-overload");
    click("show-degradation");
    await(
        "both reasons",
        () ->
            textOf("degrade-shed-batch-line").equals("On by the policy: it reacts to the queue")
                && textOf("degrade-pause-scans-line")
                    .equals("On by the policy: a replica is damaged or differs"));
    shotInBothLanguages("reasons");
  }

  /** Looks at the entries only: the checksums are on the right, and the legend is below. */
  private boolean hasEntryInColourOfConflict() {
    WritableImage strip = find("log-ends").snapshot(null, null);
    Color conflict = Theme.LIGHT.palette().risk();
    for (int y = 0; y < strip.getHeight() * 0.8; y++) {
      for (int x = 0; x < strip.getWidth() / 2; x++) {
        if (strip.getPixelReader().getColor(x, y).equals(conflict)) {
          return true;
        }
      }
    }
    return false;
  }

  @Test
  void staleReadsThatOverloadTheReplicasFreeNothing() throws Exception {
    openShop(ToleranceLevel.LOW, 3);
    click("quick-overload");
    click("show-degradation");
    await("the forecast", () -> textOf("degrade-stale-reads-line").startsWith("Would overload"));
    shotInBothLanguages("stale-forecast");

    click("degrade-stale-reads");
    await(
        "failing reads",
        () -> textOf("degrade-stale-reads-line").matches(".*\\b([89]|\\d\\d) s ago.*"));
    assertThat(onFx(() -> textOf("degrade-stale-reads-line")))
        .containsPattern("replicas answer only \\d+ of \\d+")
        .doesNotContain("frees");
    shotInBothLanguages("stale-overload");
  }

  @Test
  void outageGoesOnWhileOnlyReplicasAnswer() throws Exception {
    EmbeddedCluster cluster = openShop(ToleranceLevel.LOW, 3);
    click("show-degradation");
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(1), 0));
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(2), 0));
    await("no quorum", () -> state().service().margin() < 0);
    long lostMicros = state().nowMicros();

    click("degrade-stale-reads");
    await("replicas", () -> textOf("headline").startsWith("Clients can only read"));
    // The length of the outage is the input.
    Pacing.pause(Duration.ofSeconds(10));
    shotInBothLanguages("outage-stale");
    click("degrade-stale-reads");
    await("no answers", () -> textOf("headline").startsWith("Clients are not served"));
    long seconds = (state().nowMicros() - lostMicros) / 1_000_000;
    click("heal-all");

    await("service", () -> textOf("headline").contains("after an outage of"));
    Matcher length = Pattern.compile("outage of (\\d+)").matcher(onFx(() -> textOf("headline")));
    assertThat(length.find()).isTrue();
    assertThat(Long.parseLong(length.group(1))).isGreaterThanOrEqualTo(seconds - 1);
    shot("outage-over");
  }
}
