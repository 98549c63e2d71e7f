package io.lifeboat.cluster.storage.keyvalue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.ByteBufferBackedOutputStream;

/** Encodes operations and results: strings in UTF-8 with their length, -1 for null, and longs. */
public final class KeyValueCodec {
  private static final byte[] NOTHING = {0};
  private static final byte REFUSED = 2;

  private KeyValueCodec() {}

  public static byte[] encodeKey(String key) {
    return write(out -> string(out, key));
  }

  public static byte[] encodePut(String key, String value) {
    return write(out -> {
      string(out, key);
      string(out, value);
    });
  }

  public static byte[] encodeCompareAndSet(String key, @Nullable String expected, String value) {
    return write(out -> {
      string(out, key);
      string(out, expected);
      string(out, value);
    });
  }

  public static byte[] encodeMark(long id) {
    return encodeKey(Long.toString(id));
  }

  public static byte[] encodeRestoreStep(RestoreStep step) {
    return write(out -> {
      switch (step) {
        case RestoreStep.Begin _ -> string(out, "begin");
        case RestoreStep.Stage stage -> {
          string(out, "stage");
          out.writeLong(stage.id());
          entries(out, stage.entries());
        }
        case RestoreStep.Extend extend -> {
          string(out, "extend");
          out.writeLong(extend.id());
          string(out, extend.key());
          out.writeInt(extend.offset());
          string(out, extend.text());
        }
        case RestoreStep.Commit commit -> {
          string(out, "commit");
          out.writeLong(commit.id());
          out.writeLong(commit.digest());
          out.writeLong(commit.unchangedSince());
          out.writeBoolean(commit.keepsSettings());
        }
        case RestoreStep.Abort abort -> {
          string(out, "abort");
          out.writeLong(abort.id());
        }
      }
    });
  }

  /** Decodes the rest of a step whose name was read. */
  static RestoreStep decodeRestoreStep(String name, DataInputStream in) throws IOException {
    return switch (name) {
      case "begin" -> new RestoreStep.Begin();
      case "stage" -> new RestoreStep.Stage(in.readLong(), entries(in));
      case "extend" ->
          new RestoreStep.Extend(
              in.readLong(), readRequiredString(in), in.readInt(), readRequiredString(in));
      case "commit" ->
          new RestoreStep.Commit(
              in.readLong(), in.readLong(), in.readLong(), in.available() > 0 && in.readBoolean());
      case "abort" -> new RestoreStep.Abort(in.readLong());
      default -> throw new IOException("a restore has no step " + name);
    };
  }

  static void entries(DataOutputStream out, List<KeyValueEntry> entries) throws IOException {
    out.writeInt(entries.size());
    for (KeyValueEntry each : entries) {
      string(out, each.key());
      string(out, each.entry().value());
      out.writeLong(each.entry().version());
      out.writeLong(each.entry().revision());
    }
  }

  static List<KeyValueEntry> entries(DataInputStream in) throws IOException {
    int count = in.readInt();
    List<KeyValueEntry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      entries.add(
          new KeyValueEntry(
              readRequiredString(in),
              new Versioned(readRequiredString(in), in.readLong(), in.readLong())));
    }
    return entries;
  }

  /** Encodes a result. Null means that there is no such key, or that the comparison failed. */
  public static byte[] encodeResult(@Nullable Versioned entry) {
    if (entry == null) {
      return NOTHING.clone();
    }
    return write(out -> {
      out.writeByte(1);
      string(out, entry.value());
      out.writeLong(entry.version());
      out.writeLong(entry.revision());
    });
  }

  /** The response of a replica that does not answer because its memory was damaged. */
  public static byte[] encodeRefusal() {
    return new byte[] {REFUSED};
  }

  /** Whether a response is {@link #encodeRefusal}. */
  public static boolean isRefusal(byte[] bytes) {
    return bytes.length == 1 && bytes[0] == REFUSED;
  }

  public static @Nullable Versioned decodeResult(byte[] bytes) {
    DataInputStream in = reader(bytes);
    try {
      if (in.readByte() == 0) {
        return null;
      }
      return new Versioned(readRequiredString(in), in.readLong(), in.readLong());
    } catch (IOException e) {
      throw new UncheckedIOException("not a key-value result", e);
    }
  }

  /** Decodes the key that {@link #encodeKey} has encoded. */
  public static String decodeKey(byte[] bytes) {
    try {
      return readRequiredString(reader(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException("not a key", e);
    }
  }

  /**
   * Describes an operation in the log: {@code put k7, 64 bytes}.
   *
   * @param operation the name of one of the {@link KeyValueOperations}
   */
  public static String describeOperation(String operation, byte[] bytes) {
    DataInputStream in = reader(bytes);
    try {
      String subject = readRequiredString(in);
      String text = operation + " " + subject;
      if (operation.equals(KeyValueOperations.PUT.id())) {
        return text + ", " + formatSize(readRequiredString(in));
      }
      if (operation.equals(KeyValueOperations.COMPARE_AND_SET.id())) {
        String expected = string(in);
        String from = expected == null ? "nothing" : formatSize(expected);
        return text + ", from " + from + " to " + formatSize(readRequiredString(in));
      }
      if (operation.equals(KeyValueOperations.RESTORE_CHUNK.id())) {
        String which = in.readBoolean() ? ", the first " : ", ";
        return text + which + formatEntryCount(in.readInt());
      }
      if (operation.equals(KeyValueOperations.RESTORE.id())
          && decodeRestoreStep(subject, in) instanceof RestoreStep.Stage stage) {
        return text + ", " + formatEntryCount(stage.entries().size());
      }
      return text;
    } catch (IOException e) {
      return operation + ", which cannot be read";
    }
  }

  /** Passes the key and the value of an encoded put to a function. */
  public static <T> T decodePut(byte[] bytes, BiFunction<String, String, T> create) {
    DataInputStream in = reader(bytes);
    try {
      return create.apply(readRequiredString(in), readRequiredString(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String formatEntryCount(int count) {
    return count == 1 ? "1 entry" : count + " entries";
  }

  private static String formatSize(String value) {
    int size = value.getBytes(StandardCharsets.UTF_8).length;
    return size == 1 ? "1 byte" : size + " bytes";
  }

  static DataInputStream reader(byte[] bytes) {
    return new DataInputStream(new ByteArrayInputStream(bytes));
  }

  static @Nullable String string(DataInputStream in) throws IOException {
    int length = in.readInt();
    return length < 0 ? null : new String(readBytes(in, length), StandardCharsets.UTF_8);
  }

  /** Reads a length and that many bytes. */
  public static byte[] readBytes(DataInputStream in) throws IOException {
    return readBytes(in, in.readInt());
  }

  /** The stream is in memory, so it knows how many bytes it has left. */
  private static byte[] readBytes(DataInputStream in, int length) throws IOException {
    if (length < 0 || length > in.available()) {
      throw new IOException("it ends too early");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  static String readRequiredString(DataInputStream in) throws IOException {
    String text = string(in);
    if (text == null) {
      throw new IOException("a required string is missing");
    }
    return text;
  }

  static void string(DataOutputStream out, @Nullable String text) throws IOException {
    if (text == null) {
      out.writeInt(-1);
      return;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /** The bytes that a body writes. */
  public static byte[] write(Body body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      body.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  /** How many bytes a body writes. */
  public static int sizeOf(Body body) {
    try (DataOutputStream out = new DataOutputStream(OutputStream.nullOutputStream())) {
      body.write(out);
      return out.size();
    } catch (IOException e) {
      throw new UncheckedIOException("counting cannot fail", e);
    }
  }

  /**
   * Like {@link #write}, but it counts first. A growing array would need three times the memory.
   */
  public static byte[] writeLarge(Body body) {
    ByteBuffer bytes = ByteBuffer.allocate(sizeOf(body));
    try (DataOutputStream out = new DataOutputStream(new ByteBufferBackedOutputStream(bytes))) {
      body.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return bytes.array();
  }

  @FunctionalInterface
  public interface Body {
    void write(DataOutputStream out) throws IOException;
  }
}
