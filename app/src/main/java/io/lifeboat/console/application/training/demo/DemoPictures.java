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
public final class DemoPictures {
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
  public DemoPictures(DemoRun run, RecentFacts facts) {
    this.run = run;
    this.facts = facts;
  }

  /** The state to show instead of the live one, or null to show the live one. */
  public @Nullable ConsoleState at(ConsoleState live, long nowNanos) {
    if (sinceMicros < 0) {
      sinceMicros = live.nowMicros();
    }
    if (run.number() != number) {
      number = run.number();
      sinceNanos = nowNanos;
    }
    latest = run.isBack() ? left.getOrDefault(number, live) : live;
    left.put(number, latest);
    SlowMotion motion = motion(live);
    long ran = (nowNanos - sinceNanos) / NANOS_PER_MICRO;
    shown = motion == null ? latest : motion.at(ran);
    pace = motion != null ? motion.pace(ran) : run.isBack() ? 0 : 1;
    return motion != null || run.isBack() ? shown : null;
  }

  private @Nullable SlowMotion motion(ConsoleState live) {
    Demo.Again moment = number <= 0 ? null : run.part().again();
    if (moment != null && !again.containsKey(number)) {
      SlowMotion.of(moment, live, facts, (long) (run.part().restMs() * 1_000 * MOVING_SHARE))
          .ifPresent(found -> again.put(number, found));
    }
    return again.get(number);
  }

  /** The playback speed; 0 while paused. */
  public double pace() {
    return pace;
  }

  /** The slow-motion factor; 0 outside a replay. */
  public long slowedBy() {
    SlowMotion motion = again.get(number);
    return motion == null ? 0 : motion.slowedBy();
  }

  /** The sentence of the part. */
  public String sentence(Language language) {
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
  public StageFigures figures() {
    return StageFigures.of(shown, sinceMicros);
  }

  /** The last failover since the demonstration started. */
  private @Nullable Failover failover(ConsoleState state) {
    Failover last = state.failovers().isEmpty() ? null : state.failovers().getLast();
    return last == null || last.startedAtMicros() < sinceMicros ? null : last;
  }
}
