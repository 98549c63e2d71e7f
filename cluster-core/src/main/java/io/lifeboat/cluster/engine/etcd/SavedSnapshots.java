package io.lifeboat.cluster.engine.etcd;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.lifeboat.cluster.fact.Fact;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports whether a snapshot that a member has sent can still be restored. A member does not know
 * where its client saves it, so this looks in the cluster's directory and its folders, and in the
 * working directory, in which a drill's shell starts. Thread-safe.
 */
final class SavedSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(SavedSnapshots.class);
  private static final int SECTOR_BYTES = 512;
  private static final int CHECKSUM_BYTES = 32;

  /** Some file systems round a file's time down by this much. */
  private static final long ROUNDING_MS = 2_000;

  private final File data;
  private final File working;
  private final Consumer<Fact> facts;

  /** An older file is the snapshot of another run. */
  private final long sinceMillis = System.currentTimeMillis() - ROUNDING_MS;

  private final Map<Candidate, Boolean> verdicts = new HashMap<>();
  private boolean wasSent;
  private @Nullable Fact reported;

  private record Candidate(File file, long bytes, long modifiedMillis) {}

  SavedSnapshots(Path data, Path working, Consumer<Fact> facts) {
    this.data = data.toFile();
    this.working = working.toAbsolutePath().toFile();
    this.facts = facts;
  }

  synchronized void onSent() {
    wasSent = true;
    reported = null;
  }

  synchronized void check() {
    if (!wasSent) {
      return;
    }
    Fact found =
        new Fact.SnapshotsChecked(
            Stream.concat(Stream.of(data, working), list(data))
                .flatMap(SavedSnapshots::list)
                .filter(File::isFile)
                .map(file -> new Candidate(file, file.length(), file.lastModified()))
                .filter(each -> each.modifiedMillis >= sinceMillis)
                .filter(each -> each.bytes % SECTOR_BYTES == CHECKSUM_BYTES)
                .anyMatch(each -> verdicts.computeIfAbsent(each, SavedSnapshots::isIntact)));
    if (!found.equals(reported)) {
      reported = found;
      facts.accept(found);
    }
  }

  private static Stream<File> list(File folder) {
    return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
  }

  /** The check of {@code snapshot restore}: whole sectors, followed by their SHA-256. */
  private static boolean isIntact(Candidate candidate) {
    ByteSource file = MoreFiles.asByteSource(candidate.file.toPath());
    long database = candidate.bytes - CHECKSUM_BYTES;
    try {
      return Arrays.equals(
          file.slice(0, database).hash(Hashing.sha256()).asBytes(),
          file.slice(database, CHECKSUM_BYTES).read());
    } catch (IOException e) {
      LOG.debug("{} cannot be read: {}", candidate.file, e.toString());
      return false;
    }
  }
}
