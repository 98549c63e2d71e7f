package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Commands that meet other commands and faults. The conductor takes them in the order given. */
@Timeout(300)
@Tag("integration")
class TrueOutcomesTest {
  private static final NodeId N4 = NodeId.of(4);

  private final Driven run = new Driven(Driven.three());

  @AfterEach
  void close() {
    run.close();
  }

  private CompletableFuture<Outcome> give(Command command) {
    return run.cluster.submit(command).outcome().toCompletableFuture();
  }

  @Test
  void rejectionsReportNodeStateAndKillEndsPendingCommand() {
    NodeId node = run.follower();
    run.ok(new NemesisCommand.FreezeNode(node, 0));
    for (Command needsIt :
        List.of(
            new NemesisCommand.FreezeNode(node, 0),
            new OperatorCommand.CompactLog(node),
            new OperatorCommand.StopNode(node),
            new OperatorCommand.TransferLeadership(node))) {
      assertThat(run.outcome(needsIt))
          .isEqualTo(new Outcome.Fail(FailReason.WRONG_STATE, Explanation.IS_FROZEN.of(node)));
    }

    CompletableFuture<Outcome> inspected = give(new OperatorCommand.InspectLog(node, 1, 5));
    run.ok(new NemesisCommand.KillNode(node, 0));
    assertThat(inspected.join()).isNotInstanceOf(Outcome.Ok.class);
  }

  @Test
  void partiallyFailedCommandsReportTheirChanges() {
    NodeId node = run.follower();
    run.ok(new NemesisCommand.DamageFiles(node, FileDamage.FLIP_BITS, 1, 1, false));
    assertPartly(
        run.outcome(new OperatorCommand.RestartNode(node, 0)),
        "stopped " + node,
        node + " is quarantined");
    run.eventually(() -> new OperatorCommand.RebuildNode(node));

    // A busy node is refused before the new one is added.
    run.served();
    NodeId leaving = run.follower();
    CompletableFuture<Outcome> stopped = give(new OperatorCommand.StopNode(leaving));
    Outcome replaced = run.outcome(new OperatorCommand.ReplaceNode(leaving, N4));
    assertThat(stopped.join()).isInstanceOf(Outcome.Ok.class);
    boolean added = run.cluster.report().nodes().stream().anyMatch(each -> each.node().equals(N4));
    assertThat(replaced instanceof Outcome.Fail).as("%s", replaced).isEqualTo(!added);
  }

  @Test
  void splitVoteReportsBlockedVotesIfTheLeaderIsAlreadyGone() {
    // Until the leader reports that it has stepped down, the conductor takes it for the leader.
    run.until(
        "a split vote has met a leader that was stepping down",
        () -> {
          run.served();
          give(new NemesisCommand.StepDown(run.leader()));
          Outcome split = run.outcome(new NemesisCommand.SplitVote(100));
          if (!split.detail().matches(".* is (not|no longer) the leader.*")) {
            return false;
          }
          assertPartly(split, "blocked vote messages", "the leader");
          return true;
        });
  }

  private static void assertPartly(Outcome outcome, String changed, String failed) {
    assertThat(Outcome.isPartlyDone(outcome)).as("%s", outcome).isTrue();
    assertThat(outcome.detail()).containsSubsequence(changed, "; the rest failed: ", failed);
  }
}
