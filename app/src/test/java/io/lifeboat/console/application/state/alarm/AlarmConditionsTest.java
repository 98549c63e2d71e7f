package io.lifeboat.console.application.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * From facts to alarms: the conditions, through the console's own reducer. The election timeout is
 * 500 ms, the heartbeat 100 ms.
 */
class AlarmConditionsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);
  private static final NodeId N5 = NodeId.of(5);

  /** The alarms so many milliseconds after the last of the facts. */
  private static List<String> later(Facts facts, long ms) {
    return ids(foldLater(facts, ms).state().alarms().active());
  }

  private static ConsoleReducer foldLater(Facts facts, long ms) {
    return facts.fold().next(last(facts) + ms * 1_000);
  }

  private static long last(Facts facts) {
    return facts.records().getLast().atMicros();
  }

  /** Without the nodes that are down: each is an alarm by itself. */
  private static List<String> ids(List<AlarmLine> lines) {
    return lines.stream()
        .filter(line -> line.key().kind() != AlarmKind.NODE_DOWN)
        .map(line -> line.key().id())
        .toList();
  }

  /** Those whose condition holds still. */
  private static List<String> holding(Facts facts, long ms) {
    return ids(
        foldLater(facts, ms).state().alarms().active().stream()
            .filter(line -> line.state() == AlarmState.UNACKNOWLEDGED)
            .toList());
  }

  @Test
  void healthyClusterRaisesNoAlarm() {
    Facts facts = Facts.healthy(5);
    for (int i = 0; i < 50; i++) {
      facts.pause(100);
      for (int n = 1; n <= 5; n++) {
        facts.levels(n, 1, 1, 10 + i * 40L - n % 3);
      }
      traffic(facts, 30, 0, 900L, N1, N2);
    }
    for (int n = 1; n <= 5; n++) {
      facts.levels(n, 1, 1, 2_000);
    }
    assertThat(later(facts, 3_600_000)).isEmpty();
    assertThat(facts.fold().state().alarms()).isSameAs(AlarmSummary.NONE);
  }

  @Test
  void quickElectionRaisesNoAlarm() {
    Facts facts = Facts.healthy(5).pause(5_000).killed(1).pause(900);
    facts.ready(2, 2);
    assertThat(later(facts, 60_000)).isEmpty();
  }

  @Test
  void raisesNoLeaderAlarmAfterLongestElectionTimeout() {
    Facts facts = Facts.healthy(5).pause(5_000).killed(1);
    assertThat(later(facts, 999)).isEmpty();
    assertThat(later(facts, 1_000)).containsExactly("no-leader/cluster");
    facts.pause(3_000).add(new Fact.LeaderElected(N2, 2));
    assertThat(holding(facts, 999)).containsExactly("no-leader/cluster");
    assertThat(holding(facts, 1_000)).isEmpty();
    assertThat(later(facts, 1_000)).as("latched").containsExactly("no-leader/cluster");
  }

  @Test
  void startingClusterGetsGracePeriod() {
    Facts facts = Facts.starting(5);
    assertThat(later(facts, 59_000)).isEmpty();
    assertThat(later(facts, 62_000)).containsExactly("no-leader/cluster");
  }

  @Test
  void quorumLossDuringStartupSkipsGracePeriod() {
    Facts facts = Facts.starting(5).pause(1_000).killed(1).killed(2);
    assertThat(later(facts, 30_000)).isEmpty();
    assertThat(later(facts.killed(3), 2_000)).contains("quorum-lost/cluster");
  }

  @Test
  void onDelayForLateMemberStartsAtFirstLeader() {
    Facts facts = new Facts();
    facts.add(
        new Fact.ClusterStarting(
            List.of(N1, N2, N3), 500, 100, false, 1, EngineKind.ATOMIX, false));
    for (NodeId node : List.of(N1, N2)) {
      facts.add(new Fact.NodeStarting(node));
      facts.add(new Fact.NodeStarted(node, 0, 0));
    }
    facts.pause(4_000).ready(1, 1);
    assertThat(later(facts, 990)).isEmpty();
    assertThat(later(facts, 1_010)).containsExactly("quorum-margin-zero/cluster");
  }

  @ParameterizedTest
  @CsvSource({
    "5, 1, ''",
    "5, 2, quorum-margin-zero",
    "5, 3, 'quorum-lost no-leader'",
    "3, 1, quorum-margin-zero",
    "3, 2, 'quorum-lost no-leader'",
    "2, 0, ''",
    "1, 0, ''",
    "2, 1, 'quorum-lost no-leader'"
  })
  void quorumAlarmsDependOnNumberOfLostNodes(int nodes, int lost, String kinds) {
    Facts facts = Facts.healthy(nodes).pause(5_000);
    for (int n = nodes; n > nodes - lost; n--) {
      facts.killed(n);
    }
    List<String> expected =
        List.of(kinds.split(" ")).stream()
            .filter(kind -> !kind.isEmpty())
            .map(kind -> kind + "/cluster")
            .toList();
    assertThat(later(facts, 2_000)).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void raisesServiceUnavailableAfterTwoElectionTimeouts() {
    Facts facts = Facts.healthy(5).pause(5_000).levels(1, 1, 1, 10);
    long since = last(facts);
    facts.pause(299).add(new Fact.ServiceUnavailable(since));
    assertThat(later(facts, 699)).isEmpty();
    assertThat(later(facts, 700)).containsExactly("service-unavailable/cluster");
    facts.pause(5_000).add(new Fact.ServiceAvailable(5_300));
    assertThat(holding(facts, 1_000)).isEmpty();
  }

  // Replicas

  @Test
  void stalledReplicaRaisesLagAlarm() {
    Facts facts = Facts.healthy(3).levels(3, 1, 1, 10);
    for (int i = 1; i <= 50; i++) {
      facts.pause(98).levels(1, 1, 1, 10 + i).levels(2, 1, 1, 10 + i);
    }
    assertThat(facts.records().getLast().atMicros()).isBetween(4_900_000L, 5_200_000L);
    assertThat(later(facts, 0)).containsExactly("replica-lagging/n3");
    assertThat(raisedMs(facts, "replica-lagging/n3")).isBetween(4_000L, 4_200L);
  }

  private static long raisedMs(Facts facts, String id) {
    return facts.state().alarms().history().stream()
            .filter(step -> step.alarm().id().equals(id))
            .findFirst()
            .orElseThrow()
            .atMicros()
        / 1_000;
  }

  @ParameterizedTest(name = "{0} entries a sample, {1} samples behind: lags {2}")
  @CsvSource({"1, 30, true", "1, 5, false", "4000, 5, false", "4000, 30, true"})
  void measuresLagInTimeNotEntries(int entries, int samples, boolean lags) {
    Facts facts = Facts.healthy(3);
    for (int i = 0; i <= 80; i++) {
      facts.pause(98).levels(1, 1, 1, 100 + (long) i * entries);
      facts.levels(3, 1, 1, 100 + (long) Math.max(0, i - samples) * entries);
    }
    assertThat(later(facts, 0)).hasSize(lags ? 1 : 0);
  }

  @Test
  void replicaWithoutReportsRaisesNoLagAlarm() {
    Facts facts = Facts.healthy(3);
    for (int i = 0; i <= 80; i++) {
      facts.pause(98).levels(1, 1, 1, 100 + i);
    }
    assertThat(later(facts, 60_000)).isEmpty();
  }

  @Test
  void lagAlarmSkipsDeadReplicaAndWaitsAfterRestart() {
    Facts facts = Facts.healthy(5).levels(3, 1, 1, 10).killed(3);
    for (int i = 0; i <= 80; i++) {
      facts.pause(98).levels(1, 1, 1, 100 + i);
    }
    facts.add(new Fact.NodeStarting(N3)).add(new Fact.NodeStarted(N3, 1, 10));
    facts.levels(3, 1, 1, 10);
    assertThat(later(facts, 3_900)).isEmpty();
    assertThat(later(facts, 4_100)).containsExactly("replica-lagging/n3");
    facts.pause(3_000).levels(3, 1, 1, 180);
    assertThat(later(facts, 60_000)).isEmpty();
  }

  @Test
  void stalledAppliedIndexRaisesNotApplyingAlarm() {
    Facts facts = Facts.healthy(3);
    for (int i = 0; i < 60; i++) {
      facts.pause(99).add(new Fact.NodeLevels(N2, 1, N1, 72 + i, 23, 72 + i));
    }
    assertThat(later(facts, 0)).containsExactly("replica-not-applying/n2");
    assertThat(raisedMs(facts, "replica-not-applying/n2")).isBetween(5_090L, 5_130L);
    facts.add(new Fact.NodeLevels(N2, 1, N1, 132, 132, 132));
    assertThat(holding(facts, 1_000)).isEmpty();
  }

  @Test
  void smallApplyLagRaisesNoAlarm() {
    Facts facts = Facts.healthy(3);
    for (int i = 0; i < 100; i++) {
      facts.pause(99).add(new Fact.NodeLevels(N2, 1, N1, 72 + i, 23 + i, 72 + i));
      facts.add(new Fact.NodeLevels(N1, 1, N1, 72 + i, 72 + i, 72 + i));
    }
    assertThat(later(facts, 0)).isEmpty();
  }

  @Test
  void detectsStalledApplyInIdleCluster() {
    Facts facts = Facts.healthy(3).add(new Fact.NodeLevels(N2, 1, N1, 132, 23, 132));
    assertThat(later(facts, 4_999)).isEmpty();
    assertThat(later(facts, 5_000)).containsExactly("replica-not-applying/n2");
  }

  // Leaders

  @Test
  void raisesStaleLeaderAfterOneSecondUnlessFrozen() {
    Facts facts = Facts.healthy(5).add(new Fact.NodeFrozen(N1)).pause(700);
    facts.ready(2, 2);
    assertThat(later(facts, 60_000)).isEmpty();
    facts.pause(10_000).add(new Fact.NodeUnfrozen(N1));
    assertThat(later(facts, 999)).isEmpty();
    assertThat(later(facts, 1_000)).containsExactly("stale-leader/n1");
    facts.pause(2_000).add(new Fact.RoleChanged(N1, Role.FOLLOWER, 2));
    assertThat(holding(facts, 500)).isEmpty();
  }

  @Test
  void threeLeaderChangesPerMinuteRaiseFlappingAlarm() {
    Facts facts = Facts.healthy(5);
    facts.pause(10_000).ready(2, 2).pause(20_000).ready(3, 3).pause(41_000);
    facts.ready(1, 4);
    assertThat(later(facts, 0)).doesNotContain("leader-flapping/cluster");
    facts.pause(1_000).ready(2, 5);
    assertThat(holding(facts, 0)).contains("leader-flapping/cluster");
    assertThat(holding(facts, 20_000))
        .as("the first of the three is a minute ago")
        .doesNotContain("leader-flapping/cluster");
  }

  @Test
  void flappingIgnoresFirstLeaderAndStaleTerms() {
    Facts facts = Facts.healthy(5).pause(100).ready(2, 2).pause(100).ready(3, 3);
    facts.elected(2, 2).elected(1, 1);
    assertThat(later(facts, 0)).doesNotContain("leader-flapping/cluster");
  }

  // Links

  private static void traffic(
      Facts facts, long sent, long lost, @Nullable Long rttMicros, NodeId from, NodeId to) {
    facts.add(
        new Fact.Traffic(
            250,
            List.of(
                new LinkTraffic(
                    from, to, Map.of(MessageKind.APPEND, sent), lost, rttMicros, rttMicros))));
  }

  private static Facts counted(Facts facts, int periods, long sent, long lost, Long rtt) {
    for (int i = 0; i < periods; i++) {
      facts.pause(249);
      traffic(facts, sent, lost, rtt, N1, N2);
    }
    return facts;
  }

  @Test
  void oneWayCutRaisesLinkAlarm() {
    Facts facts = Facts.healthy(5).add(new Fact.LinkCut(N4, N3));
    assertThat(later(facts, 999)).isEmpty();
    assertThat(later(facts, 1_000)).containsExactly("link-degraded/n3-n4");
    facts.pause(2_000).add(new Fact.LinkHealed(N4, N3));
    assertThat(holding(facts, 1_999)).hasSize(1);
    assertThat(holding(facts, 2_000)).isEmpty();
  }

  @Test
  void alarmOfCutLinksStaysWhenTheOtherNodesStop() {
    Facts facts = Facts.healthy(3).isolated(3, 3).pause(2_000).killed(1).killed(2);
    assertThat(holding(facts, 10_000)).contains("link-degraded/n3");
  }

  @Test
  void ignoresCutToClientOrDeadNode() {
    Facts facts = Facts.healthy(5).cut(N1, NodeId.CLIENT).killed(5).cut(N4, N5);
    assertThat(later(facts, 60_000)).isEmpty();
  }

  @Test
  void isolatedNodeRaisesSingleAlarm() {
    Facts facts = Facts.healthy(5).isolated(4, 5);
    assertThat(later(facts, 1_500)).containsExactly("link-degraded/n4");
  }

  @Test
  void partitionRaisesSingleLinkAlarm() {
    Facts facts = Facts.healthy(5);
    for (NodeId a : List.of(N4, N2)) {
      for (NodeId b : List.of(N1, N3, N5)) {
        facts.cut(a, b);
      }
    }
    assertThat(later(facts, 2_500))
        .containsExactly("quorum-margin-zero/cluster", "link-degraded/n2+n4");
  }

  @Test
  void bridgedPartitionRaisesAlarmPerCutLink() {
    Facts facts = Facts.healthy(5);
    facts.cut(N1, N4).cut(N1, N5).cut(N2, N4).cut(N2, N5);
    assertThat(later(facts, 2_500))
        .filteredOn(id -> id.startsWith("link-degraded"))
        .containsExactlyInAnyOrder(
            "link-degraded/n1-n4",
            "link-degraded/n1-n5",
            "link-degraded/n2-n4",
            "link-degraded/n2-n5");
  }

  @ParameterizedTest(name = "{0} sent, {1} lost in each quarter of a second: {2}")
  @CsvSource({"30, 3, true", "30, 2, false", "30, 0, false", "2, 1, true", "0, 1, true"})
  void tenPercentMessageLossRaisesAlarm(long sent, long lost, boolean degraded) {
    Facts facts = counted(Facts.healthy(5).pause(5_000), 12, sent, lost, null);
    assertThat(later(facts, 0)).hasSize(degraded ? 1 : 0);
  }

  @Test
  void ignoresOccasionalMessageLoss() {
    Facts facts = counted(Facts.healthy(5).pause(5_000), 10, 1, 0, null);
    counted(facts, 1, 1, 2, null);
    counted(facts, 10, 1, 0, null);
    assertThat(later(facts, 60_000)).isEmpty();
  }

  @Test
  void lossConditionClearsWhenTrafficReportsStop() {
    Facts facts = counted(Facts.healthy(5).pause(5_000), 12, 30, 10, 900L);
    assertThat(holding(facts, 5_999)).containsExactly("link-degraded/n1-n2");
    assertThat(holding(facts, 6_000)).isEmpty();
    assertThat(later(facts, 6_000)).containsExactly("link-degraded/n1-n2");
  }

  /** The leader loses all messages to n2, and waits twice as long before each new attempt. */
  private static Facts backingOff() {
    Facts facts = counted(Facts.healthy(5).pause(5_000), 12, 1, 1, null);
    for (int periods = 12; periods <= 48; periods *= 2) {
      counted(otherTraffic(facts, periods), 1, 1, 0, null);
      counted(otherTraffic(facts, 3), 1, 0, 1, null);
    }
    return otherTraffic(facts, 40);
  }

  private static Facts otherTraffic(Facts facts, int periods) {
    for (int i = 0; i < periods; i++) {
      traffic(facts.pause(249), 30, 0, 900L, N1, N3);
    }
    return facts;
  }

  @Test
  void linkAlarmHoldsDuringBackoffUntilResponse() {
    Facts facts = backingOff();
    assertThat(holding(facts, 60_000)).containsExactly("link-degraded/n1-n2");
    otherTraffic(facts.add(new Fact.MachinePaused(500)).pause(500), 20);
    assertThat(facts.state().alarms().history())
        .extracting(AlarmTransition::reason)
        .containsExactly(AlarmTransition.Reason.RAISED);
    assertThat(holding(counted(facts, 1, 1, 0, 900L), 2_000)).isEmpty();
  }

  @Test
  void alarmOfUnansweredLinkClearsWhenAnotherNodeLeads() {
    Facts facts = backingOff().add(new Fact.RoleChanged(N1, Role.FOLLOWER, 2)).ready(3, 2);
    assertThat(holding(facts, 2_000)).isEmpty();
  }

  @Test
  void alarmOfUnansweredLinkDoesNotReturnAfterRestart() {
    Facts facts = otherTraffic(backingOff().killed(2), 12);
    assertThat(holding(facts, 0)).isEmpty();
    facts.add(new Fact.NodeStarting(N2)).add(new Fact.NodeStarted(N2, 1, 10));
    assertThat(holding(otherTraffic(facts, 12), 0)).isEmpty();
  }

  @Test
  void linkAlarmClearsWithHysteresis() {
    Facts facts = counted(Facts.healthy(5).pause(5_000), 12, 30, 10, 900L);
    counted(facts, 40, 30, 2, 900L);
    assertThat(holding(facts, 0)).as("a fifteenth is lost").isNotEmpty();
    counted(facts, 40, 30, 1, 900L);
    assertThat(holding(facts, 0)).as("a thirtieth is lost").isEmpty();
    counted(facts, 40, 30, 2, 900L);
    assertThat(holding(facts, 0)).isEmpty();
  }

  @Test
  void cuttingAllLinksRaisesSingleClusterLinkAlarm() {
    Facts facts = Facts.healthy(3).cut(N1, N2).cut(N2, N3).cut(N1, N3);
    assertThat(later(facts, 1_200)).contains("link-degraded/cluster").hasSize(3);
  }

  @Test
  void cutInTwoNodeClusterRaisesLinkAlarm() {
    Facts facts = Facts.healthy(2).cut(N1, N2);
    assertThat(later(facts, 1_200)).contains("link-degraded/n1-n2");
  }

  @Test
  void ignoresSlowResponsesDuringStartup() {
    Facts facts = counted(Facts.starting(5), 12, 30, 10, 600_000L).ready(1, 1);
    counted(facts, 4, 30, 0, 400_000L);
    assertThat(later(counted(facts, 20, 30, 0, 5_000L), 0)).isEmpty();
  }

  @Test
  void ignoresMessageLossToDeadNode() {
    Facts facts = counted(Facts.healthy(5).killed(2), 12, 30, 30, null);
    assertThat(later(facts, 0)).isEmpty();
  }

  @Test
  void ignoresLossInFirstSecondAfterRestartOrHeal() {
    Facts restarted = Facts.healthy(5).killed(2).pause(5_000);
    restarted.add(new Fact.NodeStarting(N2)).add(new Fact.NodeStarted(N2, 1, 10));
    assertThat(later(counted(restarted, 4, 30, 30, null), 60_000)).isEmpty();
    Facts healed = Facts.healthy(5).cut(N1, N2).pause(500).healed(N1, N2);
    assertThat(later(counted(healed, 4, 30, 30, null), 60_000)).isEmpty();
  }

  @ParameterizedTest(name = "answers after {0} µs: {1}")
  @CsvSource({"2000, false", "100000, false", "100001, true", "350000, true"})
  void roundTripAboveHeartbeatIntervalRaisesAlarm(long rttMicros, boolean degraded) {
    Facts facts = counted(Facts.healthy(5).pause(5_000), 12, 30, 0, rttMicros);
    assertThat(later(facts, 0)).hasSize(degraded ? 1 : 0);
  }

  @ParameterizedTest(name = "n1 to n2 takes {0} µs, the others {1} µs: {2}")
  @CsvSource({
    "150000, 1000, true",
    "150000, 120000, false",
    "400000, 120000, true",
    "600000, 600000, true"
  })
  void toleratesModerateSlowdownOfAllLinks(long one, long others, boolean degraded) {
    Facts facts = Facts.healthy(3).pause(5_000);
    for (int i = 0; i < 12; i++) {
      List<LinkTraffic> links = new ArrayList<>();
      for (NodeId from : List.of(N1, N2, N3)) {
        for (NodeId to : List.of(N1, N2, N3)) {
          long rtt = from.equals(N1) && to.equals(N2) ? one : others;
          if (!from.equals(to)) {
            links.add(new LinkTraffic(from, to, Map.of(MessageKind.APPEND, 30L), 0, rtt, rtt));
          }
        }
      }
      facts.pause(249).add(new Fact.Traffic(250, links));
    }
    assertThat(later(facts, 0).isEmpty()).isEqualTo(!degraded);
  }

  // Safety, and the end

  @Test
  void twoLeadersInOneTermRaisePermanentSafetyAlarm() {
    Facts facts = Facts.healthy(3).elected(3, 18).pause(40).elected(1, 18);
    ConsoleReducer reducer = foldLater(facts, 0);
    AlarmLine line = reducer.state().alarms().active().getFirst();
    assertThat(line.key().id()).isEqualTo("safety-broken/election-safety");
    assertThat(line.priority()).isEqualTo(AlarmPriority.CRITICAL);
    assertThat(english(line.title())).isEqualTo("Election Safety is broken");
    assertThat(english(Objects.requireNonNull(line.evidence())))
        .isEqualTo("Term 18 had two leaders: n3 (event 14) and n1 (event 16).");
    facts.pause(60_000).ready(2, 19);
    assertThat(holding(facts, 60_000)).contains("safety-broken/election-safety");
  }

  @Test
  void freezesAlarmListAfterClusterStops() {
    Facts facts = Facts.healthy(3).killed(1).pause(3_000).killed(2);
    facts.add(new Fact.ClusterStopped());
    ConsoleReducer reducer = foldLater(facts, 3_600_000);
    assertThat(reducer.nextDueMicros()).isEqualTo(Long.MAX_VALUE);
    List<String> left = ids(reducer.state().alarms().active());
    assertThat(left).containsExactlyInAnyOrder("no-leader/cluster", "quorum-margin-zero/cluster");
    ConsoleReducer acknowledged =
        reducer.next(new AlarmAction.AcknowledgeAll(), last(facts) + 9_000_000);
    assertThat(acknowledged.state().alarms().unacknowledgedCount()).isZero();
    assertThat(ids(acknowledged.state().alarms().active())).isEqualTo(left);
  }

  @Test
  void appliesLoggedAlarmActions() {
    Facts facts = Facts.healthy(5).isolated(4, 5).pause(5_000).levels(1, 1, 1, 10);
    AlarmKey alarm = facts.fold().state().alarms().active().getFirst().key();
    int before = facts.fold().state().alarms().unacknowledgedCount();
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c1"),
            new AlarmAction.Acknowledge(alarm).toLogbookCommand(),
            null,
            null));
    assertThat(facts.fold().state().alarms().unacknowledgedCount()).isEqualTo(before - 1);
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c2"),
            new AlarmAction.Shelve(alarm, ShelvingPeriod.FIVE_MINUTES).toLogbookCommand(),
            null,
            null));
    assertThat(ids(facts.fold().state().alarms().shelved())).contains(alarm.id());
    facts.add(
        new Fact.CommandRequested(
            new CommandId("c3"), new AlarmAction.AcknowledgeAll().toLogbookCommand(), null, null));
    assertThat(facts.fold().state().alarms().unacknowledgedCount()).isZero();
  }

  @Test
  void logsAlarmTransitionsAsEvents() {
    Facts facts = Facts.healthy(5).isolated(4, 5).pause(5_000).levels(1, 1, 1, 10);
    ConsoleReducer reducer = facts.fold();
    AlarmKey alarm = reducer.state().alarms().active().getFirst().key();
    long now = last(facts);
    reducer =
        reducer
            .next(new AlarmAction.Acknowledge(alarm), now)
            .next(new AlarmAction.Shelve(alarm, ShelvingPeriod.FIVE_MINUTES), now + 1)
            .next(new AlarmAction.Unshelve(alarm), now + 2)
            .next(new AlarmAction.Shelve(alarm, ShelvingPeriod.FIVE_MINUTES), now + 3)
            .next(now + 300_000_003);
    List<ClusterEvent> told =
        reducer.state().events().stream()
            .filter(o -> o.category() == ClusterEvent.Category.ALARM)
            .toList();
    assertThat(told)
        .extracting(o -> english(o.title()))
        .containsExactly(
            "Alarm: All links of n4 are cut.",
            "The operator acknowledges an alarm: All links of n4 are cut.",
            "The operator shelves an alarm: All links of n4 are cut.",
            "The operator unshelves an alarm: All links of n4 are cut.",
            "The operator shelves an alarm: All links of n4 are cut.",
            "An alarm returns after its shelving period: All links of n4 are cut.");
    assertThat(told).allSatisfy(o -> assertThat(o.nodes()).containsExactly(N4));
  }

  private static String english(Text text) {
    return Messages.strict(Language.ENGLISH).format(text);
  }

  @Test
  void slowDiskIsAnAlarmUntilTheNodeRecoversOrEnds() {
    Facts facts =
        Facts.healthy(5)
            .add(new Fact.DiskLatency(N2, true, 1_000))
            .add(new Fact.DiskLatency(N3, true, 1_000));
    assertThat(holding(facts, 1)).containsExactlyInAnyOrder("slow-disk/n2", "slow-disk/n3");

    facts.add(new Fact.DiskLatency(N2, false, 1));
    assertThat(holding(facts, 1_500)).containsExactly("slow-disk/n3");

    facts.add(new Fact.NodeKilled(N3, null));
    assertThat(holding(facts, 1_500)).isEmpty();
  }

  @Test
  void quarantineAlarmNamesAnEmptyDisk() {
    Finding empty =
        new Finding(FilePart.JOURNAL, FindingKind.EMPTY_DISK, "n3-1.log", 1L, 0, 0, null, null, 0);
    Facts facts =
        Facts.healthy(5)
            .add(new Fact.NodeKilled(N3, null))
            .add(new Fact.DamageFound(N3, ScanOccasion.BEFORE_START, List.of(empty), 1))
            .add(new Fact.NodeQuarantined(N3, Explanation.EMPTY_DISK.of()));

    assertThat(foldLater(facts, 1).state().alarms().active())
        .extracting(line -> line.title().key())
        .contains(AlarmMsg.QUARANTINED_EMPTY);
  }
}
