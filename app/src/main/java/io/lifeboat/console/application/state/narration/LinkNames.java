package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Short names of links and of faults on them, for buttons: "Delay links of n2". */
public final class LinkNames {
  private LinkNames() {}

  /** "n1 → n2", "n1 ↔ n2", "links of n2", "links from n2", "links to n2", "6 links". */
  public static Text of(Collection<Link> links) {
    List<Link> sorted = links.stream().sorted().toList();
    if (sorted.size() == 1) {
      return formatEndpoints(CommandMsg.LINK_ONE_WAY, sorted.getFirst());
    }
    if (sorted.size() == 2 && reversed(sorted.getFirst()).equals(sorted.getLast())) {
      return formatEndpoints(CommandMsg.LINK_BOTH_WAYS, sorted.getFirst());
    }
    Set<NodeId> common = new HashSet<>();
    if (!sorted.isEmpty()) {
      common.add(sorted.getFirst().from());
      common.add(sorted.getFirst().to());
    }
    sorted.forEach(
        link -> common.removeIf(end -> !end.equals(link.from()) && !end.equals(link.to())));
    if (common.size() != 1) {
      return Text.of(CommandMsg.LINKS_SOME, sorted.size());
    }
    NodeId end = common.iterator().next();
    boolean allFrom = sorted.stream().allMatch(link -> link.from().equals(end));
    boolean allTo = sorted.stream().allMatch(link -> link.to().equals(end));
    return Text.of(
        allFrom ? CommandMsg.LINKS_FROM : allTo ? CommandMsg.LINKS_TO : CommandMsg.LINKS_OF,
        Wording.of(end));
  }

  private static Text formatEndpoints(CommandMsg key, Link link) {
    return Text.of(key, Wording.of(link.from()), Wording.of(link.to()));
  }

  private static Link reversed(Link link) {
    return new Link(link.to(), link.from());
  }

  /** The name of a fault on these links. */
  static Text faultName(Collection<Link> links, LinkEffect effect) {
    Text where = of(links);
    boolean delays = effect.delayMs() > 0 || effect.jitterMs() > 0;
    boolean slows = effect.bytesPerSecond() > 0;
    int kinds =
        (delays ? 1 : 0)
            + (effect.lossPercent() > 0 ? 1 : 0)
            + (effect.duplicatePercent() > 0 ? 1 : 0)
            + (effect.reorderPercent() > 0 ? 1 : 0)
            + (slows ? 1 : 0);
    if (effect.cut()) {
      return Text.of(CommandMsg.ACTION_CUT, where);
    }
    if (kinds != 1) {
      return Text.of(CommandMsg.ACTION_DISTURB, where);
    }
    if (delays) {
      return Text.of(CommandMsg.ACTION_DELAY, where);
    }
    if (slows) {
      return Text.of(CommandMsg.ACTION_SLOW, where);
    }
    return Text.of(
        effect.lossPercent() > 0
            ? CommandMsg.ACTION_LOSE
            : effect.duplicatePercent() > 0
                ? CommandMsg.ACTION_DUPLICATE
                : CommandMsg.ACTION_REORDER,
        where);
  }
}
