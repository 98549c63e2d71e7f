package io.lifeboat.cluster.storage.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class StateCorruptorTest {
  private final KeyValueState state = new KeyValueState();
  private final StateCorruptor tamper = new StateCorruptor();

  @Property(tries = 200)
  void silentChangeAffectsRecomputedDigestButNotIncrementalDigest(
      @ForAll @StringLength(max = 9) String value, @ForAll long seed) {
    KeyValueState state = new KeyValueState();
    tamper.attach(state);
    state.put("a", value, 1);
    state.put("b", "2", 2);
    long kept = state.digest();
    MarkedState before = state.captureAtMark(3);
    assertThat(before.summarize().digestError()).isZero();

    StateCorruptor.Change change =
        Objects.requireNonNull(tamper.changeSilently("", null, new Random(seed)));

    assertThat(change.after()).isNotEqualTo(change.before());
    assertThat(Objects.requireNonNull(state.peek(change.key())).value()).isEqualTo(change.after());
    assertThat(state.digest()).isEqualTo(kept);
    MarkedState after = state.captureAtMark(4);
    StateSummary computed = after.summarize();
    assertThat(computed.corruptedEntries())
        .extracting(ChangedEntry::key)
        .containsExactly(change.key());
    assertThat(computed.digestError()).isNotZero();
    assertThat(computed.leaves()).isNotEqualTo(before.summarize().leaves());

    state.correctDigest(computed.digestError());
    state.put("c", "3", 5);
    MarkedState corrected = state.captureAtMark(6);
    assertThat(corrected.summarize().digestError()).isZero();
  }

  @Test
  void sameSeedPicksSameKey() {
    tamper.attach(state);
    for (int i = 0; i < 50; i++) {
      state.put("k" + i, "v", i + 1);
    }
    assertThat(Objects.requireNonNull(tamper.changeSilently("", null, new Random(4))).key())
        .isEqualTo(Objects.requireNonNull(tamper.changeSilently("", null, new Random(4))).key());
  }

  @Test
  void returnsNullWithoutKeyToChange() {
    assertThat(tamper.changeSilently("", null, new Random(1))).as("no state yet").isNull();
    tamper.attach(state);
    assertThat(tamper.changeSilently("", null, new Random(1))).as("no keys").isNull();
    state.put("a", "1", 1);
    assertThat(tamper.changeSilently("b", null, new Random(1))).isNull();
  }

  @Test
  void misappliesExactlyOnePut() {
    List<StateCorruptor.Change> told = new ArrayList<>();
    tamper.put(state, "a", "abc", 1);
    assertThat(tamper.corruptNextPut(null, told::add)).isTrue();
    assertThat(tamper.corruptNextPut(null, told::add)).as("one at a time").isFalse();
    assertThat(tamper.put(state, "a", "abc", 2)).isEqualTo(new Versioned("cba", 2, 2));
    assertThat(told).containsExactly(new StateCorruptor.Change("a", "abc", "cba", 2));
    assertThat(tamper.put(state, "b", "abc", 3).value()).isEqualTo("abc");

    assertThat(tamper.corruptNextPut(null, told::add)).isTrue();
    assertThat(tamper.put(state, "c", "aba", 4).value()).as("a palindrome").isEqualTo("aba?");
    assertThat(tamper.corruptNextPut(null, told::add)).isTrue();
    assertThat(tamper.cancelPutCorruption()).isTrue();
    assertThat(tamper.cancelPutCorruption()).isFalse();
    assertThat(tamper.put(state, "d", "abc", 5).value()).isEqualTo("abc");
    assertThat(told).hasSize(2);
  }

  @Test
  void targetedMisapplyWaitsForMatchingKey() {
    List<StateCorruptor.Change> told = new ArrayList<>();
    tamper.corruptNextPut("ledger", told::add);

    assertThat(tamper.put(state, "a", "abc", 1).value()).isEqualTo("abc");
    assertThat(tamper.put(state, "ledger", "1250", 2).value()).isEqualTo("0521");
    assertThat(told).containsExactly(new StateCorruptor.Change("ledger", "1250", "0521", 2));
  }
}
