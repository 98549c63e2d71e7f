package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.Pacing;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testfx.api.FxToolkit;

/** Talks with questions and jumps, in the whole console on real clusters. */
@Timeout(1_800)
@NeedsTiming
class InterruptedTalkTest extends GuiTest {
  static final List<String> NAMES = TalkFixture.NAMES;
  private static final Logger log = LoggerFactory.getLogger(InterruptedTalkTest.class);
  private static final long SEED = Long.getLong("seed", 93);
  private static final int QUESTIONS = Integer.getInteger("talk.questions", 3);
  private static final Duration SETTLING = Duration.ofSeconds(8);

  /** The keys of a question. The last two lose the quorum and damage data. */
  private static final List<String> FAULTS = List.of("x", "s", "w", "o", "xh", "1k2k3k4k", "d");

  private final List<ConsoleStore> stores = new CopyOnWriteArrayList<>();
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;
  private Demo demo;

  /** Whether the talk has left a cluster whose losses were not known. */
  private boolean hasLeftUnchecked;

  private void present(Demo wanted) throws Exception {
    FxToolkit.registerPrimaryStage();
    demo = wanted;
    console =
        VisitedConsole.open(this::create, ClusterConfig.defaults(SEED).withSize(1), folder, wanted);
    adopt(console.stage());
    size(1280, 720);
  }

  private Cluster create(ClusterConfig config) {
    Cluster cluster = new EmbeddedCluster(config);
    stores.add(ConsoleStore.of(cluster));
    return cluster;
  }

  @AfterEach
  void quit() throws Exception {
    console.quit();
    stores.forEach(ConsoleStore::close);
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  @Test
  void talkThatWasLeftIsResumedAtItsPart() throws Exception {
    present(BuiltInDemos.load("a-leader-dies").from(3));
    await("the card", () -> isThere("title-card"));
    shot("talk-preparing");
    assertPart(3, "started");

    press(KeyCode.ESCAPE);
    await("the chooser", () -> isThere("present-resume"));
    press(KeyCode.ESCAPE);
    await("the console", () -> isThere("heal-all") && stores.size() == 2);
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the offer", () -> isThere("present-resume"));
    shot("chooser-resume");
    click("present-resume");

    await("a new cluster", () -> stores.size() == 3);
    assertPart(3, "resumed");
  }

  @Test
  void lossesOfClusterThatIsLeftWithoutQuorumStayNotKnown() throws Exception {
    present(BuiltInDemos.load("a-leader-dies").from(1));
    assertPart(1, "started");
    await("writes", () -> textOf("stage-lost").startsWith("0"));
    askQuestion(1, "1k2k3k4k");
    assertThat(onFx(() -> textOf("stage-new-cluster"))).endsWith("losses not known");
    shot("talk-not-known");

    for (int number : demo.chapters().tailMap(1, false).keySet()) {
      goTo(number, "after a jump", () -> press(KeyCode.N));
    }
    press(KeyCode.N);
    await("the card", () -> isThere("closing-card"));
    assertThat(hasLeftUnchecked).isTrue();
    assertCardIsTrue();
    size(1280, 640);
    shot("talk-not-known-card");
  }

  @Tag("slow")
  @ParameterizedTest
  @FieldSource("NAMES")
  void captionsAreTrueAfterQuestionsAndJumps(String name) throws Exception {
    Random random = new Random(new SplittableRandom(SEED + name.hashCode()).nextLong());
    present(BuiltInDemos.load(name));
    int parts = demo.parts().size();
    List<Integer> asked = new ArrayList<>(IntStream.rangeClosed(1, parts).boxed().toList());
    Collections.shuffle(asked, random);
    SeenFigures figures = new SeenFigures(this, demo);
    await("the title", () -> isThere("title-card"));
    pressAfterPause(KeyCode.PAGE_DOWN);

    for (int number = 1; number <= parts; number++) {
      assertPart(number, "reached");
      if (asked.indexOf(number) < QUESTIONS) {
        figures.noteAndPress(number, KeyCode.TAB);
        askQuestion(number, FAULTS.get(random.nextInt(FAULTS.size())));
      }
      figures.noteAndPress(number, KeyCode.PAGE_DOWN);
    }
    await("the card", () -> isThere("closing-card"));
    int chapter = demo.chapters().lastKey();
    goTo(chapter, "after a jump", () -> press(KeyCode.P));
    press(KeyCode.N);

    await("the card", () -> isThere("closing-card"));
    shot("talk-" + name + "-interrupted");
    figures.assertCardShowsThem();
    assertCardIsTrue();
  }

  private void askQuestion(int number, String keys) throws Exception {
    if (keys.startsWith("1")) {
      while (!onFx(() -> isThere("node-n1"))) {
        press(KeyCode.TAB);
        awaitFrames();
      }
    }
    keys.chars()
        .forEach(
            key -> press(KeyCode.getKeyCode(Character.toString(key).toUpperCase(Locale.ROOT))));
    await("the free stage", () -> textOf("caption-line").startsWith("→ back to part " + number));
    // The speaker answers the question.
    Pacing.pause(Duration.ofSeconds(3));
    shot("talk-question");
    goTo(number, "after the keys " + keys, () -> press(KeyCode.PAGE_DOWN));
  }

  private void goTo(int number, String how, Runnable key) throws Exception {
    long start = System.nanoTime();
    int clusters = stores.size();
    boolean isUnchecked = isUnchecked();
    key.run();
    awaitPart(number, how);
    hasLeftUnchecked |= isUnchecked && stores.size() > clusters;
    log.warn(
        "{}, seed {}: part {} {} in {} ms",
        demo.id(),
        SEED,
        number,
        how,
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
    assertPart(number, how);
  }

  /** Whether the losses of the present cluster are not known. */
  private boolean isUnchecked() {
    return WriteCount.of(stores.getLast().latest())
        .filter(count -> count.lost() == null)
        .isPresent();
  }

  private void awaitPart(int number, String how) {
    Awaitility.await("part " + number + " " + how)
        .atMost(Duration.ofMinutes(3))
        .until(() ->
            onFx(() ->
                !isThere("title-card")
                    && !isThere("closing-card")
                    && isThere("caption-line")
                    && textOf("caption-line").contains(" · " + number + " of ")
                    && !textOf("caption-line").contains("waiting")));
  }

  private void assertPart(int number, String how) throws Exception {
    String what = "%s, seed %d: part %d %s".formatted(demo.id(), SEED, number, how);
    awaitPart(number, how);
    assertThat(onFx(() -> textOf("caption-line")))
        .as(what)
        .doesNotContain("not seen", "” failed: ");
    assertThat(onFx(() -> textOf("caption-title"))).as(what).doesNotMatch("(?s)(.* )?\\?.*");
    Predicate<ConsoleState> claim = CaptionClaims.ALL.get(demo.id()).get(number - 1);
    Awaitility.await(what).atMost(SETTLING).until(() -> claim.test(stores.getLast().latest()));
    if (demo.part(number).again() != null) {
      await(what + ", its replay", () -> textOf("caption-line").contains("times slower"));
    }
  }

  private void assertCardIsTrue() throws Exception {
    String losses =
        hasLeftUnchecked || isUnchecked()
            ? "It is not known whether an acknowledged write was lost."
            : "No acknowledged write was lost.";
    await(losses, () -> textOf("closing-writes").equals(losses));
    String line = onFx(() -> textOf("closing-line"));
    List<Long> written =
        stores.stream()
            .map(store -> WriteCount.of(store.latest()).map(WriteCount::written).orElse(0L))
            .toList();
    long all = written.stream().mapToLong(Long::longValue).sum();

    // A cluster acknowledges some more writes while it is closed.
    assertThat(Long.parseLong(line.replaceAll("(?s) .*|,", ""))).isBetween(all / 2, all);
    assertThat(onFx(() -> textOf("closing-line"))).contains("the " + stores.size() + " clusters");
  }
}
