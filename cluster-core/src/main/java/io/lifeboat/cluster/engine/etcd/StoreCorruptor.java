package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Flips one bit of a value in the database file of a running member, as a bad disk would. etcd maps
 * that file into its memory and has no checksums for its pages, so it serves the new value at once,
 * and also after a restart.
 */
final class StoreCorruptor {
  private static final String KEY = Fact.KeysObserved.PREFIX + "price";
  private static final String NEXT_WRITE = KeyValueEntry.SETTINGS_PREFIX + "corrupt-store";
  private static final String INITIAL_VALUE = "100";
  private static final long ANSWER_MS = 5_000;
  private static final long RETRY_MS = 100;
  private static final int MAX_ATTEMPTS = 50;
  private static final int BLOCK_BYTES = 1 << 20;

  private StoreCorruptor() {}

  /** Writes the key first if it has no value. It blocks. */
  static StateCorruptor.Change corrupt(
      EtcdMember member,
      Path directory,
      List<EtcdMember> running,
      KeyAuditor auditor,
      OutputSampler outputs)
      throws IOException {
    if (read(member).value().isEmpty()) {
      auditor.send(
          member.api, KeyValueCall.of(new Operation.Put(KEY, INITIAL_VALUE), false), ANSWER_MS);
    }
    Stored before = read(member);
    for (EtcdMember other : running) {
      if (!read(other).value().equals(before.value())) {
        throw new RefusedByNodeException(Explanation.STORES_DIFFER.of(KEY));
      }
    }
    byte[] right = before.encode();
    byte[] wrong = before.withValue(StateCorruptor.flipOneBit(before.value())).encode();
    // etcd commits its file ten times a second, and moves pages when it does.
    for (int attempt = 0; attempt < MAX_ATTEMPTS && right.length == wrong.length; attempt++) {
      replace(directory.resolve("member/snap/db"), right, wrong);
      Polling.pause(2 * RETRY_MS);
      String after = read(member).value();
      if (!after.equals(before.value())) {
        running.forEach(each ->
            outputs.onValueRead(each.node, KEY, each.equals(member) ? after : before.value()));
        return new StateCorruptor.Change(KEY, before.value(), after, 0);
      }
      // An idle member serves its latest write from memory until another one follows.
      auditor.send(
          member.api, KeyValueCall.of(new Operation.Put(NEXT_WRITE, ""), false), ANSWER_MS);
    }
    throw new ExplainedIOException(Explanation.NO_ANSWER.of());
  }

  /** The end of the message {@code mvccpb.KeyValue}, as the file has it. */
  private record Stored(long modRevision, long version, String value) {
    Stored withValue(String next) {
      return new Stored(modRevision, version, next);
    }

    byte[] encode() {
      byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      RaftMessage.writeField(out, 3, RaftMessage.VARINT, modRevision);
      RaftMessage.writeField(out, 4, RaftMessage.VARINT, version);
      RaftMessage.writeField(out, 5, RaftMessage.DELIMITED, bytes.length);
      out.writeBytes(bytes);
      return out.toByteArray();
    }
  }

  private static Stored read(EtcdMember member) throws IOException {
    JsonNode answer = member.api.post("kv/range", Map.of("key", EtcdApi.toBase64(KEY)), ANSWER_MS);
    Versioned entry = EtcdApi.toEntry(answer.path("kvs").path(0));
    return new Stored(entry.version(), entry.revision(), entry.value());
  }

  private static void replace(Path database, byte[] right, byte[] wrong) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(database.toFile(), "rw")) {
      byte[] block = new byte[BLOCK_BYTES + right.length];
      for (long start = 0; start < file.length(); start += BLOCK_BYTES) {
        file.seek(start);
        int length = file.read(block);
        for (int at = 0; at + right.length <= length; at++) {
          if (Arrays.equals(block, at, at + right.length, right, 0, right.length)) {
            int bit = Arrays.mismatch(right, wrong);
            file.seek(start + at + bit);
            file.write(wrong[bit]);
          }
        }
      }
    }
  }
}
