package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand.InjectFault;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.engine.FaultPoints;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;

/** A fault as a contributor adds it. Only the tests of this module list it as a service. */
public final class SampleFault extends Fault<InjectFault> implements NodeEffect {
  public SampleFault() {
    super(
        describe("sample-fault", Targets.NODE)
            .takes(Parameter.whole("delayMs", 1, 500, 20))
            .when(Precondition.RUNNING)
            .needs(FaultCapability.OWN_CODE)
            .once()
            .huntWeight(0));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, InjectFault command) {
    Phrase evidence = Explanation.EFFECT_CONFIRMED.of(context.node());
    return MachineEffect.begin(context, this, command.whole("delayMs"), _ -> evidence);
  }

  @Override
  public CompletableFuture<Long> applyIn(FaultPoints node, long delayMs) {
    return node.delayDiskWrites(Math.toIntExact(delayMs));
  }
}
