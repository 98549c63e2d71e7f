package io.lifeboat.cluster.storage.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyValueCodecTest {

  @Test
  void roundTripsResults() {
    Versioned entry = new Versioned("wert 值", 42, 7);
    assertThat(KeyValueCodec.decodeResult(KeyValueCodec.encodeResult(entry))).isEqualTo(entry);
    assertThat(KeyValueCodec.decodeResult(KeyValueCodec.encodeResult(null))).isNull();
  }

  @Test
  void roundTripsAndDescribesRestoreSteps() throws Exception {
    List<KeyValueEntry> entries =
        List.of(
            new KeyValueEntry("k 键", new Versioned("v", 3, 1)),
            new KeyValueEntry("", new Versioned("", 9, 4)));
    RestoreStep stage = new RestoreStep.Stage(5, entries);
    for (RestoreStep step :
        List.of(
            new RestoreStep.Begin(),
            stage,
            new RestoreStep.Commit(5, -1, 9, true),
            new RestoreStep.Abort(5))) {
      var in = KeyValueCodec.reader(KeyValueCodec.encodeRestoreStep(step));
      assertThat(KeyValueCodec.decodeRestoreStep(KeyValueCodec.readRequiredString(in), in))
          .isEqualTo(step);
    }
    assertThat(KeyValueCodec.describeOperation("restore", KeyValueCodec.encodeRestoreStep(stage)))
        .isEqualTo("restore stage, 2 entries");
    assertThat(
            KeyValueCodec.describeOperation(
                "restore-chunk", StagedRestoreTest.releasedChunk(true, entries)))
        .isEqualTo("restore-chunk b1, the first 2 entries");
    assertThat(
            KeyValueCodec.describeOperation(
                "restore-chunk", StagedRestoreTest.releasedChunk(false, entries.subList(0, 1))))
        .isEqualTo("restore-chunk b1, 1 entry");
    assertThat(KeyValueCodec.describeOperation("mark", KeyValueCodec.encodeMark(77)))
        .isEqualTo("mark 77");
  }

  @Test
  void rejectsTruncatedResult() {
    byte[] whole = KeyValueCodec.encodeResult(new Versioned("value", 1, 1));
    byte[] cut = java.util.Arrays.copyOf(whole, whole.length - 9);
    assertThatThrownBy(() -> KeyValueCodec.decodeResult(cut))
        .isInstanceOf(UncheckedIOException.class);
  }
}
