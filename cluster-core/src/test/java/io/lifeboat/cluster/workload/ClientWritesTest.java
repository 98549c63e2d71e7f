package io.lifeboat.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ledger and the recorder with the puts and deletes of outside clients. */
class ClientWritesTest {
  private static final OperationResult SILENCE =
      new OperationResult.NotKnown(Explanation.NO_ANSWER.of());

  private static final class Run {
    final WriteLedger ledger = new WriteLedger();
    final Map<String, Versioned> store = new HashMap<>();
    long index;

    OperationResult apply(Operation write) {
      index++;
      Versioned before = store.remove(write.key());
      if (write instanceof Operation.Put(String key, String value)) {
        store.put(key, new Versioned(value, index, before == null ? 1 : before.revision() + 1));
        return ok(store.get(key));
      }
      return ok(before == null ? null : before.withVersion(index));
    }

    void put(String key) {
      send(new Operation.Put(key, "v"));
    }

    void send(Operation write) {
      ledger.recordCall(write, true).accept(apply(write));
    }

    WriteAudit audit() {
      Map<String, WriteLedger.ReadBack> read = new HashMap<>();
      ledger.keys().forEach(key -> read.put(key, new WriteLedger.ReadBack.Found(store.get(key))));
      return ledger.audit(read);
    }

    /** Requests are applied and answered in any order, and some get no answer. */
    void play(Random random) {
      List<Runnable> pending = new ArrayList<>();
      for (int left = 60; left > 0 || !pending.isEmpty(); ) {
        if (!pending.isEmpty() && (left == 0 || random.nextInt(3) > 0)) {
          pending.remove(random.nextInt(pending.size())).run();
          continue;
        }
        left--;
        String key = "k" + random.nextInt(5);
        Operation write =
            random.nextInt(8) == 0
                ? new Operation.Delete(key)
                : new Operation.Put(key, "v" + random.nextInt(2));
        Consumer<OperationResult> answer = ledger.recordCall(write, true);
        switch (random.nextInt(8)) {
          case 0 -> answer.accept(SILENCE);
          case 1 -> {
            answer.accept(SILENCE);
            pending.add(() -> apply(write));
          }
          case 2 -> answer.accept(new OperationResult.Fail(OperationResult.Reason.SHED));
          default ->
              pending.add(() -> {
                OperationResult result = apply(write);
                pending.add(() -> answer.accept(result));
              });
        }
      }
    }
  }

  private static OperationResult ok(@Nullable Versioned entry) {
    return new OperationResult.Ok(entry, NodeId.of(1), 1);
  }

  @Property(tries = 300)
  void onlyPlantedLossIsFound(@ForAll long seed) {
    Run run = new Run();
    run.put("victim");
    run.play(new Random(seed));

    assertThat(run.audit().details()).isEmpty();
    assertThat(run.ledger.writeCounts().lost()).isZero();
    run.store.remove("victim");
    assertThat(run.audit().lost()).isOne();
  }

  @Test
  void recoveryCountsLostDelete() {
    Run run = new Run();
    run.put("a");
    run.send(new Operation.Delete("a"));
    run.send(new Operation.Delete("a"));

    assertThat(run.audit().acknowledged()).as("claimed to be kept").isZero();
    assertThat(run.ledger.onQuorumRecovered(1, 0, Map.of())).isOne();
  }

  @Test
  void restoreOverUnauditedWriteIsRollback() {
    Run run = new Run();
    run.send(new Operation.Delete("a"));
    run.put("a");
    run.ledger.onRestoreStarted(Map.of(), run.index);
    run.ledger.onRestoreFinished(true);

    assertThat(run.ledger.writeCounts().rolledBack()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newHistoryLacksDeleteOnlyIfKeyIsBack(boolean isBack) {
    Run run = new Run();
    run.put("a");
    run.put("b");
    Map<String, Versioned> snapshot = Map.copyOf(run.store);
    run.send(new Operation.Delete("b"));

    assertThat(run.ledger.onHistoryRestarted(isBack ? snapshot : run.store))
        .isEqualTo(isBack ? 1 : 0);
  }

  @Test
  void millionKeysAreCountedButNeitherKeptNorClaimed() {
    Run run = new Run();
    OperationRecorder recorder = new OperationRecorder(() -> run.index, "run/", true);
    for (int i = 0; i < 1_000_000; i++) {
      String key = "k" + i;
      run.put(key);
      recorder.recordCall("outside", new Operation.Get(key)).complete(ok(null));
      if (i >= WriteLedger.MAX_CLIENT_KEYS) {
        run.store.remove(key);
      }
    }
    recorder.recordCall("client", new Operation.Get("run/1")).complete(ok(null));

    assertThat(recorder.followedKeys()).hasSize(OperationRecorder.OTHER_KEYS + 1).contains("run/1");
    assertThat(run.ledger.writtenKeys()).hasSize(WriteLedger.MAX_CLIENT_KEYS);
    assertThat(run.ledger.writeCounts().acknowledged()).isEqualTo(1_000_000);
    assertThat(run.audit().acknowledged()).isEqualTo(WriteLedger.MAX_CLIENT_KEYS);
    assertThat(run.ledger.onHistoryRestarted(run.store)).isZero();
  }
}
