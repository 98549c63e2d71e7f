package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Changes bytes in the files of a node, whether it runs or not. The cluster's seed chooses the
 * record. That record is always a committed one, so that the damage matters.
 */
public final class DamageFiles extends Fault<NemesisCommand.DamageFiles> {

  public DamageFiles() {
    super(
        describe(NemesisCommand.DamageFiles.class, Targets.NODE, FaultKind.FILES)
            .in(Family.DATA)
            .takes(
                Parameter.whole("index", NemesisCommand.DamageFiles.NEWEST, Parameter.UNLIMITED, 0),
                Parameter.whole("bits", 0, 64, 1))
            .when(Precondition.MEMBER, Precondition.INTACT_MAJORITY)
            .needs(FaultCapability.KNOWN_FILES, FaultCapability.LOCAL_FILES)
            .diagnosedAs("file-damage")
            .huntWeight(4));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.DamageFiles command, NodeRules rules) {
    return rules.damageFiles(command.node(), command.evenIfLast());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.DamageFiles command) {
    DamagedReplicas damaged = context.parts.damaged();
    boolean intactBefore = !damaged.areFilesDamaged(command.node());
    damaged.markFilesDamaged(command.node());
    context.beginOnce();
    long committed = highestCommitIndex(context.cluster);
    long seed = context.nextSeed();
    return CompletableFuture.supplyAsync(
            () -> applyDamage(context.cluster, command, committed, seed),
            context.cluster.environment.slowWork("damage"))
        .handleAsync(
            (damage, error) -> {
              if (error == null) {
                return context.markDone(evidence(damage));
              }
              if (intactBefore) {
                damaged.markFilesIntact(
                    command.node()); // or it would count against the next damage
              }
              return new Outcome.Fail(FailReason.ENGINE, context.markFailed(error));
            },
            context::run);
  }

  /** The highest index that is known to be committed; 0 when no node runs. */
  private static long highestCommitIndex(ClusterContext cluster) {
    return cluster.nodeHandles().stream()
        .mapToLong(handle -> handle.report().commitIndex())
        .max()
        .orElse(0);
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

  private static Damage applyDamage(
      ClusterContext cluster, NemesisCommand.DamageFiles command, long committed, long seed) {
    Path directory = cluster.data.of(command.node());
    try {
      Damage damage = cluster.engine.files().damage(directory, command, committed, seed);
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
