package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkMap;
import io.lifeboat.cluster.model.MessageCounts;
import io.lifeboat.console.application.state.LinkState;
import io.lifeboat.console.application.state.LinksState;
import io.lifeboat.console.application.state.MessageRates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Updates the state of links. */
final class LinksReducer {
  private LinksReducer() {}

  static LinksState withCut(LinksState before, Link link, Set<Link> links) {
    LinkState was = before.link(link.from(), link.to());
    return with(before, links, was.withFaults(links.contains(link), was.disturbances()));
  }

  static LinksState onLinkDisturbed(LinksState before, Fact.LinkDisturbed fact) {
    LinkState was = before.link(fact.from(), fact.to());
    return with(before, before.cut(), was.withFaults(was.cut(), fact.disturbances()));
  }

  private static LinksState with(LinksState before, Set<Link> cut, LinkState changed) {
    Map<Link, LinkState> known = new HashMap<>(before.known());
    known.put(changed.link(), changed);
    return new LinksState(
        cut, known, before.traffic(), before.recent(), before.inFlightTotal(), before.inFlight());
  }

  /** Applies a counting period. Links that it does not list had no messages. */
  static LinksState onTraffic(LinksState before, Fact.Traffic fact) {
    LinkMap.Builder<LinkState> known = new LinkMap.Builder<>();
    for (LinkTraffic traffic : fact.links()) {
      Link link = new Link(traffic.from(), traffic.to());
      LinkState counted = known.get(link);
      LinkState was = counted == null ? before.link(link.from(), link.to()) : counted;
      MessageCounts sent = MessageCounts.copyOf(traffic.sent());
      known.put(
          link, was.plusPeriod(sent, traffic.lost(), traffic.rttMicros(), traffic.rttMaxMicros()));
    }
    LinkMap<LinkState> earlier = LinkMap.copyOf(before.known());
    for (Link link : earlier.links()) {
      if (known.get(link) == null) {
        known.put(link, withoutTraffic(Objects.requireNonNull(earlier.get(link))));
      }
    }
    MessageRates traffic =
        new MessageRates(before.traffic().number() + 1, fact.periodMs(), fact.links());
    List<MessageRates> recent = new ArrayList<>(List.of(traffic));
    long coveredMs = traffic.periodMs();
    for (MessageRates period : before.recent()) {
      coveredMs += Math.max(1, period.periodMs());
      if (coveredMs <= LinksState.RECENT_MS) {
        recent.add(period);
      }
    }
    return new LinksState(
        before.cut(), known.build(), traffic, recent, before.inFlightTotal(), before.inFlight());
  }

  private static LinkState withoutTraffic(LinkState linkState) {
    boolean wasSilent =
        linkState.last().isEmpty()
            && linkState.lostLast() == 0
            && linkState.rttMicros() == null
            && linkState.rttMaxMicros() == null;
    return wasSilent ? linkState : linkState.plusPeriod(MessageCounts.NONE, 0, null, null);
  }

  static LinksState onMessagesInFlight(LinksState before, Fact.MessagesInFlight fact) {
    return new LinksState(
        before.cut(),
        before.known(),
        before.traffic(),
        before.recent(),
        fact.total(),
        fact.oldest());
  }
}
