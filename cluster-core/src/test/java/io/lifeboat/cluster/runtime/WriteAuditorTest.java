package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.workload.OperationRecorder;
import io.lifeboat.cluster.workload.OutsideWrites;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class WriteAuditorTest {
  private static final WorkloadSettings WRITES =
      WorkloadSettings.DEFAULT.withOperationsPerSecond(1_000).withWritePercent(100);

  private final SerialExecutor timer = Environment.system().newExecutor("timer");
  private final List<CompletableFuture<OperationResult>> underWay = new CopyOnWriteArrayList<>();
  private final OutsideWrites outside = new OutsideWrites();
  private final AtomicLong skippedMicros = new AtomicLong();
  private final WriteLedger writes = new WriteLedger();
  private final WorkloadGenerator workload =
      new WorkloadGenerator(
          new Gateway(
              (operation, timeoutMs) -> begun(), read -> begun(), new Nowhere(), timer, 5_000, 250),
          writes,
          new OperationRecorder(() -> System.nanoTime() / 1_000, "k", true),
          timer,
          () -> System.nanoTime() / 1_000 + skippedMicros.get(),
          WRITES,
          1,
          "k");

  private CompletableFuture<OperationResult> begun() {
    CompletableFuture<OperationResult> operation = new CompletableFuture<>();
    underWay.add(operation);
    return operation;
  }

  private static CompletableFuture<OperationResult> readNothing(
      Operation operation, long timeoutMs) {
    return CompletableFuture.completedFuture(new OperationResult.Ok(null, NodeId.of(1), 1));
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  private void someWritesAreOnTheirWay() {
    workload.apply(WRITES);
    await().until(() -> underWay.size() > 2);
    workload.apply(WRITES.withEnabled(false));
  }

  @Test
  void resultIsUnknownWhileWritesAreInFlight() {
    someWritesAreOnTheirWay();
    // The acknowledged one is not there, which would be called a loss.
    underWay.getFirst().complete(new OperationResult.Ok(new Versioned("v", 1, 1), NodeId.of(1), 1));
    WriteAuditor auditor =
        new WriteAuditor(WriteAuditorTest::readNothing, workload, outside, writes, timer, 100);

    CompletableFuture<WriteAudit> audit = auditor.audit();
    await().until(audit::isDone);
    assertThat(audit.exceptionNow()).hasMessageEndingWith("still in progress after 100 ms");
  }

  @Test
  void readsBackWritesOnceQuiescent() throws Exception {
    someWritesAreOnTheirWay();
    WriteAuditor auditor =
        new WriteAuditor(WriteAuditorTest::readNothing, workload, outside, writes, timer);
    CompletableFuture<WriteAudit> audit = auditor.audit();
    underWay.forEach(
        write -> write.complete(new OperationResult.Ok(new Versioned("v", 1, 1), NodeId.of(1), 1)));

    assertThat(audit.get(60, TimeUnit.SECONDS).lost()).isEqualTo(underWay.size());
  }

  @Test
  void retriesReadsAfterInterveningRestore() throws Exception {
    Versioned restored = new Versioned("v", 1, 1);
    writes.recordWrite("a", "w", new OperationResult.Ok(new Versioned("w", 2, 2), NodeId.of(1), 1));
    CompletableFuture<WriteAudit> audit =
        new WriteAuditor((read, timeoutMs) -> begun(), workload, outside, writes, timer).audit();
    writes.onRestoreStarted(Map.of("a", 1L), 2);
    writes.onRestoreFinished(true);
    underWay.getFirst().complete(new OperationResult.Ok(new Versioned("w", 2, 2), NodeId.of(1), 1));
    await().until(() -> underWay.size() == 2);
    underWay.getLast().complete(new OperationResult.Ok(restored, NodeId.of(1), 1));
    assertThat(audit.get(60, TimeUnit.SECONDS).details()).isEmpty();
  }

  private static final class Nowhere implements FactSink {
    @Override
    public void offer(String observer, @Nullable CommandId cause, Fact fact) {}

    @Override
    public long nowMicros() {
      return System.nanoTime() / 1_000;
    }
  }

  @Test
  void auditStopsLoadOfEndlessFault() {
    workload.setBatched(true);
    workload.apply(WRITES.withEnabled(false));
    workload.setExtraLoad(new WorkloadGenerator.ExtraLoad(0, 0, 100, null));

    var _ =
        new WriteAuditor(WriteAuditorTest::readNothing, workload, outside, writes, timer).audit();
    skippedMicros.set(1_000_000);
    workload.sendBatch();

    assertThat(underWay).isEmpty();
  }
}
