package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.detection.replicas.HashComparison;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.membership.ExternalMembers;
import io.lifeboat.cluster.nemesis.HostFaults;
import io.lifeboat.cluster.nemesis.QuotaFaults;
import io.lifeboat.cluster.nemesis.StoreFaults;

/** The parts of a cluster that only an external engine has. */
record ExternalParts(
    ExternalCluster cluster,
    ExternalMembers members,
    QuotaFaults quotas,
    StoreFaults stores,
    HostFaults hosts,
    HashComparison hashes) {}
