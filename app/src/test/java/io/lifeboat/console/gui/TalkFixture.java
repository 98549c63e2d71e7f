package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.Pacing;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javafx.scene.input.KeyCode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.testfx.api.FxToolkit;

/** Demonstrations as a speaker gives them: in the whole console, on real clusters, by clicker. */
@Timeout(1_200)
@NeedsTiming
public abstract class TalkFixture extends GuiTest {
  protected static final List<String> NAMES =
      BuiltInDemos.NAMES.stream()
          .filter(name -> name.matches(System.getProperty("demo.names", ".*")))
          .toList();

  static final long SEED = Long.getLong("seed", 50);

  /** Figures are sums over two seconds, and an effect takes a moment to show in them. */
  private static final Duration SETTLING = Duration.ofSeconds(8);

  private static final Duration LONG_TALK = Duration.ofMinutes(1);

  final List<Cluster> clusters = new CopyOnWriteArrayList<>();
  private final List<ConsoleStore> stores = new CopyOnWriteArrayList<>();
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  VisitedConsole console;

  Cluster create(ClusterConfig config) {
    Cluster cluster = new EmbeddedCluster(config);
    stores.add(ConsoleStore.of(cluster));
    clusters.add(cluster);
    return cluster;
  }

  @AfterEach
  void quit() throws Exception {
    if (console != null) {
      console.quit();
    }
    stores.forEach(ConsoleStore::close);
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  /** The user's cluster has another size and engine, a fault, and some tab open. */
  private void playPrelude(Random random) throws Exception {
    FxToolkit.registerPrimaryStage();
    ClusterConfig own =
        ClusterConfig.defaults(SEED)
            .withSize(List.of(3, 4, 7).get(random.nextInt(3)))
            .withAlgorithm(random.nextBoolean() ? Algorithm.RAFT : Algorithm.PAXOS);
    console = VisitedConsole.open(this::create, own, folder);
    adopt(console.stage());
    size(1920, 1080);
    clusters.getFirst().start().toCompletableFuture().get(2, TimeUnit.MINUTES);
    await("the first writes", () -> textOf("status-writes").endsWith(" 0 lost"));
    click(
        List.of("quick-kill-leader", "quick-split-network", "quick-slow-link")
            .get(random.nextInt(3)));
    await("the fault", () -> stores.getFirst().latest().faults().size() == 1);
    click("show-data");
    click(List.of("show-lab", "show-backups", "show-files").get(random.nextInt(3)));
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the chooser", () -> isThere("stage-chooser"));
  }

  protected void presentIncident(String name) throws Exception {
    playPrelude(new Random(SEED + name.hashCode()));
    click("present-" + name);
    await("the title", () -> isThere("title-card"));
    pressAfterPause(KeyCode.PAGE_DOWN);
    int parts = BuiltInIncidents.load(name).demo().parts().size();
    for (int number = 1; number <= parts; number++) {
      awaitPart(" · " + number + " of " + parts, name);
      assertThat(onFx(() -> find("caption").isDisabled())).as("a dialog is open").isFalse();
      if (number == 1) {
        assertThat(onFx(() -> !isThere("stage-unserved") || textOf("stage-unserved").equals("–")))
            .as("a handover is no failover")
            .isTrue();
      }
      Pacing.pause(Duration.ofSeconds(3));
      shot("talk-%s-%02d".formatted(name, number));
      pressAfterPause(KeyCode.PAGE_DOWN);
    }
    await("the card", () -> isThere("closing-card"));
    shot("talk-" + name + "-card");
    await("clients are served", () -> stores.getLast().latest().service().leaderReady());
  }

  protected void give(String name, boolean talksLong) throws Exception {
    Random random = new Random(new SplittableRandom(SEED + name.hashCode()).nextLong());
    playPrelude(random);
    shot("chooser");
    click("present-" + name);
    await("the stage", () -> clusters.size() == 2 && isThere("title-card"));
    shot("talk-" + name + "-00");
    pressAfterPause(KeyCode.PAGE_DOWN);
    List<Demo.Part> parts = BuiltInDemos.load(name).parts();
    List<Predicate<ConsoleState>> claims = Objects.requireNonNull(CaptionClaims.ALL.get(name));
    assertThat(claims).hasSameSizeAs(parts);
    SeenFigures figures = new SeenFigures(this, BuiltInDemos.load(name));
    for (int number = 1; number <= parts.size(); number++) {
      String place = " · " + number + " of " + parts.size();
      String what = name + place + ", seed " + SEED;
      Predicate<ConsoleState> claim = claims.get(number - 1);
      awaitPart(place, what);
      boolean isReplay = parts.get(number - 1).again() != null;
      await(
          what + ", live or slow",
          () -> textOf("caption-line").contains("times slower") == isReplay);
      assertClaim(claim, what + ", when it appears");
      if (talksLong) {
        Pacing.pause(random.nextInt(6) == 0 ? LONG_TALK : Duration.ofSeconds(3));
        assertClaim(claim, what + ", when it goes");
      }
      assertThat(onFx(() -> textOf("caption-line"))).as(what).contains(place);
      assertThat(onFx(() -> textOf("caption-title")))
          .as(what)
          .doesNotContain("{")
          .doesNotMatch("(?s)(.* )?\\?.*");
      shot("talk-%s-%02d".formatted(name, number));
      figures.noteAndPress(number, KeyCode.PAGE_DOWN);
    }

    await("the card", () -> isThere("closing-card"));
    shot("talk-" + name + "-card");
    figures.assertCardShowsThem();
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
    long written =
        Objects.requireNonNull(stores.getLast().latest().client().writes()).acknowledged();
    assertThat(onFx(() -> textOf("closing-writes"))).isEqualTo("No acknowledged write was lost.");
    String line = onFx(() -> textOf("closing-line"));
    assertThat(Long.parseLong(line.replaceAll(" .*|,", ""))).isBetween(1L, written);
  }

  private void awaitPart(String place, String what) throws Exception {
    Awaitility.await(what)
        .atMost(Duration.ofMinutes(3))
        .until(() ->
            onFx(() ->
                textOf("caption-line").contains(place)
                    && !textOf("caption-line").contains("waiting")));
    assertThat(onFx(() -> textOf("caption-line"))).as(what).doesNotContain("not seen");
  }

  private void assertClaim(Predicate<ConsoleState> claim, String what) {
    Awaitility.await(what).atMost(SETTLING).until(() -> claim.test(stores.getLast().latest()));
  }

  protected void leave() {
    press(KeyCode.ESCAPE);
    await("the user's page", () -> isThere("heal-all") && isThere("show-lab"));
    assertThat(clusters).hasSize(2);
    assertThat(stores.getFirst().latest().faults()).as("the user's fault").hasSize(1);
  }
}
