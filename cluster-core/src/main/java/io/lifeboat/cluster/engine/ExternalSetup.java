package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.util.List;
import java.util.function.Predicate;

/**
 * What an external engine needs for a cluster.
 *
 * @param members those at the start
 * @param isOn may be read for each request, on any thread
 */
public record ExternalSetup(
    ClusterConfig config,
    List<NodeId> members,
    DataDirectory data,
    ClusterNetwork network,
    FactSink facts,
    ProgramLauncher launcher,
    Predicate<SwitchName> isOn) {}
