package io.lifeboat.console.ui.shell.tour;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.tour.Tour;
import io.lifeboat.console.application.training.tour.Tour.Step;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.TourMsg;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
  /** The card fits below the traffic if it is wide, and next to the ring if it is narrow. */
  private static final List<Double> WIDTHS_EMS = List.of(33.0, 26.0, 20.5);

  private static final double MARGIN = 4;

  private final I18n i18n;
  private final TourHost host;
  private final Runnable onSeen;
  private final Region frame = new Region();
  private final Label title = Labels.plain("muted");
  private final Label label = Labels.wrapping();
  private final Button back;
  private final Button next;
  private final Button skip;
  private final Button skipPart;
  private final VBox callout;
  private @Nullable Runnable drill;
  private @Nullable Tour tour;
  private Tour.@Nullable Protection toRestore;
  private List<Command> sent = List.of();
  private @Nullable String target;
  private ConsoleState latest = ConsoleState.BLANK;

  /**
   * Creates a tour that has not started.
   *
   * @param onSeen called when the tour is finished or skipped
   */
  public TourView(I18n i18n, TourHost host, Runnable onSeen) {
    this.i18n = i18n;
    this.host = host;
    this.onSeen = onSeen;
    setId("tour");
    setPickOnBounds(false);
    setVisible(false);
    frame.getStyleClass().add("tour-frame");
    frame.setMouseTransparent(true);
    title.setId("tour-title");
    label.setId("tour-words");
    back = Buttons.of("tour-back", i18n.bind(TourMsg.BACK), this::goBack, "flat", "small");
    next = Buttons.of("tour-next", this::advance, "small");
    skip = Buttons.of("tour-skip", this::stop, "flat", "small");
    skipPart =
        Buttons.of("tour-skip-part", i18n.bind(TourMsg.SKIP_PART), this::advance, "flat", "small");
    HBox head = Boxes.centredRow(6, title, Boxes.stretched(new Region()), skip);
    HBox buttons = Boxes.centredRow(6, skipPart, Boxes.stretched(new Region()), back, next);
    callout = new VBox(4, head, label, buttons);
    callout.setId("tour-callout");
    // Cache the callout: messages move beneath it, and its shadow takes longer to paint than all of
    // them.
    callout.setCache(true);
    // Its bounds include the shadow, which must not take the clicks of a button below it.
    callout.setPickOnBounds(false);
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

  /** The room that the narrowest card takes at the edge of the window; 0 without a tour. */
  public double widthNeeded() {
    return isRunning()
        ? CardPlacement.roomFor(WIDTHS_EMS.getLast() * label.getFont().getSize())
        : 0;
  }

  /** Whether Esc ends the tour. During a replay it ends only that, as the status band says. */
  public boolean takesEscape() {
    return isRunning() && !host.isReplaying().getAsBoolean();
  }

  /** Ends the tour. It can be restarted at any time. */
  public void stop() {
    if (tour != null) {
      goToStep(null);
      setVisible(false);
      onSeen.run();
    }
  }

  private void goBack() {
    goToStep(tour == null ? null : tour.back());
  }

  private void advance() {
    Tour current = tour;
    if (current == null || current.step() == Step.DONE) {
      stop();
      if (current != null && drill != null) {
        drill.run();
      }
    } else {
      goToStep(current.skip(latest));
    }
  }

  private void goToStep(@Nullable Tour next) {
    Tour before = tour;
    tour = next;
    if (isChangingLevel(before) && !isChangingLevel(next)) {
      restoreLevelOf(before);
    }
    boolean staysPaused = next != null && next.hasPaused();
    if (before != null && before.hasPaused() && !staysPaused && latest.clock().isPaused()) {
      host.submit().accept(new ClockCommand.Resume());
    }
    if (next != null && (before == null || next.step() != before.step())) {
      host.open().accept(next);
    }
  }

  private static boolean isChangingLevel(@Nullable Tour tour) {
    return tour != null && tour.found() != null && tour.step() != Step.DONE;
  }

  /** Brings the tolerance level back, because the window leaves the cluster during the tour. */
  public void abandon() {
    if (isChangingLevel(tour)) {
      restoreLevelOf(tour);
    }
  }

  private void restoreLevelOf(@Nullable Tour left) {
    toRestore = left == null ? null : left.found();
    sent = List.of();
    continueRestoring();
  }

  /** The switches follow when the level is back. Nothing is sent twice. */
  private void continueRestoring() {
    Tour.Protection wanted = toRestore;
    if (wanted == null) {
      return;
    }
    List<Command> commands = wanted.restoringCommands(latest);
    if (!commands.equals(sent)) {
      sent = commands;
      commands.forEach(host.submit());
    }
    if (latest.degradation().tolerance() == wanted.level()) {
      toRestore = null;
    }
  }

  /** Advances the tour and tracks its target. Called ten times a second. */
  public void show(ConsoleState state) {
    latest = state;
    continueRestoring();
    Tour current = tour;
    if (current == null) {
      return;
    }
    goToStep(current.next(state, host.isReplaying().getAsBoolean()));
    current = tour == null ? current : tour;
    Step step = current.step();
    // The first card names the number of nodes.
    callout.setVisible(!state.nodes().isEmpty());
    title.setText(i18n.text(TourMsg.TITLE, step.ordinal() + 1, Step.values().length));
    TourCard card = TourCard.of(current, state);
    label.setText(i18n.text(card.text()));
    TourMsg last = drill == null ? TourMsg.CLOSE : TourMsg.DRILL;
    next.setText(i18n.text(step == Step.DONE ? last : TourMsg.NEXT));
    if (!step.isReadingStep() && next.isFocused()) {
      // Disabling a focused button would move the focus to a node.
      callout.requestFocus();
    }
    next.setDisable(!step.isReadingStep());
    Labels.setShown(skipPart, !step.isReadingStep());
    Labels.setShown(back, !current.back().equals(current));
    skip.setText(i18n.text(step == Step.DONE ? TourMsg.CLOSE : TourMsg.SKIP));
    skip.setVisible(step != Step.DONE || drill != null);
    target = card.target();
    place(card);
  }

  /**
   * Intercepts Enter during the tour, so that it never presses a button that the callout does not
   * mention.
   *
   * @param focused the focused node
   * @return whether the key was consumed
   */
  public boolean handleEnterKey(@Nullable Node focused) {
    Tour current = tour;
    if (current == null || back.isFocused() || skip.isFocused() || skipPart.isFocused()) {
      return false;
    }
    if (current.step().isReadingStep()) {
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

  private void place(TourCard card) {
    Optional<Bounds> framed = Optional.ofNullable(card.target()).flatMap(this::boundsOf);
    frame.setVisible(framed.isPresent());
    framed.ifPresent(at ->
        frame.resizeRelocate(
            at.getMinX() - MARGIN,
            at.getMinY() - MARGIN,
            at.getWidth() + 2 * MARGIN,
            at.getHeight() + 2 * MARGIN));
    List<Bounds> subjects =
        Stream.concat(Stream.of(framed), card.subjects().stream().map(this::boundsOf))
            .flatMap(Optional::stream)
            .toList();
    double em = label.getFont().getSize();
    Bounds place =
        CardPlacement.find(
            getLayoutBounds(),
            subjects,
            WIDTHS_EMS.stream().map(ems -> Math.floor(ems * em)).toList(),
            callout::prefHeight);
    callout.resizeRelocate(place.getMinX(), place.getMinY(), place.getWidth(), place.getHeight());
  }

  private Optional<Bounds> boundsOf(String id) {
    return Optional.ofNullable(getScene())
        .map(scene -> scene.lookup("#" + id))
        .filter(TourView::isShown)
        .map(node -> sceneToLocal(node.localToScene(node.getLayoutBounds())));
  }

  private static boolean isShown(Node node) {
    return node.isVisible() && (node.getParent() == null || isShown(node.getParent()));
  }

  @Override
  protected void layoutChildren() {
    // The children are positioned by place().
  }
}
