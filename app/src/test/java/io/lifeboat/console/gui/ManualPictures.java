package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.Pacing;
import io.lifeboat.console.application.classroom.JavaProcess;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.ScriptedTrainee;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.api.FxToolkit;

/**
 * Takes the pictures of the manual on real clusters: {@code ./lifeboat test ManualPictures}. Its
 * name keeps it out of ordinary test runs.
 */
class ManualPictures extends GuiTest {
  private static final Path IMAGES = Path.of("..", "docs", "images");
  private static final ClusterConfig FIVE =
      ClusterConfig.defaults(7)
          .withWorkload(WorkloadSettings.SHOP)
          .withTolerance(ToleranceLevel.MEDIUM)
          .withPolicy(BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA));

  /** The pictures that the Chinese pages show, besides the animation. */
  private static final Set<String> TRANSLATED =
      Set.of("damage", "faults", "window", "degradation", "drill");

  private static final Duration FRAME = Duration.ofMillis(100);
  private static final long LARGEST_ANIMATION_BYTES = 2_000_000;

  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private final Animation animation = new Animation();
  private Language language = Language.ENGLISH;
  private VisitedConsole console;

  private void openConsole(ClusterConfig config) throws Exception {
    FxToolkit.registerPrimaryStage();
    console = VisitedConsole.open(config, folder, language);
    adopt(console.stage());
    size(1280, 800);
    await("the first writes", () -> textOf("status-writes").endsWith(words(" 0 lost", "丢失 0")));
    letRun(8);
  }

  @AfterEach
  void quit() throws Exception {
    console.quit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  /** A picture needs some history in its charts. */
  private static void letRun(int seconds) {
    Pacing.pause(Duration.ofSeconds(seconds));
  }

  private String words(String english, String chinese) {
    return language == Language.ENGLISH ? english : chinese;
  }

  private Path file(String name, String extension) {
    return IMAGES.resolve(name + words("", ".zh") + extension);
  }

  private void take(String name) throws Exception {
    if (language == Language.ENGLISH || TRANSLATED.contains(name)) {
      letRun(1);
      Shots.write(onFx(() -> stage().getScene().snapshot(null)), file(name, ".png"));
    }
  }

  private void takePage(String name) throws Exception {
    click("show-" + name);
    take(name);
  }

  private void film(int seconds) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    Awaitility.await()
        .pollInterval(FRAME)
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          animation.add(onFx(() -> stage().getScene().snapshot(null)));
          return System.nanoTime() > end;
        });
  }

  private void heal() {
    click("heal-all");
    await("normal", () -> textOf("headline").contains(words("Back to normal", "已恢复正常")));
  }

  @ParameterizedTest
  @EnumSource
  void recordsAnimationOfThreeMechanisms(Language language) throws Exception {
    this.language = language;
    openConsole(FIVE);
    hover("quick-damage-data");
    film(1);
    clickHere();
    film(4);
    click("heal-all");
    film(4);
    hover("quick-kill-leader");
    film(1);
    clickHere();
    film(3);
    heal();
    click("quick-overload");
    film(3);
    click("open-traffic");
    film(3);
    Path file = file("three-mechanisms", ".gif");
    animation.write(file);
    assertThat(Files.size(file)).isLessThan(LARGEST_ANIMATION_BYTES);
  }

  @Test
  void capturesPausedElection() throws Exception {
    openConsole(FIVE);
    click("clock-pause");
    click("quick-kill-leader");
    while (!onFx(() -> textOf("headline")).contains("3 votes that it needs")) {
      click("clock-step");
      letRun(1);
    }
    take("paused");
  }

  @ParameterizedTest
  @EnumSource
  void capturesFaultViews(Language language) throws Exception {
    this.language = language;
    openConsole(FIVE);
    click("quick-damage-data");
    await("the damage", () -> isThere("open-replicas"));
    letRun(2);
    take("damage");
    heal();
    letRun(4);
    hover("quick-split-network");
    take("faults");
    clickHere();
    letRun(6);
    take("window");
    click("show-data");
    click("show-log");
    take("logs");
    click("show-cluster");
    click("quick-kill-leader");
    await("the alarm", () -> textOf("status-state").startsWith(words("Down", "中断")));
    letRun(4);
    click("what-to-do");
    take("alarms");
    click("close-side");
    heal();
    click("show-degradation");
    click("tolerance-low");
    click("show-cluster");
    click("quick-overload");
    click("show-degradation");
    letRun(20);
    click("tolerance-medium");
    letRun(20);
    takePage("policies");
    heal();
    openByPalette(words("Recordings", "录像"));
    await("the folder", () -> isThere("recordings-note"));
    // It names a temporary folder.
    onFx(() -> {
      find("recordings-note").setOpacity(0);
      return null;
    });
    takePage("recordings");
    click("show-cluster");
    click("quick-kill-leader");
    letRun(3);
    press(KeyCode.SHORTCUT, KeyCode.P);
    take("chooser");
    click("present-free");
    await("the stage", () -> isThere("stage-figures"));
    take("presenting");
  }

  @ParameterizedTest
  @EnumSource
  void capturesShedBatch(Language language) throws Exception {
    this.language = language;
    openConsole(FIVE);
    size(1440, 900);
    click("show-degradation");
    click("tolerance-low");
    click("show-cluster");
    click("quick-overload");
    click("show-degradation");
    letRun(15);
    click("degrade-shed-batch");
    await("checkout", () -> textOf("critical-served").startsWith(words("works", "正常")));
    letRun(6);
    take("degradation");
  }

  @Test
  void capturesHostsAndSecurityPages() throws Exception {
    openConsole(FIVE.withSize(3).withTolerance(ToleranceLevel.HIGH).withHosting(Hosting.PROCESSES));
    takePage("hosts");
    takePage("security");
  }

  @Test
  void capturesPaxosLogs() throws Exception {
    openConsole(FIVE.withAlgorithm(Algorithm.PAXOS));
    click("quick-kill-leader");
    await("another leader", () -> textOf("headline").contains("was elected"));
    click("show-data");
    click("show-log");
    take("paxos");
  }

  @ParameterizedTest
  @EnumSource
  void capturesDrillViews(Language language) throws Exception {
    this.language = language;
    openConsole(FIVE);
    size(1440, 900);
    takePage("drills");
    click("drill-next");
    await("the briefing", () -> isThere("drill-begin"));
    click("drill-begin");
    await("the task", () -> isThere("drill-task-acknowledge"));
    letRun(4);
    take("drill");
  }

  @Test
  void capturesTraineeWindow() throws Exception {
    openConsole(FIVE.withSize(3));
    Stage instructor = stage();
    click("show-drills");
    teach("drill-lead");
    await("the exercise", () -> isThere("instructor-mark") && trainees().findAny().isPresent());
    Stage trainee = onFx(() -> trainees().findAny().orElseThrow());
    adopt(trainee);
    size(1280, 800);
    letRun(10);
    onFx(() -> {
      ((Button) instructor.getScene().lookup("#quick-slow-link")).fire();
      return null;
    });
    letRun(8);
    take("trainee");
  }

  @Test
  void capturesClass() throws Exception {
    openConsole(FIVE.withSize(3));
    size(1280, 700);
    click("show-drills");
    teach("drill-class");
    await("the addresses", () -> !find("class-open").isDisabled());
    click("class-open");
    await("the drills", () -> isThere("class-line") && !find("class-start").isDisabled());
    String line = textOf("class-line");
    List<Process> trainees = new ArrayList<>();
    try {
      for (ScriptedTrainee.Script script : ScriptedTrainee.Script.values()) {
        String name = List.of("Ada", "Bo", "Cem").get(trainees.size());
        trainees.add(
            JavaProcess.start(
                folder,
                name,
                ScriptedTrainee.class,
                line,
                name,
                folder.resolve(name).toString(),
                script.name()));
      }
      await("the trainees", () -> textOf("class-summary").startsWith("3 of 3"));
      click("class-start");
      await("two results", () -> textOf("class-summary").matches(".* [23] finished"));
      take("class");
    } finally {
      trainees.forEach(each -> each.destroyForcibly().onExit().join());
    }
  }

  private static Stream<Stage> trainees() {
    return Window.getWindows().stream()
        .filter(each -> each instanceof Stage stage && stage.getTitle().contains("trainee"))
        .map(Stage.class::cast);
  }
}
