package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.Language;
import java.util.HashMap;
import java.util.Map;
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
  private final Map<Integer, ConsoleState> left = new HashMap<>();
  private final Map<Integer, SlowMotion> again = new HashMap<>();
  private ConsoleState latest = ConsoleState.BLANK;
  private ConsoleState shown = ConsoleState.BLANK;
  private int number = -1;
  private long sinceNanos;
  private long sinceMicros = -1;
  private double pace = 1;

  /** Creates an instance that shows nothing yet. */
  public DemoPresenter(DemoRun run, RecentFacts facts) {
    this.run = run;
    this.facts = facts;
  }

  /** The state to show instead of the live one, or null to show the live one. */
  public @Nullable ConsoleState stateAt(ConsoleState live, long nowNanos) {
    if (sinceMicros < 0) {
      sinceMicros = live.nowMicros();
    }
    if (run.number() != number) {
      number = run.number();
      sinceNanos = nowNanos;
    }
    latest = run.isShowingEarlierPart() ? left.getOrDefault(number, live) : live;
    left.put(number, latest);
    SlowMotion motion = slowMotion(live);
    long ran = (nowNanos - sinceNanos) / NANOS_PER_MICRO;
    shown = motion == null ? latest : motion.stateAt(ran);
    pace = motion != null ? motion.playbackSpeed(ran) : run.isShowingEarlierPart() ? 0 : 1;
    return motion != null || run.isShowingEarlierPart() ? shown : null;
  }

  private @Nullable SlowMotion slowMotion(ConsoleState live) {
    Demo.ReplayPoint moment = number <= 0 ? null : run.part().again();
    if (moment != null && !again.containsKey(number)) {
      SlowMotion.of(moment, live, facts, (long) (run.part().restMs() * 1_000 * MOVING_SHARE))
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
    Failover last = failover(latest);
    return run.part()
        .say()
        .in(language)
        .replace("{leader}", name(latest.service().leader()))
        .replace("{lost}", name(last == null ? null : last.lost()))
        .replace("{term}", String.valueOf(latest.service().term()));
  }

  private static String name(@Nullable Object node) {
    return node == null ? NOT_KNOWN : node.toString();
  }

  /** The figures of the displayed state, since the demonstration started. */
  public DemoMetrics figures() {
    return DemoMetrics.of(shown, sinceMicros);
  }

  /** The last failover since the demonstration started. */
  private @Nullable Failover failover(ConsoleState state) {
    Failover last = state.failovers().isEmpty() ? null : state.failovers().getLast();
    return last == null || last.startedAtMicros() < sinceMicros ? null : last;
  }
}
