package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.QueryResponse;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Callbacks for messages that the node must react to, on its Raft thread or another one. */
interface ProtocolListener {
  long term();

  /** Called on the Raft thread before each request for a vote. */
  void beforeVoteRequest();

  /** Called on a network thread after each response to an append request. */
  void onAppendResponse(NodeId by);

  /** Called on a network thread to handle an append request, in place of the engine's handler. */
  CompletableFuture<AppendResponse> onAppend(AppendRequest request);

  /** Called on a network thread to handle a part of a snapshot, in place of the engine. */
  CompletableFuture<InstallResponse> onInstall(InstallRequest part);

  /** Called on the Raft thread before a part of a snapshot is sent; null when it is damaged. */
  @Nullable InstallRequest prepareInstallRequest(InstallRequest part);

  /** Called on a network thread to handle a request for a pre-vote, in place of the engine. */
  CompletableFuture<PollResponse> onPoll(PollRequest request);

  /** Called on a network thread to handle a request for a vote, in place of the engine. */
  CompletableFuture<VoteResponse> onVote(VoteRequest request);

  /** Called on a network thread to handle a configuration, in place of the engine. */
  CompletableFuture<ConfigureResponse> onConfigure(ConfigureRequest request);

  /** The guard of the node's configuration. Use it on the Raft thread. */
  ConfigurationGuard configurations();

  /** Called on a network thread with a committed configuration; completes when it is stored. */
  CompletableFuture<Void> onConfigurationReceived(Configuration committed);

  /** The term of the configuration that the node uses. */
  long configurationTerm();

  /** Called on a network thread with the term of another node. */
  void onTermObserved(long term);

  /** Whether the node may send entries and ask for votes. */
  boolean mayLead();

  /** Whether this node asks for pre-votes before it becomes a candidate. */
  boolean usesPreVote();

  /**
   * Whether a candidate with this last entry may lack entries that the node's log does not show.
   */
  boolean shouldRejectCandidate(long lastIndex, long lastTerm);

  /** Called on the Raft thread before entries are sent. */
  void beforeAppendRequest(AppendRequest request);

  /** Called on the Raft thread before any response to an append request is sent. */
  void beforeAppendResponse(AppendRequest request, AppendResponse response);

  /** Called before a client's command is answered, on the apply thread or another one. */
  void beforeCommandResponse();

  /**
   * Called on a network thread when a client's read arrives. The read is answered as soon as this
   * node may do so.
   */
  CompletableFuture<QueryResponse> onRead(Supplier<CompletableFuture<QueryResponse>> answer);

  /** Whether this leader is briefly refusing writes because it is transferring leadership. */
  boolean areWritesPaused();

  /** Called on a network thread when another node asks for a leadership transfer. */
  CompletableFuture<TransferResponse> onTransfer(TransferRequest request);

  /** Called after the node accepted an append, install or configure request from a leader. */
  void onLeaderMessage(NodeId leader, long term);

  /**
   * Called after an append request that left the node with all entries that the leader reported as
   * committed.
   */
  void onCaughtUp();

  /** Whether the node recently had all entries that the leader reported as committed. */
  boolean isCaughtUp();

  /** Called after a message that may have changed the node's configuration. */
  void onPossibleConfigurationChange();
}
