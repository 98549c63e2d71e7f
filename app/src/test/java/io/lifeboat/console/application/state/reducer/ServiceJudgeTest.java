package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.state.ServiceStatus;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ServiceJudgeTest {
  private final Facts facts = Facts.healthy(3).load(5, Served.ALL);

  private static ServiceStatus status(Facts facts) {
    return facts.state().service().status();
  }

  static Stream<RequestCounts> failures() {
    return Stream.of(Served.HALF, Served.REFUSED, Served.NOT_SENT, Served.WAITING);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void statusFollowsFailuresWithoutDelayOfAlarm(RequestCounts counts) {
    assertThat(status(facts)).isEqualTo(ServiceStatus.UP);
    assertThat(status(facts.load(2, counts))).isEqualTo(ServiceStatus.DEGRADED);
    assertThat(status(facts.load(20, counts))).isEqualTo(ServiceStatus.DEGRADED);
    assertThat(status(facts.load(4, Served.ALL))).isEqualTo(ServiceStatus.UP);
  }

  @Test
  void stragglersLeaveServiceUp() {
    assertThat(status(facts.load(10, new RequestCounts(100, 96, 0, 0, 4, 0, 0))))
        .isEqualTo(ServiceStatus.UP);
  }

  @Test
  void neverUpWhileAlarmHasItsCause() {
    Random random = new Random(1);
    int withCause = 0;
    for (int second = 0; second < 40; second++) {
      // Few critical requests can fail among many others that are served.
      if (random.nextBoolean()) {
        facts.load(1, RequestPriority.CRITICAL, Served.HALF);
      } else {
        facts.load(1, new RequestCounts(1_000, 1_000, 0, 0, 0, 0, 0));
      }
      ConsoleState state = facts.state();
      if (RequestAlarms.extract(state) != null) {
        withCause++;
        assertThat(state.service().status()).isEqualTo(ServiceStatus.DEGRADED);
      }
    }
    assertThat(withCause).isPositive();
  }

  @Test
  void failuresAgeWithoutFurtherRequests() {
    facts
        .load(8, Served.HALF)
        .add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT.withEnabled(false)));
    assertThat(status(facts)).isEqualTo(ServiceStatus.DEGRADED);
    assertThat(status(facts.pause(4_000).heard(2, 1, 1))).isEqualTo(ServiceStatus.UP);
  }

  @Test
  void openBreakerDegradesService() {
    facts.add(new Fact.BreakerChanged(Degradations.breaker(BreakerState.OPEN)));
    assertThat(status(facts)).isEqualTo(ServiceStatus.DEGRADED);
  }

  @Test
  void leaderCutFromIdleClientsIsNotUp() {
    assertThat(status(Facts.healthy(3).cut(NodeId.CLIENT, NodeId.of(1))))
        .isEqualTo(ServiceStatus.DEGRADED);
  }
}
