package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.lifeboat.cluster.engine.DiskMonitor;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that a node votes at most once in a term (Raft §5.2). The engine alone does not: whenever
 * it finds or loses a leader, it forgets its vote in memory and on disk. It may then vote again in
 * the same term, so that one term can have two leaders.
 *
 * <p>The guard stores every vote of the engine in its own file before the response is sent,
 * including a candidate's vote for itself. It rejects a second vote in the same term. While it is
 * switched off it still stores votes but rejects none, so that it knows all of them when it is
 * switched on again.
 */
final class VoteGuard {
  private static final Logger LOG = LoggerFactory.getLogger(VoteGuard.class);

  /** Votes are written on a separate thread, never on the engine's. */
  private final SerialExecutor writer = Environment.current().newExecutor("vote-guard");

  private final NodeId self;
  private final VoteFile file;
  private final BooleanSupplier on;
  private final DiskMonitor disk;
  private final FactSink facts;
  private VotePromise promise;
  private boolean onDisk;
  private volatile boolean closed;

  private VoteGuard(
      NodeId self,
      VoteFile file,
      Optional<VotePromise> kept,
      BooleanSupplier on,
      DiskMonitor disk,
      FactSink facts) {
    this.self = self;
    this.file = file;
    this.promise = kept.orElse(VotePromise.NONE);
    this.onDisk = kept.isPresent();
    this.on = on;
    this.disk = disk;
    this.facts = facts;
  }

  /**
   * Reads the votes of earlier processes.
   *
   * @param on read for each vote: whether a second vote in a term is rejected
   * @throws VoteFileDamagedException when the last vote is no longer known, even if the guard is
   *     off
   */
  static VoteGuard open(
      NodeId self, Path directory, BooleanSupplier on, DiskMonitor disk, FactSink facts)
      throws IOException {
    VoteFile file = VoteFile.of(self, directory);
    return new VoteGuard(self, file, file.read(), on, disk, facts);
  }

  /**
   * Compares the engine's stored vote with the guard's, once, before the node joins. If the engine
   * is in a later term, it may have voted there and forgotten it, for example because the files are
   * older than the guard. Then no candidate gets a vote in that term.
   *
   * @return the lowest term that the engine must have, because the node has voted in it
   */
  synchronized long reconcileTerm(long engineTerm) {
    if (engineTerm > promise.term()) {
      promise = new VotePromise(engineTerm, null);
      onDisk = false;
    }
    return promise.term();
  }

  /** The engine's handler for vote requests, with every vote stored or rejected. */
  Function<VoteRequest, CompletableFuture<VoteResponse>> wrapHandler(
      Function<VoteRequest, CompletableFuture<VoteResponse>> engine) {
    return request ->
        engine
            .apply(request)
            .thenCompose(answer ->
                answer.voted()
                    ? CompletableFuture.supplyAsync(
                        () -> mayVote(request) ? answer : refusal(answer), this::write)
                    : CompletableFuture.completedFuture(answer));
  }

  /** Asks for a vote. A candidate's vote for itself is stored first. */
  CompletableFuture<VoteResponse> requestVote(
      VoteRequest request, Supplier<CompletableFuture<VoteResponse>> ask) {
    return CompletableFuture.supplyAsync(() -> mayVote(request), this::write)
        .thenCompose(kept ->
            kept
                ? ask.get()
                : CompletableFuture.failedFuture(
                    new IllegalStateException("its vote for itself was not kept")));
  }

  /** After the end, the task finds the guard closed. */
  private void write(Runnable task) {
    try {
      writer.execute(task);
    } catch (RejectedExecutionException e) {
      task.run();
    }
  }

  private static VoteResponse refusal(VoteResponse given) {
    return VoteResponse.builder()
        .withStatus(given.status())
        .withTerm(given.term())
        .withVoted(false)
        .build();
  }

  private boolean mayVote(VoteRequest request) {
    if (closed) {
      return false;
    }
    boolean guarding = on.getAsBoolean();
    NodeId candidate = new NodeId(request.candidate().id());
    long term = request.term();
    if (promise.permits(term, candidate)) {
      return persist(new VotePromise(term, candidate)) || (!guarding && !closed);
    }
    if (guarding) {
      reportRefusal(candidate, term);
    }
    return !guarding;
  }

  /**
   * Reports a refused vote. It becomes a fact only if it is known that the node has voted in this
   * term, and for which candidate.
   */
  private void reportRefusal(NodeId candidate, long term) {
    NodeId first = promise.candidateOf(term);
    if (first == null) {
      LOG.info("{} does not vote in term {}: it may have done so before", self, term);
    } else {
      facts.offer(self.value(), new Fact.VoteRefused(self, candidate, term, first));
    }
  }

  /**
   * Stores a promise, and returns whether it is on disk. A promise that could not be written still
   * binds this process.
   */
  private boolean persist(VotePromise next) {
    if (onDisk && next.equals(promise)) {
      return true;
    }
    promise = next;
    onDisk = false;
    try (var _ = disk.startWrite()) {
      onDisk = writeUnlessClosed(next);
    } catch (IOException e) {
      LOG.error("{} could not keep its vote for {} on disk: {}", self, next, e.toString());
    }
    return onDisk;
  }

  private synchronized boolean writeUnlessClosed(VotePromise next) throws IOException {
    if (!closed) {
      file.write(next);
    }
    return !closed;
  }

  /** Ends voting in this process. When this returns, a new process can use the file. */
  synchronized void close() {
    closed = true;
    writer.shutdown();
  }
}
