package io.lifeboat.cluster.recovery;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.CommittedLog;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Passes on all facts, and keeps the {@link CommittedLog} that they show. Thread-safe. */
public final class CommitObserver implements FactSink {
  private final FactSink sink;
  private final AtomicReference<CommittedLog> log = new AtomicReference<>(CommittedLog.NONE);

  public CommitObserver(FactSink sink) {
    this.sink = sink;
  }

  CommittedLog log() {
    return Objects.requireNonNull(log.get());
  }

  @Override
  public void offer(String observer, @Nullable CommandId cause, Fact fact) {
    log.updateAndGet(before -> before.next(fact));
    sink.offer(observer, cause, fact);
  }

  @Override
  public void offerAt(long atMicros, String observer, @Nullable CommandId cause, Fact fact) {
    log.updateAndGet(before -> before.next(fact));
    sink.offerAt(atMicros, observer, cause, fact);
  }

  @Override
  public long nowMicros() {
    return sink.nowMicros();
  }
}
