package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.RepairPhase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program that embeds the cluster, started with regional settings that its nodes inherit. */
@Tag("slow")
@Timeout(600)
class RegionalSettingsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"ar, EG, ''", "fa, IR, ''", "th, TH, TH", "tr, TR, ''"})
  void restartAndRepairHold(String language, String country, String variant)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(JavaCommand.of(Program.class, language, 160 << 20))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder
        .environment()
        .put(
            "JAVA_TOOL_OPTIONS",
            "-Duser.language=%s -Duser.country=%s -Duser.variant=%s"
                .formatted(language, country, variant));
    Process program = builder.start();
    try {
      assertThat(program.waitFor())
          .as(new String(Files.readAllBytes(output), StandardCharsets.UTF_8))
          .isZero();
    } finally {
      program.destroyForcibly();
    }
  }

  static final class Program {
    private Program() {}

    public static void main(String[] arguments) {
      for (Placement placement : List.of(Placement.PROCESSES, Placement.THREADS)) {
        try (Driven run = Driven.three(Algorithm.RAFT, placement)) {
          restartAndRepair(run);
        }
      }
      assertThat(Locale.getDefault(Locale.Category.FORMAT).getLanguage()).isEqualTo(arguments[0]);
    }

    private static void restartAndRepair(Driven run) {
      NodeId node = run.follower();
      run.ok(new NemesisCommand.KillNode(node, 0));
      run.ok(new OperatorCommand.StartNode(node));
      run.awaitCaughtUp(node);
      // A running node that reads the damaged record would have it repaired.
      run.ok(new NemesisCommand.KillNode(node, 0));
      run.ok(new NemesisCommand.DamageFiles(node, FileDamage.FLIP_BITS, 0, 1, false));
      assertThat(run.outcome(new OperatorCommand.StartNode(node)).detail()).contains("quarantined");
      run.eventually(() -> new OperatorCommand.RebuildNode(node));
      run.facts.await(Fact.RepairChanged.class, f -> f.phase() == RepairPhase.COMPLETED);
      run.eventually(() -> new OperatorCommand.StopNode(node));
      run.ok(new OperatorCommand.StartNode(node));
      run.assertNothingIsLost();
    }
  }
}
