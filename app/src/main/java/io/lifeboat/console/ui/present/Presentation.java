package io.lifeboat.console.ui.present;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoPresenter;
import io.lifeboat.console.application.training.demo.DemoRun;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.display.Clock;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.FrameMsg;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.PresentMsg;
import io.lifeboat.console.ui.i18n.UiMsg;
import io.lifeboat.console.ui.theme.Appearance;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.jspecify.annotations.Nullable;

/**
 * The stage: full screen with large figures, one caption, a pointer and demonstrations. Leaving it
 * restores the window.
 */
public final class Presentation {
  /** How long the closing card stays before a demonstration starts over. */
  private static final long CARD_NANOS = 15_000_000_000L;

  private final Display display;
  private final I18n i18n;
  private final Appearance look;
  private final PresentationHost host;
  private final Consumer<Command> submit;
  private final Consumer<String> say;
  private final CaptionBar caption = new CaptionBar();
  private final CaptionNavigator events = new CaptionNavigator();
  private final StagePictures pictures;
  private final ClosingCard card;
  private final LaserPointer laser;
  private final SlowReplay replay;
  private RecentFacts facts = new RecentFacts();
  private @Nullable ActiveDemo demo;
  private Runnable startOver = () -> {};
  private @Nullable Long endedNanos;
  private boolean asksAudience;

  /** The node that the audience had killed during a demonstration, which waits meanwhile. */
  private @Nullable NodeId victim;

  private record ActiveDemo(DemoRun run, DemoPresenter presenter) {}

  /**
   * Creates the mode, switched off.
   *
   * @param scene the window's scene, over which the pointer is drawn
   */
  public Presentation(
      Scene scene,
      Display display,
      I18n i18n,
      Appearance look,
      PresentationHost host,
      Actions actions,
      Consumer<String> say) {
    this.display = display;
    this.i18n = i18n;
    this.look = look;
    this.host = host;
    // The author of a demonstration has decided already, so no step asks for confirmation.
    this.submit = actions::confirm;
    this.say = say;
    pictures = new StagePictures(host, actions, i18n, look);
    card = new ClosingCard(i18n);
    laser = new LaserPointer(scene);
    replay = new SlowReplay(display);
    display.presentingProperty().addListener((o, was, is) -> setPresenting(is));
    display.frozenProperty().addListener((o, was, is) -> replay.stop());
    display.addPickListener(this::onNodePicked);
  }

  /** The pointer, which must be placed above everything else. */
  public Node pointer() {
    return laser;
  }

  /** The card at the end of a demonstration, which covers the window. */
  public Node closingCard() {
    return card;
  }

  /** Sets the source of slow-motion replays. */
  public void setRecentFacts(RecentFacts recent) {
    facts = recent;
  }

  StagePictures pictures() {
    return pictures;
  }

  /** Whether the stage is shown, and no form covers it. */
  boolean acceptsKeys() {
    return isActive() && !host.stage().isDisabled();
  }

  /** Whether the speaker may act. If a demonstration controls the cluster, says so. */
  public boolean requireFreeStage() {
    boolean isFree = demo == null || victim != null;
    if (!isFree) {
      say.accept(i18n.text(PresentMsg.DEMO_IN_CONTROL));
    }
    return isFree;
  }

  private boolean isActive() {
    return display.presentingProperty().get();
  }

  private void setPresenting(boolean on) {
    look.setPresenting(on);
    host.setPresenting(on);
    laser.enabledProperty().set(false);
    asksAudience = false;
    card.setVisible(false);
    host.stage().setBottom(on ? caption : null);
    if (on) {
      pictures.select(StagePicture.RING);
      events.returnToLive();
    } else {
      demo = null;
      display.overrideShownState(null);
      host.stage().setRight(null);
      pictures.setInteractive(true);
    }
  }

  public void toggleLaser() {
    if (isActive()) {
      laser.enabledProperty().set(!laser.enabledProperty().get());
    } else {
      say.accept(i18n.text(PresentMsg.LASER_OFF));
    }
  }

  /** Moves forward or back by one part or one event, for a presenter's clicker. */
  public void step(int by) {
    if (card.isVisible() || asksAudience || resume()) {
      return;
    }
    if (demo == null) {
      events.step(display.shown(), by);
      return;
    }
    display.frozenProperty().set(false);
    if (by > 0) {
      demo.run.skipToNext();
    } else {
      demo.run.goBack();
    }
  }

  /** Pauses or resumes a demonstration that advances by itself. Returns false if there is none. */
  public boolean togglePause() {
    ActiveDemo running = demo;
    if (running == null || !running.run.demo().isAuto()) {
      return false;
    }
    if (!asksAudience && !resume()) {
      running.run.setPaused(!running.run.isPaused());
    }
    return true;
  }

  /** Ends a replay or the question to the audience. Returns false if there was neither. */
  public boolean cancel() {
    if (!asksAudience) {
      return replay.stop();
    }
    asksAudience = false;
    if (demo != null && victim == null) {
      demo.run.setPaused(false);
    }
    return true;
  }

  // The audience's choice

  /** Asks which node to kill. The next one that is clicked or named by its key is killed. */
  public void askAudience() {
    if (!isActive()) {
      say.accept(i18n.text(PresentMsg.AUDIENCE_OFF));
    } else if (card.isVisible() || (demo != null && !demo.run.canInterrupt(display.latest()))) {
      say.accept(i18n.text(PresentMsg.AUDIENCE_LATER));
    } else {
      replay.stop();
      events.returnToLive();
      pictures.select(StagePicture.RING);
      asksAudience = true;
      if (demo != null) {
        demo.run.setPaused(true);
      }
    }
  }

  private void onNodePicked(NodeId node) {
    if (asksAudience) {
      asksAudience = false;
      victim = demo == null ? null : node;
      submit.accept(new KillNode(node, 0));
    }
  }

  /** Continues a demonstration after the audience's choice. Returns false if there was none. */
  private boolean resume() {
    NodeId killed = victim;
    if (killed == null || demo == null) {
      return false;
    }
    victim = null;
    submit.accept(new StartNode(killed));
    demo.run.setPaused(false);
    demo.run.awaitRecovery();
    return true;
  }

  // Replays

  public boolean canReplay() {
    return RecentFacts.lastElection(display.latest()).filter(facts::canReplay).isPresent();
  }

  /** Shows the last election in slow motion. A demonstration has its own replays. */
  public void replayInSlowMotion() {
    if (!requireFreeStage()) {
      return;
    }
    if (replay.start(facts)) {
      showRing();
    } else {
      say.accept(i18n.text(FrameMsg.REPLAY_NONE));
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
    return replay.isRunning() || (demo != null && demo.presenter.slowdownFactor() > 0);
  }

  /** The playback speed of the displayed state. */
  public double playbackSpeed() {
    return demo == null || replay.isRunning()
        ? replay.playbackSpeed()
        : demo.presenter.playbackSpeed();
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
    } else if (demo != null) {
      display.overrideShownState(demo.presenter.stateAt(display.latest(), nowNanos));
    }
  }

  /** Called ten times a second. */
  public void show(ConsoleState shown, Headline headline, long nowNanos) {
    advanceDemo(nowNanos);
    if (!isActive()) {
      return;
    }
    ActiveDemo scripted = asksAudience || victim != null ? null : demo;
    pictures.setInteractive(scripted == null);
    pictures.show(shown);
    ClusterEvent held = events.pinnedEvent();
    if (scripted != null) {
      caption.show(
          DemoCaptions.caption(scripted.run, scripted.presenter, i18n),
          display.frozenProperty().get()
              ? statusLine()
              : DemoCaptions.statusLine(scripted.run, scripted.presenter, i18n));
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
    return victim == null
        ? i18n.text(PresentMsg.KEYS)
        : i18n.text(PresentMsg.AUDIENCE_RESUME, victim);
  }

  // Demonstrations

  /**
   * Starts a demonstration on this window's cluster, which it leaves as its last part does.
   *
   * @param again called some time after the end of a demonstration that advances by itself
   */
  public void startDemo(Demo wanted, long seed, Runnable again) {
    DemoRun run = new DemoRun(wanted, seed);
    demo = new ActiveDemo(run, new DemoPresenter(run, facts));
    startOver = again;
    display.presentingProperty().set(true);
  }

  /** Runs the demonstration's next step when due, even while the window is hidden. */
  public void advanceDemo(long now) {
    ActiveDemo running = demo;
    if (running == null) {
      return;
    }
    DemoRun run = running.run;
    run.next(display.latest(), now).forEach(submit);
    running.presenter.observe(display.latest());
    if (run.isOver()) {
      showEnd(running, now);
    } else if (!asksAudience && victim == null && run.part().show() != pictures.picture()) {
      pictures.select(run.part().show());
    }
  }

  private void showEnd(ActiveDemo ended, long now) {
    Demo played = ended.run.demo();
    if (endedNanos == null) {
      endedNanos = now;
      card.show(played, WriteCount.of(display.latest()).orElse(null), ended.presenter.tally());
    } else if (played.isAuto() && !ended.run.isPaused() && now - endedNanos > CARD_NANOS) {
      demo = null;
      startOver.run();
    }
  }
}
