package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history, fact by fact. A last line without a line break is incomplete, because the writer
 * crashed. It is left out, and {@link #end} reports it. Everything else that is not a fact is
 * damage.
 */
public final class HistoryReader implements AutoCloseable {
  private static final String FACT = "{\"sequence\":";
  private static final int BUFFER_BYTES = 64 * 1024;

  private final String name;
  private final InputStream in;

  /** The bytes that were read from the file. Those from {@link #from} to {@link #to} are unused. */
  private byte[] buffer = new byte[BUFFER_BYTES];

  private int from;
  private int to;
  private final HistoryHeader header;
  private final List<HistoryNote> notes = new ArrayList<>();
  private long line;
  private long lastSequence;
  private History.End end = History.End.OPEN;

  private HistoryReader(String name, InputStream in) throws IOException {
    this.name = name;
    this.in = in;
    this.header = readHeader();
  }

  /**
   * Opens a history and reads its header.
   *
   * @throws HistoryDamagedException when it is not a history of a known version
   */
  public static HistoryReader open(Path file) throws IOException {
    InputStream in = Channels.newInputStream(HistoryText.open(file));
    try {
      return new HistoryReader(String.valueOf(file.getFileName()), in);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /**
   * Reads the whole history.
   *
   * @throws HistoryDamagedException when a line is damaged
   */
  public static History read(Path file) throws IOException {
    try (HistoryReader reader = open(file)) {
      List<FactRecord> facts = new ArrayList<>();
      for (FactRecord fact = reader.next(); fact != null; fact = reader.next()) {
        facts.add(fact);
      }
      return new History(reader.header, facts, reader.notes, reader.end, Optional.empty());
    }
  }

  /** Reads the history up to the first damage, which is reported. */
  public static History readUpToDamage(Path file) throws IOException {
    try (HistoryReader reader = open(file)) {
      List<FactRecord> facts = new ArrayList<>();
      Optional<Damage> damage = Optional.empty();
      try {
        for (FactRecord fact = reader.next(); fact != null; fact = reader.next()) {
          facts.add(fact);
        }
      } catch (HistoryDamagedException e) {
        damage = Optional.of(e.damage());
      }
      History.End end = damage.isPresent() ? History.End.DAMAGED : reader.end;
      return new History(reader.header, facts, reader.notes, end, damage);
    }
  }

  public HistoryHeader header() {
    return header;
  }

  /** The next fact, or null at the end. */
  public @Nullable FactRecord next() throws IOException {
    for (byte[] bytes = readLine(); bytes != null; bytes = readLine()) {
      FactRecord frequent = WrittenFacts.read(bytes, 0, bytes.length);
      if (frequent != null && end != History.End.CLOSED) {
        return inOrder(frequent);
      }
      String text = decode(bytes);
      if (text.isBlank()) {
        continue;
      }
      if (end == History.End.CLOSED) {
        throw damaged(1, "something follows the closing line");
      }
      if (text.startsWith(FACT) || !HistoryText.isNote(text)) {
        return inOrder(parse(text, FactRecord.class));
      }
      HistoryNote note = parse(text, HistoryNote.class);
      notes.add(note);
      if (note.note() == HistoryNote.Kind.CLOSED) {
        end = History.End.CLOSED;
      }
    }
    return null;
  }

  /** The notes read so far. */
  public List<HistoryNote> notes() {
    return List.copyOf(notes);
  }

  /** How the history ends. Final once {@link #next} has returned null. */
  public History.End end() {
    return end;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  private HistoryHeader readHeader() throws IOException {
    byte[] bytes = readLine();
    String first = bytes == null ? null : decode(bytes);
    String text = first == null || !first.startsWith("\uFEFF") ? first : first.substring(1);
    if (text == null) {
      line = 1;
      throw damaged(1, "a history starts with the line {\"lifeboatHistory\":1,…}; this is empty");
    }
    if (!HistoryText.isHeader(text)) {
      throw damaged(1, "a history starts with the line {\"lifeboatHistory\":1,…}");
    }
    HistoryHeader read = parse(text, HistoryHeader.class);
    if (read.lifeboatHistory() != HistoryHeader.VERSION) {
      throw damaged(
          1,
          "version "
              + read.lifeboatHistory()
              + " of the format is not known here, only version "
              + HistoryHeader.VERSION);
    }
    return read;
  }

  private FactRecord inOrder(FactRecord fact) throws HistoryDamagedException {
    if (fact.sequence() <= lastSequence) {
      throw damaged(1, "fact " + fact.sequence() + " follows fact " + lastSequence);
    }
    lastSequence = fact.sequence();
    return fact;
  }

  private <T> T parse(String text, Class<T> type) throws HistoryDamagedException {
    try {
      return FactJson.read(text, type);
    } catch (MalformedFactException e) {
      HistoryDamagedException damaged = damaged(e.column(), String.valueOf(e.getMessage()));
      damaged.initCause(e);
      throw damaged;
    }
  }

  /** The next complete line without its line break; null at the end or at an incomplete line. */
  private byte @Nullable [] readLine() throws IOException {
    line++;
    int length = 0;
    do {
      while (from + length < to && buffer[from + length] != '\n') {
        length++;
      }
      if (length > FactJson.MAX_LINE_CHARS) {
        throw damaged(FactJson.MAX_LINE_CHARS, "the line is longer than any fact can be");
      }
    } while (from + length == to && fill());
    byte[] bytes = Arrays.copyOfRange(buffer, from, from + length);
    boolean hasBreak = from + length < to;
    from = Math.min(to, from + length + 1);
    if (hasBreak || HistoryText.isClosing(new String(bytes, StandardCharsets.UTF_8))) {
      return bytes;
    }
    end = length > 0 && end == History.End.OPEN ? History.End.TORN : end;
    return null;
  }

  /** Reads more bytes after the unused ones; false at the end of the file. */
  private boolean fill() throws IOException {
    System.arraycopy(buffer, from, buffer, 0, to - from);
    to -= from;
    from = 0;
    if (to == buffer.length) {
      buffer = Arrays.copyOf(buffer, 2 * buffer.length);
    }
    int got = in.read(buffer, to, buffer.length - to);
    to += Math.max(0, got);
    return got >= 0;
  }

  private String decode(byte[] bytes) throws HistoryDamagedException {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      HistoryDamagedException damaged = damaged(1, "the line is not text in UTF-8");
      damaged.initCause(e);
      throw damaged;
    }
  }

  private HistoryDamagedException damaged(int column, String message) {
    return new HistoryDamagedException(name, new Damage(line, column, message));
  }
}
