package io.lifeboat.console.ui.dock.events;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A cause and the events that follow it closely, which the event log folds into one row. */
record EventGroup(List<ClusterEvent> events) {
  private static final int LEAST_FOLDED = 4;
  private static final long QUIET_MICROS = 3_000_000;
  private static final long LONGEST_MICROS = 15_000_000;

  /** Commands this close together come from one click, such as Heal all. */
  private static final long SAME_CLICK_MICROS = 500_000;

  private static final Set<Category> CAUSES =
      Set.of(Category.PROCESS, Category.LINK, Category.STATE, Category.DETECTION);

  private static final Set<Category> FINDINGS = Set.of(Category.STATE, Category.DETECTION);

  /** Splits events at quiet periods, commands, notes and sleeps, and keeps their order. */
  static List<EventGroup> of(List<ClusterEvent> all) {
    List<EventGroup> groups = new ArrayList<>();
    int from = 0;
    for (int i = 1; i <= all.size(); i++) {
      if (i == all.size() || startsGroup(all.get(from), all.get(i - 1), all.get(i))) {
        groups.add(new EventGroup(all.subList(from, i)));
        from = i;
      }
    }
    return groups;
  }

  private static boolean startsGroup(ClusterEvent first, ClusterEvent previous, ClusterEvent next) {
    long length = next.atMicros() - first.atMicros();
    return next.atMicros() - previous.atMicros() > QUIET_MICROS
        || length > LONGEST_MICROS
        || standsAlone(next)
        || standsAlone(previous)
        || (next.title().key() == FactsMsg.COMMAND_REQUESTED
            && (length > SAME_CLICK_MICROS || first.category() != Category.COMMAND));
  }

  private static boolean standsAlone(ClusterEvent event) {
    return event.category() == Category.NOTE || event.pausedMs() >= Fact.MachinePaused.SLEEP_MS;
  }

  /** Identifies the group while it grows. */
  long id() {
    return events.getFirst().sequence();
  }

  boolean isFoldable() {
    return events.size() >= LEAST_FOLDED;
  }

  /** The most severe weight, so that folding hides no abnormal mark. */
  Severity severity() {
    // Having no leader yet is not abnormal while a cluster starts.
    boolean startup = events.getFirst().title().key() == FactsMsg.CLUSTER_STARTING;
    return events.stream()
        .filter(event -> !startup || CAUSES.contains(event.category()))
        .map(ClusterEvent::severity)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** The events that stand for the group: its cause, and its result if there is one. */
  List<ClusterEvent> summary() {
    // Unless a command injects a fault, the damage that is found after it is older.
    boolean isOperatorsWork =
        events.getFirst().title().key() == FactsMsg.COMMAND_REQUESTED
            && events.stream()
                .noneMatch(event ->
                    event.category() == Category.FAULT && event.severity() == Severity.ABNORMAL);
    ClusterEvent cause =
        events.stream()
            .filter(event -> !isOperatorsWork || !FINDINGS.contains(event.category()))
            .filter(
                event -> event.severity() == Severity.ABNORMAL && CAUSES.contains(event.category()))
            .findFirst()
            .orElse(events.getFirst());
    // Damage that is found again is no result, and would not fit the line.
    boolean skipsDamage = isOperatorsWork || FINDINGS.contains(cause.category());
    return Stream.concat(
            Stream.of(cause),
            events.reversed().stream()
                .filter(EventGroup::isResult)
                .filter(result -> !skipsDamage || result.severity() != Severity.ABNORMAL)
                .limit(1))
        .distinct()
        .toList();
  }

  /** An event's title within a summary, where a list of voters would not fit the line. */
  static Text briefTitle(ClusterEvent event) {
    Text title = event.title();
    return title.key() == FactsMsg.LEADER_ELECTED_WITH
        ? new Text(FactsMsg.LEADER_ELECTED, title.arguments().subList(0, 2))
        : title;
  }

  /** A summary leaves checksums and ids, which stand in parentheses, to the events themselves. */
  static String withoutAsides(String title) {
    return title.replaceAll("(“[^”]*”)| ?[(（](CRC32C[^)）]*|f\\d+)[)）]", "$1");
  }

  private static boolean isResult(ClusterEvent event) {
    MessageKey key = event.title().key();
    return key == FactsMsg.LEADER_ELECTED
        || key == FactsMsg.LEADER_ELECTED_WITH
        || key == FactsMsg.READ_RETURNED
        || key == FactsMsg.READ_WITH_WARNING
        || (event.category() == Category.DETECTION
            && event.severity() != Severity.NORMAL
            // This only details an earlier finding, and would not fit the line.
            && key != DetectionMsg.KEYS_DIFFER);
  }
}
