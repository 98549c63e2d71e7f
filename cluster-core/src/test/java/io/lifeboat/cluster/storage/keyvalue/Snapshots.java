package io.lifeboat.cluster.storage.keyvalue;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Reads back what a snapshot would contain. */
final class Snapshots {
  private Snapshots() {}

  static List<KeyValueEntry> entriesOf(KeyValueState state) {
    return decode(KeyValueCodec.write(state.captureEntries().get()), 0);
  }

  static List<KeyValueEntry> entriesOf(KeyValueStateMachine machine) {
    return decode(KeyValueCodec.write(machine.captureSnapshot().get()), Long.BYTES);
  }

  private static List<KeyValueEntry> decode(byte[] bytes, int from) {
    try (DataInputStream in = KeyValueCodec.reader(bytes)) {
      in.skipNBytes(from);
      return KeyValueCodec.entries(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
