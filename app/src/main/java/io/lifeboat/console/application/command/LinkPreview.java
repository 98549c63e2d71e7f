package io.lifeboat.console.application.command;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the effect of link faults on Raft from delays, probabilities and counts. A follower
 * that hears nothing from its leader waits between one and two election timeouts (§5.2).
 */
final class LinkPreview {
  private static final Set<MessageKind> LIFE_SIGNS =
      EnumSet.of(MessageKind.APPEND, MessageKind.HEARTBEAT);
  private static final Set<MessageKind> VOTES = EnumSet.of(MessageKind.POLL, MessageKind.VOTE);

  private LinkPreview() {}

  /** The most important consequence, or null. */
  static @Nullable Text consequence(
      Set<Link> links, Set<MessageKind> kinds, LinkEffect effect, ConsoleState state) {
    if (!kinds.isEmpty() && VOTES.containsAll(kinds)) {
      return Text.of(CommandMsg.PREVIEW_ELECTIONS_ONLY);
    }
    if (isClientOnly(links, kinds)) {
      return Text.of(CommandMsg.PREVIEW_CLIENT_ONLY);
    }
    NodeId leader = state.service().leader();
    Set<NodeId> followers = affectedFollowers(links, leader, state.topology());
    if (leader == null || followers.isEmpty()) {
      return null;
    }
    if (kinds.isEmpty() || kinds.containsAll(LIFE_SIGNS)) {
      return effectOnHeartbeats(leader, followers, effect, state);
    }
    return kinds.contains(MessageKind.APPEND) && effect.losesAll()
        ? effectOnReplication(leader, followers, state.topology())
        : null;
  }

  private static boolean isClientOnly(Set<Link> links, Set<MessageKind> kinds) {
    boolean byKind = kinds.equals(Set.of(MessageKind.CLIENT));
    return byKind
        || links.stream().allMatch(link -> link.from().isClient() || link.to().isClient());
  }

  private static Set<NodeId> affectedFollowers(
      Set<Link> links, @Nullable NodeId leader, Topology topology) {
    Set<NodeId> followers = new TreeSet<>();
    for (Link link : links) {
      boolean reached = topology.running().contains(link.to()) && !topology.cut().contains(link);
      if (link.from().equals(leader) && reached) {
        followers.add(link.to());
      }
    }
    return followers;
  }

  private static @Nullable Text effectOnHeartbeats(
      NodeId leader, Set<NodeId> followers, LinkEffect effect, ConsoleState state) {
    if (effect.losesAll()) {
      return Text.of(CommandMsg.PREVIEW_SILENT, leader, Wording.of(followers));
    }
    int timeout = state.electionTimeoutMs();
    if (effect.delayMs() > 0 || effect.jitterMs() > 0) {
      CommandMsg key =
          minDelayMs(effect) >= 2 * timeout
              ? CommandMsg.PREVIEW_TOO_LATE
              : maxDelayMs(effect) >= timeout
                  ? CommandMsg.PREVIEW_MAYBE_TOO_LATE
                  : CommandMsg.PREVIEW_IN_TIME;
      return Text.of(
          key,
          leader,
          Wording.of(followers),
          Duration.ofMillis(timeout),
          Duration.ofMillis(2L * timeout));
    }
    return effect.lossPercent() > 0
        ? Text.of(CommandMsg.PREVIEW_LOSSY, leader, Wording.of(followers))
        : null;
  }

  /** The delay that nearly all messages exceed; 98 % for a normal distribution. */
  private static int minDelayMs(LinkEffect effect) {
    return switch (effect.shape()) {
      case UNIFORM -> effect.delayMs() - effect.jitterMs();
      case NORMAL -> effect.delayMs() - 2 * effect.jitterMs();
      case PARETO -> effect.delayMs();
    };
  }

  /** The delay that only one message in a thousand exceeds. */
  private static int maxDelayMs(LinkEffect effect) {
    return switch (effect.shape()) {
      case UNIFORM -> effect.delayMs() + effect.jitterMs();
      case NORMAL -> effect.delayMs() + 3 * effect.jitterMs();
      case PARETO -> effect.delayMs() + 10 * effect.jitterMs();
    };
  }

  /**
   * Heartbeats arrive but entries do not, so there is no election, and perhaps no commit either.
   */
  private static Text effectOnReplication(NodeId leader, Set<NodeId> without, Topology topology) {
    Set<NodeId> reached = new TreeSet<>(topology.reachableFrom(leader));
    reached.removeAll(without);
    int voters = topology.voters().size();
    int quorum = topology.quorum();
    return Text.of(
        reached.size() >= quorum ? CommandMsg.PREVIEW_NO_ENTRIES : CommandMsg.PREVIEW_NO_COMMITS,
        leader,
        Wording.of(without),
        reached.size(),
        voters,
        quorum);
  }
}
