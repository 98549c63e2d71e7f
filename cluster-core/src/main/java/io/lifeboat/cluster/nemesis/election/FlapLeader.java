package io.lifeboat.cluster.nemesis.election;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

/** Makes every new leader step down again. */
public final class FlapLeader extends Fault<NemesisCommand.FlapLeader> {

  public FlapLeader() {
    super(
        describe(NemesisCommand.FlapLeader.class, Targets.CLUSTER, FaultKind.FLAP_LEADER)
            .in(Family.LEADERSHIP)
            .takes(Parameter.whole("periodMs", 200, Parameter.UNLIMITED, 5_000).ifOmitted(1_000))
            .needs(FaultCapability.ELECTION_CONTROL)
            .diagnosedAs("leader-flapping"));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.FlapLeader command) {
    if (context.isActiveAnywhere()) {
      return context.refuse(Explanation.ALREADY_FLAPPING);
    }
    context.begin(Injection.IRREVERSIBLE);
    flap(context, command.periodMs(), 0);
    return Outcomes.ok();
  }

  private static void flap(FaultContext context, long periodMs, int times) {
    if (!context.faults.isRunning(context.faultId())) {
      return;
    }
    if (times >= 2) {
      context.markVerified(Explanation.LEADERS_STEPPED_DOWN.of(times));
    }
    IntConsumer next =
        sum -> context.cluster.schedule(periodMs, () -> flap(context, periodMs, sum));
    NodeProcess leader = context.cluster.leader().map(NodeHandle::process).orElse(null);
    if (leader == null) {
      next.accept(times);
    } else {
      leader.stepDown().whenComplete((_, error) -> next.accept(error == null ? times + 1 : times));
    }
  }
}
