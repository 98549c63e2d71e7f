package io.lifeboat.console.ui.tour;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.tour.Tour;
import io.lifeboat.console.application.training.tour.Tour.Step;
import io.lifeboat.console.ui.control.DurationFormatter;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.TourMsg;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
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
  private static final double WIDTH = 520;
  private static final double MARGIN = 4;

  private final I18n i18n;
  private final Consumer<Tour> arrived;
  private final Runnable seen;
  private final Region frame = new Region();
  private final Label title = new Label();
  private final Label words = Labels.wrapping();
  private final Button back = new Button();
  private final Button next = new Button();
  private final Button skip = new Button();
  private final VBox callout;
  private @Nullable Runnable drill;
  private @Nullable Tour tour;
  private @Nullable String target;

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
    title.getStyleClass().add("muted");
    words.setId("tour-words");
    back.setId("tour-back");
    back.getStyleClass().addAll("flat", "small");
    back.textProperty().bind(i18n.bind(TourMsg.BACK));
    back.setOnAction(e -> goToStep(tour == null ? null : tour.back()));
    next.setId("tour-next");
    next.getStyleClass().add("small");
    next.setDefaultButton(false);
    next.setOnAction(e -> advance());
    skip.setId("tour-skip");
    skip.getStyleClass().addAll("flat", "small");
    skip.setOnAction(e -> stop());
    Region gap = new Region();
    HBox.setHgrow(gap, javafx.scene.layout.Priority.ALWAYS);
    HBox buttons = new HBox(6, skip, gap, back, next);
    buttons.setAlignment(Pos.CENTER_LEFT);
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

  private void advance() {
    Tour now = tour;
    if (now == null || now.step() == Step.DONE) {
      stop();
      if (now != null && drill != null) {
        drill.run();
      }
    } else {
      goToStep(now.markRead());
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
  public void show(ConsoleState state, @Nullable NodeId selected) {
    Tour now = tour;
    if (now == null) {
      return;
    }
    goToStep(now.next(state, selected));
    now = tour == null ? now : tour;
    Step step = now.step();
    // The first card names the number of nodes.
    callout.setVisible(!state.nodes().isEmpty());
    title.setText(i18n.text(TourMsg.TITLE, step.ordinal() + 1, Step.values().length));
    words.setText(i18n.text(text(now, state)));
    next.setText(
        i18n.text(
            switch (step) {
              case DONE -> drill == null ? TourMsg.CLOSE : TourMsg.DRILL;
              case WHY -> TourMsg.READ;
              default -> TourMsg.NEXT;
            }));
    if (!step.isReadingStep() && next.isFocused()) {
      // Hiding a focused button would move the focus to a node.
      callout.requestFocus();
    }
    Labels.setShown(next, step.isReadingStep());
    Labels.setShown(back, step != Step.WELCOME && step.ordinal() <= Step.KILL.ordinal());
    skip.setText(i18n.text(step == Step.DONE ? TourMsg.CLOSE : TourMsg.SKIP));
    skip.setVisible(step != Step.DONE || drill != null);
    target = targetId(now, state, selected);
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
    if (now == null || back.isFocused() || skip.isFocused()) {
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

  private Text text(Tour now, ConsoleState state) {
    Object killed = now.killed() == null ? "?" : now.killed();
    NodeId leader = state.service().leader();
    return switch (now.step()) {
      case WELCOME -> Text.of(TourMsg.WELCOME, memberCount(state));
      case QUESTIONS -> Text.of(TourMsg.QUESTIONS);
      case SELECT_LEADER ->
          leader == null
              ? Text.of(TourMsg.SELECT_NO_LEADER)
              : Text.of(TourMsg.SELECT_LEADER, leader.number());
      case KILL ->
          leader == null ? Text.of(TourMsg.SELECT_NO_LEADER) : Text.of(TourMsg.KILL, leader);
      case WATCH -> watchStepText(killed, state);
      case WHY ->
          now.failover(state)
              .map(failover -> explanationText(failover, state))
              .orElseGet(() -> watchStepText(killed, state));
      case RESTORE -> Text.of(TourMsg.RESTORE, killed);
      case DONE -> Text.of(TourMsg.DONE);
    };
  }

  private static Text watchStepText(Object killed, ConsoleState state) {
    return Text.of(TourMsg.WATCH, killed, Quorum.of(memberCount(state)), memberCount(state));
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
  private static @Nullable String targetId(
      Tour now, ConsoleState state, @Nullable NodeId selected) {
    NodeId leader = state.service().leader();
    return switch (now.step()) {
      case WELCOME, DONE -> null;
      case QUESTIONS -> "status-band";
      case SELECT_LEADER -> leader == null ? "status-leader" : "node-" + leader;
      case KILL -> "action-kill";
      case WATCH -> "overview";
      case WHY -> "status-sentence";
      // The button starts the selected node, so point to the killed node until it is selected.
      case RESTORE ->
          now.killed() == null || now.killed().equals(selected)
              ? "action-start"
              : "node-" + now.killed();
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
    // In this corner it covers neither the ring, the logs nor a node's actions, and Next never
    // moves.
    callout.resizeRelocate(GAP, Math.max(0, getHeight() - height - GAP), width, height);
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
