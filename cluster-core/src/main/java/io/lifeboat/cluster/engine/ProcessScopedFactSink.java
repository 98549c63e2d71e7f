package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Passes on facts until the process ends, and ignores later ones from its threads. */
public record ProcessScopedFactSink(BooleanSupplier alive, FactSink sink) implements FactSink {

  @Override
  public void offer(String observer, @Nullable CommandId cause, Fact fact) {
    if (alive.getAsBoolean()) {
      sink.offer(observer, cause, fact);
    }
  }

  @Override
  public long nowMicros() {
    return sink.nowMicros();
  }
}
