package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.Language;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a demonstration's displayed state (live, slow motion or an earlier part) and its caption
 * with node names filled in.
 */
public final class DemoPresenter {
  private static final long NANOS_PER_MICRO = 1_000;

  /** The motion takes this share of its part. The rest is for its last picture. */
  private static final double MOVING_SHARE = 0.6;

  private static final String NOT_KNOWN = "?";

  private final DemoRun run;
  private final RecentFacts facts;
  private final DemoTally tally = new DemoTally();
  private final Map<Integer, ConsoleState> left = new HashMap<>();
  private final Map<Integer, SlowMotion> again = new HashMap<>();
  private ConsoleState latest = ConsoleState.BLANK;
  private int number = -1;
  private long sinceNanos;
  private double pace = 1;

  /** Creates an instance that shows nothing yet. */
  public DemoPresenter(DemoRun run, RecentFacts facts) {
    this.run = run;
    this.facts = facts;
  }

  /** Counts what happens while the speaker improvises, which no part shows afterwards. */
  void observeAside(ConsoleState live) {
    tally.observe(live);
  }

  /** Notes the state after each step of the run, whether or not the window is visible. */
  public void observe(ConsoleState live) {
    left.put(run.liveNumber(), live);
    latest = run.isShowingEarlierPart() ? left.getOrDefault(run.number(), live) : live;
    tally.observe(live, run);
  }

  /** The running part has taught with the figure that is on the stage now. */
  void keepFigure() {
    tally.keep(run.liveNumber());
  }

  /** The large figure of the displayed part. */
  public Optional<PartFigure> figure() {
    return tally.readingOf(run.number());
  }

  /** The state to show instead of the live one, or null to show the live one. */
  public @Nullable ConsoleState stateAt(ConsoleState live, long nowNanos) {
    if (run.number() != number) {
      number = run.number();
      sinceNanos = nowNanos;
    }
    latest = run.isShowingEarlierPart() ? left.getOrDefault(number, live) : live;
    SlowMotion motion = slowMotion(latest);
    long ran = (nowNanos - sinceNanos) / NANOS_PER_MICRO;
    ConsoleState shown = motion == null ? latest : motion.stateAt(ran);
    pace = motion != null ? motion.playbackSpeed(ran) : run.isShowingEarlierPart() ? 0 : 1;
    return motion != null || run.isShowingEarlierPart() ? shown : null;
  }

  private @Nullable SlowMotion slowMotion(ConsoleState state) {
    Demo.ReplayPoint moment = number <= 0 ? null : run.part().again();
    if (moment != null && !again.containsKey(number)) {
      SlowMotion.of(moment, state, facts, (long) (run.part().restMs() * 1_000 * MOVING_SHARE))
          .ifPresent(found -> again.put(number, found));
    }
    return again.get(number);
  }

  /** The playback speed; 0 while paused. */
  public double playbackSpeed() {
    return pace;
  }

  /** The slow-motion factor; 0 outside a replay. */
  public long slowdownFactor() {
    SlowMotion motion = again.get(number);
    return motion == null ? 0 : motion.slowdownFactor();
  }

  /** The sentence of the part. */
  public String caption(Language language) {
    Failover last = latest.failovers().isEmpty() ? null : latest.failovers().getLast();
    DamageProgress damage = latest.detection().replicas().damage();
    return run.part()
        .say()
        .in(language)
        .replace(Demo.LEADER, name(latest.service().leader(), latest))
        .replace(Demo.LOST, name(last == null ? null : last.lost(), latest))
        .replace(Demo.DAMAGED, name(damage == null ? null : damage.damage().node(), latest))
        .replace(Demo.TERM, String.valueOf(latest.service().term()));
  }

  private static String name(@Nullable NodeId node, ConsoleState state) {
    return node == null ? NOT_KNOWN : state.system().nameOf(node);
  }

  /** What was measured on this cluster. */
  public TalkFigures figures() {
    return tally.figures();
  }
}
