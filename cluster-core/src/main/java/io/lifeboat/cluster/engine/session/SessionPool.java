package io.lifeboat.cluster.engine.session;

import io.atomix.cluster.messaging.MessagingException;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.RaftClientProtocol;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.LocalReads;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.EndpointServices;
import io.lifeboat.cluster.network.FaultyMessaging;
import io.lifeboat.cluster.network.RefusedException;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client's sessions with the cluster (Raft dissertation §6.3, linearizable semantics). The
 * engine's own client takes 5 to 15 seconds to find a new leader and stalls with several commands
 * in flight, so this class implements the session protocol itself, in the simplest safe way. There
 * are many sessions, each with at most one operation in flight. A command keeps its sequence number
 * across retries, so it is applied once. Requests go to the node that last reported itself as
 * leader, and are resent at once when another node does.
 *
 * <p>All state is confined to one thread, {@code client}.
 */
public final class SessionPool implements EngineClient {
  private static final int SLOTS = 32;
  private static final int WAITING_LIMIT = 2_048;
  private static final long OLD_MS = 1_000;
  private static final long KEEP_ALIVE_MS = 5_000;

  /** Replicas keep every answer, with its value, until a keep-alive says that it has arrived. */
  private static final long UNCONFIRMED_BYTES = 2 << 20;

  private static final long[] NUDGES_AFTER_READY_MS = {0, 10, 30, 80};

  final RaftClientProtocol protocol;
  private final ClusterNetwork network;
  private final EndpointServices endpoint;
  private final Supplier<NodeSet> barred;
  final Environment environment;
  final SerialExecutor thread;
  final long attemptTimeoutMs;

  private final List<ClientSession> slots = new ArrayList<>();
  private final Deque<ClientSession> free = new ArrayDeque<>();
  private final Backlog<Request> waiting;
  @Nullable NodeId leader;
  long leaderTerm;

  /** When the current leader became ready, and when it first acknowledged a write. */
  @Nullable Long readyNanos;

  @Nullable Long acknowledgedNanos;
  volatile @Nullable Operation unrepeated;

  private long awakeMs;
  private long unconfirmedBytes;
  private boolean closed;

  /**
   * Sessions with an engine that has no sessions like those of Atomix.
   *
   * @param port creates the connection to its nodes
   */
  public static SessionPool forCommandPort(
      ClusterNetwork network,
      TcpEndpoints tcp,
      Function<FaultyMessaging, CommandPort> port,
      long attemptTimeoutMs,
      Supplier<NodeSet> barred) {
    return new SessionPool(
        network,
        EndpointServices.of(NodeId.CLIENT, network, tcp),
        endpoint ->
            new CommandPortAdapter(
                port.apply(endpoint.messaging()),
                new AtomicLong(network.environment().millis() << 16)),
        attemptTimeoutMs,
        barred);
  }

  /**
   * Creates sessions that use this protocol.
   *
   * @param attemptTimeoutMs the time after which an unanswered attempt is repeated; later attempts
   *     wait longer, so that repetitions do not overload a slow leader. A write is repeated to the
   *     same leader after twice this time, because each repetition may add a log entry
   * @param barred the nodes that must not answer clients
   */
  public SessionPool(
      ClusterNetwork network,
      EndpointServices endpoint,
      Function<EndpointServices, RaftClientProtocol> protocol,
      long attemptTimeoutMs,
      Supplier<NodeSet> barred) {
    this.barred = barred;
    this.network = network;
    this.attemptTimeoutMs = attemptTimeoutMs;
    this.endpoint = endpoint;
    this.protocol = protocol.apply(endpoint);
    this.environment = network.environment();
    this.thread = environment.newExecutor("client");
    this.waiting =
        new Backlog<>(WAITING_LIMIT, TimeUnit.MILLISECONDS.toNanos(OLD_MS), environment::nanoTime);
    this.awakeMs = environment.millis();
    for (int i = 0; i < SLOTS; i++) {
      ClientSession slot = new ClientSession(this);
      slots.add(slot);
      free.addLast(slot);
    }
    thread.scheduleWithFixedDelay(
        this::keepAlive, KEEP_ALIVE_MS, KEEP_ALIVE_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void onElected(NodeId node, long term) {
    run(() -> {
      if (term > leaderTerm) {
        leader = node;
        leaderTerm = term;
        readyNanos = null;
        acknowledgedNanos = null;
        slots.forEach(ClientSession::onLeaderChanged);
      }
    });
  }

  @Override
  public void onReady(NodeId node, long term) {
    run(() -> {
      if (term == leaderTerm) {
        readyNanos = environment.nanoTime();
        for (long after : NUDGES_AFTER_READY_MS) {
          thread.schedule(() -> resendStuckRequests(term), after, TimeUnit.MILLISECONDS);
        }
      }
    });
  }

  @Override
  public void onLeadershipLost(NodeId node, long term) {
    run(() -> {
      if (term == leaderTerm && node.equals(leader)) {
        leader = null;
      }
    });
  }

  @Override
  public void doNotRepeat(Operation write) {
    unrepeated = write;
  }

  @Override
  public void abandonSessions() {
    run(() -> {
      leader = null;
      slots.forEach(ClientSession::abandon);
    });
  }

  /**
   * Resends stuck requests. A command that arrives before the leader has applied the entries of
   * earlier terms waits there until it is resent.
   */
  private void resendStuckRequests(long term) {
    if (term == leaderTerm) {
      slots.forEach(ClientSession::resendIfStuck);
    }
  }

  /**
   * Records the leader's first acknowledgement. It has then applied all earlier entries, so it
   * answers new requests.
   */
  void onLeaderAcknowledged(long term) {
    if (acknowledgedNanos == null) {
      acknowledgedNanos = environment.nanoTime();
      resendStuckRequests(term);
    }
  }

  /** The future completes on the client's thread. */
  @Override
  public CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs) {
    CompletableFuture<OperationResult> result = new CompletableFuture<>();
    long deadline = environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    Request request = new Request(operation, result, deadline);
    if (!run(() -> accept(request))) {
      result.complete(new OperationResult.Fail(OperationResult.Reason.CLOSED));
    }
    return result;
  }

  @Override
  public CompletableFuture<OperationResult> localRead(NodeId node, Operation read, long timeoutMs) {
    countMessage(node);
    return endpoint
        .messaging()
        .sendAndReceive(
            network.address(node),
            read instanceof Operation.Scan ? LocalReads.SCAN : LocalReads.READ,
            KeyValueCodec.encodeKey(read.key()),
            Duration.ofMillis(timeoutMs))
        .handle((answer, error) -> {
          if (error == null) {
            return LocalReads.resultOf(answer, node);
          }
          return isRefusal(error)
              ? new OperationResult.Fail(OperationResult.Reason.UNREACHABLE)
              : new OperationResult.NotKnown(Explanation.NO_ANSWER.of());
        });
  }

  /**
   * The engine ends sessions by the wall clock. After a long sleep, each would fail its next write
   * before it is replaced.
   */
  private void replaceSessionsAfterSleep() {
    long nowMs = environment.millis();
    if (nowMs - awakeMs > ClientSession.SESSION_TIMEOUT_MS - 2 * KEEP_ALIVE_MS) {
      slots.forEach(ClientSession::abandon);
    }
    awakeMs = nowMs;
  }

  private void accept(Request request) {
    replaceSessionsAfterSleep();
    if (closed) {
      request.complete(new OperationResult.Fail(OperationResult.Reason.CLOSED));
    } else if (!(isUrgent(request.operation)
        ? waiting.offerUrgent(request)
        : waiting.offer(request))) {
      request.complete(new OperationResult.Fail(OperationResult.Reason.OVERLOADED));
    } else {
      request.expiry =
          thread.schedule(() -> expire(request), remainingNanos(request), TimeUnit.NANOSECONDS);
      dispatch();
    }
  }

  /**
   * Whether the operation goes before the others in the backlog. A switch must not wait behind the
   * load that it sheds.
   */
  private static boolean isUrgent(Operation operation) {
    return operation instanceof Operation.Mark
        || operation instanceof Operation.Restore
        || (operation.isWrite() && operation.key().startsWith(KeyValueEntry.SETTINGS_PREFIX));
  }

  /**
   * The nodes that must not answer this request. Lifeboat's own operations pass, because they find
   * and repair the damage.
   */
  NodeSet barredFor(Request request) {
    return isUrgent(request.operation) ? NodeSet.NONE : barred.get();
  }

  /** Ends a request at its deadline and releases its session. */
  private void expire(Request request) {
    if (request.ended) {
      return;
    }
    ClientSession carrier = request.carrier;
    if (carrier == null) {
      waiting.remove(request);
      expireUnsent(request);
    } else {
      request.complete(carrier.resultWithoutAnswer(request));
      carrier.giveUp();
    }
  }

  /**
   * Fails an operation that was never sent: either all sessions were busy, or there is no leader.
   */
  private void expireUnsent(Request request) {
    request.complete(unsent(request, OperationResult.Reason.EXPIRED));
  }

  /** The failure of a request that was never sent, with this reason if a leader could answer. */
  OperationResult unsent(Request request, OperationResult.Reason reason) {
    if (leader == null) {
      return new OperationResult.Fail(OperationResult.Reason.NO_LEADER);
    }
    return new OperationResult.Fail(
        barredFor(request).contains(leader) ? OperationResult.Reason.NO_SOUND_REPLICA : reason);
  }

  private void dispatch() {
    while (!waiting.isEmpty() && !free.isEmpty()) {
      Request request = waiting.poll();
      if (request == null || request.ended) {
        continue;
      }
      if (remainingNanos(request) > 0) {
        free.removeFirst().start(request);
      } else {
        expireUnsent(request);
      }
    }
  }

  /** Returns a session to the pool and dispatches waiting requests. */
  void release(ClientSession slot) {
    free.addLast(slot);
    dispatch();
  }

  void onWriteAnswered(int bytes) {
    unconfirmedBytes += bytes;
    if (unconfirmedBytes > UNCONFIRMED_BYTES) {
      keepAlive();
    }
  }

  private void keepAlive() {
    unconfirmedBytes = 0;
    replaceSessionsAfterSleep();
    NodeId to = leader;
    List<ClientSession> open = slots.stream().filter(slot -> slot.session != 0).toList();
    if (to == null || open.isEmpty()) {
      return;
    }
    long[] sessions = open.stream().mapToLong(slot -> slot.session).toArray();
    long[] answered = open.stream().mapToLong(slot -> slot.answeredSequence).toArray();
    KeepAliveRequest request =
        KeepAliveRequest.builder()
            .withSessionIds(sessions)
            .withCommandSequences(answered)
            .withEventIndexes(new long[sessions.length])
            .build();
    countMessage(to);
    protocol.keepAlive(ClusterNetwork.memberId(to), request);
  }

  /** Runs a task on the client's thread; false when that thread has ended. */
  boolean run(Runnable task) {
    try {
      thread.execute(task);
      return true;
    } catch (RejectedExecutionException ended) {
      return false;
    }
  }

  /** When a request to open a session counts as lost. Its answer is still accepted afterwards. */
  long openAgainAfterMs() {
    return Math.min(network.requestTimeoutMs(), ClusterNetwork.CLIENT_TIMEOUT_MS);
  }

  long remainingNanos(Request request) {
    return request.deadlineNanos - environment.nanoTime();
  }

  void countMessage(NodeId to) {
    network.counters().countSent(NodeId.CLIENT, to, MessageKind.CLIENT);
  }

  @Override
  public void close() {
    run(() -> {
      closed = true;
      waiting
          .drain()
          .forEach(
              request -> request.complete(new OperationResult.Fail(OperationResult.Reason.CLOSED)));
      slots.forEach(ClientSession::close);
    });
    thread.shutdown();
    endpoint.messaging().shutDown();
  }

  /** One operation in progress. */
  static final class Request {
    final Operation operation;
    final CompletableFuture<OperationResult> result;
    final long deadlineNanos;
    int attemptsThatMayHaveArrived;
    @Nullable ClientSession carrier;
    @Nullable Future<?> expiry;
    boolean ended;

    Request(Operation operation, CompletableFuture<OperationResult> result, long deadlineNanos) {
      this.operation = operation;
      this.result = result;
      this.deadlineNanos = deadlineNanos;
    }

    void complete(OperationResult outcome) {
      if (!ended) {
        ended = true;
        if (expiry != null) {
          expiry.cancel(false);
        }
        result.complete(outcome);
      }
    }

    boolean mayHaveArrived() {
      return attemptsThatMayHaveArrived > 0;
    }
  }

  static boolean isRefusal(@Nullable Throwable error) {
    Throwable cause = error == null ? null : Futures.unwrap(error);
    return cause instanceof RefusedException || cause instanceof MessagingException.NoRemoteHandler;
  }
}
