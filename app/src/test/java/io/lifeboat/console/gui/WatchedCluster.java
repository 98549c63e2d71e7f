package io.lifeboat.console.gui;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.ClusterReport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the commands to a cluster, and can hold back its facts so that a window stands still. */
final class WatchedCluster implements Cluster {
  private final Cluster cluster;
  private final AtomicInteger commands = new AtomicInteger();
  private final List<Runnable> held = new ArrayList<>();
  private boolean holding;

  WatchedCluster(Cluster cluster) {
    this.cluster = cluster;
  }

  int commandCount() {
    return commands.get();
  }

  synchronized void holdFacts() {
    holding = true;
  }

  synchronized void releaseFacts() {
    holding = false;
    held.forEach(Runnable::run);
    held.clear();
  }

  private synchronized void deliver(Runnable delivery) {
    if (holding) {
      held.add(delivery);
    } else {
      delivery.run();
    }
  }

  @Override
  public AutoCloseable subscribe(FactListener listener) {
    return cluster.subscribe(record -> deliver(() -> listener.onFact(record)));
  }

  @Override
  public Submission submit(Command command, Actor actor) {
    commands.incrementAndGet();
    return cluster.submit(command, actor);
  }

  @Override
  public ClusterConfig config() {
    return cluster.config();
  }

  @Override
  public CompletionStage<Void> start() {
    return cluster.start();
  }

  @Override
  public ClusterReport report() {
    return cluster.report();
  }

  @Override
  public void close() {
    releaseFacts();
    cluster.close();
  }
}
