package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.TimerEstimate;
import io.lifeboat.console.ui.kit.control.VoteTally;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.shape.Arc;
import javafx.scene.shape.ArcType;
import javafx.scene.shape.Line;

/**
 * Draws an estimated election timer around a follower that hears no leader, and the votes next to a
 * candidate. Votes stay for a few seconds after the round.
 */
final class ElectionLayer extends Group {
  /** Heartbeats and reports alone make up less than this part of an election timeout. */
  private static final double SILENCE = 0.65;

  private static final int REPORT_MS = 250;
  private static final int STEPS = 36;
  private static final long REMEMBERED_MICROS = 3_000_000;
  private static final List<Function<VoteRound, Text>> TALLY_FORMS =
      List.of(VoteTally::shortSummary, VoteTally::count, VoteTally::sign);

  private final I18n i18n;
  private Scene shown = Scene.NOTHING;
  private RingLayout layout = RingLayout.EMPTY;
  private SplitLayout target = SplitLayout.EMPTY;
  private Bounds area = new BoundingBox(0, 0, 0, 0);
  private List<Bounds> taken = List.of();

  /** A timer's progress in discrete steps. */
  record Timer(NodeId node, int step, boolean mayFire) {}

  /** The content to draw. */
  record Scene(List<Timer> timers, List<VoteRound> rounds) {
    static final Scene NOTHING = new Scene(List.of(), List.of());

    static Scene of(ConsoleState state, boolean showsPreVotes) {
      // With a long timeout, two missed heartbeats are a silence long before it runs out.
      double silence =
          Math.min(SILENCE, (2.0 * state.heartbeatMs() + REPORT_MS) / state.electionTimeoutMs());
      List<Timer> timers = new ArrayList<>();
      for (ObservedNode node : state.nodes()) {
        TimerEstimate.of(node, state.elections(), state.electionTimeoutMs(), state.nowMicros())
            .filter(timer -> timer.timeouts() >= silence)
            .map(t -> new Timer(node.node(), (int) Math.round(t.fraction() * STEPS), t.mayFire()))
            .ifPresent(timers::add);
      }
      return new Scene(
          List.copyOf(timers),
          rounds(state).stream()
              .filter(each -> showsPreVotes || !VoteTally.isPreVote(each))
              .toList());
    }

    /** The latest round of each node that asks, or asked a moment ago and still runs. */
    private static List<VoteRound> rounds(ConsoleState state) {
      List<VoteRound> rounds = new ArrayList<>();
      for (ObservedNode node : state.nodes()) {
        VoteRound running = state.elections().roundOf(node.node());
        Optional.ofNullable(running)
            .filter(_ -> node.status() != NodeStatus.FROZEN)
            .or(() -> lastRoundOf(node.node(), state).filter(round -> node.canParticipate()))
            .ifPresent(rounds::add);
      }
      return List.copyOf(rounds);
    }

    private static Optional<VoteRound> lastRoundOf(NodeId node, ConsoleState state) {
      List<VoteRound> ended = state.elections().ended();
      for (int i = ended.size() - 1; i >= 0; i--) {
        VoteRound round = ended.get(i);
        Long at = round.endedAtMicros();
        if (at == null || state.nowMicros() - at > REMEMBERED_MICROS) {
          return Optional.empty();
        }
        if (round.candidate().equals(node)) {
          return Optional.of(round);
        }
      }
      return Optional.empty();
    }
  }

  ElectionLayer(I18n i18n) {
    this.i18n = i18n;
    setManaged(false);
  }

  /** Draws this state; does nothing when nothing changed. */
  void show(ConsoleState state, boolean showsPreVotes) {
    Scene next = Scene.of(state, showsPreVotes);
    if (!next.equals(shown)) {
      shown = next;
      draw();
    }
  }

  /** Whether a timer is visible, in which case the legend calls it an estimate. */
  boolean hasTimers() {
    return !shown.timers().isEmpty();
  }

  /**
   * Follows the ring.
   *
   * @param nextTarget where the nodes slide to. Votes are placed there, and move with their nodes
   * @param nextArea votes stay inside it
   * @param nextTaken the marks and texts that votes must not cover
   */
  void setRingLayout(
      RingLayout next, SplitLayout nextTarget, Bounds nextArea, List<Bounds> nextTaken) {
    if (!next.equals(layout)
        || !nextTarget.equals(target)
        || !nextArea.equals(area)
        || !nextTaken.equals(taken)) {
      layout = next;
      target = nextTarget;
      area = nextArea;
      taken = List.copyOf(nextTaken);
      draw();
    }
  }

  /** Draws it again, in another language or look. */
  void draw() {
    getChildren().clear();
    for (Timer timer : shown.timers()) {
      if (layout.hasPosition(timer.node())) {
        draw(timer);
      }
    }
    drawTallies(
        shown.rounds().stream().filter(round -> layout.hasPosition(round.candidate())).toList());
  }

  private void draw(Timer timer) {
    double x = layout.x(timer.node());
    double y = layout.y(timer.node());
    double r = layout.mark() * 0.62;
    Arc track = new Arc(x, y, r, r, 0, 360);
    // The first frame may come before the styles.
    track.setFill(null);
    track.setMouseTransparent(true);
    track.setType(ArcType.OPEN);
    track.getStyleClass().add("timer-track");
    Arc spent = new Arc(x, y, r, r, 90, -360.0 * timer.step() / STEPS);
    spent.setMouseTransparent(true);
    spent.setFill(null);
    spent.setType(ArcType.OPEN);
    spent.setId("timer-" + timer.node());
    spent.getStyleClass().add(timer.mayFire() ? "timer-may-fire" : "timer-spent");
    Line tick = new Line(x, y + r - 3, x, y + r + 4);
    tick.setMouseTransparent(true);
    tick.getStyleClass().add("timer-track");
    getChildren().addAll(track, spent, tick);
  }

  /**
   * Uses the longest form in which all labels fit. In the shortest, those without room are left
   * out: the dots below the candidate's mark show the same votes.
   */
  private void drawTallies(List<VoteRound> rounds) {
    List<Label> placed = List.of();
    for (Function<VoteRound, Text> form : TALLY_FORMS) {
      getChildren().removeAll(placed);
      placed = addFittingLabels(rounds, form);
      if (placed.size() == rounds.size()) {
        return;
      }
    }
  }

  /** Adds a label for each round that has room for one, and returns these labels. */
  private List<Label> addFittingLabels(List<VoteRound> rounds, Function<VoteRound, Text> text) {
    LabelPlacer space = new LabelPlacer(target, area, taken);
    List<Label> placed = new ArrayList<>();
    for (VoteRound round : rounds) {
      Label label = tallyLabel(round, text.apply(round));
      NodeId node = round.candidate();
      Point2D lag = layout.point(node).subtract(target.ring().point(node));
      space
          .reserveTally(node, new Dimension2D(label.getWidth(), label.getHeight()))
          .ifPresentOrElse(
              place -> {
                Point2D corner = space.cornerAfterShift(place, lag);
                label.relocate(corner.getX(), corner.getY());
                placed.add(label);
              },
              () -> getChildren().remove(label));
    }
    return placed;
  }

  private Label tallyLabel(VoteRound round, Text text) {
    Label label = Labels.line(i18n.text(text), "vote-tally");
    label.setId("tally-" + round.candidate());
    String all =
        i18n.text(VoteTally.headline(round)) + "\n" + i18n.text(VoteTally.shortSummary(round));
    label.setAccessibleText(all);
    label.setTooltip(new Tooltip(all));
    getChildren().add(label);
    label.applyCss();
    label.autosize();
    return label;
  }
}
