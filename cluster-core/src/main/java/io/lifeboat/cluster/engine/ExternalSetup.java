package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What an external engine needs for a cluster.
 *
 * @param members those at the start
 * @param isOn may be read for each request, on any thread
 * @param wrong the members that must not answer clients; may be read in the same way
 */
public record ExternalSetup(
    ClusterConfig config,
    List<NodeId> members,
    DataDirectory data,
    ClusterNetwork network,
    FactSink facts,
    ProgramLauncher launcher,
    Predicate<SwitchName> isOn,
    Supplier<NodeSet> wrong) {}
