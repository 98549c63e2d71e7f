package io.lifeboat.cluster.hunt;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.Worker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Judges the workers' election and the ledger. It keeps its own record of who took the lease when,
 * and uses the order of the tokens only to judge the tokens themselves.
 */
final class WorkerOracle {
  /** These may take the lease's record back, or change it. */
  private static final ImmutableSet<String> REWINDS =
      ImmutableSet.of(
          "restore", "recover-quorum", "change-state", "apply-wrongly", "corrupt-store");

  private final Map<String, Worker> workers = new TreeMap<>();
  private final Map<String, Long> tookLeaseAt = new HashMap<>();
  private final Map<String, Symptom> found = new TreeMap<>();
  private long lastWriterTookLeaseAt;
  private long highestToken;
  private boolean isFencing;
  private boolean wasFrozen;
  private boolean wasRewound;

  private WorkerOracle() {}

  static List<Symptom> judge(List<FactRecord> facts) {
    WorkerOracle oracle = new WorkerOracle();
    facts.forEach(oracle::accept);
    return List.copyOf(oracle.found.values());
  }

  private void accept(FactRecord record) {
    switch (record.fact()) {
      case Fact.CommandRequested f ->
          wasRewound |= REWINDS.contains(CommandType.of(f.command()).word());
      case Fact.SwitchChanged f when f.name() == SwitchName.FENCING -> isFencing = f.on();
      case Fact.WorkerChanged f -> onChanged(f.worker(), record);
      case Fact.LedgerWritten f -> onWritten(f, record);
      case Fact.WorkersRemoved _ -> {
        workers.clear();
        highestToken = 0;
      }
      default -> {
        // Other facts do not concern the workers.
      }
    }
  }

  private void onChanged(Worker worker, FactRecord record) {
    Worker before = workers.put(worker.name(), worker);
    wasFrozen |= worker.status() == Worker.Status.FROZEN;
    if (worker.token() > 0 && (before == null || before.token() != worker.token())) {
      tookLeaseAt.put(worker.name(), record.sequence());
      reportIf(
          worker.token() <= highestToken && !wasRewound,
          "token",
          "A new holder got a used token",
          record);
      highestToken = Math.max(highestToken, worker.token());
    }
    boolean bothWork = workers.values().stream().filter(Worker::works).count() > 1;
    reportIf(
        bothWork && !wasFrozen && !wasRewound,
        "two-active",
        "Both workers were active without a pause",
        record);
  }

  private void onWritten(Fact.LedgerWritten write, FactRecord record) {
    long took = tookLeaseAt.getOrDefault(write.worker(), 0L);
    boolean isStale = took < lastWriterTookLeaseAt;
    reportIf(isStale != write.stale(), "verdict", "The ledger misjudged a write", record);
    reportIf(
        isStale && write.accepted() && isFencing && !wasRewound,
        "fencing",
        "The fenced ledger accepted a stale write",
        record);
    reportIf(
        !isStale && !write.accepted() && !wasRewound,
        "refusal",
        "The ledger refused the latest holder",
        record);
    if (write.accepted()) {
      lastWriterTookLeaseAt = Math.max(lastWriterTookLeaseAt, took);
    }
  }

  private void reportIf(boolean isBroken, String variant, String what, FactRecord record) {
    if (isBroken) {
      String evidence = "%s at %s ms.".formatted(what, record.atMicros() / 1_000);
      found.putIfAbsent(variant, Symptom.of(Symptom.Kind.LEASE_BROKEN, variant, evidence));
    }
  }
}
