package io.lifeboat.cluster.nemesis.election;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Makes a leader a follower of the same term. */
public final class StepDown extends Fault<NemesisCommand.StepDown> {

  public StepDown() {
    super(
        describe(NemesisCommand.StepDown.class, Targets.NODE, FaultKind.STEP_DOWN)
            .in(Family.LEADERSHIP)
            .when(Precondition.RUNNING)
            .needs(FaultCapability.ELECTION_CONTROL)
            .awaitsNode()
            .harm(Harm.DISTURBS_SERVICE)
            .huntWeight(2));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.StepDown command, NodeRules rules) {
    return rules.requireProcess(command.node());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.StepDown command) {
    return RoleChange.inject(context, NodeProcess::stepDown, Explanation.STEPPED_DOWN);
  }
}
