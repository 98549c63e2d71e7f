package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.command.CommandId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows each fact to observers before it is queued, on the thread that offers it. */
public final class ObservedFactSink implements FactSink {

  private final FactSink delegate;
  private final List<Consumer<Fact>> observers = new CopyOnWriteArrayList<>();

  public ObservedFactSink(FactSink delegate) {
    this.delegate = delegate;
  }

  /** Adds an observer, which must neither block nor throw. */
  public void observe(Consumer<Fact> observer) {
    observers.add(observer);
  }

  @Override
  public void offer(String observer, @Nullable CommandId cause, Fact fact) {
    observers.forEach(each -> each.accept(fact));
    delegate.offer(observer, cause, fact);
  }

  @Override
  public void offerAt(long atMicros, String observer, @Nullable CommandId cause, Fact fact) {
    observers.forEach(each -> each.accept(fact));
    delegate.offerAt(atMicros, observer, cause, fact);
  }

  @Override
  public long nowMicros() {
    return delegate.nowMicros();
  }

  @Override
  public long pausedMicros() {
    return delegate.pausedMicros();
  }

  @Override
  public long wokeMicros() {
    return delegate.wokeMicros();
  }
}
