package io.lifeboat.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.BehindLeaderException;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeadershipTransfersTest {
  private final Exception noReason = new IllegalStateException("Failed to transfer leadership");

  @Test
  void onlyRefusalIsDefiniteFailure() {
    Phrase lag = Explanation.LACKS_ENTRIES.of("n3", 30, "n1");
    assertThat(LeadershipTransfers.toOutcome(new BehindLeaderException(lag), NodeId.of(3)))
        .isEqualTo(new Outcome.Fail(FailReason.BEHIND, lag));
    assertThat(LeadershipTransfers.toOutcome(noReason, NodeId.of(3)))
        .as("the leader may have stepped down")
        .isEqualTo(
            new Outcome.Info(Explanation.TRANSFER_NOT_COMPLETED.of("n3", noReason.getMessage())));
  }

  @Test
  void laggingNodeRetriesOnlyWhileLeaderIsKnown() {
    AtomicInteger asked = new AtomicInteger();
    CompletableFuture<Void> result =
        LeadershipTransfers.takeOver(
            () ->
                CompletableFuture.failedFuture(
                    new BehindLeaderException(
                        Phrase.verbatim("attempt " + asked.incrementAndGet()))),
            () -> asked.get() < 2);
    assertThat(result).isCompletedExceptionally();
    assertThat(asked).hasValue(2);
  }
}
