package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.membership.ExternalMembers;
import io.lifeboat.cluster.nemesis.QuotaFaults;
import io.lifeboat.cluster.nemesis.StoreFaults;
import io.lifeboat.cluster.recovery.HashComparison;

/** The parts of a cluster that only an external engine has. */
record ExternalParts(
    ExternalCluster cluster,
    ExternalMembers members,
    QuotaFaults quotas,
    StoreFaults stores,
    HashComparison hashes) {}
