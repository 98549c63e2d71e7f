package io.lifeboat.console.cli.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.cli.FakeAuditedCluster;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class CheckHistoryCommandTest {
  private static final String STALE_READ =
      """
      0 :invoke :write 2
      0 :ok :write 2
      1 :invoke :write 1
      1 :ok :write 1
      2 :invoke :read nil
      2 :ok :read 2
      """;

  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int execute(String... arguments) {
    return new LifeboatCommand(
            options -> 7,
            config ->
                new FakeAuditedCluster(
                    config,
                    CompletableFuture.completedFuture(
                        new WriteAudit(0, 0, 0, 0, 0, 0, 0, List.of()))),
            RunLimits.DEFAULT,
            new Terminal(new PrintWriter(out, true), new PrintWriter(err, true)))
        .execute(List.of(arguments));
  }

  private String file(String name, String history) throws IOException {
    return Files.writeString(directory.resolve(name), history).toString();
  }

  @Test
  void optionsSetInitialValueAndMeaningOfFailedCas() throws IOException {
    String file =
        file("h.log", "0 :invoke :read nil\n0 :ok :read 0\n0 :invoke :cas [0 1]\n0 :fail :cas\n");

    assertThat(execute("check-history", file)).isEqualTo(1);
    assertThat(execute("check-history", "--initial", "0", file, "--lang", "en")).isZero();
    assertThat(out.toString()).contains("linearizable (1 operation on 1 key)");
    assertThat(execute("check-history", "--initial", "0", "--strict-cas", file)).isEqualTo(1);
  }

  @Test
  void exitCodeReflectsWorstFile() throws IOException {
    String right = file("right.log", STALE_READ.replace(":read 2", ":read 1"));
    String wrong = file("wrong.log", STALE_READ);
    assertThat(execute("check-history", right, "--lang", "en")).isZero();
    assertThat(out.toString()).contains("right.log: linearizable");
    assertThat(execute("check-history", right, wrong, "--lang", "en")).isEqualTo(1);
    assertThat(out.toString()).contains("read at event 5 returned 2, but 1 had been acknowledged");
    Path broken = Files.writeString(directory.resolve("broken.edn"), "{:process 0\n :type ]}");
    assertThat(execute("check-history", wrong, broken.toString(), "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("broken.edn:2:8: Unexpected ].");
    assertThat(execute("check-history", directory.resolve("none").toString())).isEqualTo(2);
    assertThat(execute("check-history")).isEqualTo(2);
  }

  @Test
  void writesResultAsJsonAndHtml() throws IOException {
    String wrong = file("wrong.log", STALE_READ);
    Path page = directory.resolve("why.html");
    assertThat(
            execute("check-history", "--json", wrong, "--report", page.toString(), "--lang", "en"))
        .isEqualTo(1);
    JsonNode file = JsonMapper.builder().build().readTree(out.toString()).get("files").get(0);
    assertThat(file.get("verdict").asString()).isEqualTo("broken");
    assertThat(file.get("conflict").get("operations")).hasSize(3);
    assertThat(Files.readString(page)).contains("<svg", "✗ read 2");
  }
}
