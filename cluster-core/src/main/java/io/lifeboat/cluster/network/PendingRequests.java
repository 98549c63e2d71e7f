package io.lifeboat.cluster.network;

import io.lifeboat.cluster.environment.Environment;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one node that have no answer yet. One thread ends those that reach their time
 * limit. It checks a few times a second in any case, so it need not be woken for each request.
 */
final class PendingRequests {
  /** The longest pause between two checks. */
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Environment environment;
  private final long originNanos;
  private final Map<Long, Call> calls = new ConcurrentHashMap<>();
  private final AtomicLong nextLook = new AtomicLong(LOOK_NANOS);

  /** A pending request. Its response is completed on the executor. */
  static final class Call {
    private final CompletableFuture<byte[]> answer;
    private final Executor executor;
    private final TcpConnection connection;
    private long deadline;
    private long timeoutMs;

    Call(CompletableFuture<byte[]> answer, Executor executor, TcpConnection connection) {
      this.answer = answer;
      this.executor = executor;
      this.connection = connection;
    }

    private void complete(Consumer<CompletableFuture<byte[]>> how) {
      try {
        executor.execute(() -> how.accept(answer));
      } catch (RejectedExecutionException e) {
        answer.completeExceptionally(e);
      }
    }
  }

  PendingRequests(Environment environment) {
    this.environment = environment;
    this.originNanos = environment.nanoTime();
  }

  private long elapsedNanos() {
    return environment.nanoTime() - originNanos;
  }

  /**
   * Adds a request before it is sent.
   *
   * @return whether the checking thread must be woken, because its next check would be too late
   */
  boolean add(long id, Call call, long timeoutMs) {
    long deadline = elapsedNanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    call.deadline = deadline;
    call.timeoutMs = timeoutMs;
    calls.put(id, call);
    return deadline < nextLook.getAndAccumulate(deadline, Math::min);
  }

  void remove(long id) {
    calls.remove(id);
  }

  void onResponse(long id, byte[] payload) {
    end(calls.remove(id), answer -> answer.complete(payload));
  }

  void fail(long id, Exception why) {
    end(calls.remove(id), answer -> answer.completeExceptionally(why));
  }

  private static void end(@Nullable Call call, Consumer<CompletableFuture<byte[]>> how) {
    if (call != null) {
      call.complete(how);
    }
  }

  /** Fails the requests whose connection was closed. */
  void onConnectionLost(TcpConnection connection, IOException why) {
    failAll(call -> call.connection == connection, why);
  }

  void onAllConnectionsLost() {
    failAll(call -> true, new ConnectException("connection lost"));
  }

  private void failAll(Predicate<Call> which, IOException why) {
    calls.forEach((id, call) -> {
      if (which.test(call)) {
        fail(id, why);
      }
    });
  }

  /** How long the checking thread may wait for other work, at least a millisecond. */
  long waitMs() {
    return Math.max(1, TimeUnit.NANOSECONDS.toMillis(nextLook.get() - elapsedNanos()) + 1);
  }

  /** Ends the requests that reached their time limit. */
  void expire() {
    long now = elapsedNanos();
    if (now < nextLook.get()) {
      return;
    }
    // The next check is scheduled before the search, so that a request added meanwhile is found by
    // one of the two.
    nextLook.set(now + LOOK_NANOS);
    calls.forEach((id, call) -> {
      if (call.deadline <= now) {
        fail(id, new TimeoutException("no answer in " + call.timeoutMs + " ms"));
      } else {
        nextLook.accumulateAndGet(call.deadline, Math::min);
      }
    });
  }
}
