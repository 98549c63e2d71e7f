package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.http.Entrance.Console;
import io.lifeboat.console.application.terminal.TerminalService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and values at and around every limit, through each entrance and each copy of the state. */
@Timeout(600)
@Tag("integration")
class AcceptedIsKeptTest {
  private static final long SEED = Long.getLong("tests.seed", 1);
  private static final NodeId REPAIRED = NodeId.of(2);
  private static final int[] KEY_LENGTHS = {1, 2, 256, 257, 1_023, 1_024, 1_025};
  private static final List<String> CHARACTERS =
      List.of("a", " ", "%", "+", "/", "\"", "\\", "=", "\n", "\0", "é", "值", "\uFFFD", "😀");

  private final Random random = new Random(SEED);
  private final Map<String, @Nullable String> expected = new LinkedHashMap<>();

  @TempDir Path data;
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({"RAFT, 256", "PAXOS, 256"})
  void keepsWhatItAccepts(Algorithm algorithm, int segmentKb) throws IOException {
    ClusterConfig config =
        ClusterConfig.defaults(SEED)
            .withSize(3)
            .withAlgorithm(algorithm)
            .withSegmentKb(segmentKb)
            .withDataDirectory(data);
    withConsole(
        config,
        console -> {
          writeAroundLimits(console);
          assertKept(console, "writing");
          if (algorithm == Algorithm.RAFT) {
            config.nodes().forEach(node -> console.outcomeOf(new OperatorCommand.CompactLog(node)));
            assertThat(data.resolve("n1")).isDirectoryContaining("glob:**.snapshot");
          }
          // On both engines, the repaired node loads a snapshot.
          give(console, new OperatorCommand.RebuildNode(REPAIRED));
          lead(console, REPAIRED);
          assertKept(console, "a snapshot and a repair");
          give(console, new OperatorCommand.BackUp());
          expected.forEach((key, _) -> Entrance.HTTP.put(console, key, "overwritten"));
          give(console, new OperatorCommand.RestoreBackup("latest", true));
          assertKept(console, "a restore");
        });
    withConsole(config, console -> assertKept(console, "a restart"));
  }

  @Test
  @Tag("slow")
  void keepsWhatTheSmallestSegmentsAccept() throws IOException {
    keepsWhatItAccepts(Algorithm.RAFT, ClusterConfig.MIN_SEGMENT_KB);
  }

  private void withConsole(ClusterConfig config, Consumer<Console> use) throws IOException {
    try (ServedCluster served = new ServedCluster(config);
        var _ =
            new TerminalService(
                    served.cluster,
                    served.store,
                    served.cluster,
                    () -> TerminalService.Restriction.NONE)
                .listen(home)) {
      served.start();
      use.accept(new Console(served, home));
    }
  }

  private void writeAroundLimits(Console console) {
    int limit = console.served().cluster.limits().maxBytes();
    int[] totals = {0, 1_024, 16 * 1_024, limit - 1, limit, limit + 1};
    for (Entrance entrance : Entrance.values()) {
      for (int i = 0; i < KEY_LENGTHS.length + 1; i++) {
        int length = KEY_LENGTHS[i % KEY_LENGTHS.length];
        String key = (char) ('Ā' + expected.size()) + drawCharacter().repeat(length - 1);
        int total = totals[(i + entrance.ordinal() + random.nextInt(2)) % totals.length];
        String value = drawValue(Math.max(0, total - key.getBytes(UTF_8).length));
        boolean fits = length <= 1_024 && total <= limit;

        assertThat(entrance.put(console, key, value))
            .as("%s, a key of %d, %d bytes, seed %d", entrance, length, total, SEED)
            .isEqualTo(fits);
        expected.put(key, fits ? value : null);
      }
    }
  }

  private String drawCharacter() {
    return CHARACTERS.get(random.nextInt(CHARACTERS.size()));
  }

  private String drawValue(int bytes) {
    String character = drawCharacter();
    int size = character.getBytes(UTF_8).length;
    return "x".repeat(bytes % size) + character.repeat(bytes / size);
  }

  private void assertKept(Console console, String after) {
    expected.forEach((key, value) -> {
      for (Entrance entrance : List.of(Entrance.HTTP, Entrance.TERMINAL, Entrance.COMMAND)) {
        assertThat(Objects.equals(entrance.get(console, key), value))
            .as("%s reads key %s after %s, seed %d", entrance, key.charAt(0), after, SEED)
            .isTrue();
      }
    });
  }

  private static void give(Console console, Command command) {
    ServedCluster.await(command.toString(), () -> console.outcomeOf(command) instanceof Outcome.Ok);
  }

  private static void lead(Console console, NodeId node) {
    ServedCluster.await(
        node + " leads",
        () -> {
          console.outcomeOf(new OperatorCommand.TransferLeadership(node));
          return node.equals(console.served().state().service().leader());
        });
  }
}
