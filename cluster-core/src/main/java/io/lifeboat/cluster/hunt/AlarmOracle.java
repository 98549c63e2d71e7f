package io.lifeboat.cluster.hunt;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.scenario.AlarmWatch;
import java.util.List;
import java.util.Set;

/** Finds ten seconds in which clients failed, and no alarm said so. */
final class AlarmOracle {
  private static final String ALARM = "requests-failing";
  private static final int SECONDS = 10;
  private static final long SECOND_MICROS = 1_000_000;

  private AlarmOracle() {}

  /** The watch must be new. It gets facts only if clients failed for that long. */
  static List<Symptom> judge(List<FactRecord> facts, AlarmWatch alarms) {
    ServiceAccount account = ServiceAccount.EMPTY;
    for (FactRecord record : facts) {
      account = account.next(record);
    }
    long end = facts.isEmpty() ? 0 : facts.getLast().atMicros();
    int failingSeconds = 0;
    int watched = 0;
    for (long to = SECOND_MICROS; to <= end; to += SECOND_MICROS) {
      RequestCounts second = account.between(to - SECOND_MICROS, to).counts();
      failingSeconds = isHalf(second.notServed(), second) ? failingSeconds + 1 : 0;
      long from = to - SECONDS * SECOND_MICROS;
      if (failingSeconds < SECONDS || hasPause(facts, from, to)) {
        continue;
      }
      while (watched < facts.size() && facts.get(watched).atMicros() <= to) {
        alarms.onFact(facts.get(watched++));
      }
      AlarmWatch.Seen seen = alarms.since(from);
      if (seen != null
          && !isAnnounced(account, from, to, Sets.union(seen.raised(), seen.active()))) {
        RequestCounts all = account.between(from, to).counts();
        return List.of(
            Symptom.of(
                Symptom.Kind.FAILURE_UNANNOUNCED,
                "",
                "%s of the %s requests that were due from %s s to %s s were not served."
                    .formatted(
                        all.notServed(), all.due(), from / SECOND_MICROS, to / SECOND_MICROS)));
      }
    }
    return List.of();
  }

  /** Any alarm will do if shedding, which may be deliberate, explains one of the seconds. */
  private static boolean isAnnounced(
      ServiceAccount account, long from, long to, Set<String> alarms) {
    for (long at = from; at < to; at += SECOND_MICROS) {
      Requests second = account.between(at, at + SECOND_MICROS);
      RequestCounts batch = second.only(RequestPriority.BATCH).counts();
      long shed =
          second.only(RequestPriority.NORMAL).counts().refused()
              + batch.refused()
              + batch.notSent();
      if (!isHalf(second.counts().notServed() - shed, second.counts())) {
        return !alarms.isEmpty();
      }
    }
    return alarms.contains(ALARM);
  }

  private static boolean isHalf(long missed, RequestCounts of) {
    return missed > 0 && 2 * missed >= of.due();
  }

  private static boolean hasPause(List<FactRecord> facts, long from, long to) {
    return facts.stream()
        .anyMatch(record ->
            record.fact() instanceof Fact.MachinePaused pause
                && record.atMicros() < to
                && record.atMicros() + pause.pausedMs() * 1_000 > from);
  }
}
