package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkMap;
import io.lifeboat.cluster.model.MessageCounts;
import io.lifeboat.console.application.state.LinkView;
import io.lifeboat.console.application.state.LinksView;
import io.lifeboat.console.application.state.TrafficView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Updates the state of links. */
final class LinksReducer {
  private LinksReducer() {}

  static LinksView withCut(LinksView before, Link link, Set<Link> links) {
    LinkView was = before.link(link.from(), link.to());
    return with(before, links, was.withFaults(links.contains(link), was.disturbances()));
  }

  static LinksView onLinkDisturbed(LinksView before, Fact.LinkDisturbed fact) {
    LinkView was = before.link(fact.from(), fact.to());
    return with(before, before.cut(), was.withFaults(was.cut(), fact.disturbances()));
  }

  private static LinksView with(LinksView before, Set<Link> cut, LinkView changed) {
    Map<Link, LinkView> known = new HashMap<>(before.known());
    known.put(changed.link(), changed);
    return new LinksView(
        cut, known, before.traffic(), before.recent(), before.inFlightTotal(), before.inFlight());
  }

  /** Applies a counting period. Links that it does not list had no messages. */
  static LinksView onTraffic(LinksView before, Fact.Traffic fact) {
    LinkMap.Builder<LinkView> known = new LinkMap.Builder<>();
    for (LinkTraffic traffic : fact.links()) {
      Link link = new Link(traffic.from(), traffic.to());
      LinkView counted = known.get(link);
      LinkView was = counted == null ? before.link(link.from(), link.to()) : counted;
      MessageCounts sent = MessageCounts.copyOf(traffic.sent());
      known.put(
          link, was.plusPeriod(sent, traffic.lost(), traffic.rttMicros(), traffic.rttMaxMicros()));
    }
    LinkMap<LinkView> earlier = LinkMap.copyOf(before.known());
    for (Link link : earlier.links()) {
      if (known.get(link) == null) {
        known.put(link, withoutTraffic(Objects.requireNonNull(earlier.get(link))));
      }
    }
    TrafficView traffic =
        new TrafficView(before.traffic().number() + 1, fact.periodMs(), fact.links());
    List<TrafficView> recent = new ArrayList<>(List.of(traffic));
    long coveredMs = traffic.periodMs();
    for (TrafficView period : before.recent()) {
      coveredMs += Math.max(1, period.periodMs());
      if (coveredMs <= LinksView.RECENT_MS) {
        recent.add(period);
      }
    }
    return new LinksView(
        before.cut(), known.build(), traffic, recent, before.inFlightTotal(), before.inFlight());
  }

  private static LinkView withoutTraffic(LinkView view) {
    boolean wasSilent =
        view.last().isEmpty()
            && view.lostLast() == 0
            && view.rttMicros() == null
            && view.rttMaxMicros() == null;
    return wasSilent ? view : view.plusPeriod(MessageCounts.NONE, 0, null, null);
  }

  static LinksView onMessagesInFlight(LinksView before, Fact.MessagesInFlight fact) {
    return new LinksView(
        before.cut(),
        before.known(),
        before.traffic(),
        before.recent(),
        fact.total(),
        fact.oldest());
  }
}
