package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.state.reducer.ReplaySegment;
import io.lifeboat.console.application.training.demo.Demo.ReplayPoint;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * A moment of a failover in slow motion. It stands still at first, so that the audience can read
 * what they are about to see, and stops on its last picture. Votes follow each other within
 * milliseconds, so each gets a share of the playing time, however short it was.
 */
public final class SlowMotion {
  private static final long STANDS_MICROS = 1_200_000;
  private static final long BEFORE_MICROS = 300_000;
  private static final long AFTER_MICROS = 1_000_000;

  /** Of a longer time without a leader, only the end is shown. */
  private static final long LONGEST_MICROS = 4_000_000;

  /** The share of the playing time that goes to the steps of the election, in equal parts. */
  private static final double STEPS_SHARE = 0.6;

  /** The wait for the first timer counts as this many steps, so that the timers can be read. */
  private static final int TIMER_STEPS = 16;

  /** Messages must still be seen to move. */
  private static final double SLOWEST_PACE = 0.1;

  private final ReplaySegment segment;
  private final List<Long> stops;
  private final long playMicros;

  private SlowMotion(ReplaySegment segment, long from, long to, long playMicros) {
    this.segment = segment;
    this.playMicros = playMicros;
    long start = Math.clamp(from, segment.startMicros(), segment.endMicros());
    long end = Math.clamp(to, start, segment.endMicros());
    TreeSet<Long> all = new TreeSet<>(List.of(start, end));
    all.addAll(new TreeSet<>(segment.times(SlowMotion::isStep)).subSet(start, end));
    Long timed = new TreeSet<>(segment.times(Fact.ElectionTimer.class::isInstance)).ceiling(start);
    if (timed != null && timed < end) {
      long wait = all.tailSet(timed).first() - timed;
      LongStream.range(0, TIMER_STEPS).forEach(i -> all.add(timed + wait * i / TIMER_STEPS));
    }
    stops = List.copyOf(all);
  }

  /**
   * A moment of the last election in this state; empty if there is none or it is no longer kept.
   *
   * @param playMicros how long the motion takes
   */
  public static Optional<SlowMotion> of(
      ReplayPoint again, ConsoleState state, RecentFacts facts, long playMicros) {
    return RecentFacts.lastElection(state)
        .flatMap(last ->
            facts.segmentAround(last).map(segment -> of(again, last, state, segment, playMicros)));
  }

  private static SlowMotion of(
      ReplayPoint again,
      Failover failover,
      ConsoleState state,
      ReplaySegment segment,
      long playMicros) {
    long won = RecentFacts.electedMicros(failover, state);
    long lost = won - Math.min(RecentFacts.durationMicros(failover), LONGEST_MICROS);
    List<Long> changes = segment.times(fact -> !(fact instanceof Fact.Level));
    long gone =
        first(
                changes,
                lost,
                won,
                at -> !failover.lost().equals(segment.stateAt(at).service().leader()))
            .orElse(lost);
    long asked = first(segment.times(SlowMotion::isStep), lost, won, at -> true).orElse(lost);
    return switch (again) {
      case SILENCE -> new SlowMotion(segment, gone, asked - 1, playMicros);
      case VOTES -> new SlowMotion(segment, asked, won, playMicros);
      case AFTERMATH ->
          new SlowMotion(segment, won, replayEndMicros(segment, changes, won), playMicros);
      case ELECTION ->
          new SlowMotion(segment, lost - BEFORE_MICROS, won + BEFORE_MICROS, playMicros);
    };
  }

  /** An old leader that does not know of the new one is worth stopping on. */
  private static long replayEndMicros(ReplaySegment segment, List<Long> changes, long won) {
    long end = won + AFTER_MICROS;
    Predicate<Long> hasTwoLeaders =
        at -> segment.stateAt(at).nodes().stream().anyMatch(ObservedNode::staleLeader);
    return hasTwoLeaders.test(won)
        ? first(changes, won, end, hasTwoLeaders.negate()).map(at -> at - 1).orElse(end)
        : end;
  }

  private static Optional<Long> first(
      List<Long> times, long from, long before, Predicate<Long> wanted) {
    return times.stream().filter(at -> at >= from && at < before).filter(wanted).findFirst();
  }

  private static boolean isStep(Fact fact) {
    return switch (fact) {
      case Fact.MessageSent sent -> isVote(sent.message());
      case Fact.MessageAnswered answer -> isVote(answer.message());
      case Fact.RoleChanged change -> change.role() == Role.CANDIDATE;
      case Fact.BallotOvertaken _ -> true;
      default -> false;
    };
  }

  private static boolean isVote(MessageKind kind) {
    return kind == MessageKind.POLL || kind == MessageKind.VOTE;
  }

  /** The state to show after this much playing time. */
  public ConsoleState stateAt(long ranMicros) {
    double left = (double) Math.max(0, ranMicros - STANDS_MICROS) / playMicros;
    for (int i = 1; i < stops.size(); i++) {
      long gap = stops.get(i) - stops.get(i - 1);
      double share = STEPS_SHARE / (stops.size() - 1) + (1 - STEPS_SHARE) * gap / lengthMicros();
      if (left < share) {
        long at = stops.get(i - 1) + (long) (gap * left / share);
        return segment.stateAt(at).at(at);
      }
      left -= share;
    }
    return segment.stateAt(stops.getLast()).at(stops.getLast());
  }

  private long lengthMicros() {
    return Math.max(1, stops.getLast() - stops.getFirst());
  }

  /** How many times slower than the run it is, on average. */
  public long slowdownFactor() {
    return Math.max(1, Math.round((double) playMicros / lengthMicros()));
  }

  /** The speed of messages after this much playing time; 0 while it stands still. */
  public double playbackSpeed(long ranMicros) {
    return ranMicros > STANDS_MICROS && !isOver(ranMicros)
        ? Math.max(SLOWEST_PACE, 1.0 / slowdownFactor())
        : 0;
  }

  public boolean isOver(long ranMicros) {
    return ranMicros >= STANDS_MICROS + playMicros;
  }
}
