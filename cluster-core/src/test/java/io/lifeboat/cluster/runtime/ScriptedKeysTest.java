package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScriptedKeysTest {
  private final List<Fact> facts = new ArrayList<>();
  private final List<CompletableFuture<OperationResult>> reads = new ArrayList<>();
  private final ScriptedKeys keys =
      new ScriptedKeys(
          facts::add,
          (_, _) -> {
            reads.add(new CompletableFuture<>());
            return reads.getLast();
          });

  private static OperationResult ok(String value) {
    return new OperationResult.Ok(new Versioned(value, 1, 1), NodeId.of(1), 1);
  }

  private void put(String key, String value) {
    keys.onWrittenOutside(new Operation.Put(key, value), ok(value));
  }

  @BeforeEach
  void prepare() {
    keys.onCommand(new OperatorCommand.ClientWrite("price", "100"), Actor.SCRIPT);
  }

  @Test
  void refusalsAndOtherKeysAreNotReported() {
    put("mine", "1");
    keys.onWrittenOutside(
        new Operation.Delete("price"), new OperationResult.Fail(OperationResult.Reason.SHED));
    keys.tick();

    assertThat(facts).isEmpty();
    assertThat(reads).isEmpty();
  }

  @Test
  void floodEndsWithValueInStore() {
    for (int i = 0; i < 100; i++) {
      put("price", "v" + i);
    }
    keys.tick();
    reads.getLast().complete(ok("v99"));

    assertThat(facts)
        .hasSize(ScriptedKeys.MAX_REPORTS + 1)
        .endsWith(new Fact.KeyChanged("price", "v99", false));
  }

  @Test
  void unansweredDeleteIsReadUntilNoWriteInterferes() {
    keys.onWrittenOutside(
        new Operation.Delete("price"), new OperationResult.NotKnown(Explanation.NO_ANSWER.of()));
    keys.tick();
    keys.onWrittenByCommand("price");
    reads.getLast().complete(ok("outdated"));
    keys.tick();
    reads.getLast().complete(ok("100"));

    assertThat(facts).containsExactly(new Fact.KeyChanged("price", "100", false));
  }

  @Test
  void writeDuringBriefingIsReadAtStart() {
    put("price", "0");
    keys.onCommand(new LogbookCommand.BeginDrill("mine", 1, "{}", null), Actor.SCRIPT);
    keys.tick();
    reads.getLast().complete(ok("0"));

    assertThat(facts).endsWith(new Fact.KeyChanged("price", "0", false));
  }
}
