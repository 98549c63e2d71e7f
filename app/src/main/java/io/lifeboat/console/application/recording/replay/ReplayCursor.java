package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.console.application.recording.replay.Checkpoints.Checkpoint;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A position in a recording with its state. It can move anywhere: forwards if the target is near,
 * or else from the nearest stored state. Use it on one thread only.
 */
final class ReplayCursor {
  private final RecordingIndex index;
  private int linesRead;
  private ConsoleReducer reducer = ConsoleReducer.initial();
  private @Nullable Block block;

  /** Lines that were read, starting with this one. */
  private record Block(int from, List<HistoryLine> lines) {
    boolean contains(int line) {
      return line >= from && line < from + lines.size();
    }

    HistoryLine line(int number) {
      return lines.get(number - from);
    }
  }

  ReplayCursor(RecordingIndex index) {
    this.index = index;
  }

  /** The state at this time, including all earlier facts and alarms that are due. */
  ConsoleReducer goTo(long micros) throws IOException {
    return goToLine(linesUpTo(micros)).until(micros);
  }

  /** How many lines had been written at this time. */
  int linesUpTo(long micros) throws IOException {
    RecordingIndex.Progress far = index.progress();
    if (micros >= far.endMicros()) {
      return far.lines();
    }
    int first = index.blockAt(micros) * RecordingIndex.BLOCK;
    if (first < 0) {
      return 0;
    }
    // The search ends at a later fact, and the last available lines contain one.
    int lines = first;
    while (lines < first + RecordingIndex.BLOCK
        && !(line(lines) instanceof HistoryLine.OfFact read && read.fact().atMicros() > micros)) {
      lines++;
    }
    return lines;
  }

  /** The state after this many lines. */
  ConsoleReducer goToLine(int lines) throws IOException {
    RecordingIndex.IndexSnapshot reached = index.snapshot();
    if (lines == reached.progress().lines()) {
      linesRead = lines;
      reducer = reached.reducer();
      return reducer;
    }
    Checkpoint checkpoint = index.checkpointBefore(lines);
    if (linesRead > lines || checkpoint.lines() > linesRead) {
      linesRead = checkpoint.lines();
      reducer = checkpoint.reducer();
    }
    while (linesRead < lines) {
      reducer = ReplayReducer.next(reducer, line(linesRead));
      linesRead++;
    }
    return reducer;
  }

  private HistoryLine line(int number) throws IOException {
    Block known = block;
    if (known == null || !known.contains(number)) {
      int wanted = number / RecordingIndex.BLOCK;
      known = new Block(wanted * RecordingIndex.BLOCK, index.lines(wanted));
      block = known;
    }
    return known.line(number);
  }
}
