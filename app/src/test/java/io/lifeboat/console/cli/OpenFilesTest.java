package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.OpenFileRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs everything that deletes or replaces files under the rules of Windows. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
class OpenFilesTest {
  private static final String BOTH =
      """
      {"atMs": 2000, "do": "scrub", "target": "all"},
      {"when": "steps-ended", "withinMs": 60000, "do": "rebuild", "target": "follower"},
      {"when": "steps-ended", "withinMs": 60000, "do": "back-up"},
      {"when": "steps-ended", "withinMs": 60000, "do": "workload", "enabled": false},
      {"when": "steps-ended", "withinMs": 60000, "do": "restore", "backup": "latest"}
      """;
  private static final String RAFT =
      """
      ,{"when": "steps-ended", "withinMs": 60000, "do": "compact", "target": "leader", "expect": "any"},
      {"when": "steps-ended", "withinMs": 60000, "do": "remove-node", "target": "follower"}
      """;

  /** The values are so large that Raft fills segments, and Paxos compacts by itself. */
  @ParameterizedTest
  @CsvSource({"raft, 1000, now starts at index", "paxos, 16000, is restored"})
  void noFileIsRemovedWhileItIsOpen(
      String algorithm, int valueBytes, String said, @TempDir Path folder) throws IOException {
    String steps = BOTH + (algorithm.equals("raft") ? RAFT : "");
    String scenario =
        """
        {"name": "files", "nodes": 3, "segmentKb": 64, "durationMs": 2500,
         "tolerance": "high", "workload": {"operationsPerSecond": 100, "writePercent": 100, "valueBytes": %d},
         "steps": [%s],
         "checks": [{"name": "acknowledged-writes-readable"}, {"name": "repaired"}]}
        """
            .formatted(valueBytes, steps);
    Path file = Files.writeString(folder.resolve("files.json"), scenario);

    CommandRun run = CommandRun.of("run", file.toString(), "--algorithm", algorithm, "--seed", "7");

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output()).contains(said);
  }
}
