package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.PeerMessaging;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.NodeSlot;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.paxos.PaxosDisk;
import io.lifeboat.cluster.paxos.PaxosHost;
import io.lifeboat.cluster.raft.LeaderListener;
import io.lifeboat.cluster.raft.NodeLife;
import io.lifeboat.cluster.scan.StartCheck;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates Paxos nodes. Their files are checked first. */
record PaxosNodes(ClusterContext context, LeaderListener leaders, StartCheck check)
    implements NodeFactory {
  /** Deletes a node's records if its rebuild has ordered that. */
  static void wipeIfOrdered(ClusterContext context, NodeSlot slot) throws IOException {
    NodeSlot.Wipe wipe = slot.takeWipe();
    if (wipe != null) {
      PaxosDisk.wipe(context.data.of(slot.node), slot.node, wipe.stopped());
    }
  }

  @Override
  public NodeLife open(NodeSlot slot, @Nullable CommandId cause, Consumer<String> whenDead)
      throws IOException {
    wipeIfOrdered(context, slot);
    check.beforeStart(slot.node, slot.tookPart, cause);
    return new PaxosHost(
        slot.node,
        context.config.nodes(),
        context.config,
        PeerMessaging.of(slot.node, context.network, context.tcp),
        context.data.of(slot.node),
        slot.tookPart,
        context.facts,
        leaders,
        error -> whenDead.accept(Outcomes.messageOf(error)));
  }

  @Override
  public CompletableFuture<Void> close(NodeId node, NodeLife life) {
    return life.discard();
  }

  @Override
  public boolean hasLog(NodeId node) {
    return PaxosHost.hasLog(context.data.of(node));
  }
}
