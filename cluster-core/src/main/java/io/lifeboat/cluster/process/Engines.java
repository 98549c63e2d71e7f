package io.lifeboat.cluster.process;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeFactory;
import io.lifeboat.cluster.paxos.PaxosMessageSorter;
import io.lifeboat.cluster.raft.LeaderListener;
import io.lifeboat.cluster.raft.RaftMessages;
import io.lifeboat.cluster.scan.StartCheck;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;

/** Creates the parts that depend on the algorithm, both in the console and in a node's process. */
public final class Engines {
  private static final long SHORTEST_REQUEST_TIMEOUT_MS = 250;

  private Engines() {}

  public static ClusterNetwork network(
      ClusterConfig config, TcpEndpoints tcp, ScheduledExecutorService timer, FactSink facts) {
    return new ClusterNetwork(
        tcp.addresses(),
        timer,
        config.algorithm() == Algorithm.RAFT ? new RaftMessages() : new PaxosMessageSorter(),
        facts::nowMicros,
        Math.max(SHORTEST_REQUEST_TIMEOUT_MS, 2L * config.electionTimeoutMs()),
        config.seed());
  }

  /** Creates nodes in this process. */
  public static NodeFactory nodes(
      ClusterContext context,
      LeaderListener leaders,
      Predicate<SwitchName> isOn,
      StartCheck check) {
    return context.config.algorithm() == Algorithm.RAFT
        ? new RaftNodes(context, leaders, isOn, check)
        : new PaxosNodes(context, leaders, check);
  }
}
