package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.HedgedRead;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.MessageEnvelope;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Sends operations to the leader, subject to the faults on the client's links. etcd cannot
 * recognise a repeated write, so a write is sent once: without an answer, it is not known. If the
 * leader's data is known to be wrong, a follower answers in its place: it forwards writes, and
 * reads its own data once the leader has confirmed the index. Each operation has a virtual thread.
 * Thread-safe.
 */
final class EtcdClient implements EngineClient {
  private static final int IN_FLIGHT = 32;
  private static final int MAX_OPERATIONS = 2_048;
  private static final long RETRY_MS = 20;
  private static final long READ_AGAIN_MS = 1_000;

  /** After a handover, the old leader still answers what it has accepted. */
  private static final long OLD_LEADER_MS = 100;

  private static final MessageClassifier.Classification REQUEST =
      new MessageClassifier.Classification(MessageKind.CLIENT, null);

  private final ClusterNetwork network;
  private final KeyAuditor auditor;
  private final Function<NodeId, Optional<EtcdApi>> apis;
  private final Supplier<List<NodeId>> members;
  private final Supplier<List<NodeId>> followers;
  private final Supplier<NodeSet> wrong;
  private final BooleanSupplier readsNeedQuorum;
  private final BooleanSupplier isOutOfSpace;
  private final Semaphore places = new Semaphore(MAX_OPERATIONS);
  private final AtomicInteger rotation = new AtomicInteger();
  private final Set<Attempt> open = new HashSet<>();
  private @Nullable NodeId leader;
  private long term;
  private int sentInTerm;
  private boolean closed;

  /**
   * One request. Its term is 0 if it does not need the leader.
   *
   * @param leader the node itself, unless that answers in place of its leader
   */
  private record Attempt(
      NodeId node, NodeId leader, long term, CompletableFuture<JsonNode> answer) {
    Attempt(NodeId node, NodeId leader, long term) {
      this(node, leader, term, new CompletableFuture<>());
    }
  }

  EtcdClient(
      ClusterNetwork network,
      KeyAuditor auditor,
      Function<NodeId, Optional<EtcdApi>> apis,
      Supplier<List<NodeId>> members,
      Supplier<List<NodeId>> followers,
      Supplier<NodeSet> wrong,
      BooleanSupplier readsNeedQuorum,
      BooleanSupplier isOutOfSpace) {
    this.network = network;
    this.auditor = auditor;
    this.apis = apis;
    this.members = members;
    this.followers = followers;
    this.wrong = wrong;
    this.readsNeedQuorum = readsNeedQuorum;
    this.isOutOfSpace = isOutOfSpace;
  }

  // The leader

  @Override
  public void onElected(NodeId node, long inTerm) {
    // Requests wait until it is ready.
  }

  @Override
  public synchronized void onReady(NodeId node, long inTerm) {
    if (inTerm > term) {
      abandonOpenAttempts(OLD_LEADER_MS);
      leader = node;
      term = inTerm;
      sentInTerm = 0;
      notifyAll();
    }
  }

  @Override
  public synchronized void onLeadershipLost(NodeId node, long inTerm) {
    if (inTerm == term) {
      leader = null;
    }
  }

  @Override
  public synchronized void abandonSessions() {
    abandonOpenAttempts(0);
    leader = null;
    term = 0;
  }

  private void abandonOpenAttempts(long afterMs) {
    open.forEach(attempt -> attempt.answer.orTimeout(afterMs, TimeUnit.MILLISECONDS));
    open.clear();
  }

  /** Waits for a leader, a free place and a member that may answer. Null when the time is over. */
  private @Nullable Attempt begin(long deadline) throws InterruptedException {
    while (!isClosed() && remainingMs(deadline) > 0) {
      // This asks the members, which report to this client while they hold their own locks.
      NodeSet barred = wrong.get();
      Attempt attempt = tryBegin(barred, substitute(barred), deadline);
      if (attempt != null) {
        return attempt;
      }
    }
    return null;
  }

  /** Returns null after it has waited for a change. */
  @SuppressWarnings("WaitNotInLoop") // the loop is in begin, outside the lock
  private synchronized @Nullable Attempt tryBegin(
      NodeSet barred, @Nullable NodeId substitute, long deadline) throws InterruptedException {
    NodeId leading = leader;
    NodeId node = leading != null && barred.contains(leading) ? substitute : leading;
    if (closed) {
      return null;
    }
    if (leading == null || node == null || sentInTerm >= IN_FLIGHT) {
      // Nothing announces the end of a verdict.
      wait(barred.isEmpty() ? Math.max(1, remainingMs(deadline)) : RETRY_MS);
      return null;
    }
    Attempt attempt = new Attempt(node, leading, term);
    open.add(attempt);
    sentInTerm++;
    return attempt;
  }

  /** The member that would answer in place of a wrong leader. Never call this with the lock. */
  private @Nullable NodeId substitute(NodeSet barred) {
    return barred.isEmpty()
        ? null
        : followers.get().stream().filter(node -> !barred.contains(node)).findFirst().orElse(null);
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private synchronized void end(Attempt attempt) {
    if (open.remove(attempt)) {
      sentInTerm--;
      notifyAll();
    }
  }

  private OperationResult notSent() {
    NodeSet barred = wrong.get();
    return notSent(substitute(barred) == null ? barred : NodeSet.NONE);
  }

  private synchronized OperationResult notSent(NodeSet irreplaceable) {
    if (closed) {
      return new OperationResult.Fail(OperationResult.Reason.CLOSED);
    }
    if (leader != null && irreplaceable.contains(leader)) {
      return new OperationResult.Fail(OperationResult.Reason.NO_SOUND_REPLICA);
    }
    return new OperationResult.Fail(
        leader != null && sentInTerm == IN_FLIGHT
            ? OperationResult.Reason.EXPIRED
            : OperationResult.Reason.NO_LEADER);
  }

  // Operations

  @Override
  public CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs) {
    long deadline = deadline(timeoutMs);
    List<NodeId> any =
        operation.isWrite() || readsNeedQuorum.getAsBoolean() ? List.of() : members.get();
    if (any.isEmpty()) {
      return run(() -> sendToLeader(operation, deadline));
    }
    List<NodeId> inTurn = new ArrayList<>(any);
    Collections.rotate(inTurn, -rotation.getAndIncrement());
    return HedgedRead.from(
            Environment.system(),
            inTurn,
            node -> wrong.get().contains(node),
            timeoutMs,
            (node, leftMs) -> localRead(node, operation, leftMs))
        .thenApply(result ->
            result instanceof OperationResult.Stale stale
                ? new OperationResult.Ok(stale.entry(), stale.node(), 0)
                : result);
  }

  @Override
  public CompletableFuture<OperationResult> localRead(NodeId node, Operation read, long timeoutMs) {
    return run(() -> {
      KeyValueCall call = KeyValueCall.of(read, true);
      try {
        return new OperationResult.Stale(
            call.entry().apply(send(new Attempt(node, node, 0), call, deadline(timeoutMs), true)),
            node,
            0);
      } catch (IOException e) {
        return e instanceof Http.NotSentException
            ? new OperationResult.Fail(OperationResult.Reason.UNREACHABLE)
            : toResult(e, false);
      }
    });
  }

  private CompletableFuture<OperationResult> run(ClusterChanges.Call<OperationResult> operation) {
    if (!places.tryAcquire()) {
      return CompletableFuture.completedFuture(
          new OperationResult.Fail(OperationResult.Reason.OVERLOADED));
    }
    return ClusterChanges.async(operation)
        .handle((result, error) -> {
          places.release();
          return error == null ? result : new OperationResult.NotKnown(Phrase.of(error));
        });
  }

  private OperationResult sendToLeader(Operation operation, long deadline)
      throws InterruptedException {
    KeyValueCall call = KeyValueCall.of(operation, false);
    OperationResult unanswered = null;
    for (Attempt attempt = begin(deadline); attempt != null; attempt = begin(deadline)) {
      boolean wasOutOfSpace = isOutOfSpace.getAsBoolean();
      try {
        JsonNode answer = send(attempt, call, deadline, !operation.isWrite());
        if (wrong.get().contains(attempt.node)) {
          throw new IOException("the member was outvoted meanwhile");
        }
        return new OperationResult.Ok(
            call.entry().apply(answer),
            operation.isWrite() ? attempt.leader : attempt.node,
            attempt.term);
      } catch (IOException e) {
        if (!(e instanceof Http.NotSentException)) {
          unanswered = toResult(e, wasOutOfSpace);
          if (operation.isWrite() || unanswered.isRefusedByStore()) {
            return unanswered;
          }
        }
        Polling.pause(RETRY_MS);
      } finally {
        end(attempt);
      }
    }
    return unanswered == null ? notSent() : unanswered;
  }

  /** The write that exceeds the quota is applied, although it gets the same error as later ones. */
  static OperationResult toResult(IOException failure, boolean wasOutOfSpace) {
    if (!(failure instanceof EtcdApi.ErrorAnswer answer)) {
      return new OperationResult.NotKnown(Explanation.NO_ANSWER.of());
    }
    if (answer.isIndefinite() || (answer.error() == EtcdError.NO_SPACE && !wasOutOfSpace)) {
      return new OperationResult.NotKnown(answer.phrase());
    }
    OperationResult.Reason reason =
        switch (answer.error()) {
          case BUSY -> OperationResult.Reason.OVERLOADED;
          case NO_LEADER, WRONG_MEMBER -> OperationResult.Reason.NO_LEADER;
          default -> OperationResult.Reason.REFUSED_BY_STORE;
        };
    return new OperationResult.Fail(reason, null, answer.phrase());
  }

  // Links

  /** A read is repeated in case it was lost, and the first answer counts. */
  private JsonNode send(Attempt attempt, KeyValueCall call, long deadline, boolean isRead)
      throws IOException, InterruptedException {
    NodeId node = attempt.node;
    EtcdApi api = apis.apply(node).orElse(null);
    if (api == null || network.refuses(NodeId.CLIENT, node)) {
      network.counters().countSent(NodeId.CLIENT, node, MessageKind.CLIENT);
      network.counters().countRefused(NodeId.CLIENT, node);
      throw new Http.NotSentException(null);
    }
    AtomicBoolean isSent = new AtomicBoolean();
    attempt.answer.orTimeout(remainingMs(deadline), TimeUnit.MILLISECONDS);
    CountDownLatch ended = new CountDownLatch(1);
    attempt.answer.whenComplete((_, _) -> ended.countDown());
    do {
      relay(api, attempt, call, deadline, isSent);
    } while (isRead && !ended.await(READ_AGAIN_MS, TimeUnit.MILLISECONDS));
    try {
      return attempt.answer.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      if (isSent.get()) {
        network.counters().countUnanswered(NodeId.CLIENT, node);
      }
      throw new IOException("no answer", e);
    }
  }

  /** Sends a request once, even if the link duplicates it. */
  private void relay(
      EtcdApi api, Attempt attempt, KeyValueCall call, long deadline, AtomicBoolean isSent) {
    long timeoutMs = Math.max(1, remainingMs(deadline));
    AtomicBoolean hasArrived = new AtomicBoolean();
    network.relay(
        new MessageEnvelope(
            NodeId.CLIENT, attempt.node, REQUEST, false, call.request().toString().length()),
        () -> {
          if (!attempt.answer.isDone() && !hasArrived.getAndSet(true)) {
            isSent.set(true);
            Thread.ofVirtual()
                .name("etcd-request")
                .start(() -> exchange(api, attempt, call, timeoutMs));
          }
        });
  }

  private void exchange(EtcdApi api, Attempt attempt, KeyValueCall call, long timeoutMs) {
    Runnable complete;
    try {
      JsonNode answer = auditor.send(api, call, timeoutMs);
      complete = () -> attempt.answer.complete(answer);
    } catch (IOException e) {
      complete = () -> attempt.answer.completeExceptionally(e);
    }
    network.relay(new MessageEnvelope(attempt.node, NodeId.CLIENT, REQUEST, true, 0), complete);
  }

  private static long deadline(long timeoutMs) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
  }

  private static long remainingMs(long deadline) {
    return TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
  }

  @Override
  public synchronized void close() {
    closed = true;
    abandonOpenAttempts(0);
    notifyAll();
  }
}
