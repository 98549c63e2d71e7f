package io.lifeboat.console.application.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.hunt.ObservedHealth;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Guidance is mandatory: every alarm says when, why, what follows and what to do. */
class AlarmCatalogueTest {
  private static final NodeId N3 = NodeId.of(3);

  private static List<AlarmSubject> subjects(AlarmKind kind) {
    return switch (kind) {
      case SAFETY_BROKEN ->
          List.of(new AlarmSubject.Property("election-safety", Text.of(AlarmMsg.STATE_NORMAL)));
      case FORCE_EXPIRING ->
          List.of(new AlarmSubject.Property("read-only", Text.of(AlarmMsg.STATE_NORMAL)));

      case DISK_FULL -> List.of(new AlarmSubject.Disk(N3, "/data (sda1)"));
      case LINK_DEGRADED ->
          List.of(
              new AlarmSubject.Cluster(),
              new AlarmSubject.Node(N3),
              new AlarmSubject.Group(List.of(N3, NodeId.of(1))),
              AlarmSubject.Link.between(N3, NodeId.of(1)));
      default ->
          List.of(
              kind.has(AlarmTrait.PER_NODE)
                  ? new AlarmSubject.Node(N3)
                  : new AlarmSubject.Cluster());
    };
  }

  @ParameterizedTest
  @EnumSource(AlarmKind.class)
  void everyAlarmHasCompleteTextsInEveryLanguage(AlarmKind kind) {
    for (Language language : Language.values()) {
      Messages messages = Messages.strict(language);
      for (AlarmSubject subject : subjects(kind)) {
        String title = messages.format(kind.title(subject));
        assertThat(title).isNotBlank().doesNotContain("{").doesNotEndWith(".").doesNotEndWith("。");
        subject.nodes().forEach(node -> assertThat(title).contains(node.value()));
      }
      String stop = language == Language.CHINESE ? "。" : ".";
      Stream.of(kind.condition(), kind.cause(), kind.consequence(), kind.guidance())
          .map(messages::format)
          .forEach(said -> assertThat(said).endsWith(stop).doesNotContain("{", "!", "！"));
      assertThat(messages.format(kind.display().label())).isNotBlank();
      assertThat(messages.format(kind.priority().nameInReports())).isNotBlank();
    }
  }

  @Test
  void huntKnowsWhenEachAlarmMayStay() {
    assertThat(ObservedHealth.alarms())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(AlarmKind.values()).map(AlarmKind::id).toList());
  }

  @ParameterizedTest
  @EnumSource(AlarmKind.class)
  void delaysAreBetweenZeroAndFiveSeconds(AlarmKind kind) {
    assertThat(kind.onDelayMs(500)).isBetween(0L, 5_000L);
    assertThat(kind.offDelayMicros()).isBetween(0L, 5_000_000L);
  }
}
