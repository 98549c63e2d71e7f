package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.Worker;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each rule of the oracle finds a planted fault. */
class WorkerOracleTest {
  private static final Fact FENCING = new Fact.SwitchChanged(SwitchName.FENCING, true);
  private static final Fact A_FROZEN =
      new Fact.WorkerChanged(new Worker("A", 1, Worker.Status.FROZEN, false));
  private static final Fact RESTORE =
      new Fact.CommandRequested(
          new CommandId("c1"),
          new OperatorCommand.RestoreBackup("latest", null),
          Actor.OPERATOR,
          null);

  private static Fact holds(String name, long token) {
    return new Fact.WorkerChanged(Worker.running(name, token));
  }

  private static List<String> judge(Fact... facts) {
    List<FactRecord> records =
        IntStream.range(0, facts.length)
            .mapToObj(i -> new FactRecord(i + 1, i * 1_000L, FactRecord.CONDUCTOR, null, facts[i]))
            .toList();
    return WorkerOracle.judge(records).stream().map(Symptom::variant).toList();
  }

  private static List<String> judgeLateWrite(boolean stale, boolean accepted) {
    return judge(
        FENCING,
        holds("A", 1),
        A_FROZEN,
        holds("B", 2),
        new Fact.LedgerWritten("B", 2, false, true),
        holds("A", 1),
        new Fact.LedgerWritten("A", 1, stale, accepted));
  }

  @Test
  void lateWriteMustBeCalledStaleAndRefused() {
    assertThat(judgeLateWrite(true, false)).isEmpty();
    assertThat(judgeLateWrite(true, true)).containsExactly("fencing");
    assertThat(judgeLateWrite(false, false)).containsExactly("verdict");
  }

  @Test
  void twoActiveWorkersNeedPause() {
    assertThat(judge(holds("A", 1), holds("B", 2))).containsExactly("two-active");
  }

  @Test
  void latestHolderMustNotBeRefused() {
    assertThat(judge(holds("A", 1), new Fact.LedgerWritten("A", 1, false, false)))
        .containsExactly("refusal");
  }

  @Test
  void onlyRewindMaySetTokensBack() {
    assertThat(judge(holds("A", 5), holds("A", 0), holds("B", 2))).containsExactly("token");
    assertThat(judge(holds("A", 5), RESTORE, holds("A", 0), holds("B", 2))).isEmpty();
  }
}
