package io.lifeboat.cluster.nemesis.load;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.workload.WorkloadGenerator.ExtraLoad;
import java.util.concurrent.CompletableFuture;

/** Limits the cluster's capacity, and offers a multiple of it. It replaces an earlier overload. */
public final class Overload extends Fault<NemesisCommand.Overload> {

  public Overload() {
    super(
        describe(NemesisCommand.Overload.class, Targets.CLUSTER, FaultKind.OVERLOAD)
            .in(Family.LOAD)
            .takes(
                Parameter.decimal(
                    "factor",
                    NemesisCommand.Overload.MIN_FACTOR,
                    NemesisCommand.Overload.MAX_FACTOR,
                    NemesisCommand.Overload.DEFAULT_FACTOR)));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.Overload command) {
    // The earlier one is not reverted, because that would lift the limit for a moment.
    context
        .faults
        .faultsOfKind(FaultKind.OVERLOAD)
        .forEach(earlier -> context.faults.markCompleted(earlier.id(), null, context.id));
    context.parts.gateway().setClientRetries(command.retries());
    return Strain.begin(
        context, new ExtraLoad(0, 0, command.requestsPerSecond(), command.searchPercent()));
  }

  @Override
  public String diagnosis(NemesisCommand.Overload command) {
    return command.retries() == RetryMode.EAGER && command.factor() <= 1
        ? "retry-storm"
        : "overload";
  }
}
