package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand.Housekeeping;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.alarm.AlarmContext;
import io.lifeboat.console.application.state.alarm.AlarmContext.ViolatedProperty;
import io.lifeboat.console.application.state.alarm.AlarmEngine;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AlarmDataExtractorTest {
  private static final Text EVIDENCE = Text.of(FactsMsg.CLIENT);

  private static SafetyState judged(SafetyState.Property property, SafetyState.Verdict verdict) {
    return new SafetyState(
        List.of(new SafetyState.PropertyResult(property, verdict, EVIDENCE, List.of(), null)),
        null);
  }

  @Test
  void ignoresStoppedNodesWhileSavingCheckpoint() {
    Facts stopped =
        Facts.healthy(3)
            .add(new Fact.CommandRequested(new CommandId("h1"), new Housekeeping(true), null, null))
            .add(new Fact.NodeStopped(NodeId.of(1)))
            .add(new Fact.NodeStopped(NodeId.of(2)));
    AlarmContext resting = AlarmDataExtractor.situation(stopped.state());
    assertThat(resting.service().isLed()).isTrue();
    assertThat(resting.voters().margin()).isEqualTo(1);
    assertThat(resting.voters().available()).isEqualTo(3);

    AlarmContext after =
        AlarmDataExtractor.situation(
            stopped
                .add(
                    new Fact.CommandRequested(
                        new CommandId("h2"), new Housekeeping(false), null, null))
                .state());
    assertThat(after.service().isLed()).isFalse();
    assertThat(after.voters().margin()).isNegative();
  }

  @ParameterizedTest
  @EnumSource(SafetyState.Property.class)
  void everyViolatedSafetyPropertyRaisesAlarm(SafetyState.Property property) {
    assertThat(AlarmDataExtractor.violatedProperties(judged(property, SafetyState.Verdict.HOLDS)))
        .isEmpty();
    assertThat(
            AlarmDataExtractor.violatedProperties(judged(property, SafetyState.Verdict.NOT_KNOWN)))
        .isEmpty();
    List<ViolatedProperty> broken =
        AlarmDataExtractor.violatedProperties(judged(property, SafetyState.Verdict.BROKEN));

    AlarmContext fine = AlarmDataExtractor.situation(Facts.healthy(3).state());
    AlarmContext bad =
        new AlarmContext(
            fine.phase(),
            fine.timing(),
            fine.service(),
            fine.voters(),
            fine.replicas(),
            fine.cut(),
            broken,
            fine.damage(),
            fine.degradation(),
            fine.conditions(),
            false);
    Fact told = new Fact.ReplicaDigest(NodeId.of(1), 7, "00");
    AlarmEngine controller =
        AlarmEngine.BLANK.next(new FactRecord(1, 1_000, "test", null, told), bad).engine();

    AlarmLine line = controller.view().active().getFirst();
    String name = property.name().toLowerCase(Locale.ROOT).replace('_', '-');
    assertThat(line.key().id()).isEqualTo("safety-broken/" + name);
    assertThat(line.evidence()).isEqualTo(EVIDENCE);
    for (Language language : Language.values()) {
      assertThat(Messages.strict(language).format(line.title())).isNotBlank();
    }
  }
}
