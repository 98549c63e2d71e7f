package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.forwarding.ForwardingCluster;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A cluster that stays open after its scenario, because its owner closes it. */
final class BorrowedCluster extends ForwardingCluster implements AuditedCluster {
  private final AuditedCluster cluster;

  BorrowedCluster(AuditedCluster cluster) {
    super(cluster);
    this.cluster = cluster;
  }

  @Override
  public CompletionStage<WriteAudit> auditWrites() {
    return cluster.auditWrites();
  }

  @Override
  public CompletionStage<Fact.OperationsJudged> judgeOperations() {
    return cluster.judgeOperations();
  }

  @Override
  public Optional<ClientSummary> clients() {
    return cluster.clients();
  }

  @Override
  public void close() {}
}
