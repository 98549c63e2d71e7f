package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps a damaged record from being sent or applied (decision 26). The engine would use a
 * misdirected record as if it were right, and would stall at one that it cannot read. Such a node
 * steps down, and stands for no election until it is started again.
 */
final class RecordGuard implements IndexedLog.Verifier {
  private final NodeId self;
  private final GuardedContext context;
  private final RaftThread thread;
  private final FactSink facts;
  private final LeaderListener leaders;
  private final BooleanSupplier on;
  private volatile boolean damaged;

  /** The damaged record that the current append request has met, or 0. */
  private long metByAppend;

  RecordGuard(
      NodeId self,
      GuardedContext context,
      RaftThread thread,
      FactSink facts,
      LeaderListener leaders,
      BooleanSupplier on) {
    this.self = self;
    this.context = context;
    this.thread = thread;
    this.facts = facts;
    this.leaders = leaders;
    this.on = on;
  }

  @Override
  public boolean isEnabled() {
    return on.getAsBoolean();
  }

  /** A follower sends nothing, so its damage can wait for a scan. */
  @Override
  public void onDamagedRecord(long index) {
    metByAppend = index;
    if (isEnabled() && context.getRole() == RaftServer.Role.LEADER) {
      withhold(index);
    }
  }

  @Override
  public void onApplyBlocked(long index) {
    withhold(index);
  }

  /** A follower that cannot read the entry before the leader's would refuse it for good. */
  CompletableFuture<AppendResponse> guardAppend(
      Supplier<CompletableFuture<AppendResponse>> append) {
    metByAppend = 0;
    CompletableFuture<AppendResponse> answer = append.get();
    long met = metByAppend;
    return met == 0 || !isEnabled()
        ? answer
        : answer.thenApply(response -> {
          if (!response.succeeded() && response.lastLogIndex() >= met) {
            withhold(met);
          }
          return response;
        });
  }

  /** Called on the Raft thread, while the engine reads the record. */
  private void withhold(long index) {
    if (damaged) {
      return;
    }
    damaged = true;
    facts.offer(self.value(), new Fact.RecordWithheld(self, index));
    leaders.onRecordWithheld(self);
    thread.run(() -> {
      if (context.getRole() == RaftServer.Role.LEADER) {
        new LeadershipController(self, context).stepDown();
      }
    });
  }

  /** Whether the node may send entries and ask for votes. Callable from any thread. */
  boolean mayLead() {
    return mayVote() && (!damaged || !isEnabled());
  }

  /** A node that has lost acknowledged entries must not vote. Callable from any thread. */
  boolean mayVote() {
    return !context.getLog().hasLostEntries() || !isEnabled();
  }
}
