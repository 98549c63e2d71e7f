package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.clients.ServiceMark.Kind;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Who led in the last minute, what clients got, and the few things that explain it.
 *
 * @param service without marks
 * @param leaders oldest first; a time without a leader has none
 * @param marks failovers first, then the newest
 */
public record LastMinute(
    ServiceHistory service, List<Leader> leaders, List<ServiceMark> marks, WorkRows work) {
  private static final long MINUTE_MICROS = 60_000_000;
  private static final int MAX_MARKS = 4;

  /** A failover that starts this soon after a command is its result. */
  private static final long RESULT_MICROS = 1_000_000;

  /** An alarm this soon after a command says nothing new. */
  private static final long ALARM_MICROS = 15_000_000;

  /** The time in which a node led in one term. */
  public record Leader(NodeId node, long term, long fromMicros, long toMicros, boolean leadsNow) {}

  public static LastMinute of(ConsoleState state) {
    ServiceHistory history = ServiceHistory.recent(state, MINUTE_MICROS);
    List<ServiceMark> marks = new ArrayList<>(history.marks());
    marks.removeIf(mark -> isSideEffect(mark, history.marks(), state));
    marks.sort(
        Comparator.comparing((ServiceMark mark) -> mark.kind() == Kind.POLICY)
            .thenComparingLong(mark -> -mark.atMicros()));
    state.failovers().stream()
        .filter(failover -> failover.startedAtMicros() >= history.fromMicros())
        .forEach(failover -> putFirst(failover, marks));
    return new LastMinute(
        history.withMarks(List.of()),
        leaders(state, history),
        marks.stream().limit(MAX_MARKS).toList(),
        WorkRows.of(state, history.fromMicros(), history.toMicros()));
  }

  private static boolean isSideEffect(ServiceMark mark, List<ServiceMark> all, ConsoleState state) {
    Interval<LeadershipSpan> then = state.timeline().leadership().at(mark.atMicros());
    return switch (mark.kind()) {
      case ALARM ->
          !state.ledger().hidden()
              && all.stream().anyMatch(other -> isCause(other, mark.atMicros(), ALARM_MICROS));
      // A policy holds requests back during every election.
      case POLICY -> then == null || !then.value().ready();
      case COMMAND, RESET, LOOK -> false;
    };
  }

  private static boolean isCause(ServiceMark mark, long atMicros, long withinMicros) {
    long since = atMicros - mark.atMicros();
    return mark.kind() == Kind.COMMAND && since >= 0 && since <= withinMicros;
  }

  private static void putFirst(Failover failover, List<ServiceMark> marks) {
    NodeId leader = failover.leader();
    Double ms = failover.firstClientSuccessMs();
    if (leader == null || ms == null) {
      return;
    }
    long at = failover.startedAtMicros();
    Text result = Text.of(ClientsMsg.MARK_FAILOVER, leader, ms / 1_000);
    List<ServiceMark> causes =
        marks.stream()
            .filter(mark -> mark.label().key() != ClientsMsg.MARK_WITH_RESULT)
            .filter(mark -> isCause(mark, at, RESULT_MICROS))
            .toList();
    // In a pause, several commands share one moment, and any of them may be the cause.
    if (causes.isEmpty()
        || (causes.size() > 1 && causes.get(1).atMicros() == causes.getFirst().atMicros())) {
      marks.addFirst(new ServiceMark(at, Kind.LOOK, result));
    } else {
      ServiceMark cause = causes.getFirst();
      Text both = Text.of(ClientsMsg.MARK_WITH_RESULT, cause.label(), result);
      marks.remove(cause);
      marks.addFirst(new ServiceMark(cause.atMicros(), Kind.COMMAND, both));
    }
  }

  private static List<Leader> leaders(ConsoleState state, ServiceHistory history) {
    long end = history.toMicros();
    List<Leader> leaders = new ArrayList<>();
    for (Interval<LeadershipSpan> each :
        state.timeline().leadership().within(history.fromMicros(), end)) {
      NodeId node = each.value().leader();
      if (node != null) {
        long term = each.value().term();
        long from = Math.max(each.fromMicros(), history.fromMicros());
        // Becoming ready is no change of leader.
        if (!leaders.isEmpty()
            && leaders.getLast().term == term
            && leaders.getLast().toMicros == from) {
          from = leaders.removeLast().fromMicros;
        }
        boolean leadsNow = node.equals(state.service().leader()) && term == state.service().term();
        leaders.add(new Leader(node, term, from, Math.min(end, each.endMicros(end)), leadsNow));
      }
    }
    return List.copyOf(leaders);
  }
}
