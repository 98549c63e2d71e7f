package io.lifeboat.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Load, gateway and account together, at 100 reads a second on a clock that the test moves. */
class DueRequestsTest {
  private static final WorkloadSettings READS = new WorkloadSettings(true, 100, 0, 10, 16, null);
  private static final OperationResult OK = new OperationResult.Ok(null, NodeId.of(1), 1);
  private static final OperationResult TIMEOUT = new OperationResult.NotKnown(Phrase.EMPTY);

  private final SerialExecutor timer = Environment.system().newExecutor("timer");
  private final CompletableFuture<OperationResult> answer = new CompletableFuture<>();
  private final Machine machine = new Machine();
  private final Gateway gateway =
      new Gateway((operation, limitMs) -> answer, read -> answer, machine, timer, 5_000, 250);
  private final WorkloadGenerator load =
      new WorkloadGenerator(
          gateway,
          new WriteLedger(),
          new OperationRecorder(machine::nowMicros, "k", true),
          timer,
          () -> machine.now - machine.paused,
          READS,
          1,
          "k");

  private static final class Machine implements FactSink {
    ServiceAccount account = ServiceAccount.EMPTY;
    long now;
    long paused;
    long woke;

    @Override
    public void offer(String observer, @Nullable CommandId cause, Fact fact) {
      if (fact instanceof Fact.GatewayFigures figures) {
        account = account.next(figures, now);
      }
    }

    @Override
    public long nowMicros() {
      return now;
    }

    @Override
    public long pausedMicros() {
      return paused;
    }

    @Override
    public long wokeMicros() {
      return woke;
    }

    void suspendForAMinute() {
      now += 60_000_000;
      paused += 60_000_000;
      woke = now;
    }
  }

  @BeforeEach
  void start() {
    load.setBatched(true);
    load.apply(READS);
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  private void sendBatches(int count) {
    for (int i = 0; i < count; i++) {
      machine.now += 250_000;
      load.sendBatch();
      gateway.report();
    }
  }

  private Requests total() {
    gateway.report();
    return machine.account.total();
  }

  @Test
  void requestsThatWaitingClientsSkipAreNotSent() {
    sendBatches(40);
    answer.complete(TIMEOUT);

    assertThat(total().counts()).isEqualTo(new RequestCounts(1_000, 0, 0, 0, 0, 512, 488));
  }

  @Test
  void requestOfQuietLoadIsDueWithItsBatch() {
    answer.complete(OK);
    sendBatches(4);

    assertThat(total().counts()).isEqualTo(new RequestCounts(100, 100, 0, 0, 0, 0, 0));
    assertThat(total().latencies().percentileMs(100)).hasValue(1);
  }

  @Test
  void blockedClientHidesNeitherItsDelayNorWhatItMissed() {
    answer.complete(OK);
    machine.now += 1_750_000;
    sendBatches(1);

    assertThat(total().counts()).isEqualTo(new RequestCounts(200, 51, 0, 0, 0, 0, 149));
    assertThat(total().latencies().percentileMs(100)).hasValue(250);
  }

  @Test
  void sleepOfMachineAddsNoRequestAndNoLatency() {
    sendBatches(1);
    machine.suspendForAMinute();
    answer.complete(OK);
    sendBatches(1);

    assertThat(total().counts()).isEqualTo(new RequestCounts(50, 50, 0, 0, 0, 0, 0));
    assertThat(total().latencies().percentileMs(100)).hasValue(1);
  }

  @Test
  void requestsThatTimeOutInSleepAreWithdrawn() {
    sendBatches(1);
    machine.suspendForAMinute();
    answer.complete(TIMEOUT);

    assertThat(total().counts()).isEqualTo(RequestCounts.NONE);
  }

  @Test
  void clientsThatWaitForRestoreMissTheirRequests() {
    answer.complete(OK);
    load.pause();
    sendBatches(4);
    load.resume();
    sendBatches(1);

    assertThat(total().counts()).isEqualTo(new RequestCounts(125, 25, 0, 0, 0, 0, 100));
  }

  @Test
  void changeOfLoadLosesNoRequest() {
    machine.now += 200_000;
    load.apply(READS.withEnabled(false));
    sendBatches(4);

    assertThat(total().counts().due()).isEqualTo(20);
  }
}
