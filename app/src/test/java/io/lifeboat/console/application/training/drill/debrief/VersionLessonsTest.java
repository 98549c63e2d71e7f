package io.lifeboat.console.application.training.drill.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.score.Checklist;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a drill asks and teaches depends on the release of etcd. */
class VersionLessonsTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final NodeId N1 = NodeId.of(1);
  private static final String WATCHERS = "Restart every client that watches";

  private static DrillRun begun(String drill, String version) {
    return DrillRun.begunOnEtcdAfter(
        List.of(
            new Fact.MembersSetUp(version, "data", List.of()),
            new Fact.VersionsObserved(Map.of(N1, version), version.substring(0, 4) + "0")),
        BuiltInDrills.load(drill).text());
  }

  private static DrillRun setBack(DrillRun run, HistoryOrigin origin) {
    return run.tell(new Fact.HistoryRestarted(N1, origin))
        .tell(new Fact.RevisionSetBack(203, 3))
        .tell(new Fact.HistoryResumed(0));
  }

  private static String data(DrillRun run) {
    return ENGLISH.format(
        run.score().checklist().item(Checklist.Kind.DATA).orElseThrow().describe());
  }

  private static String rule(DrillRun run) {
    run.end(DrillEnd.FINISHED);
    Lesson rule = Lesson.of(Debrief.of(run.fold(), run.course())).getLast();
    return ENGLISH.format(rule.words().apply(Language.ENGLISH));
  }

  /** Without the drill's keys, the data would be wrong for that reason. */
  private static boolean isDataWhole(DrillRun run) {
    run.tell(new Fact.KeysObserved(Map.of("drill/price", "42", "drill/orders", "5120")));
    return run.score().checklist().item(Checklist.Kind.DATA).orElseThrow().state().allowsPass();
  }

  @ParameterizedTest
  @CsvSource({
    "etcd-snapshot, 3.4.26, SNAPSHOT, true",
    "etcd-snapshot, 3.4.27, SNAPSHOT, false",
    "etcd-snapshot, 3.5.9, SNAPSHOT, true",
    "etcd-snapshot, 3.5.10, SNAPSHOT, false",
    "etcd-snapshot, 3.6.0-rc.1, SNAPSHOT, false",
    "etcd-lost-quorum, 3.7.1, SNAPSHOT, false",
    "etcd-lost-quorum, 3.7.1, SURVIVOR, true",
    "etcd-nospace, 3.7.1, SNAPSHOT, false"
  })
  void revisionMayGoBackOnlyIfNoFlagPreventsIt(
      String drill, String version, HistoryOrigin origin, boolean passes) {
    DrillRun run = setBack(begun(drill, version), origin);

    assertThat(isDataWhole(run)).as(data(run)).isEqualTo(passes);
    assertThat(data(run).contains("back from 203 to 3")).isEqualTo(!passes);
    assertThat(rule(run)).contains(WATCHERS);
  }

  @Test
  void secondRestoreCanRaiseTheRevision() {
    DrillRun run =
        setBack(begun("etcd-snapshot", "3.7.1"), HistoryOrigin.SNAPSHOT)
            .tell(new Fact.HistoryRestarted(N1, HistoryOrigin.SNAPSHOT))
            .tell(new Fact.HistoryResumed(0));

    assertThat(isDataWhole(run)).as(data(run)).isTrue();
    assertThat(rule(run)).doesNotContain(WATCHERS, "upgrade");
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.23, the simple way back is the snapshot,",
    "3.5.31, downgrade enable 3.5, 3.5.32 or later before an upgrade to 3.6",
    "3.5.32, downgrade enable 3.5,",
    "3.6.10, downgrade enable 3.6, 3.6.11 or later before an upgrade to 3.7",
    "3.6.11, downgrade enable 3.6,"
  })
  void upgradeNamesItsWayBackAndWarnsOfAnOldPatch(String from, String wayBack, String warning) {
    String rule = rule(begun("etcd-upgrade", from));

    assertThat(rule).contains("from etcd " + from, wayBack);
    if (warning == null) {
      assertThat(rule).doesNotContain("Warning");
    } else {
      assertThat(rule).contains(warning);
    }
  }
}
