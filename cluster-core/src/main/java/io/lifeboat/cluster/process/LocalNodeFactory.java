package io.lifeboat.cluster.process;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.detection.files.StartCheck;
import io.lifeboat.cluster.engine.EmbeddedEngine;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.TcpEndpoints;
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
 * Opens nodes in this process, after a check of their files.
 *
 * @param isOn read for each message, on any thread
 */
public record LocalNodeFactory(
    ClusterContext context,
    EmbeddedEngine engine,
    LeaderListener leaders,
    Predicate<SwitchName> isOn,
    StartCheck check)
    implements NodeFactory {
  private static final long SHORTEST_REQUEST_TIMEOUT_MS = 250;

  /** Creates this process's view of the network. */
  public static ClusterNetwork createNetwork(
      ClusterConfig config, TcpEndpoints tcp, SerialExecutor timer, FactSink facts) {
    return new ClusterNetwork(
        tcp.addresses(),
        timer,
        Engine.of(config.engine()) instanceof EmbeddedEngine embedded
            ? embedded.messageClassifier()
            : MessageClassifier.UNUSED,
        facts::nowMicros,
        Math.max(SHORTEST_REQUEST_TIMEOUT_MS, 2L * config.electionTimeoutMs()),
        config.seed());
  }

  @Override
  public NodeProcess open(NodeHandle handle, @Nullable CommandId cause, Consumer<Phrase> whenDead)
      throws IOException {
    check.beforeStart(handle, cause);
    return engine.open(context.setupOf(handle, leaders, isOn, whenDead));
  }

  @Override
  public CompletableFuture<Void> close(NodeId node, NodeProcess process) {
    return engine.stop(process, context.data.of(node));
  }
}
