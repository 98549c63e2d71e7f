package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.ClusterReport;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A cluster that stays open after its scenario, because its owner closes it. */
record BorrowedCluster(AuditedCluster cluster) implements AuditedCluster {
  @Override
  public ClusterConfig config() {
    return cluster.config();
  }

  @Override
  public CompletionStage<Void> start() {
    return cluster.start();
  }

  @Override
  public Submission submit(Command command, Actor actor) {
    return cluster.submit(command, actor);
  }

  @Override
  public Submission submit(Command command, Actor actor, @Nullable String name) {
    return cluster.submit(command, actor, name);
  }

  @Override
  public ClusterReport report() {
    return cluster.report();
  }

  @Override
  public AutoCloseable subscribe(FactListener listener) {
    return cluster.subscribe(listener);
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
