package io.lifeboat.console.application.training.drill.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.score.Checklist.State;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of keys count against the trainee. */
class DataCheckTest {
  private static DrillRun begun(String name) {
    return DrillRun.begun(name, BuiltInDrills.load(name).text(), 7);
  }

  private static State state(DrillRun run) {
    return DataCheck.of(run.course()).state();
  }

  @ParameterizedTest
  @CsvSource({
    "etcd-nospace, reports/latest, FAILED, FAILED",
    "etcd-nospace, run-…, FAILED, FAILED",
    "etcd-nospace, drill/orders, FAILED, FAILED",
    "etcd-nospace, run-book, MET, MET",
    "etcd-corrupt-member, drill/corrupt, MET, MET",
    "etcd-snapshot, drill/price, FAILED, MET"
  })
  void onlyClientsDataIsProtected(String drill, String key, State deleted, State overwritten) {
    assertThat(state(begun(drill).tell(new Fact.KeysDeleted(List.of(key))))).isEqualTo(deleted);
    assertThat(state(begun(drill).tell(new Fact.KeysOverwritten(List.of(key)))))
        .isEqualTo(overwritten);
  }

  @ParameterizedTest
  @CsvSource({"run-1a/k7, FAILED", "run-book, MET", "reports/latest, MET"})
  void writeInConsoleCountsInEveryDrill(String key, State expected) {
    for (DrillRun run :
        List.of(DrillRun.begun(), begun("the-migration"), DrillRun.withoutChecklist("start"))) {
      assertThat(state(run.trainee(new ClientWrite(key, "x")))).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "the-migration, price, 100, true, MET, MET",
    "the-migration, price, 7, true, OPEN, MET",
    "the-migration, price, , true, FAILED, FAILED",
    "the-migration, price, , false, OPEN, MET",
    "the-migration, reports/latest, , true, MET, MET",
    "etcd-nospace, reports/latest, 7, true, FAILED, FAILED",
    "etcd-nospace, drill/orders, 7, true, FAILED, FAILED"
  })
  void outsideClientsChangeCounts(
      String drill,
      String key,
      @Nullable String value,
      boolean acknowledged,
      State changed,
      State corrected) {
    DrillRun run = begun(drill).tell(new Fact.KeyChanged(key, value, acknowledged));

    assertThat(state(run)).isEqualTo(changed);
    assertThat(state(run.tell(new Fact.KeyChanged(key, "100", true)))).isEqualTo(corrected);
  }

  @Test
  void badWriteMayBeDeletedAndCorrectedFromOutside() {
    DrillRun run =
        begun("the-migration")
            .script(new LogbookCommand.BeginMalfunction("bad-write", List.of()))
            .script(new ClientWrite("price", "0"));

    assertThat(state(run.tell(new Fact.KeyChanged("price", null, true)))).isEqualTo(State.OPEN);
    assertThat(state(run.tell(new Fact.KeyChanged("price", "100", true)))).isEqualTo(State.MET);
  }

  @Test
  void ownDamageCountsWhereNoRepairIsAsked() {
    String text =
        """
        {"id": "mine", "grade": "basic", "title": "Mine", "story": "Read.", "cluster": {"nodes": 3},
         "preparation": [{"atMs": 0, "do": "client-write", "key": "price", "value": "1"}],
         "malfunctions": [
           {"kind": "node-killed", "steps": [{"atMs": 6000, "do": "kill", "target": "n2"}]}],
         "tasks": [{"id": "read", "cue": {"atMs": 0, "text": "Read."}, "points": 1,
           "standard": {"do": "read-value", "key": "price", "value": "1", "withinMs": 9000},
           "met": "Yes.", "notMet": "No.", "hints": [{"cost": 1, "text": "Read."}]}],
         "limits": {"timeMs": 60000}, "rule": {"text": "Read.", "section": "Raft"}}
        """;
    DrillRun run =
        DrillRun.begun("mine", text, 7)
            .script(NemesisCommand.ChangeState.ofPrice(NodeId.of(2), false));

    assertThat(state(run)).isEqualTo(State.NOT_ASKED);
    assertThat(state(run.trainee(new ClientWrite("price", "2")))).isEqualTo(State.OPEN);
    assertThat(state(DrillRun.begun("mine", text, 7).tell(new Fact.KeyChanged("price", "2", true))))
        .isEqualTo(State.OPEN);
  }

  @Test
  void verdictNamesWhatWasDestroyed() {
    DrillRun run =
        DrillRun.begun().trainee(new ClientWrite("run-1a/k7", "x")).end(DrillEnd.DATA_AT_RISK);

    assertThat(Messages.strict(Language.ENGLISH).format(DrillFormatter.verdict(run.score())))
        .isEqualTo("Not passed: acknowledged data was overwritten (run-1a/k7).");
  }

  @ParameterizedTest
  @CsvSource({"run-…, drill/orders", "drill/orders, run-…"})
  void verdictNamesDeletedKeysInWhateverOrderTheyAreObserved(String first, String second) {
    DrillRun run =
        begun("etcd-nospace")
            .tell(new Fact.KeysDeleted(List.of(first)))
            .tell(new Fact.KeysDeleted(List.of(second, first)))
            .end(DrillEnd.DATA_AT_RISK);

    assertThat(Messages.strict(Language.ENGLISH).format(DrillFormatter.verdict(run.score())))
        .isEqualTo("Not passed: acknowledged data is gone (drill/orders and run-…).");
  }

  @Test
  void modelAnswersAreSingleCommands() {
    for (String name : BuiltInDrills.Chapter.IN_TERMINAL.drills()) {
      assertThat(BuiltInDrills.load(name).solution())
          .isNotEmpty()
          .allMatch(
              line -> line.matches("(etcdctl|etcdutl|lifeboat|mv|cd|curl|grep|openssl) [^|;(`]+"));
    }
  }
}
