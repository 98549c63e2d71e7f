package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WrittenKeysTest {
  private static final String KEY = "price";
  private static final Fact OVERWRITTEN = new Fact.KeysOverwritten(List.of(KEY));
  private static final Fact DELETED = new Fact.KeysDeleted(List.of(KEY));

  private final WrittenKeys keys = new WrittenKeys();

  private static Versioned at(long revision, String value) {
    return new Versioned(value, revision, 1);
  }

  @BeforeEach
  void writeOneValueAndSendAnother() {
    keys.markExplained(9);
    keys.onSending(KEY, "a");
    keys.onWritten(KEY, "a", 10, null);
    keys.onSending(KEY, "b");
  }

  @Test
  void onlyAnotherClientsDeleteIsReported() {
    keys.onSending(KEY, null);
    keys.onWritten(KEY, "b", 12, null);
    keys.onWritten(KEY, null, 11, at(10, "a"));
    assertThat(keys.drainChanges()).isEmpty();

    keys.onSending(KEY, null);
    keys.onWritten(KEY, null, 13, null);
    assertThat(keys.isExplained(13)).isFalse();
    keys.compare(KEY, 13, null);
    assertThat(keys.drainChanges()).containsExactly(DELETED);
  }

  @Test
  void changeIsReportedOnce() {
    keys.compare(KEY, 11, at(11, "x"));
    assertThat(keys.drainChanges()).containsExactly(OVERWRITTEN);

    keys.onWritten(KEY, "b", 12, at(11, "x"));
    assertThat(keys.drainChanges()).isEmpty();
  }

  @Test
  void nextWriteDoesNotHideChange() {
    keys.onWritten(KEY, "b", 12, null);
    keys.onSending(KEY, "c");
    keys.onWritten(KEY, "c", 14, at(13, "a"));

    assertThat(keys.drainChanges()).containsExactly(DELETED, OVERWRITTEN);
    assertThat(keys.isExplained(14)).isFalse();
  }

  @Test
  void ownAnswersInAnyOrderNeedNoComparison() {
    keys.onSending(KEY, "c");
    keys.onWritten(KEY, "c", 12, at(11, "b"));
    keys.onWritten(KEY, "b", 11, at(10, "a"));

    assertThat(keys.drainChanges()).isEmpty();
    assertThat(keys.isExplained(12)).isTrue();
  }

  @Test
  void oldAnswerDamageAndSameValueAreNoChanges() {
    keys.compare(KEY, 9, null);
    keys.compare(KEY, 10, at(10, "flipped"));
    keys.compare(KEY, 11, at(11, "a"));

    assertThat(keys.drainChanges()).isEmpty();
  }

  @Test
  void refusedValueIsNotOwn() {
    keys.onRefused(KEY, "b");
    keys.compare(KEY, 11, at(11, "b"));

    assertThat(keys.drainChanges()).containsExactly(OVERWRITTEN);
  }

  @Test
  void restoreIsNoChangeButLaterDeletionIs() {
    keys.restart();
    keys.compare(KEY, 20, null);
    keys.resume(Map.of(KEY, at(3, "old")));
    assertThat(keys.drainChanges()).isEmpty();

    keys.compare(KEY, 4, null);
    assertThat(keys.drainChanges()).containsExactly(DELETED);
  }

  @Test
  void newerValueAtFirstRestartIsChange() {
    keys.restart();
    keys.resume(Map.of(KEY, at(11, "x")));

    assertThat(keys.drainChanges()).containsExactly(OVERWRITTEN);
  }

  @Test
  void secondRestoreMayBringNewerValueBack() {
    keys.restart();
    keys.resume(Map.of(KEY, at(3, "old")));
    keys.restart();
    keys.resume(Map.of(KEY, at(10, "a")));

    assertThat(keys.drainChanges()).isEmpty();
  }

  @Test
  void limitsBlameNoClient() {
    for (int i = 0; i <= WrittenKeys.MAX_KEYS; i++) {
      keys.onSending("run-1/k" + i, "v");
      keys.onSending(KEY, "v" + i);
    }
    keys.onSending("late", "v");
    keys.compare(KEY, 11, at(11, "v" + WrittenKeys.MAX_UNANSWERED));

    assertThat(keys.drainChanges()).isEmpty();
    assertThat(keys.names()).hasSizeLessThan(WrittenKeys.MAX_KEYS).contains("late");
  }
}
