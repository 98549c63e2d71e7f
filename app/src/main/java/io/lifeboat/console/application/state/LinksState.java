package io.lifeboat.console.application.state;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkMap;
import io.lifeboat.cluster.model.MessageCounts;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All links, and the messages in flight.
 *
 * @param cut the links that are cut
 * @param known the links with known data
 * @param traffic the last counting period
 * @param recent the counting periods of the last {@value #RECENT_MS} ms, newest first
 * @param inFlightTotal the number of messages in flight
 * @param inFlight the oldest of them, at most 200
 */
public record LinksState(
    Set<Link> cut,
    Map<Link, LinkState> known,
    MessageRates traffic,
    List<MessageRates> recent,
    long inFlightTotal,
    List<InFlightMessage> inFlight) {
  public static final long RECENT_MS = 10_000;

  public static final LinksState NONE =
      new LinksState(Set.of(), Map.of(), MessageRates.NONE, List.of(), 0, List.of());

  public LinksState {
    cut = ImmutableSet.copyOf(cut);
    known = LinkMap.copyOf(known);
    recent = List.copyOf(recent);
    inFlight = List.copyOf(inFlight);
  }

  /**
   * The share of the recent messages that were lost. One period says little, because a sender that
   * waits for a lost message sends few others.
   */
  public int recentLossPercent(NodeId from, NodeId to) {
    return lossPercent(from, to, 0);
  }

  /** The same over the recent periods from this number on. */
  public int lossPercent(NodeId from, NodeId to, long firstPeriod) {
    long sent = 0;
    long lost = 0;
    long responses = 0;

    for (MessageRates period : recent) {

      for (LinkTraffic link :
          period.number() >= firstPeriod ? period.links() : List.<LinkTraffic>of()) {
        long requests = MessageCounts.copyOf(link.sent()).sum();
        if (link.from().equals(from) && link.to().equals(to)) {
          sent += requests;
          lost += link.lost();
        } else if (link.from().equals(to) && link.to().equals(from) && link.rttMicros() != null) {
          // Responses are counted only when they are lost, so those that arrived are inferred.
          responses += Math.max(1, requests - link.lost());
        }
      }
    }
    return lost == 0 ? 0 : (int) Math.ceilDiv(100 * lost, Math.max(sent, lost) + responses);
  }

  /** The message in flight with this id, if it is known. */
  public Optional<InFlightMessage> message(long id) {
    return inFlight.stream().filter(message -> message.id() == id).findFirst();
  }

  /**
   * Whether a fault cuts a link between these nodes, or holds messages on it, at least of some
   * kinds.
   */
  public boolean hasBlockedLinkAmong(Collection<NodeId> nodes) {
    return cut.stream().anyMatch(link -> isAmong(link, nodes))
        || known.values().stream()
            .filter(linkState -> isAmong(linkState.link(), nodes))
            .flatMap(linkState -> linkState.disturbances().stream())
            .anyMatch(disturbance -> disturbance.effect().cut() || disturbance.hold());
  }

  /** Whether all client requests and responses in this direction are lost. */
  public boolean isClientTrafficBlocked(NodeId from, NodeId to) {
    LinkState linkState = link(from, to);
    return linkState.cut()
        || linkState.disturbances().stream()
            .anyMatch(disturbance ->
                disturbance.touches(MessageKind.CLIENT)
                    && (disturbance.effect().cut() || disturbance.hold()));
  }

  private static boolean isAmong(Link link, Collection<NodeId> nodes) {
    return nodes.contains(link.from()) && nodes.contains(link.to());
  }

  /** The link in this direction; without reports, a link without faults and messages. */
  public LinkState link(NodeId from, NodeId to) {
    Link link = new Link(from, to);
    LinkState linkState = known.get(link);
    return linkState == null ? LinkState.empty(link) : linkState;
  }
}
