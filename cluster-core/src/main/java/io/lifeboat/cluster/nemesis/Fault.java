package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDefinition;
import io.lifeboat.cluster.fault.FaultDescription;
import java.util.concurrent.CompletableFuture;

/**
 * One thing that can go wrong: its description, its refusal and its injection. A fault is a line in
 * {@code META-INF/services}. All clusters share one instance, so its state belongs in the {@link
 * Injection}.
 */
public abstract class Fault<C extends NemesisCommand.Inject> extends FaultDefinition<C> {
  protected Fault(FaultDescription.Builder description) {
    super(description);
  }

  /**
   * Registers an {@link Injection} with the context, and causes the effect. It runs on the
   * conductor's thread and must not block. The command has passed the checks of the description.
   */
  public abstract CompletableFuture<Outcome> inject(FaultContext context, C command);
}
