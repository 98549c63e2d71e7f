package io.lifeboat.cluster;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.ClusterReport;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The port to a cluster: commands go in, facts come out. It is an interface because the console
 * also shows recordings.
 */
public interface Cluster extends AutoCloseable {

  ClusterConfig config();

  /** The cluster's clock and threads. In simulated time, a caller must wait through it. */
  default Environment environment() {
    return Environment.system();
  }

  /**
   * Starts every node. The stage completes when all nodes have joined the cluster, and
   * exceptionally when a node cannot be started. Facts report the progress.
   */
  CompletionStage<Void> start();

  /** Submits a command and returns at once. */
  Submission submit(Command command, Actor actor);

  /** Submits a command of a named person. A cluster that reports no names ignores the name. */
  default Submission submit(Command command, Actor actor, @Nullable String name) {
    return submit(command, actor);
  }

  /** Submits a command as the operator. */
  default Submission submit(Command command) {
    return submit(command, Actor.OPERATOR);
  }

  /** The state of the cluster at this moment. To follow the cluster, subscribe. */
  ClusterReport report();

  /**
   * Reports every fact from now on, in order.
   *
   * @return a handle that ends the subscription when it is closed
   */
  AutoCloseable subscribe(FactListener listener);

  /**
   * Keeps the nodes' files when the cluster closes, even in a temporary directory, so that another
   * cluster can use them. A temporary directory lasts until the caller removes it, or until the
   * first start after this process has ended.
   *
   * @return the directory; empty when there are no files
   */
  default Optional<Path> leaveData() {
    return Optional.empty();
  }

  /** Stops every thread, closes every port and removes temporary data. Idempotent. */
  @Override
  void close();
}
