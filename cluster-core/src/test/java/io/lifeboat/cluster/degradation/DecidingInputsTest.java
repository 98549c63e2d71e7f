package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Treatment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DecidingInputsTest {
  private static final RequestClass BATCH =
      new RequestClass(RequestKind.WRITE, RequestPriority.BATCH);

  private static Health health(int queue, double p99Millis, long lag) {
    return new Health(
        true, true, 1, lag, 0, queue, true, p99Millis, 0, 500, 0, 0.5, ServiceLevel.NORMAL, 0);
  }

  private static DecisionBasis basisAfter(Health... measurements) throws PolicyFaultException {
    DecidingInputs.Rules rules =
        health -> {
          Map<RequestClass, Treatment> table =
              new HashMap<>(BuiltInPolicy.fullServiceTable().treatments());
          table.put(
              BATCH,
              health.queueDepth() > 200 || health.p99Millis() > 1_000
                  ? Treatment.SHED
                  : Treatment.FULL);
          return new PolicyTable(table);
        };
    DecidingInputs last = null;
    for (Health each : measurements) {
      last = DecidingInputs.of(rules, each, rules.table(each), last);
    }
    return Objects.requireNonNull(last).basisOf(BATCH);
  }

  @Test
  void namesOnlyInputThatDecides() throws Exception {
    DecisionBasis basis = basisAfter(health(190, 900, 0), health(231, 20, 70));

    assertThat(basis.inputs()).containsExactly(HealthInput.QUEUE_DEPTH);
  }

  @Test
  void namesNoInputWhenEachOfTwoSuffices() throws Exception {
    assertThat(basisAfter(health(0, 5, 0), health(231, 2_000, 0)).inputs()).isEmpty();
  }

  @Test
  void namesBothInputsWhenBothAreNeeded() throws Exception {
    assertThat(basisAfter(health(231, 2_000, 0), health(0, 5, 0)).inputs())
        .containsExactly(HealthInput.QUEUE_DEPTH, HealthInput.P99_MILLIS);
  }

  @Test
  void keepsBasisWhileAnswerStays() throws Exception {
    DecisionBasis basis =
        basisAfter(health(0, 5, 0), health(190, 5, 0), health(231, 5, 0), health(256, 5, 0));

    assertThat(basis.before()).isEqualTo(health(190, 5, 0));
    assertThat(basis.after()).isEqualTo(health(231, 5, 0));
  }

  @Test
  void firstAnswerHasNoEarlierMeasurement() throws Exception {
    assertThat(basisAfter(health(231, 5, 0)).before()).isNull();
  }

  @Test
  void firstAnswerIsComparedWithIdleCluster() throws Exception {
    assertThat(basisAfter(health(231, 900, 70)).inputs()).containsExactly(HealthInput.QUEUE_DEPTH);
  }

  @Test
  void eachInputRevertsItsOwnComponent() throws Exception {
    Health before =
        new Health(false, false, -1, 9, 9, 9, false, 9, 1, 9, 9, 1, ServiceLevel.REDUCED, 9);
    Health now = health(0, 5, 0);

    for (var component : Health.class.getRecordComponents()) {
      List<String> changing = new ArrayList<>();
      for (HealthInput input : HealthInput.values()) {
        if (!component
            .getAccessor()
            .invoke(input.revert(now, before))
            .equals(component.getAccessor().invoke(now))) {
          changing.add(input.name().replace("_", ""));
        }
      }
      assertThat(changing).containsExactly(component.getName().toUpperCase(Locale.ROOT));
    }
  }
}
