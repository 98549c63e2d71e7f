package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class DegradeSwitchesTest {
  private static final RequestClass BATCH_SCAN = Tables.of(RequestKind.SCAN, RequestPriority.BATCH);
  private static final RequestClass NORMAL_WRITE =
      Tables.of(RequestKind.WRITE, RequestPriority.NORMAL);

  private static DecisionTable with(
      DecisionTable table, DegradeSwitch degradeSwitch, SwitchPosition position) {
    return DegradeSwitches.force(table, Map.of(degradeSwitch, position), true);
  }

  @Property(tries = 300)
  void changesNothingWhilePolicyDecides(@ForAll long seed) {
    DecisionTable table = Tables.random(seed);
    assertThat(DegradeSwitches.force(table, Map.of(), true)).isEqualTo(table);
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      assertThat(with(table, degradeSwitch, SwitchPosition.AUTO)).isEqualTo(table);
    }
  }

  @Property(tries = 300)
  void forcingSwitchIsIdempotent(
      @ForAll long seed, @ForAll DegradeSwitch degradeSwitch, @ForAll SwitchPosition position) {
    DecisionTable once = with(Tables.random(seed), degradeSwitch, position);
    assertThat(with(once, degradeSwitch, position)).isEqualTo(once);
  }

  @Property(tries = 300)
  void forcedOffSwitchIsNotShownAsOn(@ForAll long seed, @ForAll DegradeSwitch degradeSwitch) {
    DecisionTable table = with(Tables.random(seed), degradeSwitch, SwitchPosition.FORCED_OFF);
    // Writes that are all shed are refused, whoever did it: no switch of its own undoes that.
    if (degradeSwitch != DegradeSwitch.READ_ONLY) {
      assertThat(DegradeSwitches.activeSwitches(table)).doesNotContain(degradeSwitch);
    }
  }

  @Property(tries = 300)
  void switchIsRecordedAsCauseOfExactlyItsChanges(
      @ForAll long seed, @ForAll DegradeSwitch degradeSwitch) {
    DecisionTable before = Tables.random(seed);
    DecisionTable after = with(before, degradeSwitch, SwitchPosition.FORCED_ON);
    for (RequestClass request : RequestClass.values()) {
      boolean changed = before.treatment(request) != after.treatment(request);
      assertThat(after.decision(request).cause())
          .isEqualTo(changed ? TreatmentCause.SWITCH : TreatmentCause.POLICY);
      assertThat(request.kind() == RequestKind.ADMIN && changed).as("admin").isFalse();
    }
  }

  @Test
  void readsAreNotShownAsShedWhenEverythingIsReadOnly() {
    DecisionTable table =
        Tables.level(ServiceLevel.NORMAL)
            .withTreatments(TreatmentCause.POLICY, (request, treatment) -> Treatment.READ_ONLY);

    assertThat(DegradeSwitches.activeSwitches(table)).containsExactly(DegradeSwitch.READ_ONLY);
  }

  @Test
  void switchForcedOnHealthyServiceShowsAsOn() {
    for (DegradeSwitch degradeSwitch : DegradeSwitch.values()) {
      if (degradeSwitch != DegradeSwitch.QUEUE_WRITES) { // nothing waits while nothing is refused
        DecisionTable table =
            with(Tables.level(ServiceLevel.NORMAL), degradeSwitch, SwitchPosition.FORCED_ON);
        assertThat(DegradeSwitches.activeSwitches(table))
            .as("%s", degradeSwitch)
            .contains(degradeSwitch);
      }
    }
  }

  @Test
  void queueWritesHoldsWritesWhileReadOnlyStaysOn() {
    DecisionTable table =
        DegradeSwitches.force(
            Tables.level(ServiceLevel.NORMAL),
            Map.of(
                DegradeSwitch.READ_ONLY,
                SwitchPosition.FORCED_ON,
                DegradeSwitch.QUEUE_WRITES,
                SwitchPosition.FORCED_ON),
            true);
    assertThat(table.treatment(NORMAL_WRITE)).isEqualTo(Treatment.QUEUED);
    assertThat(DegradeSwitches.activeSwitches(table))
        .containsExactlyInAnyOrder(DegradeSwitch.QUEUE_WRITES, DegradeSwitch.READ_ONLY);
  }

  @Test
  void staleReadsApplyToReadsThatWouldWait() {
    DecisionTable waiting =
        Tables.level(ServiceLevel.NORMAL)
            .withTreatments(TreatmentCause.POLICY, (request, treatment) -> Treatment.QUEUED);

    DecisionTable table =
        DegradeSwitches.force(
            waiting, Map.of(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON), true);

    assertThat(table.treatment(BATCH_SCAN)).isEqualTo(Treatment.STALE_READ);
    assertThat(table.treatment(NORMAL_WRITE)).isEqualTo(Treatment.QUEUED);
  }

  @Test
  void forcingScanPauseOffOverridesPolicyShedding() {
    DecisionTable reduced = Tables.level(ServiceLevel.REDUCED);
    assertThat(reduced.treatment(BATCH_SCAN)).isEqualTo(Treatment.SHED);
    DecisionTable table = with(reduced, DegradeSwitch.PAUSE_SCANS, SwitchPosition.FORCED_OFF);
    assertThat(table.decision(BATCH_SCAN))
        .isEqualTo(new Decision(Treatment.FULL, TreatmentCause.SWITCH));
  }
}
