package io.lifeboat.console.application.state.alarm;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkMap;
import io.lifeboat.cluster.model.MessageCounts;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.alarm.LinkWindow.Period;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
record LinkHealth(Map<Link, Long> wholeSince, LinkMap<LinkWindow> periods, Set<Link> bad) {
  private static final long WINDOW_MICROS = 4_000_000;
  private static final long SETTLING_MICROS = 1_000_000;
  private static final long MICROS_PER_MS = 1_000;

  /** The minimum number of links needed to determine a typical response time. */
  private static final int COMPARED_LINKS = 4;

  private static final int SLOWER_THAN_MOST = 3;
  private static final int MAX_HEARTBEATS = 5;

  static final LinkHealth NONE = new LinkHealth(Map.of(), LinkMap.empty(), Set.of());

  LinkHealth {
    wholeSince = ImmutableMap.copyOf(wholeSince);
    bad = ImmutableSet.copyOf(bad);
  }

  /**
   * The state after another fact.
   *
   * @param settledMicros when the cluster finished starting
   */
  LinkHealth next(
      FactRecord record, AlarmContext after, Map<NodeId, Long> runningSince, long settledMicros) {
    if (record.fact() instanceof Fact.LinkHealed f) {
      Map<Link, Long> whole = new HashMap<>(wholeSince);
      whole.put(new Link(f.from(), f.to()), record.atMicros());
      return new LinkHealth(whole, periods, bad);
    }
    return record.fact() instanceof Fact.Traffic f
        ? withTraffic(
            f, record.atMicros(), after, new ValidSince(wholeSince, runningSince, settledMicros))
        : this;
  }

  /** The time from which the counts of a link are meaningful. */
  private record ValidSince(
      Map<Link, Long> wholeSince, Map<NodeId, Long> runningSince, long settledMicros) {
    long from(Link link) {
      Long from = runningSince.get(link.from());
      Long to = runningSince.get(link.to());
      if (from == null || to == null) {
        return Long.MAX_VALUE;
      }
      Long healed = wholeSince.isEmpty() ? null : wholeSince.get(link);
      long whole = healed == null ? settledMicros : Math.max(settledMicros, healed);
      return Math.max(whole, Math.max(from, to)) + SETTLING_MICROS;
    }
  }

  private LinkHealth withTraffic(
      Fact.Traffic traffic, long at, AlarmContext after, ValidSince validSince) {
    LinkMap.Builder<LinkWindow> windows = new LinkMap.Builder<>();
    long from = at - traffic.periodMs() * MICROS_PER_MS;
    for (LinkTraffic counted : traffic.links()) {
      Link link = new Link(counted.from(), counted.to());
      long validFrom = validSince.from(link);
      if (from >= validFrom && !after.cut().contains(link)) {
        long sent = MessageCounts.copyOf(counted.sent()).sum();
        LinkWindow known = windows.get(link);
        windows.put(
            link,
            (known == null ? window(link) : known)
                .next(
                    Math.max(at - WINDOW_MICROS, validFrom),
                    new Period(at, sent, counted.lost(), beyondDistance(counted, after))));
      }
    }
    for (Link link : periods.links()) {
      if (windows.get(link) == null && !after.cut().contains(link)) {
        LinkWindow left =
            window(link).next(Math.max(at - WINDOW_MICROS, validSince.from(link)), null);
        if (!left.isEmpty()) {
          windows.put(link, left);
        }
      }
    }
    return new LinkHealth(wholeSince, windows.build(), bad).evaluate(after, validSince);
  }

  /** The normal round trip between two sites is no delay. */
  private static @Nullable Long beyondDistance(LinkTraffic counted, AlarmContext context) {
    Long micros = counted.rttMicros();
    long normal =
        context.timing().system().roundTripMs(counted.from(), counted.to()) * MICROS_PER_MS;
    return micros == null ? null : (Long) Math.max(0, micros - normal);
  }

  private LinkWindow window(Link link) {
    return Objects.requireNonNullElse(periods.get(link), LinkWindow.EMPTY);
  }

  private LinkHealth evaluate(AlarmContext context, ValidSince validSince) {
    long slow = slowThresholdMicros(context.timing().heartbeatMs() * MICROS_PER_MS);
    Set<Link> nowBad = new HashSet<>();
    for (Link link : periods.links()) {
      LinkWindow counted = window(link);
      if (bad.contains(link)
          ? counted.hasLossOfAtLeast(2, 5) || counted.isSlowerThan(slow / 2)
          : counted.hasLossOfAtLeast(3, 10) || counted.isSlowerThan(slow)) {
        nowBad.add(link);
      }
    }
    for (Link link : bad) {
      boolean isCounted = validSince.from(link) < Long.MAX_VALUE && !context.cut().contains(link);
      if (isCounted && awaitsResponse(link, context)) {
        nowBad.add(link);
      }
    }
    return nowBad.equals(bad) ? this : new LinkHealth(wholeSince, periods, nowBad);
  }

  /**
   * Whether this is a bad link on which the leader has no recent response. A leader backs off for
   * up to a minute, so few losses are no sign of recovery. Other links are idle between elections.
   */
  private boolean awaitsResponse(Link link, AlarmContext context) {
    return bad.contains(link)
        && link.from().equals(context.service().leader())
        && window(link).averageResponseMicros() < 0;
  }

  /**
   * The response time above which a link is slow. On a busy machine all links are slow, so a link
   * is compared with most of the others, up to a limit.
   */
  private long slowThresholdMicros(long heartbeatMicros) {
    long[] usual = new long[periods.links().size()];
    int timed = 0;
    for (Link link : periods.links()) {
      usual[timed] = window(link).averageResponseMicros();
      timed += usual[timed] < 0 ? 0 : 1;
    }
    Arrays.sort(usual, 0, timed);
    long median = timed < COMPARED_LINKS ? 0 : usual[timed / 2];
    return Math.max(
        heartbeatMicros, Math.min(SLOWER_THAN_MOST * median, MAX_HEARTBEATS * heartbeatMicros));
  }

  /**
   * The degraded subjects, each with the time its condition ends unless further facts arrive. If a
   * node has no working link to most others, there is one alarm for the node, not one for each
   * link.
   */
  Map<AlarmSubject, Long> degradedUntil(AlarmContext context, Set<NodeId> running) {
    List<NodeId> nodes = running.stream().sorted().toList();
    Map<AlarmSubject.Link, Long> links = new HashMap<>();
    for (NodeId a : nodes) {
      for (NodeId b : nodes) {
        if (a.compareTo(b) < 0) {
          long until =
              Math.max(badUntil(new Link(a, b), context), badUntil(new Link(b, a), context));
          if (until > Long.MIN_VALUE) {
            links.put(AlarmSubject.Link.between(a, b), until);
          }
        }
      }
    }
    return links.isEmpty() ? Map.of() : NetworkGroups.of(nodes, links);
  }

  private long badUntil(Link link, AlarmContext context) {
    if (context.cut().contains(link) || awaitsResponse(link, context)) {
      return Signal.NO_END;
    }
    LinkWindow counted = periods.get(link);
    return counted == null || !bad.contains(link)
        ? Long.MIN_VALUE
        : counted.lastMicros() + WINDOW_MICROS;
  }
}
