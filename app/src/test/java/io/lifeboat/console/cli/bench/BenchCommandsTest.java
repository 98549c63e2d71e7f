package io.lifeboat.console.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.diagnostics.bench.AgeingBenchmark;
import io.lifeboat.console.application.diagnostics.bench.AgeingMeasurement;
import io.lifeboat.console.application.diagnostics.bench.ConsoleCost;
import io.lifeboat.console.application.diagnostics.bench.CpuGroup;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class BenchCommandsTest {
  private static final ConsoleCost COST =
      new ConsoleCost(
          1_900,
          12.34,
          List.of(
              new ConsoleCost.Row(
                  "cluster", "Cluster", 0.185, Map.of(CpuGroup.CLUSTER, 0.08), 2.04, 340L),
              new ConsoleCost.Row(ConsoleCost.MINIMISED, "", 0.09, Map.of(), 0, null)),
          3,
          1,
          0.4);

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int stepsMeasured = AgeingBenchmark.STEPS + 1;

  private static AgeingMeasurement step(long writes) {
    return new AgeingMeasurement(
        writes, 604.4, 21, 1, 310, 1_200, 90 << 20, 6 << 20, 70, null, 1 << 19);
  }

  private int execute(String... arguments) {
    ToIntFunction<ConsoleOptions> opener =
        options -> {
          switch ((ConsoleOptions.Bench) options.start()) {
            case ConsoleOptions.Bench.Idle idle -> {
              assertThat(idle.each()).isEqualTo(Duration.ofSeconds(2));
              idle.result().accept(COST);
            }
            case ConsoleOptions.Bench.Age age -> {
              for (int step = 0; step < stepsMeasured; step++) {
                age.measured().accept(step(age.plan().writes() * step / AgeingBenchmark.STEPS));
              }
            }
          }
          return 0;
        };
    return new LifeboatCommand(
            opener,
            config -> {
              throw new IllegalStateException("no cluster is made here");
            },
            RunLimits.DEFAULT,
            new Terminal(new PrintWriter(out, true), new PrintWriter(err, true)))
        .execute(List.of(arguments));
  }

  @Test
  void printsRowForEachWindowState() {
    assertThat(execute("bench", "console", "--lang", "en", "--seconds", "2")).isZero();

    assertThat(out.toString().lines().map(line -> line.trim().replaceAll(" {2,}", " | ")))
        .containsExactly(
            "panel | of a core | painting | layout | state | cluster | Java | pulses/s | MiB",
            "Cluster | 18.5 % | 0.0 % | 0.0 % | 0.0 % | 8.0 % | 0.0 % | 2.0 | 340",
            "minimised | 9.0 % | 0.0 % | 0.0 % | 0.0 % | 0.0 % | 0.0 % | 0.0 | not known",
            "",
            "First frame after 1.9 s; processor time in the next 30 s: 12.3 s.",
            "With no faults injected: 1 election after the first one, 3 alarms.",
            "System load at the end: 0.4.");
  }

  @Test
  void agePrintsAlignedRowForEachStep() {
    assertThat(execute("bench", "age", "--lang", "en")).isZero();

    List<String> lines = out.toString().lines().toList();
    assertThat(lines).hasSize(12).allMatch(line -> line.length() == lines.getFirst().length());
    assertThat(lines.getLast().trim().replaceAll(" {2,}", " | "))
        .isEqualTo("1,000,000 | 604 | 21 | 1 | 310 | 1,200 | 90.0 | 6.0 | 70 | not known | 0.5");
  }

  @Test
  void incompleteAgeRunKeepsStepsAndExitsUnknown() {
    stepsMeasured = 2;

    assertThat(execute("bench", "age", "--lang", "en", "--json", "--writes", "5000")).isEqualTo(3);

    assertThat(JsonMapper.shared().readTree(out.toString()).get(1).get("writes").asInt())
        .isEqualTo(500);
    assertThat(err.toString()).contains("The benchmark is incomplete");
  }

  @Test
  void printsSameResultsAsJson() {
    assertThat(execute("bench", "console", "--json", "--seconds", "2")).isZero();

    JsonNode json = JsonMapper.shared().readTree(out.toString());
    assertThat(json.get("rows").get(0).get("cores").asDouble()).isEqualTo(0.185);
    assertThat(json.get("rows").get(0).get("shares").get("CLUSTER").asDouble()).isEqualTo(0.08);
    assertThat(json.get("elections").asInt()).isEqualTo(1);
    assertThat(err.toString()).isEmpty();
  }
}
