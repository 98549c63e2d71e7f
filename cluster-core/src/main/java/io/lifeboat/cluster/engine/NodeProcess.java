package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One process of a node, from its start to its end, with any algorithm. */
public interface NodeProcess {

  /**
   * Joins the cluster. {@code NodeStarted} reports when this is done.
   *
   * @param members the initial configuration of the cluster, including this node
   */
  void join(Collection<NodeId> members, @Nullable CommandId cause);

  /** Completes when its start is over, or fails with the reason if it exits by itself before. */
  default CompletableFuture<Void> whenSettled() {
    return CompletableFuture.completedFuture(null);
  }

  /** Checks the node on its own thread. Changes are reported as facts. */
  void sample();

  /** Reports at least when it last heard from its leader. This may cost less than a sample. */
  default void sampleContact() {
    sample();
  }

  /** The last levels that it reported. */
  NodeReport lastReport();

  /** Access to the state of its replica. */
  ReplicaView probe();

  /**
   * A number that changes whenever the node receives a part of a state or entries that it missed.
   */
  long catchUpProgress();

  /** How long this node has not heard from the members that it should hear from. */
  List<LinkSuspicion> suspicions(Collection<NodeId> members);

  /** Contacts this member again, although it did not answer before. */
  void reconnectMember(NodeId member);

  /** Changes a value in the replica's memory. The result is empty when there is no such key. */
  CompletableFuture<Optional<StateCorruptor.Change>> corruptValue(
      String key, @Nullable String value, long seed);

  /**
   * Makes the replica apply its next write wrongly (of that key, unless it is null), and reports
   * that write.
   */
  void corruptNextPut(@Nullable String key, Consumer<StateCorruptor.Change> then);

  /** Cancels {@link #corruptNextPut}. The result is true if no write has been affected yet. */
  CompletableFuture<Boolean> cancelPutCorruption();

  /** Has a fault act inside this node, and returns its answer. */
  CompletableFuture<Long> apply(NodeEffect effect, long amount);

  /** Why it cannot be killed or frozen now; empty when it can. */
  default Optional<Phrase> refusalReason(FaultKind fault) {
    return Optional.empty();
  }

  /** Whether this node knows a leader. */
  boolean hasKnownLeader();

  /** Makes this node the leader, and completes when it leads. */
  CompletableFuture<?> acquireLeadership();

  /**
   * Makes the leader a follower. On any other node it fails with {@link RefusedByNodeException}.
   */
  CompletableFuture<Void> stepDown();

  /**
   * Makes a follower a candidate at once. On any other node it fails with {@link
   * RefusedByNodeException}.
   */
  CompletableFuture<Void> startElection();

  /** Freezes the node: it keeps its memory but does not respond. */
  void freeze();

  /** Ends the freeze. The node then handles all messages that arrived meanwhile. */
  void unfreeze();

  /**
   * Takes the node off the network at once, and ends its threads. When the future completes, a new
   * process can use the files.
   */
  CompletableFuture<Void> discard();
}
