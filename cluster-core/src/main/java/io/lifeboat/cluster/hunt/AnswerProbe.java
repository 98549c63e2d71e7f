package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * An outside client that reads while a replica is known to be wrong, and notes which nodes answer.
 * No fact says that of the load's requests. Thread-safe.
 */
final class AnswerProbe implements FactListener, AutoCloseable {
  private static final long PAUSE_MS = 20;
  private static final int MAX_ANSWERS = 100_000;
  private static final ClientRequest READ =
      new ClientRequest.Get("probe", RequestPriority.CRITICAL);

  private final ClientPort port;
  private final AnswerOracle verdicts = new AnswerOracle();
  private final List<AnswerOracle.Answer> answers = new ArrayList<>();
  private final Environment environment;
  private final SerialExecutor thread;

  /** Turns this process's time into that of the facts. The quickest delivery comes closest. */
  private long offsetMicros = Long.MIN_VALUE;

  private CompletableFuture<?> reading = CompletableFuture.completedFuture(null);

  AnswerProbe(Environment environment, ClientPort port) {
    this.environment = environment;
    this.thread = environment.newExecutor("hunt-probe");
    this.port = port;
    var _ = thread.scheduleWithFixedDelay(this::read, PAUSE_MS, PAUSE_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  public synchronized void onFact(FactRecord record) {
    offsetMicros = Math.max(offsetMicros, record.atMicros() - environment.nanoTime() / 1_000);
    verdicts.accept(record);
  }

  private synchronized void read() {
    if (verdicts.knowsWrongReplica() && reading.isDone() && answers.size() < MAX_ANSWERS) {
      long askedMicros = nowMicros();
      reading =
          port.send(READ).thenAccept(answer -> note(answer, askedMicros)).toCompletableFuture();
    }
  }

  private synchronized void note(ClientAnswer answer, long askedMicros) {
    if (answer instanceof ClientAnswer.Served served) {
      answers.add(new AnswerOracle.Answer(served.node(), askedMicros, nowMicros()));
    }
  }

  private long nowMicros() {
    return environment.nanoTime() / 1_000 + offsetMicros;
  }

  synchronized List<AnswerOracle.Answer> answers() {
    return List.copyOf(answers);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
