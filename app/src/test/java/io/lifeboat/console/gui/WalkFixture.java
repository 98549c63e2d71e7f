package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.scenario.comparison.ComparedRuns;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.pages.cluster.RingView;
import io.lifeboat.console.ui.shell.frame.MessageLine;
import io.lifeboat.console.ui.shell.palette.ButtonEntries;
import io.lifeboat.console.ui.shell.status.Healed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Toggle;
import javafx.scene.control.Tooltip;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.text.Text;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.controlsfx.control.ToggleSwitch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.function.Executable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clicks and types at random in the smallest window, on a real cluster. {@code -Dwalk.seed} and
 * {@code -Dwalk.steps} choose another walk. A seed fixes the choices, but not the cluster's timing.
 */
public abstract class WalkFixture extends WholeWindowTest {
  private static final Logger log = LoggerFactory.getLogger(WalkFixture.class);
  private static final PseudoClass DISABLED = PseudoClass.getPseudoClass("disabled");
  private static final int WIDTH = 1280;
  static final int HEIGHT = 640;

  /** The largest text for which the headless screen has room. */
  private static final double LARGEST_TEXT = 1.5;

  private static final String LETTERS = "123456789.npaclvrkit/?";
  private static final List<String> WORDS =
      List.of("", "0", "7", "250", "-1", "99999999999999999999", "x", "n2", "节点", "a \"b\" {0}");
  private static final List<List<KeyCode>> KEYS =
      Stream.of(
              "TAB",
              "SHIFT TAB",
              "ENTER",
              "SPACE",
              "ESCAPE",
              "UP",
              "DOWN",
              "LEFT",
              "RIGHT",
              "HOME",
              "END",
              "PAGE_DOWN",
              "F1",
              "SHORTCUT K",
              "SHORTCUT B",
              "SHORTCUT J",
              "SHORTCUT O",
              "SHORTCUT P",
              "SHORTCUT EQUALS",
              "SHORTCUT MINUS",
              "SHORTCUT DIGIT0")
          .map(chord -> Stream.of(chord.split(" ")).map(KeyCode::valueOf).toList())
          .toList();

  private final List<String> steps = new CopyOnWriteArrayList<>();

  /** The first finding of each kind, so that one defect does not hide the next. */
  final Map<String, String> findings = Collections.synchronizedMap(new LinkedHashMap<>());

  private final Set<String> clicked = new HashSet<>();
  private final Thread.UncaughtExceptionHandler formerHandler =
      Thread.getDefaultUncaughtExceptionHandler();
  private final ch.qos.logback.classic.Logger consoleLog =
      (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("io.lifeboat.console");
  private final AppenderBase<ILoggingEvent> loggedErrors =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getLevel() == Level.ERROR) {
            report("exception", event.getFormattedMessage());
          }
        }
      };

  /** Only a walk that fails waits this long. */
  Duration timeout = Duration.ofSeconds(20);

  private WatchedCluster cluster;
  private Random random;

  protected void walk(long seed, int length) throws Exception {
    log.warn("Random walk: -Dwalk.seed={}, {} steps", seed, length);
    random = new Random(seed);
    start(
        new EmbeddedCluster(
            ClusterConfig.defaults(seed)
                .withDataDirectory(folder.resolve("cluster"))
                .withTolerance(ToleranceLevel.MEDIUM)
                .withPolicy(
                    BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA))));
    language(seed % 2 == 0 ? Language.CHINESE : Language.ENGLISH);
    for (int i = 0; i < length; i++) {
      attempt(this::step);
      attempt(this::check);
    }
    attempt(this::healAll);
    log.warn("Random walk: {} different controls were clicked", clicked.size());
    assertThat(findings.values())
        .as("-Dwalk.seed=%d, after these steps:%n%s%n", seed, String.join("\n", steps))
        .isEmpty();
  }

  void start(Cluster real) throws Exception {
    cluster = new WatchedCluster(real);
    runner =
        (scenario, config, variant) -> ComparedRuns.run(scenario.name(), config.seed(), variant);
    openWithAllPages(cluster, WIDTH, HEIGHT);
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> onException(error));
    run(() -> Thread.currentThread().setUncaughtExceptionHandler(null));
    loggedErrors.start();
    consoleLog.addAppender(loggedErrors);
  }

  @AfterEach
  void stopWatching() {
    consoleLog.detachAppender(loggedErrors);
    Thread.setDefaultUncaughtExceptionHandler(formerHandler);
  }

  // The steps

  private void step() throws Exception {
    int dice = random.nextInt(100);
    if (dice < 25 && onFx(this::isCovered)) {
      pressKeys(List.of(KeyCode.ESCAPE));
    } else if (onFx(() -> isThere("palette-field"))) {
      String query = String.valueOf((char) ('a' + random.nextInt(26)));
      int down = random.nextInt(8);
      note("choose entry " + down + " for “" + query + "”");
      type(query);
      for (int i = 0; i < down; i++) {
        press(KeyCode.DOWN);
      }
      press(KeyCode.ENTER);
    } else if (dice < 72 || !onFx(this::popups).isEmpty()) {
      clickAnyControl();
    } else if (dice < 82) {
      Point2D place = new Point2D(random.nextInt(WIDTH), random.nextInt(HEIGHT));
      MouseButton button = random.nextBoolean() ? MouseButton.PRIMARY : MouseButton.SECONDARY;
      note(button + " click at " + place.getX() + ", " + place.getY());
      clickAt(onFx(() -> stage().getScene().getRoot().localToScreen(place)), button);
    } else if (dice < 90) {
      String letter = String.valueOf(LETTERS.charAt(random.nextInt(LETTERS.length())));
      note("type " + letter);
      type(letter);
    } else {
      pressKeys(any(KEYS));
    }
  }

  private void pressKeys(List<KeyCode> keys) {
    note("press " + keys);
    press(keys.toArray(KeyCode[]::new));
  }

  /** Half of the clicks prefer a new control, or the walk would spend its time on the rail. */
  private void clickAnyControl() throws Exception {
    cluster.holdFacts();
    try {
      List<Node> all = onFx(this::controls);
      List<Node> fresh =
          onFx(() -> all.stream().filter(node -> !clicked.contains(identify(node))).toList());
      if (all.isEmpty()) {
        pressKeys(List.of(KeyCode.ESCAPE));
      } else {
        operate(any(random.nextBoolean() && !fresh.isEmpty() ? fresh : all));
      }
    } finally {
      cluster.releaseFacts();
    }
  }

  void operate(Node control) throws Exception {
    String name = onFx(() -> Clipping.nameOf(control) + " “" + labelOf(control) + "”");
    clicked.add(onFx(() -> identify(control)));
    run(() -> scrollTo(control));
    pointAtRest(name, () -> centreOf(control));
    List<Object> before =
        onFx(() -> {
          ((MessageLine) stage().getScene().lookup("#message")).clear();
          Clipboard.getSystemClipboard().clear();
          return isUnderPointer(control) ? observe() : List.of();
        });
    if (before.isEmpty()) {
      note("point at " + name + ", which is covered or gone");
      return;
    }
    // An open tab has nothing to do, nor a submenu that the pointer has opened. A field only takes
    // the focus.
    boolean acts =
        onFx(() ->
            !(control instanceof Toggle toggle && toggle.isSelected())
                && !(control.getProperties().get(MenuItem.class) instanceof Menu menu
                    && menu.isShowing())
                && !(control instanceof TextInputControl));
    note("click " + name);
    clickHere();
    if (acts
        && !becomesTrue(() -> onFx(() -> hasPassedFocusOn(control) || !before.equals(observe())))) {
      // A timer may have disabled or moved it between the look and the click.
      if (onFx(() -> isUnderPointer(control))) {
        report("does nothing", name);
      }
    } else if (control instanceof TextInputControl field) {
      String word = any(WORDS);
      note("enter “" + word + "”");
      run(field::selectAll);
      press(KeyCode.BACK_SPACE);
      type(word);
      press(random.nextBoolean() ? KeyCode.ENTER : KeyCode.TAB);
    }
  }

  /** The enabled controls of the topmost layer. */
  private List<Node> controls() {
    Node layer =
        popups().isEmpty()
            ? overlays().reduce((below, above) -> above).orElse(stage().getScene().getRoot())
            : popups().getLast().getScene().getRoot();
    return Clipping.shownIn(layer)
        // The node of a disabled menu item has only the pseudo-class.
        .filter(node -> !node.isDisabled() && !node.getPseudoClassStates().contains(DISABLED))
        .filter(node ->
            switch (node) {
              case ButtonBase _, ToggleSwitch _, ChoiceBox<?> _, ComboBoxBase<?> _ -> true;
              case TextInputControl field -> field.isEditable();
              case ListCell<?> cell -> !cell.isEmpty() && !popups().isEmpty();
              default -> node.getStyleClass().contains("menu-item");
            })
        .toList();
  }

  private Stream<Node> overlays() {
    return Clipping.shownIn(stage().getScene().getRoot())
        .filter(node -> node.getStyleClass().contains("overlay"));
  }

  private List<Window> popups() {
    return Window.getWindows().stream()
        .filter(window -> window instanceof PopupWindow && !(window instanceof Tooltip))
        .toList();
  }

  private boolean isCovered() {
    return !popups().isEmpty()
        || overlays().findAny().isPresent()
        || console().display().presentingProperty().get();
  }

  private static boolean isUnderPointer(Node control) {
    return control.getScene() != null && control.isHover() && !control.isDisabled();
  }

  /** A pressed button takes the focus, so it is elsewhere only if the action has moved it. */
  private static boolean hasPassedFocusOn(Node control) {
    return control instanceof ButtonBase
        && control.isFocusTraversable()
        && control.getScene() != null
        && !control.equals(control.getScene().getFocusOwner());
  }

  private static Point2D centreOf(Node control) {
    Bounds bounds = control.localToScreen(control.getLayoutBounds());
    return bounds == null || Double.isNaN(bounds.getCenterX())
        ? Point2D.ZERO
        : new Point2D(bounds.getCenterX(), bounds.getCenterY());
  }

  private static String labelOf(Node control) {
    return Clipping.shownIn(control)
        .filter(Text.class::isInstance)
        .map(text -> ((Text) text).getText())
        .filter(text -> text.codePoints().anyMatch(Character::isLetterOrDigit))
        .findFirst()
        .orElse(ButtonEntries.labelOf(control));
  }

  private static String identify(Node control) {
    return control.getId() != null ? control.getId() : labelOf(control).replaceAll("\\d", "");
  }

  // The checks

  /** Everything that a click can change. The facts are held, so the cluster changes none of it. */
  private List<Object> observe() {
    List<Object> seen = new ArrayList<>();
    seen.add(cluster.commandCount() + departures.get() + files.asked);
    seen.add(Clipboard.getSystemClipboard().getString());
    seen.add(List.of(popups(), otherStages()));
    Clipping.shownIn(stage().getScene().getRoot())
        .forEach(node ->
            seen.add(
                switch (node) {
                  case Text text -> text.getText();
                  case Toggle toggle -> toggle.isSelected();
                  case CheckBox box -> box.isSelected();
                  case ToggleSwitch toggle -> toggle.isSelected();
                  case ScrollPane scroll -> scroll.getVvalue();
                  case Canvas canvas -> pixelsOf(canvas);
                  default -> node.isDisabled();
                }));
    return seen;
  }

  /** The messages on the ring move by themselves. */
  private static int pixelsOf(Canvas canvas) {
    for (Node at = canvas; at != null; at = at.getParent()) {
      if (at instanceof RingView) {
        return 0;
      }
    }
    WritableImage image = canvas.snapshot(null, null);
    int width = (int) image.getWidth();
    int height = (int) image.getHeight();
    int[] pixels = new int[width * height];
    image
        .getPixelReader()
        .getPixels(0, 0, width, height, PixelFormat.getIntArgbPreInstance(), pixels, 0, width);
    return Arrays.hashCode(pixels);
  }

  void check() throws Exception {
    int known = findings.size();
    run(this::fitWindowToText);
    awaitFrames();
    run(() -> {
      console().window().drawNow();
      checkBand();
      Stream.concat(Stream.of(stage()), otherStages().stream())
          .forEach(window -> Clipping.in(window.getScene()).forEach(it -> report("clipped", it)));
      // A detached panel or a recording would lie over the window.
      for (Window other : otherStages()) {
        other.fireEvent(new WindowEvent(other, WindowEvent.WINDOW_CLOSE_REQUEST));
        stage().requestFocus();
      }
    });
    said.forEach(dialog -> report("error dialog", dialog));
    if (findings.size() > known) {
      shot("walk-" + steps.size());
    }
  }

  /** The smallest size is that for normal text, so larger text gets a larger window. */
  private void fitWindowToText() {
    if (console().appearance().textScale() > LARGEST_TEXT) {
      console().appearance().textScaleProperty().set(LARGEST_TEXT);
    }
    if (!stage().isFullScreen()) {
      double scale = Math.max(1, console().appearance().textScale());
      stage().setWidth(Math.ceil(WIDTH * scale));
      stage().setHeight(Math.ceil(HEIGHT * scale));
    }
  }

  private List<Window> otherStages() {
    return Window.getWindows().stream()
        .filter(window -> window instanceof Stage && !window.equals(stage()))
        .toList();
  }

  void checkBand() {
    // An alarm is no claim about this moment, because it stays until it is acknowledged.
    List<String> alarms =
        console().display().latest().visibleAlarms().active().stream()
            .map(alarm -> console().i18n().text(HeadlineMsg.PROBLEM, alarm.title()))
            .toList();
    List<String> texts =
        Clipping.shownIn(stage().getScene().lookup("#status-band"))
            .filter(node -> node instanceof Labeled label && label.getText() != null)
            .map(label -> ((Labeled) label).getText())
            .filter(text -> !alarms.contains(text))
            .toList();
    BandClaims.falseAmong(texts, console().display().shown(), console().i18n())
        .forEach(claim -> report("false", claim));
  }

  /** Leaves every mode, and takes the status bar's advice if Heal all is not enough. */
  void healAll() throws Exception {
    note("Heal all");
    language(Language.ENGLISH);
    becomesTrue(() -> {
      press(KeyCode.ESCAPE);
      return !onFx(this::isCovered);
    });
    run(() -> console().display().frozenProperty().set(false));
    click("heal-all");
    timeout = timeout.multipliedBy(6);
    if (!becomesTrue(() -> remaining().isEmpty())) {
      report("not healed", remaining() + ": " + onFx(() -> textOf("headline")));
    }
  }

  private List<String> remaining() throws Exception {
    check();
    return onFx(() -> {
      if (isThere("what-to-do") && textOf("headline").contains("Not healed")) {
        ((Button) find(isThere("plan-action") ? "plan-action" : "what-to-do")).fire();
      }
      return Healed.problems(console().display().shown(), textOf("headline"));
    });
  }

  /** TestFX throws what a handler of a click or a key has thrown. */
  void attempt(Executable part) {
    try {
      part.execute();
    } catch (Throwable e) {
      onException(e);
    }
  }

  private void onException(Throwable error) {
    log.warn("In step {}", steps.size(), error);
    Throwable cause = error;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    report("exception", cause + " at " + Stream.of(cause.getStackTrace()).findFirst().orElse(null));
  }

  private void report(String kind, String what) {
    String finding = "step " + steps.size() + ", " + kind + ": " + what;
    if (findings.putIfAbsent(kind + what.replaceAll("[\\d,.]+", ""), finding) == null) {
      log.warn(finding);
    }
  }

  private void note(String step) {
    steps.add((steps.size() + 1) + ". " + step);
  }

  private boolean becomesTrue(Callable<Boolean> condition) {
    try {
      Awaitility.await()
          .dontCatchUncaughtExceptions()
          .pollInSameThread()
          .atMost(timeout)
          .pollDelay(Duration.ZERO)
          .until(condition);
      return true;
    } catch (ConditionTimeoutException e) {
      return false;
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get((int) (random.nextDouble() * choices.size()));
  }

  void run(Runnable task) throws Exception {
    onFx(() -> {
      task.run();
      return null;
    });
  }
}
