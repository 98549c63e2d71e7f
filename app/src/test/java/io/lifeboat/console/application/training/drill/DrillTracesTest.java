package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.history.HistoryTape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrillTracesTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'kind':'command-requested','command':{'do':'act-on-alarm'}}",
        "{'command':{'do':'act-on-alarm'},'kind':'command-requested'}",
        "{ 'kind' : 'command-requested','command':{'do':'act-on-alarm'}}",
        "{'kind':'\\u0063ommand-requested','command':{'do':'\\u0061ct-on-alarm'}}"
      })
  void findsAcknowledgementRegardlessOfFormatting(String fact) throws IOException {
    DrillTraces traces = traces(fact);
    assertThat(traces.mayAcknowledgeFrom(2)).isTrue();
    assertThat(traces.mayAcknowledgeFrom(3)).isFalse();
  }

  @Test
  void ignoresKeywordsInUnrelatedFacts() throws IOException {
    DrillTraces traces = traces("{'kind':'faults-blocked','reason':'begin-drill act-on-alarm'}");
    assertThat(traces.mayHoldDrill()).isFalse();
    assertThat(traces.mayAcknowledgeFrom(2)).isFalse();
  }

  private DrillTraces traces(String fact) throws IOException {
    List<String> lines =
        List.of(
            "{'lifeboatHistory':1,'startedAt':'2026-01-01T00:00:00Z'}",
            "{'sequence':1,'atMicros':1,'observer':'conductor','fact':" + fact + "}");
    Path file = folder.resolve("run.lifeboat");
    Files.write(file, lines.stream().map(line -> line.replace('\'', '"')).toList());
    try (HistoryTape tape = HistoryTape.open(file)) {
      return DrillTraces.in(tape);
    }
  }
}
