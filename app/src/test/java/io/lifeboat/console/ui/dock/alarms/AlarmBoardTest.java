package io.lifeboat.console.ui.dock.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.alarm.AlarmTransition.Reason;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.alarms.AlarmRow.Filter;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the banner and the list say of given alarms. */
class AlarmBoardTest {
  private static final Messages ENGLISH = Messages.of(Language.ENGLISH);

  private static AlarmLine line(AlarmKind kind, int node, AlarmState state) {
    Long cleared = state == AlarmState.RETURNED ? 9_000_000L : null;
    return new AlarmLine(
        new AlarmKey(kind, new AlarmSubject.Node(NodeId.of(node))),
        state,
        5_000_000,
        cleared,
        null,
        null,
        1,
        false,
        false,
        null,
        List.of());
  }

  private static AlarmSummary view(List<AlarmLine> active, boolean flood) {
    return new AlarmSummary(active, List.of(), flood, active.size(), List.of());
  }

  private static String text(Text text) {
    return ENGLISH.format(text);
  }

  @Test
  void rowSaysHowManyAlarmsItIncludes() {
    I18n i18n = new I18n(Language.ENGLISH);
    Facts facts = Facts.healthy(3).pause(5_000).killed(3);
    AlarmSummary alarms = facts.fold().next(10_000_000).state().visibleAlarms();

    assertThat(AlarmFormatter.describeRow(alarms.active().getFirst(), i18n))
        .isEqualTo("includes one more alarm");
    AlarmLine single = line(AlarmKind.NODE_DOWN, 3, AlarmState.UNACKNOWLEDGED);
    assertThat(AlarmFormatter.describeRow(single, i18n)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"UNACKNOWLEDGED, n3 is down", "RETURNED, n3 is down (cleared)"})
  void marksIncludedAlarmThatHasCleared(AlarmState state, String text) {
    assertThat(text(AlarmFormatter.describeIncluded(line(AlarmKind.NODE_DOWN, 3, state))))
        .isEqualTo(text);
  }

  @Test
  void hidesBannerWithoutPendingAlarms() {
    assertThat(AlarmBannerModel.of(AlarmSummary.NONE)).isEmpty();
    assertThat(
            AlarmBannerModel.of(
                view(List.of(line(AlarmKind.REPLICA_LAGGING, 1, AlarmState.ACKNOWLEDGED)), false)))
        .isEmpty();
  }

  @Test
  void bannerShowsFirstWaitingAlarmAndPendingCount() {
    AlarmSummary alarms =
        view(
            List.of(
                line(AlarmKind.STALE_LEADER, 1, AlarmState.ACKNOWLEDGED),
                line(AlarmKind.STALE_LEADER, 2, AlarmState.UNACKNOWLEDGED),
                line(AlarmKind.REPLICA_LAGGING, 4, AlarmState.UNACKNOWLEDGED),
                line(AlarmKind.REPLICA_LAGGING, 3, AlarmState.RETURNED)),
            false);

    AlarmBannerModel banner = AlarmBannerModel.of(alarms).orElseThrow();

    assertThat(banner.line().key().subject().id()).isEqualTo("n2");
    assertThat(text(Objects.requireNonNull(banner.more()))).isEqualTo("one more alarm");
    assertThat(banner.flood()).isNull();
  }

  @Test
  void bannerDoesNotClaimDegradationThatHasEnded() {
    Facts facts =
        Facts.healthy(3)
            .pause(20_000)
            .add(Degradations.level(ServiceLevel.REDUCED, TreatmentCause.POLICY))
            .pause(6_000)
            .add(Degradations.figures(10, 0));
    assertThat(bannerTitle(facts)).isEqualTo("The service is degraded");

    facts.add(Degradations.level(ServiceLevel.NORMAL, null));
    assertThat(bannerTitle(facts)).isEqualTo("Alarm clearing: The service is degraded");
  }

  @Test
  void bannerPutsRefusalsOfItsWindowInPastTense() {
    Facts facts = Facts.healthy(3).pause(20_000);
    for (int i = 0; i < 24; i++) {
      facts.pause(249).add(Degradations.figures(10, i < 20 ? 20 : 0));
    }
    assertThat(bannerTitle(facts)).isEqualTo("Many requests were refused in the last few seconds");
  }

  private static String bannerTitle(Facts facts) {
    return text(AlarmBannerModel.of(facts.state().visibleAlarms()).orElseThrow().title());
  }

  @Test
  void clearedAlarmIsNotShown() {
    AlarmSummary alarms =
        view(List.of(line(AlarmKind.REPLICA_LAGGING, 3, AlarmState.RETURNED)), false);

    assertThat(AlarmBannerModel.of(alarms).orElseThrow().isShown()).isFalse();
  }

  @Test
  void summarizesAlarmFloodUntilExpanded() {
    List<AlarmLine> many = new ArrayList<>();
    for (int node = 1; node <= 7; node++) {
      many.add(line(AlarmKind.STALE_LEADER, node, AlarmState.UNACKNOWLEDGED));
      many.add(line(AlarmKind.REPLICA_LAGGING, node, AlarmState.UNACKNOWLEDGED));
    }
    AlarmSummary flood = view(many, true);

    List<AlarmRow> closed = AlarmRow.of(flood, Filter.ACTIVE, false);
    assertThat(closed).hasSize(11);
    assertThat(closed.getLast())
        .isInstanceOfSatisfying(
            AlarmRow.FloodSummary.class,
            more -> assertThat(text(more.summary())).isEqualTo("4 more alarms, 4 unacknowledged"));
    assertThat(AlarmRow.of(flood, Filter.ACTIVE, true)).hasSize(14);
  }

  @Test
  void historyListsNewestFirst() {
    AlarmKey key = line(AlarmKind.REPLICA_LAGGING, 1, AlarmState.NORMAL).key();
    AlarmTransition raised =
        new AlarmTransition(
            1, key, AlarmState.NORMAL, AlarmState.UNACKNOWLEDGED, Reason.RAISED, key.title());
    AlarmTransition over =
        new AlarmTransition(
            2, key, AlarmState.UNACKNOWLEDGED, AlarmState.RETURNED, Reason.CLEARED, key.title());

    assertThat(
            AlarmRow.of(
                new AlarmSummary(List.of(), List.of(), false, 0, List.of(raised, over)),
                Filter.HISTORY,
                false))
        .containsExactly(new AlarmRow.HistoryEntry(over), new AlarmRow.HistoryEntry(raised));
  }

  @Test
  void pulsesSlowerThanOncePerSecond() {
    int changes = 0;
    for (int ms = 100; ms <= 12_000; ms += 100) {
      boolean is = AlarmBlink.isOn(ms * 1_000_000L);
      boolean was = AlarmBlink.isOn((ms - 100) * 1_000_000L);
      changes += is && !was ? 1 : 0;
    }
    assertThat(changes).isEqualTo(10);
  }
}
