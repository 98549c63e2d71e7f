package io.lifeboat.cluster.history.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryReader;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.SamplePhrases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class Version1Test {
  private static final String LEADER_DIES =
      """
      {"id": "the-leader-dies", "title": {"en": "Respond to your first alarm"}, // as shipped
       "cluster": {"nodes": 3}, "malfunctions": [{"kind": "leader-killed"}],
       "tasks": [{"id": "acknowledge"}, {"id": "diagnose"}, {"id": "restore"}, {"id": "serve"},
                 {"id": "data"}]}
      """;

  @TempDir Path folder;

  @Test
  void everyKindOfTheLastReleaseIsRead() throws Exception {
    Path file = Path.of(Version1Test.class.getResource("every-kind.jsonl").toURI());

    try (HistoryReader reader = HistoryReader.open(file)) {
      for (String line : Files.readAllLines(file).stream().skip(1).toList()) {
        assertThat(reader.next()).as(line).isNotNull();
      }
    }
  }

  static Stream<String> codes() {
    return Version1.read("sentences.json").propertyNames().stream();
  }

  @ParameterizedTest
  @MethodSource("codes")
  void everySentenceGetsItsCodeAndArguments(String code) throws IOException {
    String sentence =
        Version1.read("sentences.json")
            .get(code)
            .stringValue()
            .replaceAll("\\{\\d#}", "2")
            .replaceAll("\\{\\d\\*}", "n1, n2")
            .replaceAll("\\{\\d\\??}", "n1");

    assertThat(explanationOf(sentence)).isEqualTo(SamplePhrases.of(Explanation.valueOf(code)));
  }

  @Test
  void sentenceWithinSentenceGetsItsOwnCode() throws IOException {
    Phrase record = Explanation.CORRUPT_RECORD.of(Explanation.AT_INDEX.of("n1-1.log", 5));

    assertThat(
            explanationOf(
                "a record is damaged (n1-1.log, index 5); 3 sound records are behind it; 2 findings"
                    + " in all; its files were left as they are"))
        .isEqualTo(
            Explanation.FILES_LEFT_WITH_FINDINGS.of(Explanation.RECORDS_BEHIND.of(record, 3), 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1 is not running", "n2 is quarantined: x", "no value; a", ""})
  void valueThatLooksLikeSentenceStaysText(String value) throws IOException {
    assertThat(explanationOf(value + " (index 7)")).isEqualTo(Explanation.READ_VALUE.of(value, 7));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "java.io.IOException: No space left on device"})
  void otherTextStaysAsItIs(String text) throws IOException {
    assertThat(explanationOf(text)).isEqualTo(Phrase.verbatim(text));
  }

  @Test
  void recordedCodeWinsOverSentence() throws IOException {
    ObjectNode died = fact("node-died").put("node", "n1").put("reason", "n1 is not running");

    assertThat(read(1, died.put("explanation", "as recorded")))
        .isEqualTo(new Fact.NodeDied(NodeId.of(1), Phrase.verbatim("as recorded")));
  }

  @ParameterizedTest
  @CsvSource({",, ATOMIX", "PAXOS,, PAXOS", ", ETCD, ETCD"})
  void startNamesItsEngine(@Nullable String algorithm, @Nullable String engine, EngineKind expected)
      throws IOException {
    ObjectNode start = fact("cluster-starting").put("algorithm", algorithm).put("engine", engine);
    start.put("electionTimeoutMs", 500).put("heartbeatMs", 100).put("flushOnCommit", false);
    start.put("seed", 7).putArray("nodes");

    assertThat(((Fact.ClusterStarting) read(1, start)).engine()).isEqualTo(expected);
  }

  @Test
  void requestsThatEndedStandForThoseThatArrived() {
    ObjectNode figures = fact("gateway-figures");
    ArrayNode classes = figures.putArray("classes");
    classes.addObject().put("full", 1).put("queued", 20).put("refused", 2).put("notKnown", 4);
    classes.addObject().put("full", 1).put("arrived", 9);

    Version1.upgrade(figures);

    assertThat(figures.findValues("arrived")).map(JsonNode::asInt).containsExactly(7, 9);
  }

  @Test
  void secondVersionIsNotUpgraded() {
    assertThatThrownBy(() -> read(2, fact("node-died").put("node", "n1").put("reason", "why")))
        .isInstanceOf(HistoryDamagedException.class);
  }

  @Test
  void playIsNotJudgedByRulesThatCameLater() throws IOException {
    assertThat(rulingOf("{}", 0).waived()).containsExactly(Ruling.Rule.values());
    assertThat(rulingOf("{}", 1)).isEqualTo(Ruling.NONE);
  }

  @Test
  void onlyBuiltInDrillGetsChecklist() throws IOException {
    assertThat(rulingOf(LEADER_DIES, 0).checklist()).isEqualTo(new Ruling.Checklist(null));
    assertThat(rulingOf(LEADER_DIES.replace("3", "5"), 0).checklist()).isNull();
    assertThat(rulingOf("not JSON", 0).checklist()).isNull();
  }

  private Ruling rulingOf(String definition, int rules) throws IOException {
    ObjectNode request = fact("command-requested").put("id", "c1");
    ObjectNode start = request.putObject("command").put("do", "begin-drill");
    start.put("drill", "a").put("seed", 7).put("definition", definition);
    if (rules > 0) {
      start.put("rules", rules);
    }
    Command command = ((Fact.CommandRequested) read(1, request)).command();
    return Objects.requireNonNull(((LogbookCommand.BeginDrill) command).ruling());
  }

  private Phrase explanationOf(String sentence) throws IOException {
    ObjectNode completed = fact("command-completed").put("id", "c1");
    completed.putObject("outcome").put("outcome", "ok").put("detail", sentence);
    return ((Fact.CommandCompleted) read(1, completed)).outcome().explanation();
  }

  private static ObjectNode fact(String kind) {
    return JsonMappers.ONE_LINE.createObjectNode().put("kind", kind);
  }

  private Fact read(int version, ObjectNode fact) throws IOException {
    String text =
        """
        {"lifeboatHistory":%s}
        {"sequence":1,"atMicros":1,"observer":"conductor","fact":%s}
        """
            .formatted(version, fact);
    Path file = Files.writeString(folder.resolve("run.lifeboat"), text);
    try (HistoryReader reader = HistoryReader.open(file)) {
      return Objects.requireNonNull(reader.next()).fact();
    } finally {
      assertThat(file).hasContent(text);
    }
  }
}
