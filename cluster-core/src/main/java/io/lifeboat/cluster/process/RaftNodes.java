package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.NodeSlot;
import io.lifeboat.cluster.raft.AtomixNode;
import io.lifeboat.cluster.raft.LeaderListener;
import io.lifeboat.cluster.raft.NodeLife;
import io.lifeboat.cluster.scan.StartCheck;
import io.lifeboat.cluster.storage.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Creates Raft nodes, after a check of their files.
 *
 * @param isOn read for each message, on any thread
 */
record RaftNodes(
    ClusterContext context, LeaderListener leaders, Predicate<SwitchName> isOn, StartCheck check)
    implements NodeFactory {
  @Override
  public NodeLife open(NodeSlot slot, @Nullable CommandId cause, Consumer<String> whenDead)
      throws IOException {
    check.beforeStart(slot.node, slot.tookPart, cause);
    return new AtomixNode(
        slot.node,
        context.config,
        context.network,
        context.tcp,
        context.data.of(slot.node),
        context.facts,
        leaders,
        isOn);
  }

  @Override
  public CompletableFuture<Void> close(NodeId node, NodeLife life) {
    return check.sealedAfter(node, (AtomixNode) life);
  }

  @Override
  public boolean hasLog(NodeId node) throws IOException {
    Path directory = context.data.of(node);
    return Files.isDirectory(directory) && !SegmentFile.list(directory).isEmpty();
  }
}
