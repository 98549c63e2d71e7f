package io.lifeboat.cluster.engine.session;

import io.atomix.cluster.MemberId;
import io.atomix.primitive.operation.OperationId;
import io.atomix.primitive.operation.PrimitiveOperation;
import io.atomix.primitive.service.ServiceConfig;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.ReadConsistency;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OperationResponse;
import io.atomix.protocols.raft.protocol.QueryRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.utils.serializer.Serializer;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueOperations;
import io.lifeboat.cluster.storage.keyvalue.KeyValueType;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session with at most one operation. It is opened when it is first needed. Runs on the
 * client's thread.
 */
final class ClientSession {
  private static final Logger LOG = LoggerFactory.getLogger(ClientSession.class);
  private static final String SERVICE = "store";
  static final long SESSION_TIMEOUT_MS = 60_000;
  private static final long BACKOFF_MS = 50;
  private static final int UNKNOWN_SESSION_LIMIT = 6;
  private static final int[] PATIENCE = {1, 1, 2, 4};

  /**
   * A leader answers such a read at once, and other nodes forward it. The {@code ReadGate} has
   * already confirmed the leadership. With {@code LINEARIZABLE} the engine would ask all members
   * again for each read.
   */
  private static final ReadConsistency CONFIRMED_BEFORE = ReadConsistency.LINEARIZABLE_LEASE;

  private static final KeyValueType TYPE = new KeyValueType(new ReplicaProbe());
  private static final byte[] SERVICE_CONFIG =
      Serializer.using(TYPE.namespace()).encode(new ServiceConfig());

  private final SessionPool pool;
  long session;
  long sequence;
  long answeredSequence;
  long answeredIndex;
  private long answeredTerm;
  private SessionPool.@Nullable Request request;
  private @Nullable PendingOpen opening;
  private @Nullable Future<?> resend;
  private long attempt;
  private long sentNanos;
  private int unanswered;
  private int unknownSession;
  private int unansweredOpenings;

  ClientSession(SessionPool pool) {
    this.pool = pool;
  }

  void start(SessionPool.Request next) {
    request = next;
    next.carrier = this;
    if (next.operation.isWrite()) {
      sequence++;
    }
    unknownSession = 0;
    unanswered = 0;
    send();
  }

  @SuppressWarnings("ReferenceEquality") // an equal write may come later
  void onLeaderChanged() {
    if (request != null && request.operation == pool.unrepeated && request.mayHaveArrived()) {
      request.complete(new OperationResult.NotKnown(Explanation.WRITE_NOT_REPEATED.of()));
      giveUp();
    } else if (request != null) {
      unanswered = 0;
      send();
    }
  }

  /**
   * Resends a request that may be stuck at the leader because it arrived before the leader was
   * ready.
   */
  void resendIfStuck() {
    SessionPool.Request current = request;
    Long ready = pool.readyNanos;
    if (current == null || session == 0 || pool.leader == null || ready == null) {
      return;
    }
    boolean isDue = current.operation.isWrite() ? isPossiblyStuck() : sentNanos - ready < 0;
    if (isDue) {
      unanswered = 0;
      send();
    }
  }

  /**
   * Whether the command may be stuck. A command waits if the leader has not yet applied the
   * session's previous command, which an earlier leader acknowledged. This is possible until the
   * leader acknowledges something.
   */
  private boolean isPossiblyStuck() {
    return sequence > 1
        && answeredTerm < pool.leaderTerm
        && (pool.acknowledgedNanos == null || sentNanos - pool.acknowledgedNanos < 0);
  }

  void abandon() {
    opening = null;
    SessionPool.Request current = request;
    if (current == null) {
      session = 0;
    } else {
      onSessionLost(current);
    }
  }

  void close() {
    SessionPool.Request current = request;
    if (current != null) {
      current.complete(resultWithoutAnswer(current));
    }
    request = null;
  }

  /** A leader that is too slow to open a session is not a missing leader. */
  OperationResult resultWithoutAnswer(SessionPool.Request request) {
    boolean awaitsLeader = pool.leader != null && session == 0 && unansweredOpenings > 0;
    return request.mayHaveArrived() || awaitsLeader
        ? new OperationResult.NotKnown(Explanation.NO_ANSWER.of())
        : pool.unsent(request, OperationResult.Reason.NO_LEADER);
  }

  private void send() {
    SessionPool.Request current = request;
    if (current == null) {
      return;
    }
    long mine = ++attempt;
    NodeId to = pool.leader;
    if (to == null) {
      return; // the next elected leader triggers leaderChanged, and the deadline ends the wait
    }
    if (pool.barredFor(current).contains(to)) {
      retrySoon(mine); // it hands over, or a comparison clears it
      return;
    }
    long term = pool.leaderTerm;
    sentNanos = pool.environment.nanoTime();
    cancelResend();
    resend =
        pool.thread.schedule(() -> resend(mine), resendTimeoutMs(current), TimeUnit.MILLISECONDS);
    unanswered++;
    if (session != 0) {
      if (current.operation.isWrite() || pool.readyNanos != null) {
        pool.countMessage(to);
        execute(current, to, term, mine);
      } // a read waits until the leader is ready, and nudge sends it
    } else if (!isOpeningAt(to, term)) {
      pool.countMessage(to);
      openSession(new PendingOpen(mine, to, term));
    }
  }

  private long resendTimeoutMs(SessionPool.Request request) {
    int patience = PATIENCE[Math.min(unanswered, PATIENCE.length - 1)];
    boolean onlyRepeated = session != 0 && request.operation.isWrite() && !isPossiblyStuck();
    return pool.attemptTimeoutMs * (onlyRepeated ? Math.max(2, patience) : patience);
  }

  private boolean isOpeningAt(NodeId to, long term) {
    PendingOpen last = opening;
    return last != null && last.to.equals(to) && last.term == term;
  }

  private void openSession(PendingOpen asked) {
    opening = asked;
    unansweredOpenings++;
    Future<?> repeat =
        pool.thread.schedule(
            () -> openAgain(asked), pool.openAgainAfterMs(), TimeUnit.MILLISECONDS);
    OpenSessionRequest open =
        OpenSessionRequest.builder()
            .withMemberId(ClusterNetwork.memberId(NodeId.CLIENT))
            .withServiceName(SERVICE)
            .withServiceType(TYPE)
            .withServiceConfig(SERVICE_CONFIG)
            .withReadConsistency(CONFIRMED_BEFORE)
            .withMinTimeout(SESSION_TIMEOUT_MS)
            .withMaxTimeout(SESSION_TIMEOUT_MS)
            .build();
    pool.protocol
        .openSession(ClusterNetwork.memberId(asked.to), open)
        .whenComplete((response, error) ->
            pool.run(() -> {
              repeat.cancel(false);
              unansweredOpenings--;
              if (error == null && response.status() == RaftResponse.Status.OK) {
                if (asked.equals(opening)) {
                  opening = null;
                }
                onSessionOpened(response.session());
              } else {
                openAgain(asked);
              }
            }));
  }

  private void openAgain(PendingOpen failed) {
    if (failed.equals(opening)) {
      opening = null;
      if (session == 0) {
        retrySoon(attempt);
      }
    }
  }

  /**
   * A late answer is accepted, because the session is new and unused and serves the next operation.
   * If late answers were refused, a slow leader would be asked for new sessions forever.
   */
  private void onSessionOpened(long opened) {
    if (session != 0) {
      closeUnused(opened);
      return;
    }
    SessionPool.Request current = request;
    session = opened;
    sequence = current != null && current.operation.isWrite() ? 1 : 0;
    answeredSequence = 0;
    answeredIndex = 0;
    answeredTerm = 0;
    unanswered = 0;
    send();
  }

  /**
   * Closes a surplus session. If two leaders were asked for one, the cluster need not keep the
   * second for a minute.
   */
  private void closeUnused(long unused) {
    NodeId to = pool.leader;
    if (to == null || unused == session) {
      return; // the session expires on its own
    }
    pool.countMessage(to);
    pool.protocol
        .closeSession(
            ClusterNetwork.memberId(to), CloseSessionRequest.builder().withSession(unused).build())
        .whenComplete((response, error) -> {
          if (error != null) {
            LOG.debug("The unused session {} may end by its time-out only", unused, error);
          }
        });
  }

  private void execute(SessionPool.Request current, NodeId to, long term, long mine) {
    MemberId member = ClusterNetwork.memberId(to);
    PrimitiveOperation operation = encode(current.operation);
    current.attemptsThatMayHaveArrived++;
    CompletableFuture<? extends OperationResponse> answer;
    if (current.operation.isWrite()) {
      answer =
          pool.protocol.command(
              member,
              CommandRequest.builder()
                  .withSession(session)
                  .withSequence(sequence)
                  .withOperation(operation)
                  .build());
    } else {
      answer =
          pool.protocol.query(
              member,
              QueryRequest.builder()
                  .withSession(session)
                  .withSequence(answeredSequence)
                  .withIndex(answeredIndex)
                  .withOperation(operation)
                  .build());
    }
    long inSession = session;
    answer.whenComplete((response, error) ->
        pool.run(() -> {
          if (request == current && session == inSession) {
            onResponse(current, response, error, to, term, mine);
          }
        }));
  }

  private void onResponse(
      SessionPool.Request request,
      @Nullable OperationResponse response,
      @Nullable Throwable error,
      NodeId to,
      long term,
      long mine) {
    if (response == null) {
      if (SessionPool.isRefusal(error)) {
        request.attemptsThatMayHaveArrived--;
        retrySoon(mine);
      }
      return; // an unanswered attempt is repeated by its own timer
    }
    if (response.status() == RaftResponse.Status.OK) {
      // A former leader forwards the request, and the answer of the new one comes back.
      boolean isItsOwn = to.equals(pool.leader) && term == pool.leaderTerm;
      NodeSet barred = pool.barredFor(request);
      if (isItsOwn ? barred.contains(to) : !barred.isEmpty()) {
        retrySoon(mine); // the next leader has its own result of the same command
        return;
      }
      boolean isWrite = request.operation.isWrite();
      if (isWrite) {
        answeredSequence = sequence;
        answeredTerm = term;
      }
      answeredIndex = Math.max(answeredIndex, response.index());
      request.complete(
          new OperationResult.Ok(
              KeyValueCodec.decodeResult(response.result()), to, isItsOwn ? term : 0));
      finish();
      if (isWrite) {
        pool.onWriteAnswered(response.result().length);
      }
      if (isWrite && isItsOwn) {
        pool.onLeaderAcknowledged(term);
      }
      return;
    }
    RaftError.Type problem = response.error() == null ? null : response.error().type();
    if (problem == RaftError.Type.UNKNOWN_SESSION
        || problem == RaftError.Type.UNKNOWN_CLIENT
        || problem == RaftError.Type.UNKNOWN_SERVICE
        || problem == RaftError.Type.CLOSED_SESSION) {
      // A new leader that has not yet applied the opening of the session reports the same as one
      // whose session has expired. So this answer counts only after several attempts.
      if (++unknownSession >= UNKNOWN_SESSION_LIMIT) {
        onSessionLost(request);
      } else {
        retrySoon(mine);
      }
    } else if (request.operation.isWrite()
        && (problem == RaftError.Type.PROTOCOL_ERROR
            || problem == RaftError.Type.APPLICATION_ERROR)) {
      // The command was applied earlier and the leader no longer has its result, or the engine
      // refused it.
      request.complete(
          new OperationResult.NotKnown(Phrase.verbatim("the leader answered " + problem)));
      giveUp();
    } else {
      retrySoon(mine);
    }
  }

  private void onSessionLost(SessionPool.Request request) {
    boolean mayHaveHappened = request.operation.isWrite() && request.mayHaveArrived();
    session = 0;
    unknownSession = 0;
    if (mayHaveHappened) {
      request.complete(new OperationResult.NotKnown(Explanation.SESSION_ENDED.of()));
      finish();
    } else {
      send();
    }
  }

  /**
   * Gives up the current request. If it may have arrived, the session is abandoned too: the request
   * may still be applied, and a cluster that lost entries would wait forever for those that the
   * session has seen.
   */
  void giveUp() {
    SessionPool.Request current = request;
    if (current != null) {
      if (current.mayHaveArrived()) {
        session = 0;
      } else if (current.operation.isWrite()) {
        sequence--; // never sent, so the next command takes its number and leaves no gap
      }
    }
    finish();
  }

  private void finish() {
    if (request != null) {
      request.carrier = null;
    }
    request = null;
    attempt++;
    cancelResend();
    pool.release(this);
  }

  /** An outdated timer does nothing, but it would wake the thread. */
  private void cancelResend() {
    if (resend != null) {
      resend.cancel(false);
      resend = null;
    }
  }

  private void resend(long mine) {
    if (mine == attempt && request != null) {
      send();
    }
  }

  private void retrySoon(long mine) {
    if (mine == attempt) {
      unanswered = 0;
      pool.thread.schedule(() -> resend(mine), BACKOFF_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** A pending request to open a session. Each one adds a log entry and a session. */
  private record PendingOpen(long number, NodeId to, long term) {}

  private static PrimitiveOperation encode(Operation operation) {
    return switch (operation) {
      case Operation.Put put ->
          toPrimitiveOperation(
              KeyValueOperations.PUT, KeyValueCodec.encodePut(put.key(), put.value()));
      case Operation.CompareAndSet cas ->
          toPrimitiveOperation(
              KeyValueOperations.COMPARE_AND_SET,
              KeyValueCodec.encodeCompareAndSet(cas.key(), cas.expected(), cas.value()));
      case Operation.Delete delete ->
          toPrimitiveOperation(KeyValueOperations.DELETE, KeyValueCodec.encodeKey(delete.key()));
      case Operation.Mark mark ->
          toPrimitiveOperation(KeyValueOperations.MARK, KeyValueCodec.encodeMark(mark.id()));
      case Operation.Restore restore ->
          toPrimitiveOperation(
              KeyValueOperations.RESTORE, KeyValueCodec.encodeRestoreStep(restore.step()));
      case Operation.Scan scan ->
          toPrimitiveOperation(KeyValueOperations.SCAN, KeyValueCodec.encodeKey(scan.key()));
      case Operation.Get get ->
          toPrimitiveOperation(KeyValueOperations.GET, KeyValueCodec.encodeKey(get.key()));
    };
  }

  private static PrimitiveOperation toPrimitiveOperation(OperationId id, byte[] value) {
    return PrimitiveOperation.operation(id, value);
  }
}
