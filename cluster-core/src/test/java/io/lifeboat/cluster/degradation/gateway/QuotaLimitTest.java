package io.lifeboat.cluster.degradation.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.StoreQuota;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QuotaLimitTest {
  private static final String VALUE = "v".repeat(1_000 - KeyLimits.ENTRY_OVERHEAD - 1);
  private static final Operation PUT = new Operation.Put("k", VALUE);

  private final List<CompletableFuture<OperationResult>> sent = new ArrayList<>();
  private QuotaLimit.@Nullable Usage usage = new QuotaLimit.Usage(10, 1_000);
  private final QuotaLimit limit =
      new QuotaLimit(
          (_, _) -> {
            sent.add(new CompletableFuture<>());
            return sent.getLast();
          },
          new StoreQuota(3_000),
          () -> usage);

  @BeforeEach
  void measure() {
    limit.refresh();
  }

  private boolean isSent(Operation operation) {
    OperationResult early = limit.submit(operation, 1).getNow(null);
    if (early instanceof OperationResult.Fail fail) {
      assertThat(fail.reason()).isEqualTo(OperationResult.Reason.OVER_QUOTA);
    }
    return early == null;
  }

  private void acknowledge(long index) {
    sent.getLast()
        .complete(new OperationResult.Ok(new Versioned(VALUE, index, 1), NodeId.of(1), 1));
  }

  @Test
  void openAndUnreportedWritesCount() {
    assertThat(isSent(PUT)).isTrue();
    acknowledge(11);
    assertThat(isSent(PUT)).isTrue();

    assertThat(isSent(PUT)).isFalse();
    assertThat(isSent(new Operation.CompareAndSet("k", null, ""))).isFalse();
  }

  @Test
  void reportedWriteDoesNotCountTwice() {
    assertThat(isSent(PUT)).isTrue();
    acknowledge(11);
    usage = new QuotaLimit.Usage(11, 2_000);
    limit.refresh();

    assertThat(isSent(PUT)).isTrue();
  }

  @Test
  void failedWriteFreesItsRoom() {
    assertThat(isSent(PUT)).isTrue();
    assertThat(isSent(PUT)).isTrue();
    sent.getLast().complete(new OperationResult.Fail(OperationResult.Reason.NO_LEADER));

    assertThat(isSent(PUT)).isTrue();
  }

  @Test
  void fullStoreServesReadsAndDeleteMakesRoomBeforeItIsReported() {
    usage = new QuotaLimit.Usage(10, 3_000);
    limit.refresh();
    assertThat(isSent(PUT)).isFalse();
    assertThat(isSent(new Operation.Get("k"))).isTrue();
    assertThat(isSent(new Operation.Delete("k"))).isTrue();
    acknowledge(11);

    assertThat(isSent(PUT)).isTrue();
  }

  @Test
  void keepsLastSizeWithoutLeader() {
    usage = null;

    assertThat(limit.refresh()).isEqualTo(1_000);
  }

  @Test
  void writesThatARecoveryLostStopCounting() {
    assertThat(isSent(PUT)).isTrue();
    acknowledge(11);
    assertThat(isSent(PUT)).isTrue();
    acknowledge(12);
    usage = new QuotaLimit.Usage(8, 1_000);

    assertThat(isSent(PUT)).isTrue();
  }
}
