package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.FileLease;
import io.lifeboat.cluster.text.TextChecksum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node's term and vote in two files: the engine's, without a checksum (8 bytes for the term, a
 * byte that says whether a vote follows, 2 bytes for its length, and the name), and Lifeboat's. The
 * engine writes its file first, so Lifeboat's never has a later term.
 *
 * @param term the term in the engine's file, 0 when there is none
 * @param vote the vote in the engine's file, null when there is none
 * @param promisedTerm the term in Lifeboat's file, 0 when it is missing or damaged
 */
record TermFiles(
    boolean metaExists,
    boolean metaIsImpossible,
    long term,
    @Nullable String vote,
    boolean promiseIsDamaged,
    long promisedTerm,
    String promised) {
  private static final int VOTE_AT = 8;
  private static final int NAME_AT = 11;

  /** The highest plausible term: a thousand elections a second for thirty years. */
  private static final long HIGHEST_TERM = 1_000_000_000_000L;

  private static final Pattern PROMISE =
      Pattern.compile(
          "(lifeboat-vote 1\nterm ([0-9]{1,18})\ncandidate (n[1-9])\n)crc32c ([0-9a-f]{8})\n");

  static TermFiles read(NodeFiles files) throws IOException {
    long promisedTerm = 0;
    String promised = "";
    boolean damaged = false;
    byte[] own = readIfExists(files.promiseFile());
    if (own != null) {
      Matcher text = PROMISE.matcher(new String(own, StandardCharsets.ISO_8859_1));
      damaged = !text.matches() || !TextChecksum.crc32c(text.group(1)).equals(text.group(4));
      if (!damaged) {
        promisedTerm = Long.parseLong(text.group(2));
        promised = text.group(3);
      }
    }
    byte[] meta = readIfExists(files.metaFile());
    if (meta == null || meta.length == 0) {
      return new TermFiles(false, false, 0, null, damaged, promisedTerm, promised);
    }
    if (meta.length < NAME_AT) {
      return new TermFiles(true, true, 0, null, damaged, promisedTerm, promised);
    }
    ByteBuffer kept = ByteBuffer.wrap(meta);
    long term = kept.getLong(0);
    byte present = kept.get(VOTE_AT);
    int length = Short.toUnsignedInt(kept.getShort(VOTE_AT + 1));
    boolean impossible = term < 0 || term > HIGHEST_TERM || present < 0 || present > 1;
    String vote = null;
    if (present == 1) {
      impossible |= NAME_AT + length > meta.length;
      vote = impossible ? null : new String(meta, NAME_AT, length, StandardCharsets.ISO_8859_1);
      impossible |= vote == null || !vote.matches("n[1-9]");
    }
    return new TermFiles(true, impossible, term, vote, damaged, promisedTerm, promised);
  }

  private static byte @Nullable [] readIfExists(Path file) throws IOException {
    try {
      return FileLease.readAllBytes(file);
    } catch (NoSuchFileException none) {
      return null;
    }
  }

  /** Whether both files contain different votes in the same term. */
  boolean hasConflictingVotes() {
    return vote != null && term == promisedTerm && !vote.equals(promised);
  }

  /** Whether the engine's file agrees with what the node reports. */
  boolean agreesWith(long knownTerm, @Nullable NodeId knownVote) {
    return metaExists
        && !metaIsImpossible
        && term == knownTerm
        && (knownVote == null ? vote == null : knownVote.value().equals(vote));
  }

  String describe() {
    return "term " + term + (vote == null ? ", no vote" : ", vote for " + vote);
  }

  /** The finding that the engine's file does not have the expected term and vote. */
  Finding asBadVote(NodeFiles files, String expected) {
    String file = String.valueOf(files.metaFile().getFileName());
    return new Finding(
        FilePart.VOTE, FindingKind.BAD_VOTE, file, null, 0, 0, describe(), expected, 0);
  }
}
