package io.lifeboat.console.application.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster that comes up, however slowly, is no reason for an alarm. */
class CalmStartTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  static IntStream seeds() {
    return IntStream.range(0, 20);
  }

  /** Every second start is slow: the machine pauses, and elections fail. */
  private static Facts start(int seed) {
    Random random = new Random(seed);
    boolean slow = seed % 2 == 1;
    int size = seed % 4 < 2 ? 5 : 3;
    List<NodeId> nodes = IntStream.rangeClosed(1, size).mapToObj(NodeId::of).toList();
    Facts facts = new Facts();
    facts.add(new Fact.ClusterStarting(nodes, 500, 100, false, seed, EngineKind.ATOMIX, false));
    nodes.forEach(node -> facts.add(new Fact.NodeStarting(node)));
    facts.add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT));
    long asked = facts.records().getLast().atMicros();
    for (NodeId node : nodes) {
      facts.pause(random.nextInt(slow ? 2_500 : 200));
      facts.add(new Fact.RoleChanged(node, Role.FOLLOWER, 0));
      facts.add(new Fact.NodeStarted(node, 0, 0));
    }
    facts.pause(400).add(new Fact.ServiceUnavailable(asked));
    facts.add(Degradations.level(ServiceLevel.EMERGENCY, null));
    int term = 0;
    for (int lost = slow ? 1 + random.nextInt(4) : 0; lost > 0; lost--) {
      term++;
      facts.pause(600 + random.nextInt(1_500)).ready(1 + random.nextInt(size), term);
      paused(facts, 300 + random.nextInt(4_000));
      NodeId leader = Objects.requireNonNull(facts.state().service().leader());
      facts.add(new Fact.SteppedDown(leader, term));
      facts.add(new Fact.RoleChanged(leader, Role.FOLLOWER, term));
      traffic(facts, 700_000);
    }
    facts.pause(slow ? 1_000 + random.nextInt(3_000) : 300).ready(1, term + 1);
    traffic(facts, 400_000);
    facts.pause(slow ? random.nextInt(2_000) : 20);
    facts.add(new Fact.FirstWriteAcknowledged(N1, term + 1));
    facts.add(new Fact.ServiceAvailable(900));
    facts.pause(50).add(Degradations.level(ServiceLevel.NORMAL, null));
    return facts;
  }

  private static void paused(Facts facts, int ms) {
    facts.add(new Fact.MachinePaused(ms)).pause(ms);
  }

  private static void traffic(Facts facts, long rttMicros) {
    LinkTraffic slow =
        new LinkTraffic(N1, N2, Map.of(MessageKind.APPEND, 30L), 10, rttMicros, rttMicros);
    facts.add(new Fact.Traffic(250, List.of(slow)));
  }

  private static void calm(Facts facts) {
    for (int i = 0; i < 40; i++) {
      facts.pause(249);
      traffic(facts, 2_000, 0);
    }
  }

  private static void traffic(Facts facts, long rttMicros, long lost) {
    LinkTraffic sound =
        new LinkTraffic(N1, N2, Map.of(MessageKind.APPEND, 30L), lost, rttMicros, rttMicros);
    facts.add(new Fact.Traffic(250, List.of(sound)));
  }

  private static ConsoleReducer fold(List<FactRecord> records) {
    ConsoleReducer reducer = ConsoleReducer.initial();
    for (FactRecord record : records) {
      reducer = reducer.until(record.atMicros() - 1).next(record);
    }
    return reducer;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void startupRaisesNoAlarm(int seed) {
    Facts facts = start(seed);
    calm(facts);
    assertThat(fold(facts.records()).state().alarms().history()).isEmpty();
  }

  @Test
  void serviceStatusIsUnknownUntilFirstClientIsServed() {
    Facts facts = start(1);
    ConsoleReducer reducer = ConsoleReducer.initial();
    for (FactRecord record : facts.records()) {
      reducer = reducer.next(record);
      boolean served =
          reducer.state().run().phase().name().equals("RUNNING")
              && !reducer.state().run().isStarting();
      if (!served) {
        assertThat(reducer.state().service().status()).isEqualTo(ServiceStatus.UNKNOWN);
      }
    }
    assertThat(reducer.state().service().status()).isEqualTo(ServiceStatus.UP);
  }

  @Test
  void raisesAlarmWhenClusterNeverServesClients() {
    Facts facts = Facts.starting(5).add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT));
    facts.pause(500).ready(1, 1).add(new Fact.ServiceUnavailable(1_000));
    long from = facts.records().getLast().atMicros();
    assertThat(facts.fold().next(from + 50_000_000).state().alarms().active()).isEmpty();
    assertThat(facts.fold().next(from + 65_000_000).state().alarms().active())
        .extracting(line -> line.key().kind())
        .containsExactly(AlarmKind.SERVICE_UNAVAILABLE);
  }
}
