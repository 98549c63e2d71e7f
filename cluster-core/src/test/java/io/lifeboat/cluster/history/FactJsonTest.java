package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FactJsonTest {
  private static final String GOLDEN = "every-kind.jsonl";

  @Test
  void outputMatchesGoldenFileForEveryKind() throws IOException {
    String lines =
        SampleFacts.all().stream()
            .map(FactJson::toLine)
            .collect(Collectors.joining("\n", "", "\n"));

    // To accept a wanted change, review this file and copy it over the golden one.
    Files.writeString(Path.of("target", GOLDEN), lines);
    assertThat(lines).isEqualTo(golden());
  }

  @Test
  void readsEveryKindFromGoldenFile() throws IOException {
    List<FactRecord> read =
        golden().lines().map(line -> FactJson.read(line, FactRecord.class)).toList();

    assertThat(read).isEqualTo(SampleFacts.all());
  }

  @Test
  void samplesCoverEveryFactCommandAndOutcomeKind() {
    Set<Class<?>> seen =
        SampleFacts.all().stream()
            .map(FactRecord::fact)
            .mapMulti((Fact fact, java.util.function.Consumer<Object> each) -> {
              each.accept(fact);
              if (fact instanceof Fact.CommandRequested requested) {
                each.accept(requested.command());
              }
              if (fact instanceof Fact.CommandCompleted completed) {
                each.accept(completed.outcome());
              }
            })
            .map(Object::getClass)
            .collect(Collectors.toSet());

    assertThat(seen).containsAll(FactJson.recordTypes(Fact.class));
    assertThat(seen).containsAll(FactJson.recordTypes(Command.class));
    assertThat(seen).containsAll(FactJson.recordTypes(Outcome.class));
  }

  @Test
  void roundTripsRandomFactsOfEveryKind() throws ReflectiveOperationException {
    RandomFacts random = new RandomFacts(20_260_401);
    for (int round = 1; round <= 40; round++) {
      for (Class<?> kind : FactJson.recordTypes(Fact.class)) {
        FactRecord fact = random.record(round, kind);
        String line = FactJson.toLine(fact);

        assertThat(line).doesNotContain("\n");
        assertThat(FactJson.read(line, FactRecord.class)).isEqualTo(fact);
        assertThat(FactJson.toLine(FactJson.read(line, FactRecord.class))).isEqualTo(line);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        // unknown, missing, doubled, null
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"more\":1,\"fact\":{\"kind\":\"cluster-stopped\"}}|more",
        "{\"sequence\":1,\"atMicros\":1,\"fact\":{\"kind\":\"cluster-stopped\"}}|observer",
        "{\"sequence\":1,\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"cluster-stopped\"}}|sequence",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":null,\"fact\":{\"kind\":\"cluster-stopped\"}}|observer",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":null}|fact",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"node-killed\"}}|node",
        // another type or value
        "{\"sequence\":\"1\",\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"cluster-stopped\"}}|sequence",
        "{\"sequence\":1.5,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"cluster-stopped\"}}|sequence",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"new-kind\"}}|new-kind",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"node-killed\",\"node\":\"n12\"}}|n12",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"role-changed\",\"node\":\"n1\",\"role\":\"BOSS\",\"term\":1}}|BOSS",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"role-changed\",\"node\":\"n1\",\"role\":1,\"term\":1}}|role",
        // not one fact
        "null|null",
        "[]|an object",
        "{} {}|sequence",
        "{\"sequence\":1,\"atMicros\":1,\"observer\":\"n1\",\"fact\":{\"kind\":\"cluster-stopped\"}}"
            + " 1|follows",
        "{\"sequence\":1,|ends too early",
      })
  void rejectsMalformedFactLine(String line, String named) {
    assertThatThrownBy(() -> FactJson.read(line, FactRecord.class))
        .isInstanceOf(MalformedFactException.class)
        .hasMessageContaining(named);
  }

  private static String golden() throws IOException {
    try (InputStream in = FactJsonTest.class.getResourceAsStream(GOLDEN)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void commandKeepsNameOfItsAuthor() {
    CommandId id = new CommandId("c1");
    LogbookCommand hint = new LogbookCommand.TakeHint("diagnose", 1);
    FactRecord named =
        new FactRecord(
            1, 1, FactRecord.CONDUCTOR, id, new Fact.CommandRequested(id, hint, null, "Ada"));

    assertThat(FactJson.toLine(named)).contains("\"name\":\"Ada\"");
    assertThat(FactJson.read(FactJson.toLine(named), FactRecord.class)).isEqualTo(named);
  }
}
