package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LinkState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.links.LinkMark;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The content of the ring.
 *
 * @param messagesPerSecond of the last counting period, exact; empty when none has been counted
 * @param notice the message shown when no cluster is running, or null
 */
record RingViewModel(
    List<NodeCardModel> cards,
    List<Edge> edges,
    PartitionSides sides,
    SystemDescription system,
    List<SiteLayer.Model> sites,
    Optional<Long> messagesPerSecond,
    @Nullable Text notice,
    boolean isPaused) {

  /** What a link carries. */
  enum LinkUsage {
    IDLE,
    MESSAGES,
    /** The log, from the leader to a node that follows it. */
    REPLICATION,
    /** Nothing, because it crosses the border of a partition. */
    SEPARATED
  }

  /**
   * A link between two endpoints, drawn once for both directions.
   *
   * @param forth what is wrong on the way from a to b
   * @param back what is wrong on the way from b to a
   */
  record Edge(
      NodeId a,
      NodeId b,
      Set<LinkMark> forth,
      Set<LinkMark> back,
      long forthDelayMs,
      long backDelayMs,
      LinkUsage use) {
    boolean isSymmetric() {
      return forth.equals(back) && forthDelayMs == backDelayMs;
    }

    boolean isHealthy() {
      return forth.isEmpty() && back.isEmpty();
    }

    /** The regions of a partition replace its many cut links. */
    boolean isDrawn() {
      return use != LinkUsage.SEPARATED && (use != LinkUsage.IDLE || !isHealthy());
    }
  }

  /**
   * What the checksums mean, or with the details the message rate.
   *
   * @param resting whether message animation is paused until the pointer is over the ring
   */
  Text caption(boolean showsDetails, boolean resting) {
    if (!showsDetails && cards.stream().anyMatch(card -> card.checksum().digits() != null)) {
      return Text.of(isPaused ? ClockMsg.CHECKSUMS_IN_PAUSE : PictureMsg.CHECKSUMS);
    }
    return messagesPerSecond
        .map(rate ->
            Text.of(resting ? UiMsg.OVERVIEW_CAPTION_RESTING : UiMsg.OVERVIEW_CAPTION, rate))
        .orElseGet(() -> Text.of(UiMsg.OVERVIEW_CAPTION_NONE));
  }

  /** Whether marks, links and notice are the same, whatever the figures. */
  boolean hasSameAppearance(RingViewModel other) {
    return edges.equals(other.edges)
        && sides.equals(other.sides)
        && sites.equals(other.sites)
        && system.equals(other.system)
        && Objects.equals(notice, other.notice)
        && cards.stream()
            .map(NodeCardModel::mark)
            .toList()
            .equals(other.cards.stream().map(NodeCardModel::mark).toList());
  }

  static RingViewModel of(ConsoleState state) {
    PartitionSides sides = PartitionSides.of(state);
    List<NodeCardModel> cards =
        state.nodes().stream().map(node -> NodeCardModel.of(state, node, sides)).toList();
    return new RingViewModel(
        cards,
        edges(state, sides),
        sides,
        state.system(),
        SiteLayer.Model.of(state),
        messagesPerSecond(state),
        notice(state),
        state.clock().isPaused());
  }

  private static List<Edge> edges(ConsoleState state, PartitionSides sides) {
    List<NodeId> endpoints = new ArrayList<>(List.of(NodeId.CLIENT));
    state.nodes().stream()
        .filter(node -> node.status() != NodeStatus.REMOVED)
        .forEach(node -> endpoints.add(node.node()));
    List<Edge> edges = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      for (NodeId b : endpoints.subList(i + 1, endpoints.size())) {
        NodeId a = endpoints.get(i);
        LinkState forth = state.links().link(a, b);
        LinkState back = state.links().link(b, a);
        LinkUsage use =
            forth.cut() && back.cut() && explainsCut(a, b, sides, state.system())
                ? LinkUsage.SEPARATED
                : linkUsage(a, b, state);
        edges.add(
            new Edge(
                a, b, LinkMark.of(forth), LinkMark.of(back), delayMs(forth), delayMs(back), use));
      }
    }
    return List.copyOf(edges);
  }

  /** With sites, the picture has no regions, but a box shows that its site is cut off. */
  private static boolean explainsCut(
      NodeId a, NodeId b, PartitionSides sides, SystemDescription system) {
    return system.hasSites()
        ? system.sites().stream()
            .anyMatch(site -> !site.isUp() && system.isIn(a, site) != system.isIn(b, site))
        : sides.explainsCut(a, b);
  }

  private static long delayMs(LinkState link) {
    return link.disturbances().stream().mapToLong(each -> each.effect().delayMs()).sum();
  }

  private static LinkUsage linkUsage(NodeId a, NodeId b, ConsoleState state) {
    if (!isResponsive(a, state) || !isResponsive(b, state)) {
      return LinkUsage.IDLE;
    }
    NodeId leader = state.service().leader();
    if (a.isClient()) {
      // Sessions also send a message to other nodes now and then, which would make lines flicker.
      return b.equals(leader) && state.workload().enabled() ? LinkUsage.MESSAGES : LinkUsage.IDLE;
    }
    if ((a.equals(leader) && isFollowing(b, a, state))
        || (b.equals(leader) && isFollowing(a, b, state))) {
      return LinkUsage.REPLICATION;
    }
    boolean asks = state.elections().roundOf(a) != null || state.elections().roundOf(b) != null;
    return asks || a.equals(leader) || b.equals(leader) ? LinkUsage.MESSAGES : LinkUsage.IDLE;
  }

  private static boolean isResponsive(NodeId endpoint, ConsoleState state) {
    return endpoint.isClient()
        || state.node(endpoint).filter(ObservedNode::isAvailable).isPresent();
  }

  private static boolean isFollowing(NodeId node, NodeId leader, ConsoleState state) {
    return state.node(node).filter(observed -> leader.equals(observed.leaderBelief())).isPresent();
  }

  private static Optional<Long> messagesPerSecond(ConsoleState state) {
    if (state.traffic().periodMs() == 0) {
      return Optional.empty();
    }
    long messages = 0;
    for (LinkTraffic link : state.traffic().links()) {
      for (long count : link.sent().values()) {
        messages += count;
      }
    }
    return Optional.of(Math.round(messages * 1_000.0 / state.traffic().periodMs()));
  }

  private static @Nullable Text notice(ConsoleState state) {
    return switch (state.phase()) {
      case BLANK -> Text.of(UiMsg.OVERVIEW_BLANK);
      // The status band reports the start.
      case STARTING, RUNNING -> null;
      case STOPPED -> Text.of(UiMsg.OVERVIEW_STOPPED);
    };
  }
}
