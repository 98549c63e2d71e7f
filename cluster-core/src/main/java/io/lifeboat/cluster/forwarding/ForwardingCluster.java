package io.lifeboat.cluster.forwarding;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.ClusterReport;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Passes calls on to another cluster, so that a subclass overrides only what differs. The files
 * stay that cluster's, so {@link #leaveData} offers none.
 */
public abstract class ForwardingCluster implements Cluster {
  private final Cluster delegate;

  protected ForwardingCluster(Cluster delegate) {
    this.delegate = delegate;
  }

  @Override
  public ClusterConfig config() {
    return delegate.config();
  }

  @Override
  public Environment environment() {
    return delegate.environment();
  }

  @Override
  public CompletionStage<Void> start() {
    return delegate.start();
  }

  @Override
  public final Submission submit(Command command, Actor actor) {
    return submit(command, actor, null);
  }

  @Override
  public Submission submit(Command command, Actor actor, @Nullable String name) {
    return delegate.submit(command, actor, name);
  }

  @Override
  public ClusterReport report() {
    return delegate.report();
  }

  @Override
  public AutoCloseable subscribe(FactListener listener) {
    return delegate.subscribe(listener);
  }

  @Override
  public void close() {
    delegate.close();
  }
}
