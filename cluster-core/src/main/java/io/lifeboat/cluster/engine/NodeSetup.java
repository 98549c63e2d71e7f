package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.TcpEndpoints;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What an engine needs to open a node.
 *
 * @param tookPart whether the node has been a member before, and so may have voted
 * @param isOn may be read for each message, on any thread
 * @param onCrash called when the node ends by itself, on any thread
 */
public record NodeSetup(
    NodeId node,
    ClusterConfig config,
    ClusterNetwork network,
    TcpEndpoints tcp,
    Path directory,
    boolean tookPart,
    FactSink facts,
    LeaderListener leaders,
    Predicate<SwitchName> isOn,
    Consumer<Throwable> onCrash) {
  public Environment environment() {
    return network.environment();
  }
}
