package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.workload.WorkloadGenerator;

/** The parts that read and write keys: the generated load, single requests and sampled values. */
record ClientSide(
    WorkloadGenerator workload,
    ClientRequests requests,
    ValueSampler values,
    OldLoadKeys oldLoad) {}
