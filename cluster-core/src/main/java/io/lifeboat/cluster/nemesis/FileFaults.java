package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.FaultLifecycle.Injection;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Changes bytes in the files of nodes, whether they run or not. The cluster's seed chooses the
 * record. The record is always a committed one, so that the damage matters.
 */
public final class FileFaults {

  private final ClusterContext context;
  private final FaultLifecycle faults;
  private final DamagedReplicas damaged;
  private final Random random;

  public FileFaults(ClusterContext context, FaultLifecycle faults, DamagedReplicas damaged) {
    this.context = context;
    this.faults = faults;
    this.damaged = damaged;
    this.random = new Random(context.config.seed());
  }

  public CompletableFuture<Outcome> damage(
      CommandId id, NodeHandle handle, NemesisCommand.DamageFiles command) {
    boolean intactBefore = !damaged.areFilesDamaged(handle.node());
    damaged.markFilesDamaged(handle.node());
    ActiveFault fault = faults.begin(FaultKind.FILES, handle.node(), id, 0, Injection.IRREVERSIBLE);
    long committed = highestCommitIndex();
    long seed = random.nextLong();
    Path directory = context.data.of(handle.node());
    return CompletableFuture.supplyAsync(() -> applyDamage(directory, command, committed, seed))
        .handleAsync(
            (damage, error) -> {
              if (error != null && intactBefore) {
                damaged.markFilesIntact(handle.node()); // or it would count against the next damage
              }
              return report(id, fault, damage, error);
            },
            context::run);
  }

  /** The highest index that is known to be committed; 0 when no node runs. */
  private long highestCommitIndex() {
    return context.nodeHandles().stream()
        .mapToLong(handle -> handle.report().commitIndex())
        .max()
        .orElse(0);
  }

  private Outcome report(
      CommandId id, ActiveFault fault, @Nullable Damage damage, @Nullable Throwable error) {
    if (error != null || damage == null) {
      Phrase reason = error == null ? Explanation.NOTHING_CHANGED.of() : Outcomes.reasonOf(error);
      faults.markFailed(fault.id(), reason, id);
      return new Outcome.Fail(FailReason.ENGINE, reason);
    }
    Phrase evidence = evidence(damage);
    return faults.markDone(fault, evidence);
  }

  private static Phrase evidence(Damage damage) {
    Object file = damage.file().getFileName();
    long bits = (long) damage.length() * Byte.SIZE;
    Long index = damage.index();
    return index == null
        ? Explanation.BITS_CHANGED.of(file, damage.offset(), damage.changedBits(), bits)
        : Explanation.RECORD_BITS_CHANGED.of(
            file, index, damage.offset(), damage.changedBits(), bits);
  }

  private Damage applyDamage(
      Path directory, NemesisCommand.DamageFiles command, long committed, long seed) {
    try {
      Damage damage = context.engine.files().damage(directory, command, committed, seed);
      if (!damage.isPresentOnDisk()) {
        throw new ExplainedIOException(
            Explanation.READS_AS_BEFORE.of(damage.file().getFileName(), damage.offset()));
      }
      return damage;
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }
}
