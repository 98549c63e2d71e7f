package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeEffect;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * An effect on a node's machine, with a strength that 0 ends. A restart does not help, because the
 * new process runs there too.
 *
 * @param effect sets the strength in a process, and answers with a measurement
 * @param evidence makes a sentence of that measurement
 */
public record MachineEffect(
    FaultContext context,
    long amount,
    BiFunction<NodeProcess, Long, CompletableFuture<Long>> effect,
    LongFunction<Phrase> evidence)
    implements Injection {

  /** Begins a fault whose effect runs inside the node. */
  public static CompletableFuture<Outcome> begin(
      FaultContext context, NodeEffect effect, long amount, LongFunction<Phrase> evidence) {
    return new MachineEffect(context, amount, (node, now) -> node.apply(effect, now), evidence)
        .begin();
  }

  public CompletableFuture<Outcome> begin() {
    context.begin(this);
    apply();
    return Outcomes.ok();
  }

  @Override
  public void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {
    if (handle.equals(context.handle())) {
      apply();
    }
  }

  private void apply() {
    NodeProcess process = context.handle().process();
    if (process != null) {
      effect
          .apply(process, amount)
          .thenAcceptAsync(
              measured -> context.markVerified(evidence.apply(measured)), context::run);
    }
  }

  @Override
  public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    NodeProcess process = context.handle().process();
    if (process != null) {
      var _ = effect.apply(process, 0L); // a frozen process answers only when it continues
    }
    return CompletableFuture.completedFuture(null);
  }
}
