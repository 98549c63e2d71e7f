package io.lifeboat.console.application.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.SlowDisk;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.command.QuorumForecast;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReserveTest {
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private static Facts slowDisk(Facts facts, int delayMs) {
    return facts
        .requested("c1", new SlowDisk(N2, delayMs, 0))
        .fault("f1", FaultKind.SLOW_DISK, 2, FaultPhase.VERIFIED, null, null, "c1");
  }

  @ParameterizedTest
  @CsvSource({"1000, 0", "45, 0", "5, 1"})
  void idleNodeWithSlowDiskIsNoReserve(int delayMs, int margin) {
    ConsoleState state = slowDisk(Facts.healthy(5).killed(4), delayMs).state();

    assertThat(Reserve.marginOf(state)).isEqualTo(margin);
    assertThat(state.service().margin()).as("scores and policies keep the quorum's").isOne();
  }

  @Test
  void measuredSlowDiskCountsWithoutFault() {
    Facts facts = Facts.healthy(5).add(new Fact.DiskLatency(N2, true, 400));

    assertThat(Reserve.marginOf(facts.pause(2_000).levels(1, 1, 1, 10).state())).isOne();
  }

  @Test
  void laggingNodeIsNoReserveUntilItHasCaughtUp() {
    Facts facts = Facts.healthy(3).levels(2, 1, 1, 10).levels(1, 1, 1, 500).levels(3, 1, 1, 500);
    assertThat(Reserve.marginOf(facts.pause(6_000).levels(1, 1, 1, 500).state())).isZero();

    facts.levels(2, 1, 1, 500).pause(3_000).levels(1, 1, 1, 500);
    assertThat(Reserve.marginOf(facts.state())).isOne();
  }

  @ParameterizedTest
  @CsvSource({"20, false, 1", "300, false, 0", "0, true, 0"})
  void followersMustReachEachOtherInTime(int delayMs, boolean holds, int margin) {
    LinkEffect delay = LinkEffect.NONE.withDelay(delayMs, 0, DelayShape.UNIFORM);
    Fact disturbed =
        new Fact.LinkDisturbed(N2, N3, List.of(new LinkDisturbance("f1", Set.of(), delay, holds)));

    assertThat(Reserve.marginOf(Facts.healthy(3).add(disturbed).state())).isEqualTo(margin);
  }

  @Test
  void successorThatClientsCannotReachLeavesNoReserve() {
    assertThat(Reserve.marginOf(Facts.healthy(5).cut(NodeId.CLIENT, N2).state())).isZero();
    assertThat(Reserve.marginOf(Facts.healthy(5).isolated(2, 5).state())).isOne();
  }

  @Test
  void alarmAndPreviewPromiseOnlyTheReserve() {
    ConsoleState state =
        slowDisk(Facts.healthy(5), 1_000).killed(4).pause(5_000).levels(1, 1, 1, 10).state();
    QuorumForecast forecast = QuorumForecast.of(new KillNode(N3, 0), state);

    assertThat(state.alarms().active())
        .map(alarm -> Messages.strict(Language.ENGLISH).format(alarm.title()))
        .contains("n4 is down, and the cluster cannot lose another node");
    assertThat(forecast.reserve().isQuorumSlow(forecast.after())).isTrue();
  }
}
