package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.console.OpenFileRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs everything that deletes or replaces files under the rules of Windows. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
class OpenFilesTest {
  private static final int SEGMENT_FILLING_WRITES = 20;

  /** Paxos replaces its file for a rebuild as it does for a compaction. */
  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void neverDeletesOpenFiles(Algorithm algorithm, @TempDir Path folder) throws IOException {
    List<String> steps = new ArrayList<>();
    for (int i = 0; i < SEGMENT_FILLING_WRITES; i++) {
      steps.add("`client-write`, `key`: `k`, `value`: `" + "v".repeat(10_000) + "`");
    }
    steps.addAll(
        List.of(
            "`scrub`, `target`: `all`",
            "`rebuild`, `target`: `follower`",
            "`back-up`",
            "`restore`, `backup`: `latest`"));
    if (algorithm == Algorithm.RAFT) {
      steps.addAll(List.of("`compact`, `target`: `leader`", "`remove-node`, `target`: `follower`"));
    }
    Path file = Files.writeString(folder.resolve("files.json"), oneAfterAnother(steps));

    CommandRun run =
        CommandRun.of("run", file.toString(), "--algorithm", algorithm.word(), "--seed", "7");

    assertThat(run.code()).as(run.output()).isZero();
  }

  private static String oneAfterAnother(List<String> steps) {
    return steps.stream()
        .map(step -> "{`when`: `steps-ended`, `withinMs`: 60000, `do`: " + step + "}")
        .collect(
            Collectors.joining(
                ",\n",
                """
                {`name`: `files`, `nodes`: 3, `segmentKb`: 64, `durationMs`: 1000, `tolerance`: `high`,
                 `electionTimeoutMs`: 2000, `workload`: {`enabled`: false}, `checks`: [{`name`: `repaired`}],
                 `steps`: [
                """,
                "]}"))
        .replace('`', '"');
  }
}
