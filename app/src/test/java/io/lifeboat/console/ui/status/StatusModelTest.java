package io.lifeboat.console.ui.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.status.StatusModel.Tone;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatusModelTest {
  private static String english(@Nullable Text text) {
    return text == null ? "" : Messages.strict(Language.ENGLISH).format(text);
  }

  private static Facts serving(int nodes) {
    return Facts.healthy(nodes).add(new Fact.ClientOperations(500, 5, 5, 0, 0, 0, 0, 1, 1, 1));
  }

  private static String row(Facts facts) {
    StatusModel model = StatusModel.of(facts.state());
    return Stream.of(model.state(), model.leader(), model.quorum())
        .map(StatusModelTest::english)
        .collect(Collectors.joining(" | "));
  }

  private static String writes(Facts facts) {
    return english(StatusModel.of(facts.state()).writes());
  }

  @Test
  void showsUnknownBeforeFirstReport() {
    StatusModel model = StatusModel.of(ConsoleState.BLANK);
    assertThat(model.tone()).isEqualTo(Tone.UNKNOWN);
    assertThat(model.writesTone()).isEqualTo(Tone.UNKNOWN);
    assertThat(model.pips().available()).isNull();
  }

  @Test
  void stateLabelFollowsQuorum() {
    Facts facts = serving(5);
    assertThat(row(facts)).isEqualTo("Up | n1 leads · term 1 | 2 more may fail");
    assertThat(row(facts.killed(2).killed(3)))
        .isEqualTo("At risk | n1 leads · term 1 | 0 more may fail");
    assertThat(row(facts.killed(1))).isEqualTo("Down | No leader · term 1 | 1 more needed");
    assertThat(StatusModel.of(facts.state()).pips()).isEqualTo(new StatusModel.Pips(5, 3, 2));
  }

  @Test
  void forcedSwitchDegradesService() {
    assertThat(
            row(
                serving(5)
                    .add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON))))
        .startsWith("Degraded");
  }

  @Test
  void showsLevelWithAgeAndReason() {
    Facts facts =
        serving(5)
            .add(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.NO_QUORUM))
            .pause(11_999)
            .levels(1, 1, 1, 5);
    assertThat(english(StatusModel.of(facts.state()).level()))
        .isEqualTo("Read-only · 12 s · no quorum");
  }

  @Test
  void showsZeroLostOnlyWithLeaderButAlwaysShowsProvenLoss() {
    Facts facts = serving(5).add(new Fact.WritesCounted(4_729, 0L));
    assertThat(writes(facts)).isEqualTo("4,729 written · 0 lost");
    assertThat(writes(facts.killed(1))).isEqualTo("4,729 written · lost: not known");
    assertThat(writes(facts.add(new Fact.WritesCounted(4_730, 2L))))
        .isEqualTo("4,730 written · 2 lost");
  }

  @Test
  void lossIsUnknownAfterSafetyViolation() {
    Facts twoLeadersOfOneTerm = serving(5).add(new Fact.WritesCounted(10, 0L)).ready(2, 1);
    assertThat(writes(twoLeadersOfOneTerm)).isEqualTo("10 written · lost: not known");
  }
}
