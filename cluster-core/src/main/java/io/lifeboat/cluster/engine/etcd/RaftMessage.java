package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.model.MessageKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * A message between members, in the protobuf encoding of {@code raftpb.Message}.
 *
 * @param type 0 for a message that only keeps a connection alive
 * @param index that before the entries of an append; in its response, the last that matches
 * @param entries how many it carries
 */
@SuppressWarnings("ArrayRecordComponent") // Messages are passed on, and never compared.
record RaftMessage(int type, long term, long index, int entries, boolean rejects, byte[] bytes) {
  static final int APPEND = 3;
  static final int APPEND_RESPONSE = 4;
  static final int VOTE = 5;
  static final int VOTE_RESPONSE = 6;
  static final int SNAPSHOT = 7;
  static final int HEARTBEAT = 8;
  static final int HEARTBEAT_RESPONSE = 9;
  static final int TRANSFER_LEADER = 13;
  static final int TIMEOUT_NOW = 14;
  static final int PRE_VOTE = 17;
  static final int PRE_VOTE_RESPONSE = 18;

  static final RaftMessage KEEP_ALIVE = new RaftMessage(0, 0, 0, 0, false, new byte[0]);

  private static final int TYPE = 1;
  private static final int TO = 2;
  private static final int FROM = 3;
  private static final int TERM = 4;
  private static final int LOG_TERM = 5;
  private static final int INDEX = 6;
  private static final int ENTRY = 7;
  private static final int COMMIT = 8;
  private static final int REJECT = 10;
  static final int VARINT = 0;
  static final int DELIMITED = 2;

  static RaftMessage parse(byte[] bytes) throws IOException {
    long[] fields = readFields(bytes);
    return new RaftMessage(
        fields[FROM] == 0 ? 0 : (int) fields[TYPE],
        fields[TERM],
        fields[INDEX],
        (int) fields[ENTRY],
        fields[REJECT] != 0,
        bytes);
  }

  /** The value of each field with a number, and for the others how often they occur. */
  private static long[] readFields(byte[] bytes) throws IOException {
    long[] fields = new long[REJECT + 1];
    ByteArrayInputStream in = new ByteArrayInputStream(bytes);
    while (in.available() > 0) {
      long tag = readVarint(in);
      long value = readVarint(in);
      long field = tag >>> 3;
      boolean isDelimited = (tag & 7) == DELIMITED;
      if (isDelimited ? value < 0 || in.skip(value) != value : (tag & 7) != VARINT) {
        throw new IOException("not a Raft message");
      }
      if (field < fields.length) {
        fields[(int) field] = isDelimited ? fields[(int) field] + 1 : value;
      }
    }
    return fields;
  }

  /** The append of these entries that directly follows this append, in the same term. */
  RaftMessage nextAppend(List<byte[]> next, long commit) throws IOException {
    long[] fields = readFields(bytes);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    writeField(out, TYPE, VARINT, APPEND);
    writeField(out, TO, VARINT, fields[TO]);
    writeField(out, FROM, VARINT, fields[FROM]);
    writeField(out, TERM, VARINT, term);
    writeField(out, LOG_TERM, VARINT, term);
    writeField(out, INDEX, VARINT, lastIndex());
    for (byte[] entry : next) {
      writeField(out, ENTRY, DELIMITED, entry.length);
      out.writeBytes(entry);
    }
    writeField(out, COMMIT, VARINT, commit);
    return new RaftMessage(APPEND, term, lastIndex(), next.size(), false, out.toByteArray());
  }

  long lastIndex() {
    return index + entries;
  }

  MessageKind kind() {
    return switch (type) {
      case APPEND, APPEND_RESPONSE -> MessageKind.APPEND;
      case HEARTBEAT, HEARTBEAT_RESPONSE -> MessageKind.HEARTBEAT;
      case VOTE, VOTE_RESPONSE -> MessageKind.VOTE;
      case PRE_VOTE, PRE_VOTE_RESPONSE -> MessageKind.POLL;
      case SNAPSHOT -> MessageKind.INSTALL;
      case TRANSFER_LEADER, TIMEOUT_NOW -> MessageKind.TRANSFER;
      default -> MessageKind.CLIENT; // a follower forwards a write or a read
    };
  }

  boolean isResponse() {
    return type == APPEND_RESPONSE
        || type == HEARTBEAT_RESPONSE
        || type == VOTE_RESPONSE
        || type == PRE_VOTE_RESPONSE;
  }

  private static long readVarint(InputStream in) throws IOException {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      int next = in.read();
      if (next < 0) {
        break;
      }
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new IOException("not a Raft message");
  }

  static void writeField(ByteArrayOutputStream out, int field, int wireType, long value) {
    out.write((field << 3) | wireType);
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      out.write((int) (rest & 0x7f) | 0x80);
    }
    out.write((int) rest);
  }
}
