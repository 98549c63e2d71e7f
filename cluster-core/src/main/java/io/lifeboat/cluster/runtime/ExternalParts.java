package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.detection.replicas.HashComparison;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.membership.ExternalMembers;

/** The parts of a cluster that only an external engine has. */
record ExternalParts(ExternalCluster cluster, ExternalMembers members, HashComparison hashes) {}
