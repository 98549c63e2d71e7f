package io.lifeboat.cluster.detection.replicas;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.ExternalCluster.Situation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.keyvalue.DigestVerdict;
import java.util.concurrent.CompletableFuture;

/** Compares the replicas of an external engine by the hashes that they compute themselves. */
public record HashComparison(ClusterContext context, ExternalCluster cluster) {
  public CompletableFuture<Outcome> compare(CommandId id) {
    return cluster.hashStates().thenApplyAsync(hashes -> report(id, hashes), context::run);
  }

  private Outcome report(CommandId id, ExternalCluster.Hashes hashes) {
    long revision = hashes.revision();
    DigestVerdict verdict = hashes.verdict();
    return switch (verdict.kind()) {
      case NOT_KNOWN -> new Outcome.Info(cluster.explain(Situation.TOO_FEW_HASHES).of());
      case AGREE -> {
        DigestGroup all = verdict.groups().getFirst();
        context.publish(new Fact.ReplicasAgree(revision, all.digest(), all.nodes()), id);
        yield new Outcome.Ok(cluster.explain(Situation.SAME_HASH).of(revision, all.nodes()));
      }
      case DIFFER -> {
        context.publish(
            new Fact.ReplicasDiffer(revision, verdict.groups(), verdict.suspects()), id);
        yield new Outcome.Ok(cluster.explain(Situation.HASHES_DIFFER).of(revision));
      }
    };
  }
}
