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

/** Makes a node start an election now, without pre-votes. */
public final class ForceElection extends Fault<NemesisCommand.ForceElection> {

  public ForceElection() {
    super(
        describe(NemesisCommand.ForceElection.class, Targets.NODE, FaultKind.FORCE_ELECTION)
            .in(Family.LEADERSHIP)
            .when(Precondition.EXISTS)
            .needs(FaultCapability.ELECTION_CONTROL)
            .awaitsNode()
            .harm(Harm.DISTURBS_SERVICE)
            .huntWeight(3));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.ForceElection command, NodeRules rules) {
    return rules.requireProcess(command.node());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.ForceElection command) {
    return RoleChange.inject(context, NodeProcess::startElection, Explanation.BECAME_CANDIDATE);
  }
}
