package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.JudgementLimit;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.workload.OperationRecorder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OperationCheckerTest {
  private final CompletableFuture<Void> blocked = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final AtomicLong clock = new AtomicLong();
  private final OperationRecorder recorder =
      new OperationRecorder(clock::incrementAndGet, "own/", true);

  /** Holds the checker's thread at its first verdict. */
  private final FactSink facts =
      new FactSink() {
        @Override
        public void offer(String observer, CommandId cause, Fact fact) {
          if (fact instanceof Fact.OperationsJudged) {
            blocked.complete(null);
            released.join();
          }
        }

        @Override
        public long nowMicros() {
          return clock.get();
        }
      };

  @Test
  void overflowMakesVerdictNotKnown() {
    try (OperationChecker checker = new OperationChecker(Environment.system(), facts, recorder)) {
      reportOneOperation(checker);
      blocked.join();
      for (int i = 0; i < 100; i++) {
        reportOneOperation(checker);
      }
      released.complete(null);

      assertThat(checker.checkAll().join().limit()).isEqualTo(JudgementLimit.OPERATIONS);
    }
  }

  private void reportOneOperation(OperationChecker checker) {
    recorder
        .recordCall("client", new Operation.Delete("own/key"))
        .complete(new OperationResult.Ok(null, NodeId.of(1), 1));
    checker.report();
  }
}
