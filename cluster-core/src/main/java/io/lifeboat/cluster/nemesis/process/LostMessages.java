package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The evidence that a node is gone or frozen. */
final class LostMessages {
  private LostMessages() {}

  static @Nullable Phrase evidence(
      List<LinkCount> counted, NodeId node, ToLongFunction<LinkCount> howMany, Explanation what) {
    for (LinkCount link : counted) {
      if (link.to().equals(node) && howMany.applyAsLong(link) > 0) {
        return what.of(howMany.applyAsLong(link), link.from(), link.to());
      }
    }
    return null;
  }
}
