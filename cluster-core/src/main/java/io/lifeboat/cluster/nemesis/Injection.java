package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The effect of a fault, and how it is reverted. */
public interface Injection {

  /** For a fault that leaves nothing to revert, or damage that only a repair removes. */
  Injection IRREVERSIBLE = (fault, cause) -> CompletableFuture.completedFuture(null);

  /** For a fault that is reverted at once, and that reports its own evidence. */
  static Injection revertedBy(BiConsumer<ActiveFault, CommandId> revert) {
    return (fault, cause) -> {
      revert.accept(fault, cause);
      return CompletableFuture.completedFuture(null);
    };
  }

  /** Reverts the fault exactly. The stage may complete later. */
  CompletableFuture<?> revert(ActiveFault fault, CommandId cause);

  /**
   * What proves the effect, or null while there is no proof. Called a few times a second until the
   * fault is verified. A fault whose proof is an event calls {@link FaultContext#markVerified}
   * instead.
   *
   * @param counted the messages on all links in the last complete period, which started after the
   *     fault
   */
  default @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
    return null;
  }

  /** Any node has a new process, which is not on the network yet. */
  default void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {}

  /** A node has been added to the network. */
  default void onEndpointAdded(ActiveFault fault, NodeId added, CommandId cause) {}

  /** Receives the same counts as {@link #evidence}, for as long as the fault is active. */
  default void onTraffic(ActiveFault fault, List<LinkCount> counted) {}
}
