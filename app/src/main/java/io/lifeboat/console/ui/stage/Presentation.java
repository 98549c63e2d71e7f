package io.lifeboat.console.ui.stage;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.clock.ClockControls;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.display.Clock;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * The stage: full screen with large figures, one caption, a pointer and demonstrations. Leaving it
 * restores the window.
 */
public final class Presentation {
  private final Display display;
  private final I18n i18n;
  private final Appearance appearance;
  private final PresentationHost host;
  private final Actions actions;
  private final Consumer<String> showMessage;
  private final CaptionBar caption;
  private final ClockControls clock;
  private final VBox controls = Boxes.column("stage-controls");
  private final CaptionNavigator events = new CaptionNavigator();
  private final StagePictures pictures;
  private final TitleCard title;
  private final ClosingCard card;
  private final ShowMeBar showMe;
  private final Region black = new Region();
  private final LaserPointer laser;
  private final SlowReplay replay;
  private final RecentFacts facts;
  private @Nullable Talk talk;
  private boolean asksAudience;

  /**
   * Creates the mode, switched off.
   *
   * @param root the window's root, over which the pointer is drawn
   */
  public Presentation(
      ViewContext context,
      Node root,
      PresentationHost host,
      RecentFacts facts,
      ClockControls clock,
      Consumer<String> showMessage) {
    this.display = context.display();
    this.i18n = context.i18n();
    this.appearance = context.appearance();
    this.actions = context.actions();
    this.host = host;
    this.facts = facts;
    this.showMessage = showMessage;
    pictures = new StagePictures(context, host);
    caption = new CaptionBar(i18n);
    this.clock = clock;
    clock.refuseFocus();
    controls.getChildren().add(clock);
    caption.getChildren().add(controls);
    title = new TitleCard(i18n);
    card = new ClosingCard(i18n);
    showMe =
        new ShowMeBar(
            i18n, this::togglePause, () -> step(1), () -> display.presentingProperty().set(false));
    black.setId("black-stage");
    black.setVisible(false);
    laser = new LaserPointer(root);
    replay = new SlowReplay(display);
    display.presentingProperty().addListener((o, was, is) -> setPresenting(is));
    display.frozenProperty().addListener((o, was, is) -> replay.stop());
    display.addPickListener(this::onNodePicked);
    actions.addOnSubmitted(command ->
        talk().ifPresent(it -> it.onSpeakerCommand(command).forEach(actions::submitStep)));
  }

  /** The black stage and the pointer, which must be placed above everything else. */
  public List<Node> topLayers() {
    return List.of(black, laser);
  }

  /** The cards before and after a demonstration, which cover the window, and the bar on them. */
  public List<Node> cards() {
    return List.of(title, card, showMe);
  }

  /** The demonstration on the stage; empty for the free stage. */
  public Optional<Talk> talk() {
    return Optional.ofNullable(talk);
  }

  StagePictures pictures() {
    return pictures;
  }

  public StagePicture picture() {
    return pictures.picture();
  }

  /** Adds a control next to the caption. */
  public void addControl(Node control) {
    controls.getChildren().add(control);
  }

  /** Interrupts a demonstration, so that the speaker can act. If that is not possible, says so. */
  public boolean requireFreeStage() {
    boolean isFree = talk == null || talk.improvise();
    if (isFree) {
      black.setVisible(false);
    } else {
      showMessage.accept(i18n.text(PresentMsg.DEMO_NO_PART));
    }
    return isFree;
  }

  /** Whether a part of a demonstration has the stage. */
  private boolean isScripted() {
    return talk != null && talk.phase() != Talk.Phase.IMPROVISING;
  }

  public boolean isActive() {
    return display.presentingProperty().get();
  }

  private void setPresenting(boolean on) {
    appearance.setPresenting(on);
    host.setPresenting(on);
    laser.enabledProperty().set(false);
    asksAudience = false;
    Stream.of(title, card, black, showMe).forEach(cover -> cover.setVisible(false));
    host.stage().setBottom(on ? caption : null);
    if (on) {
      pictures.select(StagePicture.RING);
      events.returnToLive();
    } else {
      talk = null;
      display.overrideShownState(null);
      host.stage().setRight(null);
      host.stage().setTop(null);
      pictures.setInteractive(true);
      pictures.setSlide(null, null);
    }
  }

  public void toggleLaser() {
    if (isActive()) {
      laser.enabledProperty().set(!laser.enabledProperty().get());
    } else {
      showMessage.accept(i18n.text(PresentMsg.LASER_OFF));
    }
  }

  public void toggleBlack() {
    black.setVisible(isActive() && !black.isVisible());
  }

  public boolean isBlack() {
    return black.isVisible();
  }

  /** Moves forward or back by one part or one event, for a presenter's clicker. */
  public void step(int by) {
    Talk running = talk;
    if (black.isVisible()) {
      black.setVisible(false);
    } else if (running != null) {
      returnToLive();
      (by > 0 ? running.next() : running.previous()).forEach(actions::submitStep);
    } else if (!asksAudience) {
      events.step(display.shown(), by);
    }
  }

  /** Ends whatever stands between the audience and the script, before the talk moves. */
  public void returnToLive() {
    black.setVisible(false);
    asksAudience = false;
    replay.stop();
    display.frozenProperty().set(false);
  }

  /** Pauses or resumes a demonstration that advances by itself. Returns false if there is none. */
  public boolean togglePause() {
    Talk running = talk;
    if (running == null || !running.demo().isAuto() || !isScripted()) {
      return false;
    }
    running.run().setPaused(!running.run().isPaused());
    return true;
  }

  /** Ends the black stage, a replay or the question to the audience; false if there was none. */
  public boolean cancel() {
    if (black.isVisible()) {
      black.setVisible(false);
    } else if (asksAudience) {
      asksAudience = false;
    } else {
      return replay.stop();
    }
    return true;
  }

  // The audience's choice

  /** Asks which node to kill. The next one that is clicked or named by its key is killed. */
  public void askAudience() {
    if (!isActive()) {
      showMessage.accept(i18n.text(PresentMsg.AUDIENCE_OFF));
    } else if (requireFreeStage()) {
      replay.stop();
      events.returnToLive();
      pictures.select(StagePicture.RING);
      asksAudience = true;
    }
  }

  private void onNodePicked(NodeId node) {
    if (asksAudience) {
      asksAudience = false;
      actions.confirm(new KillNode(node, 0));
    }
  }

  // Replays

  public boolean canReplay() {
    return RecentFacts.lastElection(display.latest()).filter(facts::canReplay).isPresent();
  }

  /** Shows the last election in slow motion. */
  public void replayInSlowMotion() {
    if (!requireFreeStage()) {
      return;
    }
    if (replay.start(facts)) {
      showRing();
    } else {
      showMessage.accept(i18n.text(FrameMsg.REPLAY_NONE));
    }
  }

  private void showRing() {
    if (isActive()) {
      pictures.select(StagePicture.RING);
    } else {
      host.showPicture(null);
    }
  }

  /** What tells the user that the last election is replayed; null while it is not. */
  public @Nullable Text replayIndicator() {
    return replay.indicatorText();
  }

  /** Whether a slow-motion replay is running. */
  public boolean isReplaying() {
    return replay.isRunning()
        || (talk != null && isScripted() && talk.presenter().slowdownFactor() > 0);
  }

  /** The playback speed of the displayed state. */
  public double playbackSpeed() {
    return talk != null && isScripted() ? talk.presenter().playbackSpeed() : replay.playbackSpeed();
  }

  /** Whether the audience sees the ring, whose messages move all the time. */
  public boolean showsRing() {
    return pictures.showsRing() && Stream.of(title, card, black).noneMatch(Node::isVisible);
  }

  /** Whether the pointer's tail moves. */
  public boolean isPointerMoving() {
    return laser.isVisible();
  }

  /** Called once a frame. */
  public void onFrame(long nowNanos) {
    laser.advanceFrame();
    if (replay.isRunning()) {
      replay.onFrame(nowNanos);
    } else if (talk != null) {
      display.overrideShownState(
          talk.phase() == Talk.Phase.SCRIPT
              ? talk.presenter().stateAt(display.latest(), nowNanos)
              : null);
    }
  }

  /** Called ten times a second. */
  public void show(ConsoleState shown, Headline headline, long nowNanos) {
    advanceDemo(nowNanos);
    if (!isActive()) {
      return;
    }
    Talk scripted = isScripted() ? talk : null;
    pictures.setInteractive(scripted == null);
    pictures.setSlide(
        scripted == null ? null : scripted.run().part().slide(),
        scripted == null ? null : scripted.demo().file());
    Labels.setShown(controls, scripted == null && !actions.isRecording());
    clock.show();
    pictures.show(shown, talk().flatMap(Talk::earlierFigures).orElse(null));
    caption.showFigure(
        scripted == null
            ? null
            : scripted
                .presenter()
                .figure()
                .filter(each -> !pictures.shows(each.measure()))
                .orElse(null));
    ClusterEvent held = events.pinnedEvent();
    caption.setListsKeys(
        scripted == null && held == null && !replay.isRunning() && !display.frozenProperty().get());
    if (scripted != null) {
      caption.show(
          scripted.phase() == Talk.Phase.SCRIPT
              ? scripted.presenter().caption(i18n.language())
              : "",
          display.frozenProperty().get()
              ? statusLine()
              : DemoCaptions.statusLine(scripted, shown.clock(), i18n));
    } else if (asksAudience) {
      caption.show(i18n.text(PresentMsg.AUDIENCE_ASKS), i18n.text(PresentMsg.AUDIENCE_HOW));
    } else if (held != null) {
      caption.show(
          i18n.text(held.title()),
          i18n.text(
              PresentMsg.CAPTION_EARLIER,
              Clock.formatAbsolute(held.atMicros()),
              held.explanation()));
    } else {
      caption.show(i18n.text(headline.sentence()), statusLine());
    }
  }

  private String statusLine() {
    Text mark = replay.indicatorText();
    if (mark != null) {
      return i18n.text(mark);
    }
    if (display.frozenProperty().get()) {
      return i18n.text(UiMsg.FROZEN_MARK, display.lagMicros() / 1_000_000L);
    }
    return talk == null
        ? i18n.text(PresentMsg.KEYS)
        : i18n.text(PresentMsg.KEYS_IN_TALK, talk.number());
  }

  // Demonstrations

  /**
   * Starts a demonstration on this window's cluster, which it leaves as its last part does.
   *
   * @param reopen opens a demonstration on a new cluster
   */
  public void startDemo(Demo wanted, long seed, Consumer<Demo> reopen) {
    talk = new Talk(wanted, seed, facts, reopen);
    display.presentingProperty().set(true);
    if (wanted.mode() == Demo.Mode.SHOW_ME) {
      showMe.showAbove(host.stage(), card);
    }
    advanceDemo(System.nanoTime());
  }

  /** Runs the demonstration's next step when due, even while the window is hidden. */
  public void advanceDemo(long now) {
    Talk running = talk;
    if (running == null) {
      return;
    }
    running.advance(display.latest(), now).forEach(actions::submitStep);
    Talk.Phase phase = running.phase();
    title.setVisible(phase == Talk.Phase.TITLE || phase == Talk.Phase.PREPARING);
    if (title.isVisible()) {
      title.show(running);
    }
    card.setVisible(phase == Talk.Phase.CLOSING);
    if (card.isVisible()) {
      card.show(running);
    }
    if (showMe.isVisible()) {
      showMe.show(running);
    }
    if (isScripted() && running.run().part().show() != pictures.picture()) {
      pictures.select(running.run().part().show());
    }
  }
}
