package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes links, faults on them and messages, as parts of sentences. */
public final class LinkFormatter {
  private static final int LISTED = 4;

  private LinkFormatter() {}

  /**
   * Names links by the groups that they connect ("between n3 and n1, n2"), or else one by one, or
   * by their number.
   */
  public static Text of(Collection<Link> links) {
    Set<Link> set = new TreeSet<>(links);
    Set<NodeId> from = set.stream().map(Link::from).collect(Collectors.toCollection(TreeSet::new));
    Set<NodeId> to = set.stream().map(Link::to).collect(Collectors.toCollection(TreeSet::new));
    if (set.equals(LinkShapes.oneWay(from, to))) {
      return from.equals(to)
          ? Text.of(FactsMsg.LINKS_AMONG, Wording.of(from))
          : Text.of(FactsMsg.LINKS_FROM_TO, Wording.of(from), Wording.of(to));
    }
    Set<NodeId> side = sideOf(set, from);
    if (side != null) {
      Set<NodeId> other = minus(from, side);
      boolean first = side.size() <= other.size();
      return Text.of(
          FactsMsg.LINKS_BETWEEN,
          Wording.of(first ? side : other),
          Wording.of(first ? other : side));
    }
    return set.size() <= LISTED
        ? Text.of(FactsMsg.LINKS_LISTED, set.stream().map(LinkFormatter::arrow).toList())
        : Text.of(FactsMsg.LINKS_MANY, set.size());
  }

  /** "n1→n2", also for the client. */
  private static Object arrow(Link link) {
    return Text.of(FactsMsg.LINK_ARROW, Wording.of(link.from()), Wording.of(link.to()));
  }

  /**
   * If these links are exactly those between two groups, in both directions, returns one of the
   * groups; otherwise null.
   */
  private static @Nullable Set<NodeId> sideOf(Set<Link> links, Set<NodeId> endpoints) {
    if (links.isEmpty()) {
      return null;
    }
    NodeId any = endpoints.iterator().next();
    Set<NodeId> other =
        links.stream()
            .filter(link -> link.from().equals(any))
            .map(Link::to)
            .collect(Collectors.toCollection(TreeSet::new));
    Set<NodeId> side = minus(endpoints, other);
    return links.equals(LinkShapes.between(side, other)) ? side : null;
  }

  private static Set<NodeId> minus(Set<NodeId> all, Set<NodeId> without) {
    Set<NodeId> rest = new TreeSet<>(all);
    rest.removeAll(without);
    return rest;
  }

  /** The kinds of messages in the plural; all messages when no kind is given. */
  public static Object messages(Collection<MessageKind> kinds) {
    return kinds.isEmpty() || kinds.size() == MessageKind.values().length
        ? Text.of(FactsMsg.MESSAGES_ALL)
        : kinds.stream()
            .sorted()
            .distinct()
            .map(kind -> Text.of(KindNames.of(kind).plural()))
            .toList();
  }

  /** The effect on each message: "200 ± 50 ms late and 12.5 % lost". */
  public static Object of(LinkEffect effect) {
    List<Object> parts = new ArrayList<>();
    if (effect.cut()) {
      parts.add(Text.of(FactsMsg.EFFECT_CUT));
    }
    if (effect.delayMs() > 0 || effect.jitterMs() > 0) {
      parts.add(delay(effect));
    }
    if (effect.lossPercent() > 0) {
      parts.add(Text.of(FactsMsg.EFFECT_LOSS, effect.lossPercent()));
    }
    if (effect.duplicatePercent() > 0) {
      parts.add(Text.of(FactsMsg.EFFECT_DUPLICATE, effect.duplicatePercent()));
    }
    if (effect.reorderPercent() > 0) {
      parts.add(
          Text.of(
              FactsMsg.EFFECT_REORDER,
              effect.reorderPercent(),
              Duration.ofMillis(effect.reorderMs())));
    }
    if (effect.bytesPerSecond() > 0) {
      parts.add(Text.of(FactsMsg.EFFECT_BANDWIDTH, effect.bytesPerSecond()));
    }
    return parts.isEmpty() ? Text.of(FactsMsg.EFFECT_NONE) : parts;
  }

  private static Text delay(LinkEffect effect) {
    if (effect.jitterMs() == 0) {
      return Text.of(FactsMsg.EFFECT_DELAY, Duration.ofMillis(effect.delayMs()));
    }
    FactsMsg shape =
        switch (effect.shape()) {
          case UNIFORM -> FactsMsg.EFFECT_DELAY_UNIFORM;
          case NORMAL -> FactsMsg.EFFECT_DELAY_NORMAL;
          case PARETO -> FactsMsg.EFFECT_DELAY_PARETO;
        };
    return Text.of(
        shape, Duration.ofMillis(effect.delayMs()), Duration.ofMillis(effect.jitterMs()));
  }

  /** The effect of one fault on one direction: "entries: 200 ms late". */
  public static Text of(LinkDisturbance disturbance) {
    Object effect = disturbance.hold() ? Text.of(FactsMsg.EFFECT_HOLD) : of(disturbance.effect());
    return Text.of(FactsMsg.EFFECT_ON, messages(disturbance.kinds()), effect);
  }

  /** The effects of all faults on one direction. There is at least one. */
  static Text of(List<LinkDisturbance> disturbances) {
    return disturbances.stream()
        .map(LinkFormatter::of)
        .reduce((said, next) -> Text.of(FactsMsg.EFFECTS_MORE, said, next))
        .orElseThrow();
  }

  /** "vote request from n1 to n2 (term 3)". */
  public static Text of(InFlightMessage message) {
    Object kind = Wording.of(message.kind());
    Object from = Wording.of(message.from());
    Object to = Wording.of(message.to());
    Long term = message.term();
    if (term == null) {
      FactsMsg key = message.answer() ? FactsMsg.MESSAGE_ANSWER : FactsMsg.MESSAGE_REQUEST;
      return Text.of(key, kind, from, to);
    }
    FactsMsg key =
        message.answer() ? FactsMsg.MESSAGE_ANSWER_OF_TERM : FactsMsg.MESSAGE_REQUEST_OF_TERM;
    return Text.of(key, kind, from, to, term);
  }
}
