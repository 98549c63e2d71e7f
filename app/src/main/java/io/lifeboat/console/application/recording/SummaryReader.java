package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.BeginDrill;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.console.application.files.ReadingStopped;
import io.lifeboat.console.application.recording.RecordingContent.Fault;
import io.lifeboat.console.application.state.narration.LogbookEvents;
import io.lifeboat.console.application.training.drill.trainee.Attendance;
import io.lifeboat.console.application.training.drill.trainee.TraineeNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a recording quickly for its summary. Only important lines are parsed. Damage in other lines
 * is found when the recording is opened.
 */
public final class SummaryReader {
  private static final Logger log = LoggerFactory.getLogger(SummaryReader.class);
  private static final byte[] FACT = bytes("{\"sequence\":");
  private static final byte[] AT = bytes("\"atMicros\":");
  private static final byte[] KIND = bytes("{\"kind\":\"");
  private static final byte[] STARTING = bytes("cluster-starting\"");
  private static final byte[] ELECTED = bytes("leader-elected\"");
  private static final byte[] FAULT = bytes("fault-changed\"");
  private static final byte[] REQUESTED = bytes("command-requested\"");
  private static final List<byte[]> LOGBOOK_ENTRIES =
      Stream.of("note", "attend", "begin-drill", "end-drill")
          .map(name -> bytes("\"do\":\"" + name + "\""))
          .toList();

  private long factCount;
  private long lastMicros;
  private int nodeCount;
  private @Nullable Long seed;
  private long electionCount;
  private long faults;
  private @Nullable Fault firstFault;
  private long bookmarks;
  private boolean hasNotes;
  private @Nullable BeginDrill drill;
  private boolean drillEnded;
  private Attendance attendance = Attendance.NONE;
  private boolean shortOfSpace;
  private HistoryEnd end = HistoryEnd.OPEN;

  private SummaryReader() {}

  /** A file that is not a recording is reported as damaged in its first line. */
  static RecordingContent read(Path file) throws IOException {
    SummaryReader skim = new SummaryReader();
    Instant startedAt = null;
    Damage damage = null;
    try (HistoryTape tape = HistoryTape.open(file)) {
      startedAt = tape.header().startedAt();
      skim.readAll(tape);
    } catch (HistoryDamagedException e) {
      damage = e.damage();
      skim.end = HistoryEnd.DAMAGED;
    } catch (ExplainedIOException e) {
      damage = new Damage(1, 1, e.phrase());
      skim.end = HistoryEnd.DAMAGED;
    }
    return new RecordingContent(
        startedAt,
        skim.factCount,
        skim.lastMicros,
        skim.nodeCount,
        skim.seed,
        Math.max(0, skim.electionCount - 1),
        skim.faults,
        skim.firstFault,
        skim.bookmarks,
        skim.hasNotes,
        skim.drill == null ? null : LogbookEvents.titleOf(skim.drill),
        TraineeNames.of(skim.attendance),
        skim.end,
        skim.shortOfSpace,
        damage);
  }

  /**
   * Whether a drill starts in this recording. Reads no further than that.
   *
   * @throws HistoryDamagedException if the file is not a recording, or damage is found first
   */
  public static boolean hasDrill(Path file) throws IOException {
    SummaryReader skim = new SummaryReader();
    try (HistoryTape tape = HistoryTape.open(file)) {
      tape.readThrough((bytes, from, to, line) -> {
        skim.readLine(tape, bytes, from, to, line);
        if (skim.drill != null) {
          throw new ReadingStopped();
        }
      });
    } catch (ReadingStopped e) {
      log.debug("{} has a drill", file.getFileName());
    }
    return skim.drill != null;
  }

  private void readAll(HistoryTape tape) throws IOException {
    boolean torn =
        tape.readThrough((bytes, from, to, line) -> readLine(tape, bytes, from, to, line));
    if (torn && end == HistoryEnd.OPEN) {
      end = HistoryEnd.TORN;
    }
  }

  private void readLine(HistoryTape tape, byte[] bytes, int from, int to, long line)
      throws HistoryDamagedException {
    int kind = matchesAt(bytes, from, to, FACT) ? find(bytes, from, to, KIND) : -1;
    if (kind >= 0) {
      readFact(tape, bytes, from, to, kind + KIND.length, line);
      return;
    }
    // Another program saved the file in a different layout.
    switch (tape.parse(bytes, from, to, line)) {
      case HistoryLine.OfFact read -> {
        factCount++;
        lastMicros = Math.max(lastMicros, read.fact().atMicros());
        electionCount += read.fact().fact() instanceof Fact.LeaderElected ? 1 : 0;
        count(read.fact());
      }
      case HistoryLine.OfNote said -> {
        end = said.note().note() == HistoryNote.Kind.CLOSED ? HistoryEnd.CLOSED : end;
        shortOfSpace |= said.note().note().isLackOfSpace();
      }
    }
  }

  private void readFact(HistoryTape tape, byte[] bytes, int from, int to, int kind, long line)
      throws HistoryDamagedException {
    factCount++;
    int at = find(bytes, from, to, AT);
    if (at >= 0) {
      lastMicros = Math.max(lastMicros, parseNumber(bytes, at + AT.length, to));
    }
    if (matchesAt(bytes, kind, to, ELECTED)) {
      electionCount++;
    } else if (matchesAt(bytes, kind, to, STARTING)
        || matchesAt(bytes, kind, to, FAULT)
        || (matchesAt(bytes, kind, to, REQUESTED) && isLogbookEntry(bytes, kind, to))) {
      if (tape.parse(bytes, from, to, line) instanceof HistoryLine.OfFact read) {
        count(read.fact());
      }
    }
  }

  private static boolean isLogbookEntry(byte[] bytes, int from, int to) {
    return LOGBOOK_ENTRIES.stream().anyMatch(entry -> find(bytes, from, to, entry) >= 0);
  }

  /** As in the score, the first drill counts, with those who attend until it ends. */
  private void count(FactRecord record) {
    attendance = drillEnded ? attendance : attendance.next(record, drill != null);
    switch (record.fact()) {
      case Fact.ClusterStarting f -> {
        nodeCount = f.nodes().size();
        seed = f.seed();
      }
      case Fact.FaultChanged f -> {
        if (f.phase() == FaultPhase.INJECTING) {
          faults++;
          firstFault = firstFault == null ? new Fault(f.fault(), f.targets()) : firstFault;
        }
      }
      case Fact.CommandRequested f -> {
        if (f.command() instanceof LogbookCommand.WriteNote note) {
          hasNotes = true;
          bookmarks += note.bookmark() ? 1 : 0;
        } else if (drill == null && f.command() instanceof BeginDrill begin) {
          drill = begin;
        } else if (drill != null && f.command() instanceof LogbookCommand.EndDrill) {
          drillEnded = true;
        }
      }
      default -> {}
    }
  }

  private static long parseNumber(byte[] bytes, int from, int to) {
    long value = 0;
    for (int i = from; i < to && bytes[i] >= '0' && bytes[i] <= '9'; i++) {
      value = value * 10 + (bytes[i] - '0');
    }
    return value;
  }

  private static int find(byte[] bytes, int from, int to, byte[] wanted) {
    for (int i = from; i <= to - wanted.length; i++) {
      if (matchesAt(bytes, i, to, wanted)) {
        return i;
      }
    }
    return -1;
  }

  private static boolean matchesAt(byte[] bytes, int from, int to, byte[] wanted) {
    if (from < 0 || to - from < wanted.length) {
      return false;
    }
    for (int i = 0; i < wanted.length; i++) {
      if (bytes[from + i] != wanted[i]) {
        return false;
      }
    }
    return true;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
