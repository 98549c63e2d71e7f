package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Encodes and decodes messages and records. The first byte identifies the type. */
final class PaxosCodec {
  private PaxosCodec() {}

  // Messages

  static byte[] write(PaxosMessage message) {
    return KeyValueCodec.write(out -> write(out, message));
  }

  private static void write(DataOutputStream out, PaxosMessage message) throws IOException {
    switch (message) {
      case PaxosMessage.Inquiry(long number) -> {
        out.writeByte(1);
        out.writeLong(number);
      }
      case PaxosMessage.Consent(long number) -> {
        out.writeByte(2);
        out.writeLong(number);
      }
      case PaxosMessage.Prepare(Ballot ballot, long decided, long incarnation) -> {
        out.writeByte(3);
        out.writeLong(ballot.number());
        out.writeLong(decided);
        out.writeLong(incarnation);
      }
      case PaxosMessage.Promise promise -> {
        out.writeByte(4);
        out.writeLong(promise.ballot().number());
        out.writeLong(promise.decided());
        write(out, promise.votes());
        out.writeLong(promise.incarnation());
      }
      case PaxosMessage.Accept(Ballot ballot, long slot, Decree decree, long decided) -> {
        out.writeByte(5);
        out.writeLong(ballot.number());
        out.writeLong(slot);
        write(out, decree);
        out.writeLong(decided);
      }
      case PaxosMessage.Accepted(Ballot ballot, long slot) -> {
        out.writeByte(6);
        out.writeLong(ballot.number());
        out.writeLong(slot);
      }
      case PaxosMessage.Rejected(Ballot ballot, Ballot promised) -> {
        out.writeByte(7);
        out.writeLong(ballot.number());
        out.writeLong(promised.number());
      }
      case PaxosMessage.Heartbeat(Ballot ballot, long number, long decided) -> {
        out.writeByte(8);
        out.writeLong(ballot.number());
        out.writeLong(number);
        out.writeLong(decided);
      }
      case PaxosMessage.Following(Ballot ballot, long number) -> {
        out.writeByte(9);
        out.writeLong(ballot.number());
        out.writeLong(number);
      }
      case PaxosMessage.Fetch(long after) -> {
        out.writeByte(10);
        out.writeLong(after);
      }
      case PaxosMessage.Decided(long first, List<Decree> decrees) -> {
        out.writeByte(11);
        out.writeLong(first);
        out.writeInt(decrees.size());
        for (Decree each : decrees) {
          write(out, each);
        }
      }
      case PaxosMessage.State(long slot, Bytes content) -> {
        out.writeByte(12);
        out.writeLong(slot);
        content.writeTo(out);
      }
      case PaxosMessage.RejoinRequest(long incarnation, int round) -> {
        out.writeByte(13);
        out.writeLong(incarnation);
        out.writeInt(round);
      }
      case PaxosMessage.RejoinResponse response -> {
        out.writeByte(14);
        out.writeLong(response.incarnation());
        out.writeInt(response.round());
        out.writeBoolean(response.isVoter());
        out.writeLong(response.promised().number());
        out.writeLong(response.decided());
        write(out, response.votes());
      }
    }
  }

  private static void write(DataOutputStream out, Map<Long, Vote> votes) throws IOException {
    out.writeInt(votes.size());
    for (Map.Entry<Long, Vote> each : votes.entrySet()) {
      out.writeLong(each.getKey());
      out.writeLong(each.getValue().ballot().number());
      write(out, each.getValue().decree());
    }
  }

  static PaxosMessage readMessage(byte[] bytes) {
    return read(bytes, PaxosCodec::readMessage);
  }

  private static PaxosMessage readMessage(DataInputStream in) throws IOException {
    int kind = in.readByte();
    return switch (kind) {
      case 1 -> new PaxosMessage.Inquiry(in.readLong());
      case 2 -> new PaxosMessage.Consent(in.readLong());
      case 3 -> new PaxosMessage.Prepare(readBallot(in), in.readLong(), in.readLong());
      case 4 ->
          new PaxosMessage.Promise(readBallot(in), in.readLong(), readVotes(in), in.readLong());
      case 5 ->
          new PaxosMessage.Accept(
              readBallot(in), in.readLong(), readDecreeFields(in), in.readLong());
      case 6 -> new PaxosMessage.Accepted(readBallot(in), in.readLong());
      case 7 -> new PaxosMessage.Rejected(readBallot(in), readBallot(in));
      case 8 -> new PaxosMessage.Heartbeat(readBallot(in), in.readLong(), in.readLong());
      case 9 -> new PaxosMessage.Following(readBallot(in), in.readLong());
      case 10 -> new PaxosMessage.Fetch(in.readLong());
      case 11 -> new PaxosMessage.Decided(in.readLong(), readDecrees(in));
      case 12 -> new PaxosMessage.State(in.readLong(), Bytes.readFrom(in));
      case 13 -> new PaxosMessage.RejoinRequest(in.readLong(), in.readInt());
      case 14 ->
          new PaxosMessage.RejoinResponse(
              in.readLong(),
              in.readInt(),
              in.readBoolean(),
              readBallot(in),
              in.readLong(),
              readVotes(in));
      default -> throw new IOException("no message " + kind);
    };
  }

  private static NavigableMap<Long, Vote> readVotes(DataInputStream in) throws IOException {
    NavigableMap<Long, Vote> votes = new TreeMap<>();
    int count = in.readInt();
    for (int i = 0; i < count; i++) {
      votes.put(in.readLong(), new Vote(readBallot(in), readDecreeFields(in)));
    }
    return votes;
  }

  private static List<Decree> readDecrees(DataInputStream in) throws IOException {
    List<Decree> decrees = new ArrayList<>();
    int count = in.readInt();
    for (int i = 0; i < count; i++) {
      decrees.add(readDecreeFields(in));
    }
    return decrees;
  }

  // Transfers of a state

  static byte[] write(TransferMessage message) {
    return KeyValueCodec.write(out -> write(out, message));
  }

  private static void write(DataOutputStream out, TransferMessage message) throws IOException {
    switch (message) {
      case TransferMessage.Offer(long trimmedSlot) -> {
        out.writeByte(1);
        out.writeLong(trimmedSlot);
      }
      case TransferMessage.Request(long transfer, int offset) -> {
        out.writeByte(2);
        out.writeLong(transfer);
        out.writeInt(offset);
      }
      case TransferMessage.Part part -> {
        out.writeByte(3);
        out.writeLong(part.transfer());
        out.writeLong(part.image().slot());
        out.writeInt(part.image().size());
        out.writeInt(part.image().checksum());
        out.writeInt(part.offset());
        part.content().writeTo(out);
      }
      case TransferMessage.Done(long transfer) -> {
        out.writeByte(4);
        out.writeLong(transfer);
      }
    }
  }

  static TransferMessage readTransferMessage(byte[] bytes) {
    return read(bytes, PaxosCodec::readTransferMessage);
  }

  private static TransferMessage readTransferMessage(DataInputStream in) throws IOException {
    int kind = in.readByte();
    return switch (kind) {
      case 1 -> new TransferMessage.Offer(in.readLong());
      case 2 -> new TransferMessage.Request(in.readLong(), in.readInt());
      case 3 ->
          new TransferMessage.Part(
              in.readLong(),
              new TransferMessage.Image(in.readLong(), in.readInt(), in.readInt()),
              in.readInt(),
              Bytes.readFrom(in));
      case 4 -> new TransferMessage.Done(in.readLong());
      default -> throw new IOException("no message " + kind);
    };
  }

  // Records

  static byte[] write(DiskRecord written) {
    KeyValueCodec.Body body = out -> write(out, written);
    return written instanceof DiskRecord.Checkpoint
        ? KeyValueCodec.writeLarge(body)
        : KeyValueCodec.write(body);
  }

  private static void write(DataOutputStream out, DiskRecord written) throws IOException {
    switch (written) {
      case DiskRecord.Promised(Ballot ballot) -> {
        out.writeByte(1);
        out.writeLong(ballot.number());
      }
      case DiskRecord.Voted(long slot, Ballot ballot, Decree decree) -> {
        out.writeByte(2);
        out.writeLong(slot);
        out.writeLong(ballot.number());
        write(out, decree);
      }
      case DiskRecord.Learned(long slot, Decree decree) -> {
        out.writeByte(3);
        out.writeLong(slot);
        write(out, decree);
      }
      case DiskRecord.DecidedUpTo(long slot) -> {
        out.writeByte(4);
        out.writeLong(slot);
      }
      case DiskRecord.Checkpoint(long slot, Bytes state) -> {
        out.writeByte(5);
        out.writeLong(slot);
        state.writeTo(out);
      }
      case DiskRecord.Wiped(long incarnation, List<NodeId> stopped) -> {
        out.writeByte(6);
        out.writeLong(incarnation);
        out.writeInt(stopped.size());
        for (NodeId node : stopped) {
          out.writeInt(node.number());
        }
      }
      case DiskRecord.Rejoined(long incarnation) -> {
        out.writeByte(7);
        out.writeLong(incarnation);
      }
    }
  }

  static DiskRecord readRecord(byte[] bytes, int offset, int length) {
    return read(new ByteArrayInputStream(bytes, offset, length), PaxosCodec::readRecord);
  }

  private static DiskRecord readRecord(DataInputStream in) throws IOException {
    int kind = in.readByte();
    return switch (kind) {
      case 1 -> new DiskRecord.Promised(readBallot(in));
      case 2 -> new DiskRecord.Voted(in.readLong(), readBallot(in), readDecreeFields(in));
      case 3 -> new DiskRecord.Learned(in.readLong(), readDecreeFields(in));
      case 4 -> new DiskRecord.DecidedUpTo(in.readLong());
      case 5 -> new DiskRecord.Checkpoint(in.readLong(), Bytes.readFrom(in));
      case 6 -> new DiskRecord.Wiped(in.readLong(), readNodes(in));
      case 7 -> new DiskRecord.Rejoined(in.readLong());
      default -> throw new IOException("no record " + kind);
    };
  }

  private static List<NodeId> readNodes(DataInputStream in) throws IOException {
    List<NodeId> nodes = new ArrayList<>();
    int count = in.readInt();
    for (int i = 0; i < count; i++) {
      nodes.add(NodeId.of(in.readInt()));
    }
    return nodes;
  }

  // Client requests

  static byte[] write(Decree request) {
    return KeyValueCodec.write(out -> write(out, request));
  }

  static Decree readDecree(byte[] bytes) {
    return read(bytes, PaxosCodec::readDecreeFields);
  }

  // Values

  private static Ballot readBallot(DataInputStream in) throws IOException {
    return new Ballot(in.readLong());
  }

  private static void write(DataOutputStream out, Decree decree) throws IOException {
    out.writeLong(decree.client());
    if (!decree.isNoOp()) {
      out.writeLong(decree.number());
      out.writeUTF(decree.operation());
      decree.argument().writeTo(out);
    }
  }

  private static Decree readDecreeFields(DataInputStream in) throws IOException {
    long client = in.readLong();
    return client == 0
        ? Decree.NOTHING
        : new Decree(client, in.readLong(), in.readUTF(), Bytes.readFrom(in));
  }

  // Streams

  private static <T> T read(byte[] bytes, Reader<T> reader) {
    return read(new ByteArrayInputStream(bytes), reader);
  }

  private static <T> T read(ByteArrayInputStream bytes, Reader<T> reader) {
    try (DataInputStream in = new DataInputStream(bytes)) {
      T value = reader.read(in);
      if (in.available() > 0) {
        throw new IOException("something follows it");
      }
      return value;
    } catch (IOException e) {
      throw new UncheckedIOException("not written by Paxos: " + e.getMessage(), e);
    }
  }

  @FunctionalInterface
  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }
}
