package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.nemesis.Nemesis;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import java.util.concurrent.CompletableFuture;

/** The parts that read and write keys: the generated load, single requests and sampled values. */
record ClientSide(
    WorkloadGenerator workload, ClientRequests requests, ValueSampler values, OldLoadKeys oldLoad)
    implements Nemesis.Keys {
  @Override
  public void watch(String key) {
    values.onUsedByHand(key);
  }

  @Override
  public CompletableFuture<Outcome> write(CommandId id, String key, String value) {
    return requests.write(id, key, value, null);
  }
}
