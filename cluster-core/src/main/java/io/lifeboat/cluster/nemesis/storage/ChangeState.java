package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Changes a value in one replica's memory, after writing the command's initial value if no replica
 * has the key.
 */
public final class ChangeState extends Fault<NemesisCommand.ChangeState> {
  private static final long ARRIVAL_MS = 3_000;

  public ChangeState() {
    super(
        describe(NemesisCommand.ChangeState.class, Targets.NODE, FaultKind.STATE)
            .in(Family.DATA)
            .when(Precondition.RUNNING, Precondition.INTACT_MAJORITY)
            .needs(FaultCapability.OWN_CODE)
            .awaitsNode()
            .diagnosedAs("silent-change"));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.ChangeState command, NodeRules rules) {
    return rules.damageState(command.node(), command.evenIfLast());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.ChangeState command) {
    context.parts.keys().watch(command.key());
    String initial = command.initial();
    NodeProcess process = context.handle().requireProcess();
    if (initial == null) {
      return change(context, command);
    }
    // A second flip would undo the first.
    if (process.probe().isCorrupted() || context.parts.damaged().isStateDamaged(command.node())) {
      return context.refuse(Explanation.FAULT_ALREADY_ACTIVE, command.node());
    }
    ReplicaView newest =
        context.cluster.replicas().stream()
            .map(Replica::probe)
            .max(Comparator.comparingLong(ReplicaView::lastIndex))
            .orElseGet(process::probe);
    return newest
        .excerpt(new Excerpt.Query(Long.MAX_VALUE, List.of(command.key()), List.of(), ""))
        .thenComposeAsync(
            held ->
                held.values().isEmpty()
                    ? context
                        .parts
                        .keys()
                        .write(context.id, command.key(), initial)
                        .thenComposeAsync(
                            written -> changeWritten(context, process, command, written),
                            context::run)
                    : change(context, command),
            context::run);
  }

  private static CompletableFuture<Outcome> changeWritten(
      FaultContext context,
      NodeProcess process,
      NemesisCommand.ChangeState command,
      Outcome written) {
    ReadAnswer entry = ReadAnswer.of(written);
    if (entry == null) {
      return CompletableFuture.completedFuture(written);
    }
    context.cluster.effects.recordChange(context.id, Explanation.DID_WRITE_KEY);
    return context
        .cluster
        .waitUntil(() -> process.probe().lastIndex() >= entry.index(), ARRIVAL_MS)
        .thenCompose(applied -> change(context, command));
  }

  private static CompletableFuture<Outcome> change(
      FaultContext context, NemesisCommand.ChangeState command) {
    Optional<Outcome.Fail> refused = context.cluster.refusal(command);
    if (refused.isPresent()) {
      return CompletableFuture.completedFuture(refused.get());
    }
    NodeProcess process = context.handle().requireProcess();
    context.beginOnce();
    DamagedReplicas damaged = context.parts.damaged();
    boolean intactBefore = !damaged.isStateDamaged(command.node());
    damaged.markStateDamaged(command.node());
    return process
        .corruptValue(command.key(), command.value(), context.nextSeed())
        .handleAsync(
            (changed, error) -> {
              StateCorruptor.Change change = error == null ? changed.orElse(null) : null;
              boolean isCertain = error == null || Outcomes.isRefused(error);
              if (intactBefore && change == null && isCertain) {
                damaged.markStateIntact(command.node());
              }
              return Damages.reportValue(context, change, error);
            },
            context::run);
  }
}
