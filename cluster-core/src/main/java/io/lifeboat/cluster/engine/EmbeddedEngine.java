package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.TcpEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** An engine whose nodes are objects in a process of Lifeboat, and use its network. */
public non-sealed interface EmbeddedEngine extends Engine {
  /** Its nodes have no command line and no quota, and their reads are always confirmed. */
  @Override
  default Optional<Explanation> refusalReason(Command command) {
    boolean isRefused =
        command instanceof OperatorCommand.StartWithFlags
            || (command instanceof SwitchCommand.SetSwitch set
                && set.name() == SwitchName.QUORUM_READS);
    return isRefused
        ? Optional.of(Explanation.NEEDS_ETCD)
        : Faults.findMissing(
            command,
            needed -> needed == FaultCapability.EXTERNAL_PROGRAM ? Explanation.NEEDS_ETCD : null);
  }

  /** Recognises the engine's messages, so that faults can select them by kind. */
  MessageClassifier messageClassifier();

  /**
   * Connects a client.
   *
   * @param attemptTimeoutMs the time after which an unanswered attempt is repeated
   * @param barred the nodes that must not answer clients; called for each request
   */
  EngineClient connect(
      ClusterNetwork network, TcpEndpoints tcp, long attemptTimeoutMs, Supplier<NodeSet> barred);

  /** Opens a node whose files have been checked and prepared. It blocks. */
  NodeProcess open(NodeSetup setup) throws IOException;

  /** Stops a node that this engine has opened. The future completes when its files are released. */
  default CompletableFuture<Void> stop(NodeProcess process, Path directory) {
    return process.discard();
  }
}
