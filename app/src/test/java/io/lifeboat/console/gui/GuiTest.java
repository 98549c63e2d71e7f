package io.lifeboat.console.gui;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.Pacing;
import io.lifeboat.console.application.scenario.comparison.ComparisonRunner;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ScriptedStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.bootstrap.CompositionRoot;
import io.lifeboat.console.bootstrap.ConsoleStores;
import io.lifeboat.console.bootstrap.RunRecording;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import io.lifeboat.console.ui.side.SideTabs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Cell;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.robot.KeyboardRobot;
import org.testfx.robot.MouseRobot;
import org.testfx.util.WaitForAsyncUtils;

/**
 * The thin layer between our window tests and TestFX: open, find, click, type, await, screenshot.
 * No control is made in a field initialiser, for that would run before the toolkit.
 */
@Tag("integration")
abstract class GuiTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration GLANCE = Duration.ofMillis(20);
  private static final Duration SPEAKERS_PAUSE = Duration.ofMillis(600);

  /** Pictures are for a person to look at, who asks for them: -Dscreenshots=true. */
  private static final boolean TAKES_SHOTS = Boolean.getBoolean("screenshots");

  /** JavaFX parses a style sheet again once no scene uses it. */
  private static Scene styleKeeper;

  private final FxRobot robot = new FxRobot();
  final List<String> said = new ArrayList<>();
  final ScriptedFiles files = new ScriptedFiles();

  /** What the panel of comparisons runs; a test that compares says what. */
  ComparisonRunner runner =
      (scenario, config, variant) -> {
        throw new IllegalStateException("nothing to compare with");
      };

  /** Whether the console has never been opened before. */
  boolean firstStart;

  /** Whether the user has turned on no Details, and opened neither the side nor further pages. */
  boolean isNewcomer;

  /** Records the run; a test that wants a recording says so before it opens the window. */
  RunRecording recording = RunRecording.NONE;

  /** The kind of window; a test that wants another says so before it opens the window. */
  WindowSetup setup = WindowSetup.of(new WindowRole.Operator(null, null));

  @TempDir Path folder;
  private Cluster shownCluster;
  private CompositionRoot root;
  private Stage stage;

  /** Opens the real window on this cluster. */
  void open(Cluster cluster, int width, int height) throws Exception {
    shownCluster = cluster;
    FxToolkit.registerPrimaryStage();
    Preferences preferences =
        Preferences.defaults(Locale.ENGLISH)
            .withTheme(ThemeChoice.LIGHT)
            .withReduceMotion(false)
            .withTourSeen(!firstStart)
            .withView(
                !isNewcomer, isNewcomer ? Set.of() : Set.of("class", "recordings", "comparison"))
            .withSelectedTab("dock", firstStart ? "clients" : "occurrences");
    onFx(() -> {
      root =
          new CompositionRoot(
              new CompositionRoot.Run(
                  cluster,
                  cluster instanceof ScriptedCluster
                      ? ScriptedStore.of(cluster)
                      : ConsoleStores.of(cluster),
                  recording),
              setup,
              new CompositionRoot.Environment(
                  (code, headline, detail, after) -> said.add(code + " " + headline),
                  files,
                  folder.resolve("policies.json"),
                  runner),
              preferences);
      stage = new Stage();
      root.open(stage, preferences, () -> said.add("quit"));
      if (!isNewcomer && !firstStart && !isInDrill()) {
        root.window().open(SideTabs.NODE);
      }
      stage.setX(0);
      stage.setY(0);
      stage.setWidth(width);
      stage.setHeight(height);
      return null;
    });
    robot.interact(() -> {});
  }

  private boolean isInDrill() {
    return setup.role().isTrainee() || setup.role() instanceof WindowRole.Instructor;
  }

  /** Opens a part of the window alone, as in a window of its own. */
  void openAlone(Callable<? extends Parent> part, int width, int height) throws Exception {
    FxToolkit.registerPrimaryStage();
    onFx(() -> {
      Fonts.load();
      stage = new Stage();
      Scene scene = new Scene(new StackPane(part.call()), width, height);
      Themes.apply(scene, io.lifeboat.console.ui.kit.theme.Theme.LIGHT, 1);
      stage.setScene(scene);
      stage.setX(0);
      stage.setY(0);
      stage.show();
      return null;
    });
    robot.interact(() -> {});
  }

  /** Takes a window that was opened otherwise for that of the test. */
  void adopt(Stage other) {
    stage = other;
  }

  /** The toolkit is shared, so a popup of an earlier test could still take keys and clicks. */
  @BeforeEach
  void closeLeftWindows() throws Exception {
    FxToolkit.registerPrimaryStage();
    onFx(() -> {
      List.copyOf(Window.getWindows()).forEach(Window::hide);
      if (styleKeeper == null) {
        Fonts.load();
        styleKeeper = new Scene(new Pane());
        Themes.apply(styleKeeper, io.lifeboat.console.ui.kit.theme.Theme.LIGHT, 1);
        styleKeeper.getRoot().applyCss();
      }
      return null;
    });
  }

  @AfterEach
  void closeWindow() throws Exception {
    if (root == null && stage != null) {
      onFx(() -> {
        end(stage);
        return null;
      });
    }
    if (root != null) {
      CompletableFuture<Void> done = new CompletableFuture<>();
      onFx(() -> {
        root.close(
            stage,
            Preferences.defaults(Locale.ENGLISH),
            kept -> {
              shownCluster.close();
              root.store().close();
              recording.close();
            },
            () -> {
              end(stage);
              done.complete(null);
            });
        return null;
      });
      done.get(60, TimeUnit.SECONDS);
    }
  }

  /**
   * The headless platform keeps every window there was, through the robot of the next one: a
   * console of 25 MB each, unless it is taken out of its window.
   */
  private static void end(Stage stage) {
    stage.hide();
    stage.setOnCloseRequest(null);
    Scene scene = stage.getScene();
    if (scene != null && scene.getRoot() instanceof Pane root) {
      root.getChildren().clear();
    }
    // The one before is remembered, too.
    stage.setScene(new Scene(new Pane()));
    stage.setScene(new Scene(new Pane()));
  }

  CompositionRoot console() {
    return root;
  }

  Stage stage() {
    return stage;
  }

  ConsoleState state() {
    return root.store().latest();
  }

  <T> T onFx(Callable<T> task) throws Exception {
    return WaitForAsyncUtils.waitFor(WaitForAsyncUtils.asyncFx(task));
  }

  Node find(String id) {
    return lookUp(id).orElseThrow(() -> new NotThereException(id));
  }

  boolean isThere(String id) {
    return lookUp(id).filter(GuiTest::isShown).isPresent();
  }

  /**
   * The first node with this id. TestFX would match a selector against every node there is. The
   * search runs on the JavaFX thread, because a layout may replace children during it.
   */
  private Optional<Node> lookUp(String id) {
    if (!Platform.isFxApplicationThread()) {
      return WaitForAsyncUtils.waitFor(WaitForAsyncUtils.asyncFx(() -> lookUp(id)));
    }
    return robot.listTargetWindows().stream()
        .map(window -> lookUp(window.getScene().getRoot(), id))
        .filter(Objects::nonNull)
        .findFirst();
  }

  private static @Nullable Node lookUp(Node node, String id) {
    if (id.equals(node.getId())) {
      return node;
    }
    if (node instanceof Parent parent) {
      for (Node child : parent.getChildrenUnmodifiable()) {
        Node found = lookUp(child, id);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  static boolean isShown(Node node) {
    for (Node at = node; at != null; at = at.getParent()) {
      if (!at.isVisible()) {
        return false;
      }
    }
    return true;
  }

  String textOf(String id) {
    return ((Labeled) find(id)).getText();
  }

  /** Scrolls until it is in sight, as the focus does by keyboard. */
  void reveal(String id) throws Exception {
    awaitInScene(id);
    onFx(() -> {
      scrollTo(find(id));
      return null;
    });
  }

  /** What a click has opened enters the scene, and gets its contents, with the next frames. */
  private void awaitInScene(String id) throws Exception {
    await("a node with the id " + id, () -> lookUp(id).isPresent());
    awaitFrames();
  }

  void focus(String id) throws Exception {
    awaitInScene(id);
    onFx(() -> {
      find(id).requestFocus();
      return null;
    });
  }

  static void scrollTo(Node node) {
    for (Node at = node; at != null; at = at.getParent()) {
      if (at instanceof ScrollPane pane) {
        Bounds all = pane.getContent().getBoundsInLocal();
        double y = pane.getContent().sceneToLocal(node.localToScene(0, 0)).getY();
        double hidden = all.getHeight() - pane.getViewportBounds().getHeight();
        pane.setVvalue(hidden <= 0 ? 0 : Math.clamp((y - 20) / hidden, 0, 1));
        pane.layout();
      }
    }
  }

  void size(int width, int height) throws Exception {
    onFx(() -> {
      stage().setWidth(width);
      stage().setHeight(height);
      return null;
    });
  }

  /** What the ring says about a node, to a screen reader. */
  String describe(String node) {
    return Objects.requireNonNullElse(find("node-" + node).getAccessibleText(), "");
  }

  void theme(io.lifeboat.console.ui.kit.theme.Theme theme) throws Exception {
    onFx(() -> {
      console().appearance().themeProperty().set(theme);
      return null;
    });
  }

  /** Clicks what is at rest: under a banner that comes in, what still moves would not be hit. */
  void click(String id) {
    awaitAtRest(id);
    click(MouseButton.PRIMARY);
  }

  /** Right-clicks what is at rest, for the same reason. */
  void rightClick(String id) {
    awaitAtRest(id);
    click(MouseButton.SECONDARY);
  }

  private void awaitAtRest(String id) {
    await("something to click: " + id, () -> isThere(id) && !find(id).isDisabled());
    pointAtRest(id, () -> at(id, 0.5, 0.5));
  }

  /** Points at a place that may still move, until the mouse is there and the place is at rest. */
  void pointAtRest(String what, Callable<Point2D> place) {
    org.awaitility.Awaitility.await("at rest under the mouse: " + what)
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .until(() -> {
          Point2D aim = onFx(place);
          mouse().moveNoWait(aim);
          awaitFrames();
          return aim.equals(onFx(place));
        });
  }

  /**
   * Until the window shows what is known now and was laid out twice: the first time may have been
   * under way.
   */
  void awaitFrames() throws Exception {
    CountDownLatch frames = new CountDownLatch(2);
    Runnable counting =
        () -> {
          frames.countDown();
          Platform.requestNextPulse();
        };
    onFx(() -> {
      if (root != null) {
        root.window().drawNow();
      }
      stage.getScene().addPostLayoutPulseListener(counting);
      Platform.requestNextPulse();
      return null;
    });
    boolean drawn = frames.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    onFx(() -> {
      stage.getScene().removePostLayoutPulseListener(counting);
      return null;
    });
    if (!drawn) {
      throw new AssertionError("The window draws no frames");
    }
  }

  /** Opens a page that the rail may not list, as a user does: by its name in the palette. */
  void openByPalette(String name) {
    press(KeyCode.SHORTCUT, KeyCode.K);
    type(name);
    press(KeyCode.ENTER);
  }

  /** Chooses an entry of the menu Teach on the page Drills. */
  void teach(String entry) {
    click("drill-teach");
    click(entry);
  }

  /** Opens the detail of a drill of the course, and unfolds the chapters if necessary. */
  void openDrill(String drill) throws Exception {
    await("the course", () -> isThere("chapter-1-more"));
    if (!isThere("drill-offer-" + drill)) {
      reveal("chapter-1-more");
      click("chapter-1-more");
      awaitFrames();
    }
    reveal("drill-offer-" + drill);
    click("drill-offer-" + drill);
  }

  /** Chooses a fault or a shape in the open form of faults, by keyboard. */
  void chooseFault(String name) {
    click("fault-type");
    await("the search", () -> find("fault-search").isFocused());
    type(name);
    press(KeyCode.ENTER);
    await("the fault's fields", () -> isThere("inject"));
  }

  void hover(String id) {
    hoverAt(id, 0.5, 0.5);
  }

  void hoverAt(String id, double x, double y) {
    await("something to point at: " + id, () -> isThere(id));
    pointAtRest(id, () -> at(id, x, y));
  }

  void rightClickAt(String id, double x, double y) {
    hoverAt(id, x, y);
    click(MouseButton.SECONDARY);
  }

  /** A point of a node, from 0 to 1 of its width and height, on the screen. */
  Point2D at(String id, double x, double y) {
    Node node = find(id);
    Bounds bounds = node.getBoundsInLocal();
    return node.localToScreen(
        bounds.getMinX() + x * bounds.getWidth(), bounds.getMinY() + y * bounds.getHeight());
  }

  /** Clicks where the mouse is. */
  void clickHere() {
    click(MouseButton.PRIMARY);
  }

  void clickAt(Point2D point, MouseButton button) {
    mouse().moveNoWait(point);
    WaitForAsyncUtils.waitForFxEvents(1);
    click(button);
  }

  private void click(MouseButton button) {
    mouse().pressNoWait(button);
    mouse().releaseNoWait(button);
    WaitForAsyncUtils.waitForFxEvents();
  }

  void turnWheel(int notches) {
    mouse().scroll(notches);
  }

  private MouseRobot mouse() {
    return robot.robotContext().getMouseRobot();
  }

  /** Presses at one point and moves to the other; the button stays down. */
  void drawTo(Point2D from, Point2D to) {
    robot.moveTo(from).press(MouseButton.PRIMARY).moveTo(to);
  }

  void letGo() {
    robot.release(MouseButton.PRIMARY);
  }

  void type(String text) {
    // TestFX would choose any window that counts as focused, even a tooltip.
    List<Window> stages =
        robot.listWindows().stream()
            .filter(each -> each instanceof Stage && each.isFocused())
            .toList();
    robot
        .targetWindow(stages.isEmpty() || stages.contains(stage) ? stage : stages.getLast())
        .write(text, 0);
    WaitForAsyncUtils.waitForFxEvents();
  }

  /** Sends the events that Windows sends for a character typed with AltGr. */
  void typeWithAltGr(KeyCode key, String character) {
    robot.interact(() -> {
      Scene scene = stage.getScene();
      Node target = Objects.requireNonNullElse(scene.getFocusOwner(), scene.getRoot());
      for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_TYPED, KeyEvent.KEY_RELEASED)) {
        target.fireEvent(new KeyEvent(type, character, "", key, false, true, true, false));
      }
    });
  }

  void press(KeyCode... keys) {
    if (List.of(keys).contains(KeyCode.CONTROL) && !List.of(keys).contains(KeyCode.COMMAND)) {
      throw new IllegalArgumentException("CONTROL fails on macOS. Press SHORTCUT instead.");
    }
    KeyboardRobot keyboard = robot.robotContext().getKeyboardRobot();
    keyboard.pressNoWait(keys);
    for (KeyCode key : List.of(keys).reversed()) {
      keyboard.releaseNoWait(key);
    }
    WaitForAsyncUtils.waitForFxEvents();
  }

  /** Presses a forward key as a speaker does, who lets the audience see a part first. */
  void pressAfterPause(KeyCode forward) throws Exception {
    pauseAsSpeaker();
    press(forward);
  }

  void pauseAsSpeaker() throws Exception {
    awaitFrames();
    Pacing.pause(SPEAKERS_PAUSE);
  }

  void await(String what, BooleanSupplier condition) {
    await(what, PATIENCE, condition);
  }

  void await(String what, Duration limit, BooleanSupplier condition) {
    try {
      org.awaitility.Awaitility.await(what)
          .atMost(limit)
          .pollDelay(Duration.ZERO)
          .pollInterval(GLANCE)
          .until(() -> onFx(() -> isTrueOfWhatIsThere(condition)));
    } catch (ConditionTimeoutException e) {
      e.addSuppressed(new AssertionError(describeWindows()));
      throw e;
    }
  }

  /** What a person would have seen, so that a rare timeout can be explained from its report. */
  private static String describeWindows() {
    Callable<String> texts =
        () ->
            Window.getWindows().stream()
                .flatMap(window -> Clipping.shownIn(window.getScene().getRoot()))
                .map(node -> node instanceof Labeled label ? label.getText() : null)
                .filter(text -> text != null && !text.isBlank())
                .collect(Collectors.joining(" | ", "The windows showed: ", ""));
    try {
      return WaitForAsyncUtils.asyncFx(texts).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      return "The windows could not be read: " + e;
    }
  }

  private static boolean isTrueOfWhatIsThere(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (NotThereException e) {
      return false; // not yet; whoever waits has a limit
    }
  }

  static final class NotThereException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotThereException(String id) {
      super("no node with id " + id);
    }
  }

  /** Until the window knows it too: before its first frame, a digit selects no node. */
  void awaitLeader(NodeId leader) {
    await(
        "leader " + leader,
        () -> {
          boolean leads =
              leader.equals(state().service().leader()) && state().service().leaderReady();
          if (leads) {
            root.window().drawNow();
          }
          return leads;
        });
  }

  void language(Language language) throws Exception {
    onFx(() -> {
      root.i18n().languageProperty().set(language);
      return null;
    });
  }

  void shot(String name) throws Exception {
    WaitForAsyncUtils.waitForFxEvents();
    if (!TAKES_SHOTS) {
      return;
    }
    Pacing.pause(Duration.ofMillis(350));
    onFx(() -> Shots.take(name));
  }

  /** Whether a node lies wholly inside the window. */
  boolean isInside(Node node) {
    Bounds bounds = node.localToScene(node.getBoundsInLocal());
    return bounds.getMinX() >= -1
        && bounds.getMinY() >= -1
        && bounds.getMaxX() <= stage.getScene().getWidth() + 1
        && bounds.getMaxY() <= stage.getScene().getHeight() + 1;
  }

  static boolean isInACell(Node node) {
    for (Node at = node; at != null; at = at.getParent()) {
      if (at instanceof Cell) {
        return true;
      }
    }
    return false;
  }
}
