package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.TimersState;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.VoteTally;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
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
import org.jspecify.annotations.Nullable;

/**
 * Draws the election timer around a node that hears no leader, the votes next to a candidate, and
 * why the winner won. Votes stay for a few seconds after the round.
 */
final class ElectionLayer extends Group {
  /** From this election timeout on, the time that is left can be read without slow motion. */
  private static final int READABLE_MS = 2_000;

  private static final long SUMMARY_MICROS = 30_000_000;
  private static final long REMEMBERED_MICROS = 3_000_000;

  /** A pause shows one moment, to which the votes of an earlier election would seem to belong. */
  private static final long REMEMBERED_IN_PAUSE_MICROS = 20_000;

  private static final List<Function<VoteRound, Text>> TALLY_FORMS =
      List.of(VoteTally::shortSummary, VoteTally::count, VoteTally::sign);

  private final I18n i18n;
  private final Display display;
  private Scene shown = Scene.NOTHING;
  private RingLayout layout = RingLayout.EMPTY;
  private SplitLayout target = SplitLayout.EMPTY;
  private Bounds area = new BoundingBox(0, 0, 0, 0);
  private List<Bounds> taken = List.of();

  /** The content to draw. */
  record Scene(
      List<TimerArc> timers, boolean hasNotes, List<VoteRound> rounds, @Nullable Text summary) {
    static final Scene NOTHING = new Scene(List.of(), false, List.of(), null);

    static Scene of(ConsoleState state, boolean showsPreVotes, boolean isLive) {
      return new Scene(
          state.nodes().stream().flatMap(node -> TimerArc.of(node, state).stream()).toList(),
          !isLive || state.electionTimeoutMs() >= READABLE_MS,
          rounds(state).stream()
              .filter(each -> showsPreVotes || !VoteTally.isPreVote(each))
              .toList(),
          summary(state));
    }

    /** Whose timer ran out first in the election in progress, or why the leader has just won. */
    private static @Nullable Text summary(ConsoleState state) {
      TimersState timers = state.elections().timers();
      long since = state.nowMicros() - SUMMARY_MICROS;
      if (state.service().leader() != null) {
        TimersState.Outcome outcome = timers.outcome();
        return outcome != null && outcome.atMicros() > since ? outcome.reason() : null;
      }
      TimersState.Timer first = timers.race().isEmpty() ? null : timers.race().getFirst();
      return first == null || first.isLongPast(state.nowMicros(), state.electionTimeoutMs())
          ? null
          : Text.of(FactsMsg.RACE_OPEN, first.node(), first.timeoutMs());
    }

    /** The latest round of each node that asks, or asked a moment ago and still runs. */
    private static List<VoteRound> rounds(ConsoleState state) {
      long remembered = state.clock().isPaused() ? REMEMBERED_IN_PAUSE_MICROS : REMEMBERED_MICROS;
      List<VoteRound> rounds = new ArrayList<>();
      for (ObservedNode node : state.nodes()) {
        VoteRound running = state.elections().roundOf(node.node());
        VoteRound last = state.elections().lastRoundOf(node.node());
        if (running != null && node.status() != NodeStatus.FROZEN) {
          rounds.add(running);
        } else if (last != null
            && node.canParticipate()
            && last.endedSince(state.nowMicros() - remembered)) {
          rounds.add(last);
        }
      }
      if (state.clock().isPaused()) {
        rounds.removeIf(round -> isOvertaken(round, state));
      }
      return List.copyOf(rounds);
    }

    /** Whether the node that asked has moved on to a later term. */
    private static boolean isOvertaken(VoteRound round, ConsoleState state) {
      return state.node(round.candidate()).filter(node -> node.term() > round.term()).isPresent();
    }
  }

  ElectionLayer(I18n i18n, Display display) {
    this.display = display;
    this.i18n = i18n;
    setManaged(false);
  }

  /** Draws this state; does nothing when nothing changed. */
  void show(ConsoleState state, boolean showsPreVotes) {
    Scene next =
        Scene.of(
            state,
            showsPreVotes || state.clock().isPaused(),
            display.isLive() && state.clock().pace() == 1);
    if (!next.equals(shown)) {
      shown = next;
      draw();
    }
  }

  /** Whether an estimated timer is visible, which the legend must say. */
  boolean hasEstimates() {
    return shown.timers().stream().anyMatch(timer -> timer.leftMs() == null);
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
    LabelPlacer space = new LabelPlacer(target, area, taken);
    if (shown.summary() != null) {
      drawSummary(shown.summary(), space);
    } else if (hasEstimates() && display.presentingProperty().get()) {
      drawSummary(Text.of(LogMsg.TIMER_ESTIMATE), space); // the stage has no legend
    }
    shown.timers().stream().filter(t -> layout.hasPosition(t.node())).forEach(t -> draw(t, space));
    drawTallies(
        shown.rounds().stream().filter(round -> layout.hasPosition(round.candidate())).toList(),
        space.taken());
  }

  /** Puts it into the upper right corner, or as near as there is room. */
  private void drawSummary(Text text, LabelPlacer space) {
    Label label = add(Labels.of(i18n.text(text), "election-summary"), "election-summary");
    double left = Math.rint(area.getMaxX() - label.getWidth() - 12);
    Bounds corner = new BoundingBox(left, 10, label.getWidth(), label.getHeight());
    place(label, space.reserveNear(corner), Point2D.ZERO, space);
  }

  private void draw(TimerArc timer, LabelPlacer space) {
    NodeId node = timer.node();
    double r = layout.mark() * 0.62;
    addArc(node, r, 360, "timer-track");
    String style = timer.isDue() ? "timer-due" : "timer-spent";
    addArc(node, r, timer.degrees(), style).setId("timer-" + node);
    if (timer.leftMs() == null) {
      addArc(node, r + 5, 180, "timer-track"); // one election timeout
    } else if (shown.hasNotes()) {
      Text text = Text.of(timer.isDue() ? LogMsg.TIMER_RAN_OUT : LogMsg.TIMER_LEFT, timer.leftMs());
      Label label = add(Labels.line(i18n.text(text), style + "-note"), "timer-note-" + node);
      List<Dimension2D> sizes = List.of(new Dimension2D(label.getWidth(), label.getHeight()));
      Dimension2D reach = new Dimension2D(r + 7, r + 7);
      place(label, space.reserveNote(target.ring().place(node), reach, sizes), lag(node), space);
    }
  }

  private Arc addArc(NodeId node, double r, long degrees, String style) {
    Arc arc = new Arc(layout.x(node), layout.y(node), r, r, 90, -degrees);
    // The first frame may come before the styles.
    arc.setFill(null);
    arc.setMouseTransparent(true);
    arc.getStyleClass().add(style);
    getChildren().add(arc);
    return arc;
  }

  /**
   * Uses the longest form in which all labels fit. In the shortest, those without room are left
   * out: the dots below the candidate's mark show the same votes.
   */
  private void drawTallies(List<VoteRound> rounds, List<Bounds> occupied) {
    List<Label> placed = List.of();
    for (Function<VoteRound, Text> form : TALLY_FORMS) {
      getChildren().removeAll(placed);
      placed = addFittingLabels(rounds, form, new LabelPlacer(target, area, occupied));
      if (placed.size() == rounds.size()) {
        return;
      }
    }
  }

  /** Adds a label for each round that has room for one, and returns these labels. */
  private List<Label> addFittingLabels(
      List<VoteRound> rounds, Function<VoteRound, Text> text, LabelPlacer space) {
    List<Label> placed = new ArrayList<>();
    for (VoteRound round : rounds) {
      Label label = tallyLabel(round, text.apply(round));
      NodeId node = round.candidate();
      Dimension2D size = new Dimension2D(label.getWidth(), label.getHeight());
      if (place(label, space.reserveTally(node, size), lag(node), space)) {
        placed.add(label);
      }
    }
    return placed;
  }

  private Label tallyLabel(VoteRound round, Text text) {
    Label label = add(Labels.line(i18n.text(text), "vote-tally"), "tally-" + round.candidate());
    String all =
        i18n.text(VoteTally.headline(round)) + "\n" + i18n.text(VoteTally.shortSummary(round));
    label.setAccessibleText(all);
    label.setTooltip(new Tooltip(all));
    return label;
  }

  private Label add(Label label, String id) {
    label.setId(id);
    getChildren().add(label);
    label.applyCss();
    label.autosize();
    return label;
  }

  /** Moves a label to its place, or removes it if it has none. */
  private boolean place(Label label, Optional<Bounds> place, Point2D lag, LabelPlacer space) {
    if (place.isEmpty()) {
      getChildren().remove(label);
      return false;
    }
    Point2D corner = space.cornerAfterShift(place.get(), lag);
    label.relocate(corner.getX(), corner.getY());
    return true;
  }

  private Point2D lag(NodeId node) {
    return layout.point(node).subtract(target.ring().point(node));
  }
}
