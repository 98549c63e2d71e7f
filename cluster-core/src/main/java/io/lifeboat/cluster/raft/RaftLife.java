package io.lifeboat.cluster.raft;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.AcknowledgedState;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The operations specific to a Raft node. {@link AtomixNode} describes the methods. */
public interface RaftLife extends NodeLife {
  CompletableFuture<Void> joinAsLearner(Collection<NodeId> contacts, @Nullable CommandId cause);

  CompletableFuture<Void> removeMember(NodeId member);

  CompletableFuture<Boolean> hasMember(NodeId node);

  CompletableFuture<List<LogEntry>> readLog(long from, int count);

  CompletableFuture<Compaction.Need> compactionNeed();

  CompletableFuture<Compaction> compact(Compaction.Extent extent);

  CompletableFuture<AcknowledgedState.Said> says();
}
