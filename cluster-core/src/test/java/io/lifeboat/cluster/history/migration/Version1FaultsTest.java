package io.lifeboat.cluster.history.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.JsonMappers;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class Version1FaultsTest {
  private static final NodeId N2 = NodeId.of(2);

  static Stream<Arguments> hazards() {
    return Stream.of(
        arguments("LOSE_HOST", 0, new NemesisCommand.LoseHost(N2, 900)),
        arguments("EXHAUST_MEMORY", 0, new NemesisCommand.ExhaustMemory(N2, 900)),
        arguments("FILL_DISK", 0, new NemesisCommand.FillDisk(N2, 900)),
        arguments("SKEW_CLOCK", -60, new NemesisCommand.SkewClock(N2, -60, 900)),
        arguments("EXPIRE_CERTIFICATE", 30, new NemesisCommand.ExpireCertificate(N2, 30, 900)),
        arguments("REPLACE_KEY", 0, new NemesisCommand.ReplaceKey(N2, 900)),
        arguments("STRANGER", 0, new NemesisCommand.Stranger(N2, 900)),
        arguments("REFUSE_CONNECTIONS", 0, new NemesisCommand.RefuseConnections(N2, 900)),
        arguments("SMALL_QUOTA", 0, new NemesisCommand.SmallQuota(N2, 900)),
        arguments("CORRUPT_STORE", 0, new NemesisCommand.CorruptStore(N2, 900)));
  }

  @ParameterizedTest
  @MethodSource("hazards")
  void hazardBecomesItsOwnCommand(String hazard, int seconds, Command expected) {
    JsonNode line =
        JsonMappers.ONE_LINE.readTree(
            """
            {"sequence": 1, "atMicros": 1, "observer": "conductor", "fact": {
              "kind": "command-requested", "id": "c1", "command": {
                "do": "hazard", "node": "n2", "hazard": "%s", "seconds": %s, "durationMs": 900}}}
            """
                .formatted(hazard, seconds));

    Version1Faults.upgrade((ObjectNode) line.path("fact"));

    assertThat(FactJson.read(line.toString(), FactRecord.class).fact())
        .isEqualTo(new Fact.CommandRequested(new CommandId("c1"), expected, null, null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'command': {'do': 'kill', 'node': 'n2', 'durationMs': 0}}",
        "{'command': {'do': 'hazard', 'hazard': 7, 'seconds': 0}}",
        "{'command': {'do': {}, 'hazard': 'STRANGER'}}",
        "{'command': 'hazard'}",
        "{}"
      })
  void otherFactsAreLeftAlone(String text) {
    ObjectNode fact = (ObjectNode) JsonMappers.ONE_LINE.readTree(text.replace('\'', '"'));
    ObjectNode before = fact.deepCopy();

    Version1Faults.upgrade(fact);

    assertThat(fact).isEqualTo(before);
  }
}
