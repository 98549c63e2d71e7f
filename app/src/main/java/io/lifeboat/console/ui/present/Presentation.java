package io.lifeboat.console.ui.present;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoMetrics;
import io.lifeboat.console.application.training.demo.DemoPresenter;
import io.lifeboat.console.application.training.demo.DemoRun;
import io.lifeboat.console.application.training.drill.DrillController;
import io.lifeboat.console.ui.control.Lazy;
import io.lifeboat.console.ui.display.Clock;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.FrameMsg;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.PresentMsg;
import io.lifeboat.console.ui.i18n.UiMsg;
import io.lifeboat.console.ui.palette.PaletteEntry;
import io.lifeboat.console.ui.theme.Appearance;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.jspecify.annotations.Nullable;

/**
 * The stage: full screen with large figures, one caption, a pointer and automatic demonstrations.
 * Leaving it restores the window.
 */
public final class Presentation {
  private static final String CLUSTER = "cluster";

  private final Display display;
  private final I18n i18n;
  private final Appearance look;
  private final PresentationHost host;
  private final Consumer<Command> submit;
  private final Consumer<String> say;
  private final Runnable heal;
  private final CaptionBar caption = new CaptionBar();
  private final CaptionNavigator events = new CaptionNavigator();
  private final Lazy<FigureColumn> figures;
  private final ClosingCard card;
  private final LaserPointer laser;
  private final SlowReplay replay;
  private RecentFacts facts = new RecentFacts();
  private @Nullable ActiveDemo demo;
  private @Nullable Consumer<Demo> onOtherAlgorithm;
  private String page = CLUSTER;
  private boolean asksAudience;

  /** The node that the audience had killed during a demonstration, which waits meanwhile. */
  private @Nullable NodeId victim;

  private record ActiveDemo(DemoRun run, DemoPresenter pictures) {}

  /**
   * Creates the mode, switched off.
   *
   * @param scene the window's scene, over which the pointer is drawn
   * @param submit submits a demonstration's commands
   * @param heal repairs the cluster when a demonstration is stopped early
   */
  public Presentation(
      Scene scene,
      Display display,
      I18n i18n,
      Appearance look,
      PresentationHost host,
      Consumer<Command> submit,
      Consumer<String> say,
      Runnable heal) {
    this.display = display;
    this.i18n = i18n;
    this.look = look;
    this.host = host;
    this.submit = submit;
    this.say = say;
    this.heal = heal;
    figures = new Lazy<>(() -> new FigureColumn(i18n, look));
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

  public void setOnOtherAlgorithm(Consumer<Demo> open) {
    onOtherAlgorithm = open;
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
      showPage(CLUSTER);
      events.returnToLive();
      if (demo == null) {
        say.accept(i18n.text(PresentMsg.KEYS));
      }
    } else {
      stopDemo();
      host.stage().setRight(null);
    }
  }

  /** The other pages need the whole width. */
  private void showPage(String id) {
    page = id;
    host.showPage(id);
    host.stage().setRight(id.equals(CLUSTER) ? figures.get() : null);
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
    } else if (by > 0) {
      demo.run.skipToNext();
    } else {
      demo.run.goBack();
    }
  }

  /** Pauses or resumes the demonstration. Returns false if there is none. */
  public boolean togglePause() {
    ActiveDemo running = demo;
    if (running != null && !asksAudience && !resume()) {
      running.run.setPaused(!running.run.isPaused());
    }
    return running != null;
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
    } else if (demo != null && !demo.run.canInterrupt(display.latest())) {
      say.accept(i18n.text(PresentMsg.AUDIENCE_LATER));
    } else {
      replay.stop();
      card.setVisible(false);
      events.returnToLive();
      showPage(CLUSTER);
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
    if (demo != null && victim == null) {
      return;
    }
    if (replay.start(facts)) {
      card.setVisible(false);
      host.showPage(CLUSTER);
    } else {
      say.accept(i18n.text(FrameMsg.REPLAY_NONE));
    }
  }

  /** What tells the user that the last election is replayed; null while it is not. */
  public @Nullable Text replayIndicator() {
    return replay.indicatorText();
  }

  /** Whether a slow-motion replay is running. */
  public boolean isReplaying() {
    return replay.isRunning() || (demo != null && demo.pictures.slowdownFactor() > 0);
  }

  /** The playback speed of the displayed state. */
  public double playbackSpeed() {
    return demo == null || replay.isRunning()
        ? replay.playbackSpeed()
        : demo.pictures.playbackSpeed();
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
      display.overrideShownState(demo.pictures.stateAt(display.latest(), nowNanos));
    }
  }

  /** Called ten times a second. */
  public void show(ConsoleState shown, Headline headline, long nowNanos) {
    advanceDemo(nowNanos);
    if (!isActive()) {
      return;
    }
    ActiveDemo scripted = asksAudience || victim != null ? null : demo;
    figures
        .get()
        .show(scripted == null ? DemoMetrics.of(shown, 0) : scripted.pictures.figures(), shown);
    ClusterEvent held = events.pinnedEvent();
    if (scripted != null) {
      caption.show(
          DemoCaptions.caption(scripted.run, scripted.pictures, i18n),
          DemoCaptions.statusLine(scripted.run, scripted.pictures, i18n));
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
    return victim == null ? "" : i18n.text(PresentMsg.AUDIENCE_RESUME, victim);
  }

  // Demonstrations

  /** Starts a demonstration on the current cluster. */
  public void startDemo(Demo wanted, long seed) {
    stopDemo();
    replay.stop();
    card.setVisible(false);
    DemoRun run = new DemoRun(wanted, seed);
    demo = new ActiveDemo(run, new DemoPresenter(run, facts));
    display.frozenProperty().set(false);
    display.presentingProperty().set(true);
  }

  /**
   * Restores the settings that the demonstration changed. If it stopped early, also repairs the
   * cluster.
   */
  private void stopDemo() {
    ActiveDemo running = demo;
    if (running == null) {
      return;
    }
    boolean early = !running.run.isOver();
    running.run.undoCommands(display.latest()).forEach(submit);
    demo = null;
    victim = null;
    display.overrideShownState(null);
    if (early) {
      heal.run();
      say.accept(i18n.text(PresentMsg.DEMO_OVER));
    } else {
      showPage(CLUSTER);
      card.show(running.run.demo(), running.pictures.figures());
    }
  }

  /** Runs the demonstration's next step when due, even while the window is hidden. */
  public void advanceDemo(long now) {
    if (demo == null) {
      return;
    }
    DemoRun run = demo.run;
    run.next(display.latest(), now).forEach(submit);
    if (run.isOver()) {
      stopDemo();
    } else if (!asksAudience && victim == null && !run.part().show().equals(page)) {
      showPage(run.part().show());
    }
  }

  public List<PaletteEntry> paletteEntries() {
    return BuiltInDemos.NAMES.stream().map(BuiltInDemos::load).map(this::entry).toList();
  }

  private PaletteEntry entry(Demo each) {
    String name =
        i18n.text(PresentMsg.DEMO_BEGIN, each.title().in(i18n.language()), each.minutes());
    Consumer<Demo> elsewhere = onOtherAlgorithm;
    if (each.algorithm() != display.latest().run().algorithm()) {
      return new PaletteEntry(
          name, "", "", elsewhere != null, () -> Objects.requireNonNull(elsewhere).accept(each));
    }
    return new PaletteEntry(
        name, "", "", true, () -> startDemo(each, DrillController.randomSeed()));
  }
}
