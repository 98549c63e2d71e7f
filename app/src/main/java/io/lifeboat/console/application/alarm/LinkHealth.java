package io.lifeboat.console.application.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The health of links, based on message loss and response times in the last four seconds. Only
 * links between two running nodes count, because a stopped node does not answer. The first second
 * after the start of the cluster or a node, or after a cut link was restored, does not count
 * either. The thresholds for recovery are stricter, to prevent flapping.
 *
 * @param wholeSince when each link was last restored after a cut
 * @param periods the latest counts
 * @param bad links with excessive loss or delay
 */
record LinkHealth(Map<Link, Long> wholeSince, Map<Link, List<Period>> periods, Set<Link> bad) {
  private static final long WINDOW_MICROS = 4_000_000;
  private static final long SETTLING_MICROS = 1_000_000;
  private static final long MICROS_PER_MS = 1_000;
  private static final int TIMED_PERIODS = 2;

  /** The minimum number of links needed to determine a typical response time. */
  private static final int COMPARED_LINKS = 4;

  private static final int SLOWER_THAN_MOST = 3;
  private static final int MOST_HEARTBEATS = 5;

  static final LinkHealth NONE = new LinkHealth(Map.of(), Map.of(), Set.of());

  /** One counting period of one link. */
  record Period(long atMicros, long sent, long lost, @Nullable Long rttMicros) {}

  LinkHealth {
    wholeSince = Map.copyOf(wholeSince);
    periods = Collections.unmodifiableMap(periods);
    bad = Set.copyOf(bad);
  }

  /**
   * The state after another fact.
   *
   * @param settledMicros when the cluster finished starting
   */
  LinkHealth next(
      FactRecord record, Situation after, Map<NodeId, Long> runningSince, long settledMicros) {
    return switch (record.fact()) {
      case Fact.LinkHealed f -> {
        Map<Link, Long> whole = new HashMap<>(wholeSince);
        whole.put(new Link(f.from(), f.to()), record.atMicros());
        yield new LinkHealth(whole, periods, bad);
      }
      case Fact.Traffic f -> {
        Sound sound = new Sound(wholeSince, runningSince, settledMicros);
        yield counted(f, record.atMicros(), after, sound);
      }
      default -> this;
    };
  }

  /** The time from which the counts of a link are meaningful. */
  private record Sound(
      Map<Link, Long> wholeSince, Map<NodeId, Long> runningSince, long settledMicros) {
    long from(Link link) {
      Long from = runningSince.get(link.from());
      Long to = runningSince.get(link.to());
      if (from == null || to == null) {
        return Long.MAX_VALUE;
      }
      long whole = Math.max(settledMicros, wholeSince.getOrDefault(link, settledMicros));
      return Math.max(whole, Math.max(from, to)) + SETTLING_MICROS;
    }
  }

  private LinkHealth counted(Fact.Traffic traffic, long at, Situation after, Sound sound) {
    Map<Link, List<Period>> next = HashMap.newHashMap(periods.size());
    long from = at - traffic.periodMs() * MICROS_PER_MS;
    for (LinkTraffic counted : traffic.links()) {
      Link link = new Link(counted.from(), counted.to());
      long soundFrom = sound.from(link);
      if (from >= soundFrom && !after.cut().contains(link)) {
        long sent = 0;
        for (long each : counted.sent().values()) {
          sent += each;
        }
        List<Period> known = next.getOrDefault(link, periods.getOrDefault(link, List.of()));
        List<Period> all = recent(known, at, soundFrom);
        all.add(new Period(at, sent, counted.lost(), counted.rttMicros()));
        next.put(link, all);
      }
    }
    for (Map.Entry<Link, List<Period>> silent : periods.entrySet()) {
      Link link = silent.getKey();
      if (!next.containsKey(link) && !after.cut().contains(link)) {
        List<Period> left = recent(silent.getValue(), at, sound.from(link));
        if (!left.isEmpty()) {
          next.put(link, left);
        }
      }
    }
    long slow = slowMicros(next.values(), after.heartbeatMs() * MICROS_PER_MS);
    Set<Link> nowBad = new HashSet<>();
    next.forEach(
        (link, counted) -> {
          if (isBad(counted, slow, bad.contains(link))) {
            nowBad.add(link);
          }
        });
    return new LinkHealth(wholeSince, next, nowBad);
  }

  private static List<Period> recent(List<Period> counted, long at, long soundFrom) {
    long from = Math.max(at - WINDOW_MICROS, soundFrom);
    List<Period> recent = new ArrayList<>(counted.size() + 1);
    for (int i = 0; i < counted.size(); i++) {
      if (!recent.isEmpty() || counted.get(i).atMicros > from) {
        recent.add(counted.get(i));
      }
    }
    return recent;
  }

  /**
   * The response time above which a link is slow. On a busy machine all links are slow, so a link
   * is compared with most of the others, up to a limit.
   */
  private static long slowMicros(Collection<List<Period>> links, long heartbeatMicros) {
    long[] usual = new long[links.size()];
    int timed = 0;
    for (List<Period> link : links) {
      usual[timed] = usualMicros(link);
      timed += usual[timed] < 0 ? 0 : 1;
    }
    Arrays.sort(usual, 0, timed);
    long median = timed < COMPARED_LINKS ? 0 : usual[timed / 2];
    return Math.max(
        heartbeatMicros, Math.min(SLOWER_THAN_MOST * median, MOST_HEARTBEATS * heartbeatMicros));
  }

  /** The average response time, or -1 when it is not known. */
  private static long usualMicros(List<Period> counted) {
    Timed timed = Timed.of(counted);
    return timed.periods == 0 ? -1 : timed.sumMicros / timed.periods;
  }

  /** The periods that have a response time, and the sum of these times. */
  private record Timed(int periods, long sumMicros) {
    static Timed of(List<Period> counted) {
      int periods = 0;
      long sum = 0;
      for (Period period : counted) {
        if (period.rttMicros != null) {
          periods++;
          sum += period.rttMicros;
        }
      }
      return new Timed(periods, sum);
    }
  }

  private static boolean isBad(List<Period> counted, long slowMicros, boolean wasBad) {
    return wasBad
        ? loses(counted, 2, 5) || takes(counted, slowMicros / 2)
        : loses(counted, 3, 10) || takes(counted, slowMicros);
  }

  private static boolean loses(List<Period> counted, int atLeast, int percent) {
    long lost = 0;
    long sent = 0;
    for (Period period : counted) {
      lost += period.lost;
      sent += period.sent;
    }
    return lost >= atLeast && lost * 100 >= sent * percent;
  }

  /** Whether the average response time is longer than this. */
  private static boolean takes(List<Period> counted, long micros) {
    Timed timed = Timed.of(counted);
    return timed.periods >= TIMED_PERIODS && micros > 0 && timed.sumMicros > timed.periods * micros;
  }

  /**
   * The degraded subjects, each with the time its condition ends unless further facts arrive. If a
   * node has no working link to most others, there is one alarm for the node, not one for each
   * link.
   */
  Map<AlarmSubject, Long> degradedUntil(Situation now, Set<NodeId> running) {
    List<NodeId> nodes = running.stream().sorted().toList();
    Map<AlarmSubject.Link, Long> links = new HashMap<>();
    for (NodeId a : nodes) {
      for (NodeId b : nodes) {
        if (a.compareTo(b) < 0) {
          long until = Math.max(badUntil(new Link(a, b), now), badUntil(new Link(b, a), now));
          if (until > Long.MIN_VALUE) {
            links.put(AlarmSubject.Link.between(a, b), until);
          }
        }
      }
    }
    return links.isEmpty() ? Map.of() : NetworkGroups.of(nodes, links);
  }

  private long badUntil(Link link, Situation now) {
    if (now.cut().contains(link)) {
      return Signal.NO_END;
    }
    List<Period> counted = periods.getOrDefault(link, List.of());
    return counted.isEmpty() || !bad.contains(link)
        ? Long.MIN_VALUE
        : counted.getLast().atMicros + WINDOW_MICROS;
  }
}
