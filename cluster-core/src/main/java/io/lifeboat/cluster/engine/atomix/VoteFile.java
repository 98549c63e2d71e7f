package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.TextChecksum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file with a node's {@link VotePromise}: a few lines of text with a checksum. A new promise
 * replaces the file as a whole, so a crash leaves the old or the new one intact. Any other content
 * is damage.
 */
final class VoteFile {
  private static final Pattern LINES =
      Pattern.compile("lifeboat-vote 1\nterm ([0-9]{1,18})\ncandidate (n[1-9])\ncrc32c .{8}\n");
  private final Path file;

  private VoteFile(Path file) {
    this.file = file;
  }

  static VoteFile of(NodeId node, Path directory) {
    return new VoteFile(directory.resolve(node + ".vote"));
  }

  /**
   * The stored promise; empty when there never was one.
   *
   * @throws VoteFileDamagedException when the file was changed
   */
  Optional<VotePromise> read() throws IOException {
    String text;
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException neverVoted) {
      return Optional.empty();
    }
    Matcher lines = LINES.matcher(text);
    if (lines.matches()) {
      VotePromise promise =
          new VotePromise(Long.parseLong(lines.group(1)), new NodeId(lines.group(2)));
      if (text.equals(format(promise))) {
        return Optional.of(promise);
      }
    }
    throw new VoteFileDamagedException(file);
  }

  /** Returns once the promise would survive a power failure. */
  void write(VotePromise promise) throws IOException {
    DurableFile.replace(file, format(promise).getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String format(VotePromise promise) {
    NodeId candidate = Objects.requireNonNull(promise.candidate(), "a vote is for somebody");
    String lines = "lifeboat-vote 1\nterm " + promise.term() + "\ncandidate " + candidate + "\n";
    return lines + "crc32c " + TextChecksum.crc32c(lines) + "\n";
  }
}
