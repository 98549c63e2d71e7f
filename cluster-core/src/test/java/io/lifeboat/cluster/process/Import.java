package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Poller;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Fills a cluster as an outside client, and reads it back. Each value follows from its key. */
final class Import {
  private static final int CLIENTS = 8;

  private final Driven run;
  private final int valueBytes;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicInteger numbers = new AtomicInteger();

  Import(Driven run, int valueBytes) {
    this.run = run;
    this.valueBytes = valueBytes;
  }

  static long quotaBytes(Driven run) {
    return run.facts.await(Fact.QuotaUsed.class, _ -> true).quotaBytes();
  }

  /** One wide character doubles the memory of a string, which is the worst case. */
  private String valueOf(String key) {
    return key + "值" + "x".repeat(valueBytes - key.length() - 3);
  }

  ClientAnswer send(ClientRequest request) {
    return run.cluster.environment().join(run.cluster.send(request));
  }

  /** Repeats a request while the cluster is unavailable. */
  ClientAnswer insist(ClientRequest request) {
    return new Poller(run.cluster.environment(), Driven.PATIENCE)
        .untilPresent("an answer", () -> Optional.of(send(request)).filter(Import::isFinal));
  }

  private static boolean isFinal(ClientAnswer answer) {
    return answer instanceof ClientAnswer.Served served
        ? !served.isStale()
        : answer instanceof ClientAnswer.Refused refused
            && refused.cause() != ClientAnswer.Cause.UNAVAILABLE;
  }

  ClientAnswer put(String key) {
    return insist(new ClientRequest.Put(key, valueOf(key), RequestPriority.CRITICAL));
  }

  /** Writes until the store is full or has this many bytes. */
  void fill(long bytes) {
    runOnAllClients(() -> write(bytes));
    write(bytes);
  }

  private void runOnAllClients(Runnable work) {
    Environment environment = run.cluster.environment();
    Executor clients = environment.slowWork("import");
    environment.join(
        CompletableFuture.allOf(
            IntStream.range(0, CLIENTS)
                .mapToObj(_ -> CompletableFuture.runAsync(work, clients))
                .toArray(CompletableFuture<?>[]::new)));
  }

  private void write(long bytes) {
    while (storedBytes() < bytes) {
      String key = "item%07d".formatted(numbers.incrementAndGet());
      if (!(put(key) instanceof ClientAnswer.Served)) {
        return;
      }
      acknowledged.add(key);
    }
  }

  long storedBytes() {
    return (long) acknowledged.size() * (KeyLimits.ENTRY_OVERHEAD + 11 + valueBytes);
  }

  String anyKey() {
    return acknowledged.iterator().next();
  }

  void assertKeptBy(Driven reader) {
    Import client = new Import(reader, valueBytes);
    Queue<String> keys = new ConcurrentLinkedQueue<>(acknowledged);
    client.runOnAllClients(() -> {
      for (String key = keys.poll(); key != null; key = keys.poll()) {
        assertThat(client.readsBack(key)).as(key).isTrue();
      }
    });
  }

  private boolean readsBack(String key) {
    return insist(new ClientRequest.Get(key, RequestPriority.CRITICAL))
            instanceof ClientAnswer.Served served
        && valueOf(key).equals(served.value());
  }
}
