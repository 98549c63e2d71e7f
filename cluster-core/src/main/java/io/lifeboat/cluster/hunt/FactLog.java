package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.ChangeSignal;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The facts of one run. Thread-safe. */
final class FactLog implements FactListener {
  private final List<FactRecord> facts = new ArrayList<>();
  private final Map<CommandId, Outcome> outcomes = new ConcurrentHashMap<>();
  final Environment environment;
  private final ChangeSignal changes;
  private volatile long newestMicros;

  FactLog(Environment environment) {
    this.environment = environment;
    this.changes = new ChangeSignal(environment);
  }

  @Override
  public synchronized void onFact(FactRecord record) {
    facts.add(record);
    if (record.fact() instanceof Fact.CommandCompleted completed) {
      outcomes.put(completed.id(), completed.outcome());
    }
    newestMicros = Math.max(newestMicros, record.atMicros());
    changes.signal();
  }

  /** The facts so far, without this many at the start. */
  synchronized List<FactRecord> after(int count) {
    return List.copyOf(facts.subList(count, facts.size()));
  }

  /** Waits for the fact of an outcome, which follows those of the command's effects. */
  Outcome awaitOutcome(CommandId id, long limitMs) throws InterruptedException {
    changes.await(() -> outcomes.containsKey(id), Duration.ofMillis(limitMs));
    return outcomes.getOrDefault(id, new Outcome.Info(Explanation.NO_ANSWER.of()));
  }

  /** Waits for a fact that is this much newer than all so far. */
  void awaitNewerFact(long byMs, long limitMs) throws InterruptedException {
    long dueMicros = newestMicros + TimeUnit.MILLISECONDS.toMicros(byMs);
    changes.await(() -> newestMicros >= dueMicros, Duration.ofMillis(limitMs));
  }
}
