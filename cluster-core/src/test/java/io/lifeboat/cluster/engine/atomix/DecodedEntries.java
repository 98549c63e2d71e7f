package io.lifeboat.cluster.engine.atomix;

import com.esotericsoftware.minlog.Log;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Counts the log entries that the engine decodes, through the debug log of its serializer. */
final class DecodedEntries extends Log.Logger implements AutoCloseable {
  private final AtomicInteger count = new AtomicInteger();
  private final Predicate<String> threadName;

  DecodedEntries(Predicate<String> threadName) {
    this.threadName = threadName;
    Log.setLogger(this);
    Log.DEBUG();
  }

  @Override
  public void log(int level, String category, String message, @Nullable Throwable error) {
    if (message.startsWith("Read: CommandEntry")
        && threadName.test(Thread.currentThread().getName())) {
      count.incrementAndGet();
    }
  }

  int count() {
    return count.get();
  }

  @Override
  public void close() {
    Log.INFO();
    Log.setLogger(new Log.Logger());
  }
}
