package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.DigestVerdict;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The members of one cluster of an {@link ExternalEngine}. Users can change them with that
 * program's own tools, so the rest of the cluster follows what they report. Thread-safe.
 */
public interface ExternalCluster extends AutoCloseable {
  /**
   * A member as the cluster lists it.
   *
   * @param id changes when the node is removed and added again
   */
  record Listed(NodeId node, long id, boolean learner) {}

  /** What the hashes say of the members that have reached this revision. */
  record Hashes(long revision, DigestVerdict verdict) {}

  /** What each program explains in its own words. The comments name the arguments. */
  enum Situation {
    /** The node. */
    NOT_A_MEMBER,
    QUOTA_ACTIVE,
    NO_SPACE,
    /** The revision and the nodes. */
    SAME_HASH,
    /** The revision. */
    HASHES_DIFFER,
    TOO_FEW_HASHES
  }

  /** Learns that the cluster does not continue from its last state. */
  interface HistoryListener {
    /** Called before the first member of the new history starts. */
    void onRestarted();

    /** The keys that {@link #onResumed} needs. */
    Set<String> keys();

    /** Called before its first leader is ready, with those of the keys that it has. */
    void onResumed(NodeId leader, Map<String, Versioned> found);
  }

  /** The certificates on the members' client ports. Users can replace their files. */
  interface Certificates {
    void expireIn(NodeId node, long seconds) throws IOException;

    void renew(NodeId node) throws IOException;

    /**
     * Whether clients accept the member with another certificate than that of {@link #expireIn}.
     */
    boolean isReplaced(NodeId node);
  }

  /**
   * A client that writes too much.
   *
   * @param started completes when it has reached its steady rate
   * @param stopped completes when a user has told it to stop; cancelling it stops the client
   */
  record Writer(String prefix, CompletableFuture<Void> started, CompletableFuture<Void> stopped) {}

  /** Call this before a member is opened. */
  void setHistoryListener(HistoryListener listener);

  EngineClient client();

  Explanation explain(Situation situation);

  /** What to do about a member that was added with the program's own tools. */
  Phrase explainAdded(NodeId node);

  /** Adds a learner to the cluster's list, unless it has the node already. It blocks. */
  void addLearner(NodeId node) throws IOException;

  /**
   * Sets the flags for the next starts of a node that does not run.
   *
   * @throws IOException if one is not accepted; the message can be shown to the user
   */
  void setFlags(NodeId node, List<String> flags) throws IOException;

  /** Starts a member, and blocks until it answers or has exited. */
  ObservedNodeProcess open(NodeSetup setup) throws IOException;

  /** Stops a member gracefully. The future completes when its files are released. */
  CompletableFuture<Void> stop(NodeProcess process);

  /** The members according to the latest leader; empty until there has been one. */
  Optional<List<Listed>> members();

  /** Hashes the states of the running members at the latest revision. */
  CompletableFuture<Hashes> hashStates();

  /** Reports what other clients have deleted or overwritten until now, if a leader answers. */
  CompletableFuture<Void> auditKeys();

  /** Changes one value in the database file of a running member. */
  CompletableFuture<StateCorruptor.Change> corruptStore(NodeId node);

  /** Cuts the database file of a member short. Its process must have ended. */
  void tearStore(NodeId node) throws IOException;

  /** Deletes the log files of a member, which keeps them open if it runs. */
  void deleteLog(NodeId node) throws IOException;

  Writer startWriter(NemesisCommand.GrowStore command);

  /**
   * Stops this process for that long, again and again; 0 ends that.
   *
   * @return how many milliseconds the first stop took
   */
  CompletableFuture<Long> starve(NodeProcess process, int pauseMs);

  /** Empty if clients connect without TLS. */
  Optional<Certificates> certificates();

  /** Gives the node a small quota from its next start on, or the usual one again. */
  void setSmallQuota(NodeId node, boolean small);

  /** Writes through this member until the store refuses that for lack of space. */
  CompletableFuture<Void> fillStore(NodeId node);

  /** Whether the node has a process that was started with the small quota. */
  boolean runsWithSmallQuota(NodeId node);

  /** Lets the store accept writes again, as soon as it has a leader. */
  void disarmSpaceAlarm();

  @Override
  void close();
}
