package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Opens the members of an external engine.
 *
 * @param machine what the cluster starts its processes with
 */
public record ExternalNodeFactory(
    ClusterContext context,
    ExternalCluster cluster,
    LocalMachine machine,
    LeaderListener leaders,
    Predicate<SwitchName> isOn)
    implements NodeFactory {
  @Override
  public NodeProcess open(NodeHandle handle, @Nullable CommandId cause, Consumer<Phrase> whenDead)
      throws IOException {
    if (handle.wasAdded() && handle.isLearner()) {
      cluster.addLearner(handle.node());
    }
    return cluster.open(context.setupOf(handle, leaders, isOn, whenDead));
  }

  @Override
  public CompletableFuture<Void> close(NodeId node, NodeProcess process) {
    return cluster.stop(process);
  }

  @Override
  public void closeAll() {
    cluster.close();
    machine.close();
  }
}
