package io.lifeboat.console.application.state.alarm;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.console.application.state.alarm.AlarmCauses.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The alarms as an operator sees them: one for each cause, with its consequences. Alarms that hold
 * come before cleared ones. Alarms that cleared within seconds, and consequences of a resolved
 * cause, are only in the history.
 */
final class AlarmGrouper {
  /** An alarm that lasted for less time needs no acknowledgement. */
  static final long BRIEF_MICROS = 10_000_000;

  /** Damaged data must always be reported, however quickly it was repaired. */
  private static final Set<AlarmKind> NEVER_BRIEF =
      ImmutableSet.of(
          AlarmKind.SAFETY_BROKEN,
          AlarmKind.REPLICA_DIFFERS,
          AlarmKind.CANNOT_TELL,
          AlarmKind.CORRUPTION_FOUND,
          AlarmKind.QUARANTINED,
          AlarmKind.REPAIR_FAILED);

  private static final Comparator<AlarmLine> IN_ORDER =
      Comparator.comparing(AlarmGrouper::isActive)
          .thenComparing(AlarmLine::priority)
          .thenComparingLong(AlarmLine::raisedMicros)
          .reversed()
          .thenComparing(line -> line.key().id());

  /** Of several causes, a lost quorum explains the most. After that, the earliest counts. */
  private static final Comparator<AlarmLine> MAIN_CAUSE_FIRST =
      Comparator.comparing((AlarmLine line) -> line.key().kind() != AlarmKind.QUORUM_LOST)
          .thenComparingLong(AlarmLine::raisedMicros)
          .thenComparing(line -> line.key().id());

  private final AlarmSummary all;
  private final boolean keepsBrief;
  private final Map<AlarmKey, Span> spans = new LinkedHashMap<>();

  private AlarmGrouper(AlarmSummary all, boolean keepsBrief) {
    this.all = all;
    this.keepsBrief = keepsBrief;
  }

  /**
   * Groups alarms by cause.
   *
   * @param keepsBrief whether every cleared alarm needs an acknowledgement, as for a trainee
   */
  static AlarmSummary of(AlarmSummary all, boolean keepsBrief) {
    if (all.active().isEmpty() && all.shelved().isEmpty() && !all.flood()) {
      return all;
    }
    AlarmGrouper folding = new AlarmGrouper(all, keepsBrief);
    List<AlarmLine> active = folding.groupByCause(all.active());
    int folded = all.active().size() - active.size();
    int recent =
        all.flood()
            ? folding.recentCauseCount()
            : Math.max(Math.min(active.size(), all.recent()), all.recent() - folded);
    return new AlarmSummary(
        active,
        folding.groupByCause(all.shelved()),
        all.flood() && recent > AlarmSummary.FLOOD_BEGINS,
        recent,
        all.history());
  }

  /**
   * How many of the recently raised alarms were no consequence of another one. Those that <em>Heal
   * all</em> has closed belong to an earlier experiment, and do not add to the present one.
   */
  private int recentCauseCount() {
    List<Span> raised = new ArrayList<>();
    Map<AlarmKey, Integer> open = new HashMap<>();
    for (AlarmTransition each : all.history()) {
      if (each.reason() == AlarmTransition.Reason.RAISED) {
        open.put(each.alarm(), raised.size());
        raised.add(new Span(each.alarm(), each.atMicros(), Long.MAX_VALUE));
      } else if (each.reason() == AlarmTransition.Reason.CLEARED) {
        Integer place = open.remove(each.alarm());
        if (place != null) {
          raised.set(
              place, new Span(each.alarm(), raised.get(place).raisedMicros(), each.atMicros()));
        }
      }
    }
    AlarmCauses causes = new AlarmCauses(false);
    long healedMicros =
        all.history().stream()
            .filter(each -> each.reason() == AlarmTransition.Reason.DISMISSED)
            .mapToLong(AlarmTransition::atMicros)
            .max()
            .orElse(Long.MIN_VALUE);
    long uncounted =
        raised.stream()
            .skip(Math.max(0, raised.size() - all.recent()))
            .filter(span ->
                span.clearedMicros() <= healedMicros
                    || raised.stream().anyMatch(other -> causes.isCause(other, span)))
            .count();
    return all.recent() - (int) uncounted;
  }

  private static boolean isActive(AlarmLine line) {
    return line.clearedMicros() == null;
  }

  private static Span span(AlarmLine line) {
    Long cleared = line.clearedMicros();
    return new Span(line.key(), line.raisedMicros(), cleared == null ? Long.MAX_VALUE : cleared);
  }

  private List<AlarmLine> groupByCause(List<AlarmLine> lines) {
    Map<AlarmKey, AlarmLine> listed = new LinkedHashMap<>();
    lines.forEach(line -> listed.put(line.key(), line));
    collectSpans(lines);
    AlarmCauses causes =
        new AlarmCauses(
            listed.keySet().stream().filter(AlarmCauses::canExplainMissingMembers).count() > 1);
    Map<AlarmKey, AlarmKey> causeOf = new HashMap<>();
    Map<AlarmKey, List<AlarmLine>> consequences = new HashMap<>();
    List<AlarmLine> heads = new ArrayList<>();
    for (AlarmLine line : lines) {
      AlarmLine cause = cause(line, listed, causes);
      if (cause != null) {
        causeOf.put(line.key(), cause.key());
      }
    }
    for (AlarmLine line : lines) {
      AlarmKey head = line.key();
      for (AlarmKey next = causeOf.get(head); next != null; next = causeOf.get(head)) {
        head = next;
      }
      if (!head.equals(line.key())) {
        consequences.computeIfAbsent(head, key -> new ArrayList<>()).add(line);
      } else if (!isResolved(line, causes)) {
        heads.add(line);
      }
    }
    return heads.stream()
        .map(head -> head.withConsequences(consequences.getOrDefault(head.key(), List.of())))
        .sorted(IN_ORDER)
        .toList();
  }

  /** When alarms were last raised and cleared, including those that have left the list. */
  private void collectSpans(List<AlarmLine> lines) {
    spans.clear();
    for (AlarmTransition each : all.history()) {
      switch (each.reason()) {
        case RAISED ->
            spans.put(each.alarm(), new Span(each.alarm(), each.atMicros(), Long.MAX_VALUE));
        case CLEARED ->
            spans.computeIfPresent(
                each.alarm(), (key, span) -> new Span(key, span.raisedMicros(), each.atMicros()));
        case ACKNOWLEDGED, DISMISSED, SHELVED, UNSHELVED, SHELF_TIME_OVER -> {}
      }
    }
    lines.forEach(line -> spans.put(line.key(), span(line)));
  }

  /**
   * The main cause of an alarm that is listed with it; null when the alarm is listed separately.
   */
  private @Nullable AlarmLine cause(
      AlarmLine line, Map<AlarmKey, AlarmLine> listed, AlarmCauses causes) {
    return listed.values().stream()
        .filter(other -> isActive(other) || !isActive(line))
        .filter(other -> !isEscalation(line, other) && causes.isCause(span(other), span(line)))
        .min(MAIN_CAUSE_FIRST)
        .orElse(null);
  }

  /**
   * Whether a consequence is more urgent than the cause that the operator has acknowledged. A
   * trainee must acknowledge every alarm.
   */
  private boolean isEscalation(AlarmLine line, AlarmLine cause) {
    return line.state().needsAcknowledgement()
        && cause.state() == AlarmState.ACKNOWLEDGED
        && (keepsBrief || line.priority().compareTo(cause.priority()) > 0);
  }

  /** Whether a cleared alarm needs no acknowledgement. */
  private boolean isResolved(AlarmLine line, AlarmCauses causes) {
    Long cleared = line.clearedMicros();
    if (keepsBrief || cleared == null || NEVER_BRIEF.contains(line.key().kind())) {
      return false;
    }
    return cleared - line.raisedMicros() < BRIEF_MICROS
        || spans.values().stream().anyMatch(other -> causes.isCause(other, span(line)));
  }
}
