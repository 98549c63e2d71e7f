package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * On a full tmpfs, even reading a hole through a mapping raises SIGBUS. The test runs in another
 * JVM with a private mount, and is skipped where user namespaces are not allowed.
 */
@Tag("integration")
@EnabledOnOs(OS.LINUX)
class FullTmpfsTest {
  @TempDir Path folder;

  @Test
  void journalIsReadAndTruncatedOnFullDisk() throws Exception {
    Files.createDirectory(folder.resolve("disk"));
    assumeTrue(runWithTmpfs("true") == 0, "no tmpfs can be mounted");

    int exitCode = runWithTmpfs("exec \"$JAVA\" \"$MAIN\"");

    assertThat(exitCode).as(Files.readString(folder.resolve("output"))).isZero();
  }

  private int runWithTmpfs(String command) throws IOException, InterruptedException {
    String script =
        "exec unshare -rm sh -c 'mount -t tmpfs -o size=1m tmpfs disk && " + command + "'";
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
    builder.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
    builder
        .environment()
        .put(
            "JDK_JAVA_OPTIONS",
            "--add-opens=java.base/java.util=ALL-UNNAMED"
                + " --add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED");
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().put("MAIN", OnFullDisk.class.getName());
    Process process = builder.start();
    try {
      return process.waitFor();
    } finally {
      process.destroyForcibly();
    }
  }

  static final class OnFullDisk {
    private OnFullDisk() {}

    public static void main(String[] args) throws IOException {
      Path node = Path.of("disk", "n1");
      try (TestJournal journal = new TestJournal(node, 256 * 1024)) {
        journal.put(1, 100, 20, 200);
        journal.vote(1, "n1");
      }
      assertThatIOException()
          .isThrownBy(() -> Files.write(node.resolveSibling("filler"), new byte[1 << 20]));

      assertIntact(node, 100);
      SegmentFile.Name segment = SegmentFile.list(node).getFirst();
      SegmentFile.wipe(segment, SegmentFile.range(segment, 51, 100, 64 * 1024));
      assertIntact(node, 50);
      assertThatIOException().isThrownBy(() -> AcknowledgedState.open(NodeId.of(1), node).close());
      assertThat(AcknowledgedState.read(NodeId.of(1), node)).isEmpty();
    }

    private static void assertIntact(Path node, int records) throws IOException {
      assertThat(JournalScanner.scan(node, ScanOptions.forStoppedNode()).findings()).isEmpty();
      assertThat(RecordLocations.of(node)).hasSize(records);
      assertThat(RawRecordReader.read(node, 1, 200)).hasSize(records);
      assertThat(RecordAccess.readContent(node, records)).isNotNull();
    }
  }
}
