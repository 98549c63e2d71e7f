package io.lifeboat.console.application.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class StatusOutputTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final long MIB = 1 << 20;
  private static final NodeId N3 = NodeId.of(3);

  private static String table(ConsoleState state) {
    return StatusTable.format(state, ENGLISH);
  }

  private static JsonNode json(ConsoleState state) {
    return JsonMappers.INDENTED.readTree(StatusJson.format(state, state.run().engine(), ENGLISH));
  }

  private static Facts etcdWithSmallQuota() {
    return Facts.healthyEtcd(3)
        .add(new Fact.StoreMeasured(NodeId.of(1), 4 * MIB, 2_048 * MIB, 0))
        .add(new Fact.StoreMeasured(NodeId.of(2), 5 * MIB, Long.MAX_VALUE, 0))
        .add(new Fact.StoreMeasured(N3, 3 * MIB, 4 * MIB, 0));
  }

  @Test
  void showsQuotaOnceItIsKnown() {
    Facts facts = Facts.healthy(3);
    assertThat(table(facts.state())).doesNotContain("Store");
    assertThat(json(facts.state()).get("store").isNull()).isTrue();

    ConsoleState state = facts.add(new Fact.QuotaUsed(3 * MIB / 2, 68 * MIB)).state();
    assertThat(table(state).lines()).contains("Store: 1.5 of 68 MiB");
    assertThat(json(state).get("store"))
        .hasToString("{\"usedBytes\":1572864,\"quotaBytes\":71303168}");
  }

  @Test
  void showsFullestDatabaseOfEtcdsMembers() {
    Facts facts = etcdWithSmallQuota();
    assertThat(table(facts.state())).contains("Store: 3.0 of 4 MiB");
    assertThat(table(facts.add(new Fact.NodeRemoved(N3)).state()))
        .contains("Store: 4.0 of 2,048 MiB");
  }

  @Test
  void hidesQuotaOfEtcdFromTrainee() {
    ConsoleReducer trainee = ConsoleReducer.ofTrainee();
    for (FactRecord record : etcdWithSmallQuota().records()) {
      trainee = trainee.next(record);
    }
    assertThat(table(trainee.state())).doesNotContain("Store");
    assertThat(json(trainee.state()).get("store").isNull()).isTrue();
  }

  @Test
  void showsVersionsOnceTheyAreKnown() {
    Facts facts = Facts.healthyEtcd(3);
    assertThat(table(facts.state())).doesNotContainIgnoringCase("version");
    assertThat(json(facts.state()).get("clusterVersion").isNull()).isTrue();

    Map<NodeId, String> versions = Map.of(NodeId.of(1), "3.5.30", N3, "3.4.23");
    ConsoleState state = facts.add(new Fact.VersionsObserved(versions, "3.4.0")).state();
    assertThat(table(state).lines())
        .contains("Cluster version: 3.4.0")
        .anyMatch(line -> line.matches(" +n1 .* 3\\.5\\.30"))
        .anyMatch(line -> line.matches(" +n2 .* –"));
    assertThat(json(state).propertyNames()).last().isEqualTo("clusterVersion");
    assertThat(json(state).get("clusterVersion").asString()).isEqualTo("3.4.0");
    assertThat(json(state).get("nodes").findValues("version"))
        .hasToString("[\"3.5.30\", null, \"3.4.23\"]");
  }

  @Test
  void listsStepsBackToHealthWithTheirCommands() {
    ConsoleState state = Facts.healthy(3).killed(2).killed(3).state();

    assertThat(table(state).lines())
        .containsSequence(
            "What to do",
            "  1. Start n2",
            "     The process of n2 is not running. n1 and n2 are then a majority, and clients are"
                + " served.",
            "       lifeboat do start n2");
    assertThat(json(state).get("plan").findValuesAsString("step"))
        .containsExactly("Start n2", "Start n3");
    assertThat(table(Facts.healthy(3).state())).doesNotContain("What to do");
  }

  @Test
  void leavesOutRemovedNode() {
    ConsoleState state = Facts.healthy(3).add(new Fact.NodeRemoved(N3)).state();
    assertThat(table(state).lines()).noneMatch(line -> line.startsWith("n3  "));
    assertThat(json(state).get("nodes").findValuesAsString("node")).containsExactly("n1", "n2");
  }

  @Test
  void saysWhoSetSwitchAndWhy() {
    ConsoleState state =
        Facts.healthy(3)
            .add(
                new Fact.DegradeSwitchChanged(
                    DegradeSwitch.PAUSE_SCANS,
                    SwitchPosition.FORCED_ON,
                    false,
                    true,
                    false,
                    "Ben",
                    "Incident\n4711",
                    null,
                    null))
            .state();

    assertThat(table(state).lines())
        .contains("  pause-scans was set by Ben, with the reason “Incident 4711”");
    assertThat(json(state).at("/degradation/pause-scans/by").asString()).isEqualTo("Ben");
  }

  @Test
  void showsWhichCheckOfNodeFails() {
    ConsoleState state = Facts.healthy(3).killed(3).state();

    assertThat(table(state).lines())
        .filteredOn(line -> line.contains("process runs"))
        .containsExactly("n3  process runs: ✕ no · reports status: ✕ no · heard by leader: ✕ no");
    assertThat(json(state).get("nodes").findValuesAsString("runs"))
        .containsExactly("yes", "yes", "no");
  }

  @Test
  void listsOnlyLinksThatLoseOrDelayMessages() {
    assertThat(table(Facts.healthy(3).state())).contains("No link loses or delays messages.");

    ConsoleState state =
        Facts.healthy(3)
            .add(
                new Fact.Traffic(
                    250,
                    List.of(
                        new LinkTraffic(
                            NodeId.of(1),
                            NodeId.of(2),
                            Map.of(MessageKind.APPEND, 10L),
                            0,
                            900L,
                            900L),
                        new LinkTraffic(
                            NodeId.of(1),
                            N3,
                            Map.of(MessageKind.APPEND, 10L),
                            4,
                            90_000L,
                            90_000L))))
            .state();

    assertThat(table(state).lines())
        .filteredOn(line -> line.contains("→"))
        .containsExactly("  n1 → n3 loses 40 %, round trip 90 ms");
    assertThat(json(state).get("links"))
        .hasToString("[{\"from\":\"n1\",\"to\":\"n3\",\"lossPercent\":40,\"roundTripMs\":90}]");
  }
}
