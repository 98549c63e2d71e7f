package io.lifeboat.cluster.storage.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.primitive.service.BackupOutput;
import io.atomix.primitive.service.impl.DefaultBackupInput;
import io.atomix.primitive.service.impl.DefaultBackupOutput;
import io.atomix.primitive.service.impl.DefaultCommit;
import io.atomix.storage.buffer.HeapBuffer;
import io.lifeboat.cluster.storage.keyvalue.RestoreAnswer.Status;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StagedRestoreTest {
  private static final KeyValueEntry A = new KeyValueEntry("a", new Versioned("old", 3, 1));
  private static final KeyValueEntry B = new KeyValueEntry("b", new Versioned("older", 2, 1));
  private static final long DIGEST = RestoreStep.digestOf(List.of(A, B));

  private final ReplicaProbe probe = new ReplicaProbe();
  private final KeyValueStateMachine machine = new KeyValueStateMachine(probe);
  private long index = 10;

  /** An entry of a restore as released versions wrote it. */
  static byte[] releasedChunk(boolean first, List<KeyValueEntry> entries) {
    return KeyValueCodec.write(out -> {
      KeyValueCodec.string(out, "b1");
      out.writeBoolean(first);
      KeyValueCodec.entries(out, entries);
    });
  }

  private static RestoreAnswer answer(byte[] result) {
    return RestoreAnswer.of(Objects.requireNonNull(KeyValueCodec.decodeResult(result)));
  }

  private RestoreAnswer apply(RestoreStep step) {
    return answer(machine.apply(++index, "restore", KeyValueCodec.encodeRestoreStep(step)));
  }

  private long staged() {
    long id = apply(new RestoreStep.Begin()).index();
    apply(new RestoreStep.Stage(id, List.of(A)));
    apply(new RestoreStep.Stage(id, List.of(B)));
    return id;
  }

  private void put(String key) {
    machine.apply(++index, "put", KeyValueCodec.encodePut(key, "new"));
  }

  private List<String> keys() {
    return Snapshots.entriesOf(machine).stream().map(KeyValueEntry::key).toList();
  }

  @Test
  void onlyCommitChangesState() {
    put("c");
    long id = staged();
    assertThat(keys()).containsExactly("c");
    assertThat(probe.stagedRestore()).isEqualTo(id);

    assertThat(apply(new RestoreStep.Commit(id, DIGEST, id, true)).status())
        .isEqualTo(Status.RESTORED);
    assertThat(Snapshots.entriesOf(machine)).containsExactly(A, B);
    assertThat(probe.get("a")).isEqualTo(A.entry());
    assertThat(probe.digestAt(index)).hasValue(DIGEST);
    assertThat(probe.stagedRestore()).isZero();
  }

  @Test
  void repeatedStepsReportCommitAndKeepLaterWrites() {
    long id = staged();
    RestoreStep commit = new RestoreStep.Commit(id, DIGEST, id, true);
    long at = apply(commit).index();
    put("c");
    for (RestoreStep late :
        List.of(commit, new RestoreStep.Stage(id, List.of(A)), new RestoreStep.Abort(id))) {
      assertThat(apply(late)).isEqualTo(new RestoreAnswer(Status.RESTORED, at, 3));
    }
    assertThat(keys()).containsExactly("a", "b", "c");
  }

  @Test
  void rejectsCommitAfterUnsavedWrite() {
    long id = staged();
    put("c");
    long written = index;
    assertThat(apply(new RestoreStep.Commit(id, DIGEST, written - 1, true)).status())
        .isEqualTo(Status.STATE_CHANGED);
    assertThat(keys()).containsExactly("c");
    assertThat(apply(new RestoreStep.Commit(id, DIGEST, written, true)).status())
        .isEqualTo(Status.RESTORED);
  }

  @Test
  void incompleteAbortedOrSupersededRestoreIsNeverCommitted() {
    put("c");
    long incomplete = apply(new RestoreStep.Begin()).index();
    apply(new RestoreStep.Stage(incomplete, List.of(A)));
    assertThat(apply(new RestoreStep.Commit(incomplete, DIGEST, index, true)).status())
        .isEqualTo(Status.DROPPED);

    long superseded = staged();
    long aborted = staged();
    assertThat(apply(new RestoreStep.Commit(superseded, DIGEST, index, true)).status())
        .isEqualTo(Status.DROPPED);
    apply(new RestoreStep.Abort(aborted));
    assertThat(apply(new RestoreStep.Commit(aborted, DIGEST, index, true)).status())
        .isEqualTo(Status.DROPPED);
    assertThat(keys()).containsExactly("c");
    assertThat(KeyValueCodec.write(machine.captureParts().get().restores()))
        .as("nothing stays staged")
        .containsOnly(0);
  }

  @Test
  void raftSnapshotIncludesStagedEntries() {
    KeyValueService leader = new KeyValueService(new ReplicaProbe());
    long id = apply(leader, new RestoreStep.Begin()).index();
    apply(leader, new RestoreStep.Stage(id, List.of(A)));
    KeyValueService follower = new KeyValueService(probe);
    install(follower, leader::backup);
    assertThat(probe.stagedRestore()).isEqualTo(id);

    apply(follower, new RestoreStep.Stage(id, List.of(B)));
    assertThat(apply(follower, new RestoreStep.Commit(id, DIGEST, id, true)).status())
        .isEqualTo(Status.RESTORED);
    assertThat(probe.get("a")).isEqualTo(A.entry());
  }

  @Test
  void readsSnapshotsFromReleasedVersions() {
    byte[] paxos =
        KeyValueCodec.write(out -> {
          out.writeLong(7);
          KeyValueCodec.entries(out, List.of(A, B));
        });
    staged();
    machine.restore(KeyValueCodec.reader(paxos));
    assertThat(Snapshots.entriesOf(machine)).containsExactly(A, B);
    assertThat(probe.stagedRestore()).isZero();

    ReplicaProbe raft = new ReplicaProbe();
    install(
        new KeyValueService(raft),
        out -> {
          out.writeInt(1).writeLong(7).writeInt(1);
          out.writeInt(1).writeBytes(new byte[] {'a'});
          out.writeInt(3).writeBytes(new byte[] {'o', 'l', 'd'});
          out.writeLong(3).writeLong(1);
        });
    assertThat(raft.get("a")).isEqualTo(A.entry());
    assertThat(raft.lastIndex()).isEqualTo(7);
  }

  @Test
  void replaysLogsFromReleasedVersions() {
    machine.apply(++index, "restore-chunk", releasedChunk(true, List.of(A)));
    put("c");
    machine.apply(++index, "restore-chunk", releasedChunk(false, List.of(B)));
    assertThat(keys()).containsExactly("a", "b", "c");
  }

  private RestoreAnswer apply(KeyValueService service, RestoreStep step) {
    return answer(
        service.apply(
            new DefaultCommit<>(
                ++index,
                KeyValueOperations.RESTORE,
                KeyValueCodec.encodeRestoreStep(step),
                null,
                0)));
  }

  private static void install(KeyValueService service, Consumer<BackupOutput> snapshot) {
    HeapBuffer buffer = HeapBuffer.allocate();
    snapshot.accept(new DefaultBackupOutput(buffer, service.serializer()));
    service.restore(new DefaultBackupInput(buffer.flip(), service.serializer()));
  }

  @Test
  void settingsStayAndDoNotCountAsKeys() {
    put("lifeboat/level");
    KeyValueEntry level = Snapshots.entriesOf(machine).getFirst();
    assertThat(apply(new RestoreStep.Begin()).keys()).isZero();
    long id = staged();

    apply(new RestoreStep.Commit(id, DIGEST, id, true));

    assertThat(Snapshots.entriesOf(machine)).containsExactly(A, B, level);
    assertThat(probe.digestAt(index)).hasValue(RestoreStep.digestOf(List.of(A, B, level)));
  }

  /** Damages the key, and returns what a comparison will report of it. */
  private ChangedEntry damage(String key) {
    put(key);
    probe.tamper().changeSilently(key, null, new Random(1));
    return new ChangedEntry(key, 1, 2);
  }

  private void restore() {
    long id = staged();
    apply(new RestoreStep.Commit(id, DIGEST, id, true));
  }

  @Test
  void restoreEndsCorruptionEvenIfEarlierCheckReportsLater() {
    ChangedEntry found = damage("a");
    probe.reportCorruption(found);
    assertThat(probe.isCorrupted()).isTrue();

    restore();
    probe.reportCorruption(found);

    assertThat(probe.isCorrupted()).isFalse();
    assertThat(probe.clearedIndex()).isEqualTo(index);
    probe.reportCorruption(damage("a"));
    assertThat(probe.isCorrupted()).isTrue();
  }

  @Test
  void corruptedSettingOutlastsRestore() {
    var _ = damage("lifeboat/level");
    probe.scrub();

    restore();

    assertThat(probe.isCorrupted()).isTrue();
  }

  @Test
  void releasedCommitStillReplacesSettings() {
    put("lifeboat/level");
    long id = staged();

    machine.apply(
        ++index,
        "restore",
        KeyValueCodec.write(out -> {
          KeyValueCodec.string(out, "commit");
          out.writeLong(id);
          out.writeLong(DIGEST);
          out.writeLong(id);
        }));

    assertThat(Snapshots.entriesOf(machine)).containsExactly(A, B);
  }
}
