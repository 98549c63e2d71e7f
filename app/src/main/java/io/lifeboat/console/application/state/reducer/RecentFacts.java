package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The facts of the last seconds and of the last election, with some states, so that the election
 * can be replayed without a recording. The store's thread writes, any thread reads.
 */
public final class RecentFacts {
  /** Long enough for an election and what leads to it. */
  static final long KEPT_MICROS = 10_000_000;

  /** More than a busy cluster reports in that time. The oldest facts are dropped first. */
  static final int MAX_FACTS = 50_000;

  /** An election is set aside with this much of what follows it. */
  private static final long AFTERMATH_MICROS = 1_500_000;

  private static final long STRETCH_MICROS = 1_000_000;

  private final Deque<Segment> stretches = new ArrayDeque<>();
  private int facts;
  private @Nullable Failover setAside;
  private List<Segment> election = List.of();

  /** Successive facts, and the state before the first of them. */
  private record Segment(ConsoleReducer before, long fromMicros, List<FactRecord> facts) {}

  /** Adds a fact with the state before it. */
  synchronized void add(ConsoleReducer before, FactRecord fact) {
    Segment last = stretches.peekLast();
    if (last == null || fact.atMicros() - last.fromMicros() >= STRETCH_MICROS) {
      retainElection(before.state());
      last = new Segment(before, fact.atMicros(), new ArrayList<>());
      stretches.add(last);
    }
    last.facts().add(fact);
    facts++;
    while (stretches.size() > 1 && (facts > MAX_FACTS || isOld(stretches.element(), fact))) {
      facts -= stretches.remove().facts().size();
    }
  }

  private static boolean isOld(Segment stretch, FactRecord latest) {
    return latest.atMicros() - stretch.fromMicros() > KEPT_MICROS;
  }

  private void retainElection(ConsoleState state) {
    Failover last = lastElection(state).orElse(null);
    if (last != null
        && !isRetained(last)
        && state.nowMicros() > electedMicros(last, state) + AFTERMATH_MICROS) {
      setAside = last;
      election = List.copyOf(stretches);
    }
  }

  private boolean isRetained(Failover failover) {
    return setAside != null && setAside.startedAtMicros() == failover.startedAtMicros();
  }

  /** The last failover that has a winner. */
  public static Optional<Failover> lastElection(ConsoleState state) {
    return state.failovers().reversed().stream()
        .filter(each -> each.electedMs() != null)
        .findFirst();
  }

  /** When the winner of this failover was elected, on the fact clock. */
  public static long electedMicros(Failover failover, ConsoleState state) {
    return state.timeline().afterAwakeFor(failover.startedAtMicros(), durationMicros(failover));
  }

  /** How long it took until the winner was elected, without a sleep of the machine. */
  public static long durationMicros(Failover failover) {
    return Math.round(Objects.requireNonNull(failover.electedMs()) * 1_000);
  }

  /** Whether the election that ended this failover can be replayed. */
  public synchronized boolean canReplay(Failover failover) {
    return isRetained(failover)
        || (!stretches.isEmpty()
            && stretches.element().fromMicros()
                <= failover.startedAtMicros() + durationMicros(failover));
  }

  /** The facts around the election that ended this failover; empty when they are no longer kept. */
  public synchronized Optional<ReplaySegment> segmentAround(Failover failover) {
    List<Segment> kept = isRetained(failover) ? election : List.copyOf(stretches);
    if (!canReplay(failover) || kept.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ReplaySegment(
            kept.getFirst().before(),
            kept.stream().flatMap(each -> each.facts().stream()).toList()));
  }
}
