package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An immutable byte array with value equality. */
final class Bytes {
  static final Bytes NONE = new Bytes(new byte[0]);

  private final byte[] content;

  private Bytes(byte[] content) {
    this.content = content;
  }

  /** Takes ownership of the array. */
  static Bytes of(byte[] content) {
    return content.length == 0 ? NONE : new Bytes(content);
  }

  /** Reads what {@link #writeTo} has written. */
  static Bytes readFrom(DataInputStream in) throws IOException {
    return of(KeyValueCodec.readBytes(in));
  }

  /** Writes the size and the content. */
  void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(content.length);
    out.write(content);
  }

  /** Callers must not modify the array. It is not copied because this is a hot path. */
  byte[] array() {
    return content;
  }

  int size() {
    return content.length;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(content);
  }

  @Override
  public String toString() {
    return content.length + " bytes";
  }
}
