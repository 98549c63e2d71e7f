package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;

/**
 * Kills the next new member at the worst moment: it already counts for the quorum, and no further
 * change has started.
 */
public final class KillNewMember extends Fault<NemesisCommand.KillNewMember> {

  public KillNewMember() {
    super(
        describe(NemesisCommand.KillNewMember.class, Targets.CLUSTER, FaultKind.KILL)
            .harm(Harm.DISTURBS_NODES)
            .huntWeight(2));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.KillNewMember command) {
    context.onNextVoter(voter -> {
      var _ = context.inject(new NemesisCommand.KillNode(voter.node(), command.durationMs()));
    });
    return Outcomes.ok();
  }
}
