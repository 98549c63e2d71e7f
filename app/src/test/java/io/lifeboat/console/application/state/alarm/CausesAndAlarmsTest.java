package io.lifeboat.console.application.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand.ActOnAlarm;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One alarm for each cause. {@link AlarmTablesTest} makes the manual's table from these rows. */
class CausesAndAlarmsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  /** The rows of the table: what happens to a cluster, and what an operator sees of it. */
  enum Row {
    LEADER_OF_FIVE("The leader of five nodes is killed", "n1 is down") {
      @Override
      Facts happen() {
        return served(Facts.healthy(5).pause(5_000).killed(1).pause(600).ready(2, 2));
      }
    },
    ONE_OF_THREE(
        "One of three nodes is killed", "n3 is down, and the cluster cannot lose another node") {
      @Override
      Facts happen() {
        return Facts.healthy(3).pause(5_000).killed(3);
      }
    },
    TWO_OF_FIVE("Two of five nodes are killed", "The cluster cannot lose another node") {
      @Override
      Facts happen() {
        return Facts.healthy(5).pause(5_000).killed(4).pause(3_000).killed(5);
      }
    },
    MAJORITY("Three of five nodes are killed", "Quorum lost") {
      @Override
      Facts happen() {
        Facts facts = Facts.healthy(5).pause(5_000).killed(1).killed(2).killed(3);
        return emergency(unserved(facts));
      }
    },
    PARTITION("Two of five nodes are cut off", "n4 and n5 are cut off from the other nodes") {
      @Override
      Facts happen() {
        return cutOff(Facts.healthy(5).pause(5_000), 4, 5);
      }
    },
    PARTITION_WITH_LEADER(
        "The leader and another node are cut off", "n1 and n2 are cut off from the other nodes") {
      @Override
      Facts happen() {
        Facts facts = unserved(cutOff(Facts.healthy(5).pause(5_000), 1, 2));
        return served(facts.ready(3, 2)).pause(1_500).levels(3, 2, 3, 30);
      }
    },
    ISOLATED_LEADER("The leader is isolated", "All links of n1 are cut") {
      @Override
      Facts happen() {
        Facts facts = emergency(unserved(Facts.healthy(5).pause(5_000).isolated(1, 5)));
        facts.ready(2, 2).pause(1_200);
        return served(facts.add(Degradations.level(ServiceLevel.NORMAL, null)));
      }
    },
    READ_ONLY("An operator forces the switch *read-only*", "The service is degraded") {
      @Override
      Facts happen() {
        Facts facts =
            Facts.healthy(5)
                .pause(5_000)
                .add(Degradations.forced(DegradeSwitch.READ_ONLY, 5_000_000, 40_000))
                .add(Degradations.level(ServiceLevel.READ_ONLY, null));
        for (int i = 0; i < 40; i++) {
          facts.pause(249).add(Degradations.figures(20, 20));
        }
        return facts;
      }
    },
    CHANGED_BIT("A bit changes in the memory of a node", "The state of n3 is wrong") {
      @Override
      Facts happen() {
        List<DigestGroup> groups =
            List.of(new DigestGroup("aa", List.of(N1, N2)), new DigestGroup("bb", List.of(N3)));
        return Facts.healthy(3)
            .pause(5_000)
            .add(new Fact.ReplicasDiffer(30, groups, List.of(N3)))
            .add(Degradations.level(ServiceLevel.REDUCED, null))
            .pause(6_000)
            .levels(1, 1, 1, 30);
      }
    },
    OVERLOAD("The load is too high", "The service is degraded") {
      @Override
      Facts happen() {
        Facts facts = Facts.healthy(5).pause(5_000);
        for (int i = 0; i < 100; i++) {
          facts.pause(249).add(Degradations.figures(20, 20));
          if (i == 60) {
            facts.add(Degradations.level(ServiceLevel.REDUCED, null));
          }
        }
        return facts;
      }
    },
    SILENT_PROCESS("The process of a node is stopped from outside", "n3 does not answer") {
      @Override
      Facts happen() {
        return Facts.healthy(3).pause(5_000).add(new Fact.NodeAnswering(N3, false));
      }
    },
    DAMAGED_FILES("The files of a node are damaged", "n3 is quarantined") {
      @Override
      Facts happen() {
        return Facts.healthy(3)
            .pause(5_000)
            .killed(3)
            .add(new Fact.NodeQuarantined(N3, Phrase.verbatim("damage")));
      }
    };

    final String cause;
    final String alarm;

    Row(String cause, String alarm) {
      this.cause = cause;
      this.alarm = alarm;
    }

    abstract Facts happen();
  }

  private static Facts unserved(Facts facts) {
    long since = facts.records().getLast().atMicros();
    return facts.pause(300).add(new Fact.ServiceUnavailable(since)).pause(1_500);
  }

  private static Facts served(Facts facts) {
    return facts.add(new Fact.ServiceAvailable(1_800));
  }

  private static Facts emergency(Facts facts) {
    return facts
        .add(Degradations.level(ServiceLevel.EMERGENCY, null))
        .pause(6_000)
        .add(new Fact.MessageSent(N2, N3, MessageKind.POLL, 1));
  }

  private static Facts cutOff(Facts facts, int one, int other) {
    for (int node = 1; node <= 5; node++) {
      if (node != one && node != other) {
        facts.cut(NodeId.of(one), NodeId.of(node)).cut(NodeId.of(other), NodeId.of(node));
      }
    }
    return facts;
  }

  private static ConsoleReducer after(Facts facts, long ms) {
    return facts.fold().next(facts.records().getLast().atMicros() + ms * 1_000);
  }

  private static List<String> shown(ConsoleReducer reducer) {
    Messages english = Messages.strict(Language.ENGLISH);
    return reducer.state().visibleAlarms().active().stream()
        .map(line -> english.format(line.title()))
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void showsOneAlarmPerCause(Row row) {
    for (long ms : new long[] {2_000, 34_000}) {
      assertThat(shown(after(row.happen(), ms)))
          .as("%s, %s ms later", row.cause, ms)
          .singleElement()
          .asString()
          .startsWith(row.alarm);
    }
  }

  @Test
  void keepsIndividualAlarmsForDrillsAndReports() {
    ConsoleReducer reducer = after(Row.MAJORITY.happen(), 2_000);
    assertThat(reducer.state().alarms().active())
        .extracting(line -> line.key().kind())
        .contains(
            AlarmKind.QUORUM_LOST,
            AlarmKind.NO_LEADER,
            AlarmKind.SERVICE_UNAVAILABLE,
            AlarmKind.EMERGENCY,
            AlarmKind.NODE_DOWN);
  }

  @ParameterizedTest
  @ValueSource(ints = {4_500, 20_000})
  void showsOneAlarmForNodesThatFailOneByOne(int apartMs) {
    Facts facts = Facts.healthy(5).pause(5_000).killed(5).pause(apartMs).killed(4);
    assertThat(shown(after(facts, 2_000))).containsExactly("The cluster cannot lose another node");

    unserved(facts.pause(apartMs).killed(1));
    assertThat(shown(after(facts, 5_000))).containsExactly("Quorum lost");
  }

  @Test
  void listsNodeThatStaysDownAfterQuorumReturns() {
    Facts facts = Facts.healthy(3).pause(5_000).killed(3).pause(20_000).killed(2).pause(3_000);
    facts.add(new Fact.NodeStarting(N2)).add(new Fact.NodeStarted(N2, 1, 10)).ready(1, 2);

    assertThat(after(facts, 5_000).state().visibleAlarms().banner()).isPresent();
    assertThat(shown(after(facts, 5_000)))
        .singleElement()
        .asString()
        .containsIgnoringCase("the cluster cannot lose another node");
  }

  @Test
  void alarmsOfOutageStayUnderLostQuorumAfterPartialRecovery() {
    Facts facts = Facts.healthy(5).pause(5_000).killed(5).pause(4_000).killed(4).pause(4_000);
    unserved(facts.killed(1)).pause(15_000);
    facts.add(new Fact.NodeStarting(N1)).add(new Fact.NodeStarted(N1, 1, 10)).ready(2, 2);
    List<AlarmLine> lines = after(served(facts), 5_000).state().visibleAlarms().active();

    assertThat(lines)
        .extracting(line -> line.key().kind())
        .containsExactly(AlarmKind.QUORUM_MARGIN_ZERO, AlarmKind.QUORUM_LOST);
    assertThat(lines.getLast().consequences())
        .extracting(line -> line.key().kind())
        .contains(AlarmKind.NO_LEADER, AlarmKind.SERVICE_UNAVAILABLE);
  }

  @Test
  void showsTwoAlarmsForTwoCauses() {
    Facts facts = Facts.healthy(5).pause(5_000).killed(5).pause(60_000).cut(N1, N2);
    assertThat(shown(after(facts, 2_000))).hasSize(2);
  }

  @Test
  void acknowledgingCauseAcknowledgesConsequences() {
    ConsoleReducer reducer = after(Row.MAJORITY.happen(), 2_000);
    long now = reducer.state().nowMicros() + 3_000_000;
    AlarmSummary seen = reducer.state().visibleAlarms();
    AlarmKey cause = seen.active().getFirst().key();
    ConsoleReducer answered = reducer;
    for (AlarmAction each : seen.withConsequences(new AlarmAction.Acknowledge(cause))) {
      answered = answered.next(each, now);
    }
    assertThat(answered.state().alarms().unacknowledgedCount()).isZero();
    assertThat(answered.state().visibleAlarms().active()).hasSize(1);
  }

  @Test
  void causeInheritsHighestActiveConsequencePriority() {
    Facts facts = Facts.healthy(3).pause(5_000).killed(3);
    AlarmLine line = after(facts, 2_000).state().visibleAlarms().active().getFirst();
    assertThat(line.key().kind()).isEqualTo(AlarmKind.NODE_DOWN);
    assertThat(line.priority()).isEqualTo(AlarmPriority.HIGH);
  }

  @Test
  void showsMoreSevereConsequenceAsSeparateAlarm() {
    Facts facts = Facts.healthy(5).pause(5_000).killed(5);
    long now = facts.records().getLast().atMicros() + 1_000_000;
    ConsoleReducer known = after(facts, 1_000).next(new AlarmAction.AcknowledgeAll(), now);
    assertThat(known.state().visibleAlarms().unacknowledgedCount()).isZero();
    facts.pause(5_000).add(new Fact.ServiceUnavailable(now));
    ConsoleReducer worse = known.next(facts.records().getLast());
    assertThat(worse.state().visibleAlarms().banner())
        .hasValueSatisfying(
            line -> assertThat(line.key().kind()).isEqualTo(AlarmKind.SERVICE_UNAVAILABLE));
  }

  // What has cleared

  @Test
  void shortLivedAlarmAppearsOnlyInHistory() {
    Facts facts = Facts.healthy(3).pause(5_000).add(new Fact.NodeFrozen(N1)).pause(3_000);
    facts.add(new Fact.NodeUnfrozen(N1)).ready(2, 2);
    facts.add(new Fact.RoleChanged(N1, Role.FOLLOWER, 2));
    ConsoleReducer reducer = after(facts, 3_000);
    assertThat(reducer.state().alarms().active()).isNotEmpty();
    assertThat(shown(reducer)).isEmpty();
    assertThat(reducer.state().visibleAlarms().history()).isNotEmpty();
    assertThat(reducer.state().alarms().groupedByCause(true).active())
        .as("a trainee answers each one")
        .isNotEmpty();
  }

  @Test
  void linkThatBecomesPartOfIsolationIsNotListedAsCleared() {
    Facts facts = Facts.healthy(5).pause(5_000).cut(N1, N3).pause(20_000).isolated(3, 5);
    ConsoleReducer reducer = after(facts, 5_000);

    assertThat(shown(reducer)).singleElement().asString().startsWith("All links of n3 are cut");
    assertThat(reducer.state().alarms().groupedByCause(true).active())
        .as("for a trainee")
        .hasSize(1);
  }

  @Test
  void listsOngoingAlarmsFirst() {
    Facts facts = Facts.healthy(5).pause(5_000).killed(4).killed(5).pause(20_000);
    facts.add(new Fact.NodeStarting(NodeId.of(4))).add(new Fact.NodeStarted(NodeId.of(4), 1, 10));
    facts.add(new Fact.NodeStarting(NodeId.of(5))).add(new Fact.NodeStarted(NodeId.of(5), 1, 10));
    facts.pause(20_000).cut(N1, N2);
    List<AlarmLine> lines = after(facts, 2_000).state().visibleAlarms().active();
    assertThat(lines)
        .extracting(line -> line.key().kind())
        .containsExactly(AlarmKind.LINK_DEGRADED, AlarmKind.QUORUM_MARGIN_ZERO);
  }

  // Pauses of the machine

  @Test
  void machinePauseDoesNotCountTowardsOnDelay() {
    Facts facts = Facts.healthy(5).pause(5_000).add(new Fact.NodeFrozen(N1)).pause(500);
    facts.add(new Fact.MachinePaused(4_000));
    assertThat(after(facts, 4_490).state().alarms().active()).isEmpty();
    assertThat(after(facts, 4_510).state().alarms().active())
        .extracting(line -> line.key().id())
        .containsExactly("no-leader/cluster");
  }

  @Test
  void sameDelayWithoutPauseRaisesAlarm() {
    Facts facts = Facts.healthy(5).pause(5_000).add(new Fact.NodeFrozen(N1)).pause(500);
    facts.add(new Fact.MessageSent(N2, N3, MessageKind.POLL, 1));
    assertThat(after(facts, 4_000).state().alarms().active()).isNotEmpty();
  }

  @Test
  void consequencesDoNotCountTowardsFlood() {
    Facts facts = Facts.healthy(5).pause(5_000);
    for (int term = 2; term <= 5; term++) {
      int leader = term - 1;
      unserved(facts.killed(leader)).pause(2_000).ready(term, term);
      served(facts)
          .add(new Fact.NodeStarting(NodeId.of(leader)))
          .add(new Fact.NodeStarted(NodeId.of(leader), term, 10))
          .pause(70_000);
    }
    ConsoleState state = after(facts, 0).state();

    assertThat(state.alarms().flood()).as("if every alarm counted").isTrue();
    assertThat(state.visibleAlarms().flood()).isFalse();
    assertThat(state.visibleAlarms().recent()).isEqualTo(4);

    long later = state.nowMicros() + 5_000_000;
    ConsoleState acknowledged =
        after(facts, 0).next(new AlarmAction.AcknowledgeAll(), later).state();
    assertThat(acknowledged.alarms().active()).isEmpty();
    assertThat(acknowledged.visibleAlarms().flood()).as("with an empty list").isFalse();
  }

  @Test
  void experimentsThatHealAllHasEndedDoNotAddUpToFlood() {
    Facts facts = Facts.healthy(5);
    killAndRestart(facts, 6);
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c1"), new ActOnAlarm("node-down/n5", AlarmAct.DISMISS, 0), null, null));
    killAndRestart(facts, 6);
    ConsoleState state = after(facts, 0).state();
    assertThat(state.alarms().recent()).as("raised").isEqualTo(12);
    assertThat(state.visibleAlarms().flood()).isFalse();

    killAndRestart(facts, 5);
    AlarmSummary visible = after(facts, 0).state().visibleAlarms();
    assertThat(visible.flood()).as("eleven since Heal all").isTrue();
    assertThat(visible.recent()).isEqualTo(11);
  }

  private static void killAndRestart(Facts facts, int times) {
    for (int i = 0; i < times; i++) {
      facts
          .pause(12_000)
          .killed(5)
          .pause(12_000)
          .add(new Fact.NodeStarting(NodeId.of(5)))
          .add(new Fact.NodeStarted(NodeId.of(5), 1, 10))
          .pause(1_000);
    }
  }

  @Test
  void resolvesAlarmIdToTitle() {
    assertThat(
            Stream.of(
                "quorum-margin-zero/cluster",
                "link-degraded/n1-n2",
                "link-degraded/n1+n2",
                "link-degraded/cluster",
                "node-down/n3"))
        .map(id -> Messages.strict(Language.ENGLISH).format(AlarmNames.title(id).orElseThrow()))
        .containsExactly(
            "The cluster cannot lose another node",
            "Messages between n1 and n2 are late or lost",
            "Messages from n1 and n2 to the other nodes are late or lost",
            "Messages between all nodes are late or lost",
            "n3 is down");
  }
}
