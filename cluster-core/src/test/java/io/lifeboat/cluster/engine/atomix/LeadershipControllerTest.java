package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.BehindLeaderException;
import io.lifeboat.cluster.model.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower asks for leadership, and finds its leader again before the response arrives. */
@Tag("integration")
class LeadershipControllerTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final TransferResponse STEPPED_DOWN =
      TransferResponse.builder().withStatus(RaftResponse.Status.OK).build();

  private LoneFollower follower;
  private CompletableFuture<?> transfer;

  @BeforeEach
  void requestTransferAndFindLeaderAgain(@TempDir Path directory) throws IOException {
    follower = new LoneFollower(directory);
    hearLeader("n1", 1);
    transfer = follower.node.acquireLeadership();
    hearLeader("n1", 2);
  }

  @AfterEach
  void close() {
    follower.close();
  }

  private void hearLeader(String leader, long term) {
    follower.accept(AppendGuard.heartbeat(term, MemberId.from(leader), 0));
  }

  @Test
  void succeedsWhenElected() {
    follower.respond(STEPPED_DOWN);
    follower.respond(new VoteResponse(RaftResponse.Status.OK, null, 3, true));

    assertThat(transfer).succeedsWithin(PATIENCE);
    assertThat(follower.report().role()).isEqualTo(Role.LEADER);
  }

  @Test
  void failsWithLeadersReason() {
    follower.respond(
        TransferRefusalCodec.encode(
            new BehindLeaderException(Explanation.LACKS_ENTRIES.of("n2", 40, "n1"))));

    assertThat(transfer)
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .withCauseInstanceOf(BehindLeaderException.class)
        .withMessageContaining("n2 is missing 40 log entries");
    assertThat(follower.report().role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void failsWhenAnotherNodeIsElected() {
    follower.respond(STEPPED_DOWN);
    Awaitility.await().until(() -> follower.report().role() == Role.CANDIDATE);
    assertThat(transfer).isNotDone();

    hearLeader("n3", 4);

    assertThat(transfer)
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .withMessageContaining("Failed to transfer leadership");
  }
}
