package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The facts of one run. Thread-safe. */
final class FactLog implements FactListener {
  private final List<FactRecord> facts = new ArrayList<>();
  private final Map<CommandId, Outcome> outcomes = new HashMap<>();
  private long newestMicros;

  @Override
  public synchronized void onFact(FactRecord record) {
    facts.add(record);
    if (record.fact() instanceof Fact.CommandCompleted completed) {
      outcomes.put(completed.id(), completed.outcome());
    }
    newestMicros = Math.max(newestMicros, record.atMicros());
    notifyAll();
  }

  /** The facts so far, without this many at the start. */
  synchronized List<FactRecord> after(int count) {
    return List.copyOf(facts.subList(count, facts.size()));
  }

  /** Waits for the fact of an outcome, which follows those of the command's effects. */
  synchronized Outcome awaitOutcome(CommandId id, long limitMs) throws InterruptedException {
    await(() -> outcomes.containsKey(id), limitMs);
    return outcomes.getOrDefault(id, new Outcome.Info(Explanation.NO_ANSWER.of()));
  }

  /** Waits for a fact that is this much newer than all so far. */
  synchronized void awaitNewerFact(long byMs, long limitMs) throws InterruptedException {
    long dueMicros = newestMicros + TimeUnit.MILLISECONDS.toMicros(byMs);
    await(() -> newestMicros >= dueMicros, limitMs);
  }

  private synchronized void await(BooleanSupplier condition, long limitMs)
      throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
    while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }
}
