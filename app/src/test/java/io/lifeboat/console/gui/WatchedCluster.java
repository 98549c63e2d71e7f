package io.lifeboat.console.gui;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.forwarding.ForwardingCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Counts the commands to a cluster, and can hold back its facts so that a window stands still. */
final class WatchedCluster extends ForwardingCluster {
  private final AtomicInteger commands = new AtomicInteger();
  private final List<Runnable> held = new ArrayList<>();
  private boolean holding;

  WatchedCluster(Cluster cluster) {
    super(cluster);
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
    return super.subscribe(record -> deliver(() -> listener.onFact(record)));
  }

  @Override
  public Submission submit(Command command, Actor actor, @Nullable String name) {
    commands.incrementAndGet();
    return super.submit(command, actor, name);
  }

  @Override
  public void close() {
    releaseFacts();
    super.close();
  }
}
