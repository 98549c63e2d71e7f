package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.quorum.InjectedDamage;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How far the cluster has got with one injected damage. A step that has not happened is null.
 *
 * @param vote the comparison that outvoted the replica
 */
public record DamageProgress(
    InjectedDamage damage,
    @Nullable Long foundMicros,
    Fact.@Nullable ReplicasDiffer vote,
    @Nullable Long repairedMicros) {
  public boolean hasFoundDamageOf(NodeId node) {
    return foundMicros != null && repairedMicros == null && damage.node().equals(node);
  }

  DamageProgress next(Fact fact, long atMicros) {
    if (repairedMicros != null || fact instanceof Fact.Level) {
      return this;
    }
    NodeId node = damage.node();
    Long found = Objects.requireNonNullElse(foundMicros, atMicros);
    return switch (fact) {
      case Fact.DamageFound f
          when f.node().equals(node)
              && damage.isInMemory() == (f.findings().getFirst().part() == FilePart.STATE) ->
          new DamageProgress(damage, found, vote, null);
      case Fact.ReplicasDiffer f
          when damage.isInMemory() && vote == null && f.suspects().contains(node) ->
          new DamageProgress(damage, found, f, null);
      case Fact.ReplicasDiffer f when damage.isInMemory() && f.suspects().isEmpty() ->
          new DamageProgress(damage, found, vote, null);
      // An engine that serves from its files shows their damage in its hashes.
      case Fact.ReplicasDiffer f
          when damage.kind() == FaultKind.FILES && f.suspects().contains(node) ->
          new DamageProgress(damage, found, vote, null);
      case Fact.RepairChanged f when f.node().equals(node) && f.phase() == RepairPhase.COMPLETED ->
          new DamageProgress(damage, foundMicros, vote, atMicros);
      default -> this;
    };
  }
}
