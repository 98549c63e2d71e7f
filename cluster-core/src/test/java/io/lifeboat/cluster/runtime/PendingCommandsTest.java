package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.CommandEffects;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PendingCommandsTest {
  private static final CommandId C1 = new CommandId("c1");
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final Outcome REFUSAL =
      new Outcome.Fail(
          FailReason.UNSAFE, Explanation.QUARANTINED.of(N2, Explanation.FILES_DAMAGED.of()));

  private final CommandEffects effects = new CommandEffects();
  private final Map<FutureTask<?>, Long> planned = new LinkedHashMap<>();
  private final PendingCommands open =
      new PendingCommands(
          effects,
          (ms, task) -> {
            FutureTask<?> future = new FutureTask<>(task, null);
            planned.put(future, ms);
            return future;
          });
  private final CompletableFuture<Outcome> result = open.add(C1);

  private void pass(Duration time) {
    planned.forEach((task, ms) -> {
      if (ms <= time.toMillis()) {
        task.run();
      }
    });
  }

  @ParameterizedTest
  @MethodSource({
    "io.lifeboat.cluster.history.SampleFacts#everyCommand",
    "io.lifeboat.cluster.nemesis.FaultsTest#commands"
  })
  void everyCommandCompletesEvenIfHandlerNeverResponds(Command command) {
    open.track(C1, command, 5, new CompletableFuture<>());
    pass(Duration.ofMinutes(2));
    assertThat(result).isNotDone();
    pass(Duration.ofHours(1));
    assertThat(result.getNow(REFUSAL)).isInstanceOf(Outcome.Info.class);
  }

  /** A new command that names a node fails here until it is listed, or ends with its node. */
  @ParameterizedTest
  @MethodSource({
    "io.lifeboat.cluster.history.SampleFacts#everyCommand",
    "io.lifeboat.cluster.nemesis.FaultsTest#commands"
  })
  void pendingCommandsCompleteWhenTheirNodeEnds(Command command)
      throws ReflectiveOperationException {
    open.track(C1, command, 5, new CompletableFuture<>());
    NodeId node = null;
    for (RecordComponent part : command.getClass().getRecordComponents()) {
      if (part.getName().equals("node")
          && part.getAccessor().invoke(command) instanceof NodeId named) {
        node = named;
      }
    }
    open.onNodeTerminated(NodeId.of(9));
    pass(Duration.ZERO);
    assertThat(result).isNotDone();
    if (node != null) {
      open.onNodeTerminated(node);
      pass(Duration.ZERO);
      assertThat(result.isDone()).isEqualTo(!needsNoAnswerOfItsNode(command));
    }
  }

  private static boolean needsNoAnswerOfItsNode(Command command) {
    return switch (command) {
      case OperatorCommand.StartNode _,
          OperatorCommand.StartWithFlags _,
          OperatorCommand.StopNode _,
          OperatorCommand.RestartNode _,
          OperatorCommand.AddNode _,
          OperatorCommand.RemoveNode _,
          OperatorCommand.ReplaceNode _,
          OperatorCommand.RebuildNode _,
          OperatorCommand.RecoverQuorum _,
          OperatorCommand.RepairRecords _,
          OperatorCommand.InspectRecords _,
          NemesisCommand.UnfreezeNode _,
          NemesisCommand.RejoinNode _,
          ClockCommand _,
          LogbookCommand _ ->
          true;
      case NemesisCommand.Inject _ ->
          Faults.describe(command).filter(FaultDescription::awaitsNode).isEmpty();
      default -> false;
    };
  }

  @ParameterizedTest
  @CsvSource({
    "step-down, true",
    "fill-disk, true",
    "kill, false",
    "lose-host, false",
    "small-quota, false"
  })
  void faultOutlivesItsNodeIfItEndsThatNodeItself(String fault, boolean endsWithNode) {
    open.track(
        C1, Faults.named(fault).orElseThrow().createUsual(N1, 0), 3, new CompletableFuture<>());
    open.onNodeTerminated(N1);
    pass(Duration.ZERO);

    assertThat(result.isDone()).isEqualTo(endsWithNode);
  }

  @Test
  void keepsResponseReceivedBeforeNodeEnded() {
    CompletableFuture<Outcome> handled = new CompletableFuture<>();
    open.track(C1, new OperatorCommand.CompactLog(N1), 3, handled);
    open.onNodeTerminated(N1);
    handled.complete(Outcome.Ok.PLAIN);
    assertThat(result).isCompletedWithValue(Outcome.Ok.PLAIN);
    assertThat(planned.keySet()).hasSize(2).allMatch(FutureTask::isCancelled);
  }

  @Test
  void failureWithoutChangesRemainsFailure() {
    effects.recordChange(new CommandId("c2"), Explanation.DID_STOP, N1);
    open.complete(C1, REFUSAL);
    assertThat(result).isCompletedWithValue(REFUSAL);
  }

  @Test
  void failureAfterChangesListsChanges() {
    effects.recordChange(C1, Explanation.DID_STOP, N1);
    effects.onNodeStarted(C1, N1);
    effects.recordChange(C1, Explanation.DID_STOP, N2);
    open.complete(C1, REFUSAL);

    Outcome outcome = result.join();
    assertThat(outcome)
        .isEqualTo(
            new Outcome.Info(
                Explanation.PARTLY_DONE.of(
                    Explanation.DID_BOTH.of(
                        Explanation.DID_RESTART.of(List.of("n1")),
                        Explanation.DID_STOP.of(List.of("n2"))),
                    Explanation.QUARANTINED.of("n2", Explanation.FILES_DAMAGED.of()))));
    assertThat(Outcome.isPartlyDone(outcome)).isTrue();
    assertThat(Outcome.isPartlyDone(new Outcome.Info(Explanation.NO_ANSWER.of()))).isFalse();
  }
}
