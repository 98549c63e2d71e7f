package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The channel from a node's process to the console. Facts are timestamped on the console's clock.
 */
final class ConsoleChannel implements FactSink {
  private final LineQueue out = LineQueue.ofStandardOutput();
  private volatile long originNanos;
  private long sequence;
  private long lastMicros;

  void setOrigin(long nanos) {
    originNanos = nanos;
  }

  void send(FromNode message) {
    out.send(LineJson.write(message));
  }

  @Override
  public synchronized void offer(String observer, @Nullable CommandId cause, Fact fact) {
    // A corrected origin must not change the order of this node's facts.
    lastMicros = Math.max(lastMicros, nowMicros());
    send(new FromNode.Observed(new FactRecord(++sequence, lastMicros, observer, cause, fact)));
  }

  @Override
  public long nowMicros() {
    return (System.nanoTime() - originNanos) / 1_000;
  }

  /** Sends the queued lines and exits this process. */
  void exit(int code) {
    out.close().completeOnTimeout(null, 2, TimeUnit.SECONDS).join();
    Runtime.getRuntime().halt(code);
  }
}
