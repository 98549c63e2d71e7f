package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports each second of a drill in which the machine was overloaded, for clusters whose clock
 * cannot wait for it. Thread-safe.
 */
final class BusyMachineMonitor implements FactListener, AutoCloseable {
  private static final long PERIOD_MS = 1_000;

  private final Environment environment;
  private final FactSink facts;
  private @Nullable SchedulingDelayMeter meter;
  private long periodStartMicros;
  private long earlierLateMs;

  BusyMachineMonitor(Environment environment, FactSink facts) {
    this.environment = environment;
    this.facts = facts;
  }

  /** A running cluster has many facts in each second, so they serve as the timer. */
  @Override
  public synchronized void onFact(FactRecord record) {
    if (record.fact() instanceof Fact.CommandRequested request) {
      if (request.command() instanceof LogbookCommand.EndDrill) {
        close();
      } else if (request.command() instanceof LogbookCommand.BeginDrill && meter == null) {
        meter = SchedulingDelayMeter.start(environment);
        periodStartMicros = facts.nowMicros();
        earlierLateMs = 0;
      }
    }
    if (meter != null && record.atMicros() - periodStartMicros >= PERIOD_MS * 1_000) {
      long now = facts.nowMicros();
      long lateMs = meter.totalMs();
      judge(lateMs - earlierLateMs, (now - periodStartMicros) / 1_000)
          .ifPresent(busy -> facts.offer(FactRecord.CONDUCTOR, busy));
      periodStartMicros = now;
      earlierLateMs = lateMs;
    }
  }

  /** A machine that slept was not busy. */
  static Optional<Fact> judge(long lateMs, long periodMs) {
    return SchedulingDelayMeter.isOverloaded(lateMs, periodMs)
            && lateMs < Fact.MachinePaused.SLEEP_MS
        ? Optional.of(new Fact.MachineBusy(lateMs, periodMs))
        : Optional.empty();
  }

  @Override
  public synchronized void close() {
    if (meter != null) {
      meter.close();
      meter = null;
    }
  }
}
