package io.lifeboat.cluster.recovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.checker.linearizability.CheckLimits;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityMonitor;
import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.detection.replicas.MerkleTree;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueStateMachine;
import io.lifeboat.cluster.storage.keyvalue.LeafDigests;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.storage.keyvalue.RestoreStep;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.workload.OperationRecorder;
import io.lifeboat.cluster.workload.OutsideWrites;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WriteLedger;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Restores into a real state machine, with the real checks. The replica is rebuilt from a snapshot
 * before every entry.
 */
class RestoreCoordinatorTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final OperationResult SILENCE =
      new OperationResult.NotKnown(Explanation.NO_ANSWER.of());
  private static final OperationResult NO_LEADER =
      new OperationResult.Fail(OperationResult.Reason.NO_LEADER);
  private static final String LONG = "x".repeat(RestoreChunker.BYTES);

  @TempDir Path backups;

  private final ReplicaProbe probe = new ReplicaProbe();
  private KeyValueStateMachine machine = new KeyValueStateMachine(probe);
  private long index;
  private long now;
  private long roomBytes = Long.MAX_VALUE;
  private final WriteLedger ledger = new WriteLedger();
  private final OperationRecorder recorder = new OperationRecorder(() -> ++now, "run/", true);
  private final List<Fact> facts = new ArrayList<>();
  private final Safety safety = new Safety();

  /** Carries a step to the replica, or does not. */
  private Function<RestoreStep, OperationResult> network = this::apply;

  private final RestoreCoordinator restoration =
      new RestoreCoordinator(
          (operation, limitMs) ->
              CompletableFuture.completedFuture(
                  network.apply(((Operation.Restore) operation).step())),
          new RestoreClientGate(idleLoad(), new OutsideWrites(), recorder, ledger),
          RestoreChunker.BYTES,
          () -> roomBytes);

  private final class Safety implements RestoreCoordinator.SafetyBackup {
    @Nullable Map<String, String> saved;
    boolean kept;

    @Override
    public OptionalLong write() {
      saved = values();
      return OptionalLong.of(index);
    }

    @Override
    public void keep() {
      kept = true;
    }

    @Override
    public void discard() {
      saved = null;
    }
  }

  @SuppressWarnings("NullAway") // a load that is off uses neither gateway nor thread
  private WorkloadGenerator idleLoad() {
    return new WorkloadGenerator(
        null,
        ledger,
        recorder,
        null,
        () -> 0,
        WorkloadSettings.DEFAULT.withEnabled(false),
        1,
        "run/");
  }

  private OperationResult.Ok apply(String operation, byte[] argument) {
    byte[] snapshot = KeyValueCodec.write(machine.captureSnapshot().get());
    machine = new KeyValueStateMachine(probe);
    machine.restore(new DataInputStream(new ByteArrayInputStream(snapshot)));
    return new OperationResult.Ok(
        KeyValueCodec.decodeResult(machine.apply(++index, operation, argument)), N1, 1);
  }

  private OperationResult apply(RestoreStep step) {
    return apply("restore", KeyValueCodec.encodeRestoreStep(step));
  }

  private void write(String key, String value) {
    OperationRecorder.Call call = recorder.recordCall("operator", new Operation.Put(key, value));
    OperationResult result = apply("put", KeyValueCodec.encodePut(key, value));
    call.complete(result);
    ledger.recordWrite(key, value, result);
  }

  private Map<String, String> values() {
    Map<String, String> values = new TreeMap<>();
    for (String key : ledger.keys()) {
      Versioned entry = probe.get(key);
      if (entry != null) {
        values.put(key, entry.value());
      }
    }
    return values;
  }

  /** Writes a backup of two chunks, and then changes the state. */
  private Path backUpAndChange() throws IOException {
    write("a", "1");
    write("long", LONG);
    SortedMap<String, Versioned> entries = new TreeMap<>();
    LeafDigests sums = new LeafDigests();
    for (String key : ledger.keys()) {
      Versioned entry = Objects.requireNonNull(probe.get(key));
      entries.put(key, entry);
      sums.add(key, entry);
    }
    String root = MerkleTree.of(sums.leaves()).root();
    String name =
        new BackupWriter(backups).write(index, root, entries, Instant.EPOCH, false).name();
    write("a", "2");
    write("c", "3");
    return backups.resolve(name);
  }

  @Test
  void onlyEmptyClusterTakesSettingsOfBackup() throws Exception {
    write("lifeboat/policy", "stored");
    Path backup = backUpAndChange();
    machine = new KeyValueStateMachine(probe);
    assertThat(restoration.restore(backup, null, facts::add)).isInstanceOf(Outcome.Ok.class);
    assertThat(values()).containsEntry("lifeboat/policy", "stored");

    machine = new KeyValueStateMachine(probe);
    assertThat(replace(backup)).isInstanceOf(Outcome.Ok.class);
    assertThat(values()).containsEntry("a", "1").doesNotContainKey("lifeboat/policy");
  }

  @Test
  void backupThatDoesNotFitIntoMemoryIsRefusedBeforeItsFirstStep() throws Exception {
    Path backup = backUpAndChange();
    long before = index;
    roomBytes = LONG.length();

    assertThat(replace(backup).explanation().is(Explanation.BACKUP_TOO_LARGE)).isTrue();
    assertThat(index).isEqualTo(before);
    assertNotRestored();
  }

  private Outcome replace(Path backup) throws Exception {
    return restoration.restore(backup, safety, facts::add);
  }

  private void assertRestored() {
    assertThat(values()).containsEntry("a", "1").containsEntry("long", LONG).doesNotContainKey("c");
    assertThat(facts).singleElement().isInstanceOf(Fact.BackupRestored.class);
    assertThat(safety.kept).isTrue();
    assertChecksHold();
  }

  private void assertNotRestored() {
    assertThat(values()).containsEntry("a", "2").containsEntry("c", "3");
    assertThat(facts).isEmpty();
    assertChecksHold();
  }

  private void assertChecksHold() {
    assertThat(ledger.settledRestores()).isPresent();
    assertThat(audit().details()).isEmpty();
    assertThat(history()).isEqualTo(Verdict.HOLDS);
  }

  private WriteAudit audit() {
    Map<String, WriteLedger.ReadBack> read = new TreeMap<>();
    for (String key : ledger.keys()) {
      Versioned entry = probe.get(key);
      recorder
          .recordCall("audit", new Operation.Get(key))
          .complete(new OperationResult.Ok(entry, N1, 1));
      read.put(key, new WriteLedger.ReadBack.Found(entry));
    }
    return ledger.audit(read);
  }

  private Verdict history() {
    LinearizabilityMonitor monitor =
        new LinearizabilityMonitor(
            new CheckLimits(50_000, Duration.ofMinutes(1)), StartingValue.ABSENT);
    for (Fact.OperationHistory part : recorder.drainRemaining()) {
      assertThat(part.notFollowed()).isZero();
      monitor.add(part.operations(), part.completeUntilMicros());
    }
    return monitor.result().verdict();
  }

  /** The steps are: begin, two chunks, commit. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void safetyBackupIncludesWriteBeforeAnyStep(int before) throws Exception {
    Path backup = backUpAndChange();
    AtomicInteger steps = new AtomicInteger();
    network =
        step -> {
          if (steps.incrementAndGet() == before) {
            write("b", "during");
          }
          return apply(step);
        };
    assertThat(replace(backup)).isInstanceOf(Outcome.Ok.class);
    assertThat(safety.saved).containsEntry("b", "during").containsEntry("a", "2");
    assertRestored();
  }

  @Test
  void writeBetweenCommitAndLostResponseSurvives() throws Exception {
    Path backup = backUpAndChange();
    network =
        step -> {
          OperationResult result = apply(step);
          if (step instanceof RestoreStep.Commit) {
            write("b", "after");
            network = this::apply;
            return SILENCE;
          }
          return result;
        };
    assertThat(replace(backup)).isInstanceOf(Outcome.Ok.class);
    assertThat(values()).containsEntry("b", "after");
    assertRestored();
  }

  @Test
  void failsWithoutEffectUnderConstantWrites() throws Exception {
    Path backup = backUpAndChange();
    network =
        step -> {
          write("b", "at " + index);
          return apply(step);
        };
    assertThat(replace(backup))
        .isEqualTo(
            new Outcome.Fail(FailReason.WRONG_STATE, Explanation.WRITTEN_DURING_RESTORE.of()));
    assertThat(safety.saved).isNull();
    assertNotRestored();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void outageBeforeCommitHasNoEffectAndLeavesNothingStaged(int from) throws Exception {
    Path backup = backUpAndChange();
    AtomicInteger steps = new AtomicInteger();
    network = step -> steps.incrementAndGet() < from ? apply(step) : NO_LEADER;
    assertThat(replace(backup)).isInstanceOf(Outcome.Fail.class);
    assertThat(safety.saved).isNull();

    network = this::apply;
    assertThat(probe.stagedRestore()).isPositive();
    restoration.cleanUp(probe.stagedRestore());
    assertThat(probe.stagedRestore()).isZero();
    assertNotRestored();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void unansweredCommitIsUnknownUntilLeaderResponds(boolean arrives) throws Exception {
    Path backup = backUpAndChange();
    List<RestoreStep> late = new ArrayList<>();
    network =
        step -> {
          if (!(step instanceof RestoreStep.Commit)) {
            return apply(step);
          }
          late.add(step);
          return late.size() == 1 ? SILENCE : NO_LEADER;
        };
    assertThat(replace(backup)).isInstanceOf(Outcome.Info.class);
    assertThat(ledger.settledRestores()).isEmpty();
    if (arrives) {
      apply(late.getFirst());
    }
    write("b", "meanwhile");

    network = this::apply;
    restoration.cleanUp(probe.stagedRestore());
    apply(late.getFirst());
    assertThat(restoration.isCommitInDoubt()).isFalse();
    assertThat(values()).containsEntry("b", "meanwhile");
    if (arrives) {
      assertRestored();
    } else {
      assertNotRestored();
    }
  }

  @Test
  void rejectsNonEmptyClusterWhenEmptyIsRequired() throws Exception {
    assertThat(restoration.restore(backUpAndChange(), null, facts::add))
        .isEqualTo(new Outcome.Fail(FailReason.WRONG_STATE, Explanation.NOT_EMPTY.of(3)));
    assertNotRestored();
  }

  @Test
  void bothChecksDetectPartialRestore() throws Exception {
    assertThat(replace(backUpAndChange())).isInstanceOf(Outcome.Ok.class);
    apply("delete", KeyValueCodec.encodeKey("a"));
    assertThat(audit().lost()).isEqualTo(1);
    assertThat(history()).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void bothChecksDetectFailedRestoreWithSideEffects() throws Exception {
    Path backup = backUpAndChange();
    network =
        step -> {
          OperationResult result = apply(step);
          return step instanceof RestoreStep.Commit ? NO_LEADER : result;
        };
    assertThat(replace(backup)).isInstanceOf(Outcome.Fail.class);
    assertThat(audit().lost()).isEqualTo(2);
    assertThat(history()).isEqualTo(Verdict.BROKEN);
  }
}
