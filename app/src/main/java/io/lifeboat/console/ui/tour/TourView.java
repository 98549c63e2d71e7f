package io.lifeboat.console.ui.tour;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.tour.Tour;
import io.lifeboat.console.application.training.tour.Tour.Step;
import io.lifeboat.console.ui.control.Boxes;
import io.lifeboat.console.ui.control.Buttons;
import io.lifeboat.console.ui.control.DurationFormatter;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.TourMsg;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The tour: a callout and a frame around the control that it describes. The window stays clickable,
 * because the user performs each step.
 */
public final class TourView extends Pane {
  private static final double GAP = 30;
  private static final double WIDTH = 440;
  private static final double MARGIN = 4;

  private final I18n i18n;
  private final Consumer<Tour> arrived;
  private final Runnable seen;
  private final Region frame = new Region();
  private final Label title = Labels.plain("muted");
  private final Label words = Labels.wrapping();
  private final Button back;
  private final Button next;
  private final Button skip;
  private final Button skipPart;
  private final VBox callout;
  private @Nullable Runnable drill;
  private @Nullable Tour tour;
  private @Nullable String target;
  private ConsoleState latest = ConsoleState.BLANK;

  /**
   * Creates a tour that has not started.
   *
   * @param arrived called at each new step, to open the panel that it describes
   * @param seen called when the tour is finished or skipped
   */
  public TourView(I18n i18n, Consumer<Tour> arrived, Runnable seen) {
    this.i18n = i18n;
    this.arrived = arrived;
    this.seen = seen;
    setId("tour");
    setPickOnBounds(false);
    setVisible(false);
    frame.getStyleClass().add("tour-frame");
    frame.setMouseTransparent(true);
    title.setId("tour-title");
    words.setId("tour-words");
    back = Buttons.of("tour-back", i18n.bind(TourMsg.BACK), this::goBack, "flat", "small");
    next = Buttons.of("tour-next", this::advance, "small");
    skip = Buttons.of("tour-skip", this::stop, "flat", "small");
    skipPart =
        Buttons.of("tour-skip-part", i18n.bind(TourMsg.SKIP_PART), this::advance, "flat", "small");
    Region gap = Boxes.stretched(new Region());
    HBox buttons = Boxes.centredRow(6, skip, skipPart, gap, back, next);
    callout = new VBox(8, title, words, buttons);
    callout.setId("tour-callout");
    // Cache the callout: messages move beneath it, and its shadow takes longer to paint than all of
    // them.
    callout.setCache(true);
    callout.getStyleClass().addAll("overlay-box", "tour-callout");
    getChildren().addAll(frame, callout);
  }

  /** Offers a drill at the end, where one can be started. */
  public void setOnDrill(Runnable start) {
    drill = start;
  }

  /** Starts from the first step. */
  public void start(ConsoleState state) {
    latest = state;
    setVisible(true);
    goToStep(Tour.start(state));
  }

  public boolean isRunning() {
    return tour != null;
  }

  /** Ends the tour. It can be restarted at any time. */
  public void stop() {
    if (tour != null) {
      tour = null;
      setVisible(false);
      seen.run();
    }
  }

  private void goBack() {
    goToStep(tour == null ? null : tour.back());
  }

  private void advance() {
    Tour now = tour;
    if (now == null || now.step() == Step.DONE) {
      stop();
      if (now != null && drill != null) {
        drill.run();
      }
    } else {
      goToStep(now.skip(latest));
    }
  }

  private void goToStep(@Nullable Tour next) {
    Step before = tour == null ? null : tour.step();
    tour = next;
    if (next != null && next.step() != before) {
      arrived.accept(next);
    }
  }

  /** Advances the tour and tracks its target. Called ten times a second. */
  public void show(ConsoleState state) {
    latest = state;
    Tour now = tour;
    if (now == null) {
      return;
    }
    goToStep(now.next(state));
    now = tour == null ? now : tour;
    Step step = now.step();
    // The first card names the number of nodes.
    callout.setVisible(!state.nodes().isEmpty());
    title.setText(i18n.text(TourMsg.TITLE, step.ordinal() + 1, Step.values().length));
    words.setText(i18n.text(text(now, state)));
    TourMsg last = drill == null ? TourMsg.CLOSE : TourMsg.DRILL;
    next.setText(i18n.text(step == Step.DONE ? last : TourMsg.NEXT));
    if (!step.isReadingStep() && next.isFocused()) {
      // Disabling a focused button would move the focus to a node.
      callout.requestFocus();
    }
    next.setDisable(!step.isReadingStep());
    skipPart.setVisible(!step.isReadingStep());
    back.setVisible(!now.back().equals(now));
    skip.setText(i18n.text(step == Step.DONE ? TourMsg.CLOSE : TourMsg.SKIP));
    skip.setVisible(step != Step.DONE || drill != null);
    target = targetId(now, state);
    positionCallout(target);
  }

  /**
   * Intercepts Enter during the tour, so that it never presses a button that the callout does not
   * mention.
   *
   * @param focused the focused node
   * @return whether the key was consumed
   */
  public boolean handleEnterKey(@Nullable Node focused) {
    Tour now = tour;
    if (now == null || back.isFocused() || skip.isFocused() || skipPart.isFocused()) {
      return false;
    }
    if (now.step().isReadingStep()) {
      advance();
      return true;
    }
    return focused instanceof ButtonBase && (target == null || !isInside(focused, target));
  }

  private static boolean isInside(Node node, String id) {
    for (Node at = node; at != null; at = at.getParent()) {
      if (id.equals(at.getId())) {
        return true;
      }
    }
    return false;
  }

  private static Text text(Tour now, ConsoleState state) {
    Optional<DamageProgress> damage = now.damage(state);
    Object damaged = damage.<Object>map(each -> each.damage().node()).orElse("?");
    Optional<Failover> failover = now.failover(state);
    Object killed = failover.<Object>map(Failover::lost).orElse("?");
    return switch (now.step()) {
      case WELCOME -> Text.of(TourMsg.WELCOME, memberCount(state));
      case DAMAGE -> Text.of(TourMsg.DAMAGE);
      case REPAIR ->
          Text.of(
              damage.map(DamageProgress::foundMicros).isPresent()
                  ? TourMsg.REPAIR
                  : TourMsg.SEARCHING,
              damaged);
      case REPAIRED -> Text.of(TourMsg.REPAIRED, damaged);
      case KILL -> Text.of(TourMsg.KILL);
      case ELECTED ->
          failover
              .filter(each -> each.firstClientSuccessMs() != null)
              .map(each -> explanationText(each, state))
              .orElseGet(
                  () ->
                      Text.of(
                          TourMsg.WATCH,
                          killed,
                          Quorum.of(memberCount(state)),
                          memberCount(state)));
      case RESTART -> Text.of(TourMsg.RESTORE, killed);
      case OVERLOAD -> Text.of(TourMsg.OVERLOAD);
      case SHED -> Text.of(TourMsg.SHED);
      case DONE -> Text.of(TourMsg.DONE);
    };
  }

  /** At least 1, because no nodes are known before the first fact. */
  private static int memberCount(ConsoleState state) {
    return Math.max(1, state.nodes().size());
  }

  private static Text explanationText(Failover failover, ConsoleState state) {
    return Text.of(
        TourMsg.WHY,
        failover.leader() == null ? "?" : failover.leader(),
        formatMillis(failover.firstClientSuccessMs()),
        Quorum.of(memberCount(state)),
        memberCount(state));
  }

  private static Text formatMillis(@Nullable Double ms) {
    return ms == null ? Text.of(TourMsg.NOT_MEASURED) : DurationFormatter.ofMillis(Math.round(ms));
  }

  /** The id of the step's target, or null for the whole window. */
  private static @Nullable String targetId(Tour now, ConsoleState state) {
    return switch (now.step()) {
      case WELCOME -> "status-band";
      case DAMAGE -> "quick-damage-data";
      case REPAIR -> now.damage(state).map(each -> "mend-" + each.damage().node()).orElse(null);
      case KILL -> "quick-kill-leader";
      case ELECTED -> "status-sentence";
      case OVERLOAD -> "quick-overload";
      case RESTART, SHED -> "heal-all";
      case REPAIRED, DONE -> null;
    };
  }

  private void positionCallout(@Nullable String id) {
    Node node = id == null || getScene() == null ? null : getScene().lookup("#" + id);
    Bounds target =
        node == null || !node.isVisible()
            ? null
            : sceneToLocal(node.localToScene(node.getLayoutBounds()));
    frame.setVisible(target != null);
    double width = Math.min(WIDTH * scale(), getWidth() - 2 * GAP);
    double height = callout.prefHeight(width);
    // In this corner it covers neither the ring nor the strip of faults, and Next never moves.
    callout.resizeRelocate(
        getWidth() - width - GAP, Math.max(0, getHeight() - height - GAP), width, height);
    if (target == null) {
      return;
    }
    frame.resizeRelocate(
        target.getMinX() - MARGIN,
        target.getMinY() - MARGIN,
        target.getWidth() + 2 * MARGIN,
        target.getHeight() + 2 * MARGIN);
  }

  /** Adapts the callout to the text size. */
  private double scale() {
    return Math.max(1, words.getFont().getSize() / 13);
  }

  @Override
  protected void layoutChildren() {
    // The children are positioned by place().
  }
}
