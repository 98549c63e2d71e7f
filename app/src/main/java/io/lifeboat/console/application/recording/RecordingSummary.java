package io.lifeboat.console.application.recording;

import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.Text;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A recording in the list.
 *
 * @param title the title that the user gave; may be empty
 * @param startedAt null when it is not known
 * @param facts the number of facts
 * @param lengthMicros the time of its last fact
 * @param nodes the number of nodes at the start; 0 when it is not known
 * @param seed the seed of the run, or null when it is not known
 * @param leaderChanges the number of elections after the first one
 * @param faults the number of injected faults
 * @param firstFault the first fault, as part of a sentence; null when there was none
 * @param bookmarks the number of bookmarks in the recording and next to it
 * @param hasNotes whether the recording itself contains a note or a bookmark
 * @param drill the title of its drill, or null when it has none
 * @param trainees the names of the trainees on one line; empty when none was given
 * @param shortOfSpace whether facts were left out for lack of space
 * @param damage the problem and its position; null unless the file is damaged or is not a recording
 * @param fresh whether the file changed recently, so that the run may still be in progress
 */
public record RecordingSummary(
    Path file,
    String title,
    @Nullable Instant startedAt,
    long bytes,
    long facts,
    long lengthMicros,
    int nodes,
    @Nullable Long seed,
    long leaderChanges,
    long faults,
    @Nullable Text firstFault,
    long bookmarks,
    boolean hasNotes,
    @Nullable BilingualText drill,
    String trainees,
    HistoryEnd end,
    boolean shortOfSpace,
    @Nullable Damage damage,
    boolean fresh) {

  public String name() {
    return String.valueOf(file.getFileName());
  }

  /** The size of one or more recordings, in megabytes. */
  public static Text formatSize(long bytes) {
    return Text.of(RecordingMsg.MEGABYTES, bytes / 1_048_576.0);
  }

  /** A short description of the run: its drill, or else its faults, or else its leaders. */
  public Text description() {
    if (facts == 0) {
      return Text.of(awaitsFirstFact() ? RecordingMsg.ABOUT_EMPTY : RecordingMsg.ABOUT_NOTHING);
    }
    if (drill != null) {
      return trainees.isEmpty()
          ? Text.of(RecordingMsg.ABOUT_DRILL, drill)
          : Text.of(RecordingMsg.ABOUT_DRILL_BY, drill, trainees);
    }
    if (firstFault == null) {
      return leaderChanges == 0
          ? Text.of(RecordingMsg.ABOUT_CALM)
          : Text.of(RecordingMsg.ABOUT_LEADERS, leaderChanges);
    }
    return faults <= 1
        ? Text.of(RecordingMsg.ABOUT_FAULT, firstFault)
        : Text.of(RecordingMsg.ABOUT_FAULTS, firstFault, faults - 1);
  }

  /** Whether its run is probably still in progress. */
  public boolean mayBeInProgress() {
    return end != HistoryEnd.CLOSED && end != HistoryEnd.DAMAGED && fresh;
  }

  public boolean awaitsFirstFact() {
    return facts == 0 && mayBeInProgress();
  }

  /** How the recording ends, in words. */
  public Text state() {
    return switch (end) {
      case CLOSED ->
          Text.of(shortOfSpace ? RecordingMsg.STATE_SHORT_OF_SPACE : RecordingMsg.STATE_CLOSED);
      case OPEN, TORN ->
          Text.of(mayBeInProgress() ? RecordingMsg.STATE_GOES_ON : RecordingMsg.STATE_TORN);
      case DAMAGED ->
          damage == null
              ? Text.of(RecordingMsg.STATE_TORN)
              : Text.of(RecordingMsg.STATE_DAMAGED, damage.line(), damage.column());
    };
  }
}
