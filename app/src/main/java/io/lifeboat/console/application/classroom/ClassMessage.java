package io.lifeboat.console.application.classroom;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a class. The trainee's console speaks first, and gets one answer to each message,
 * so neither end needs a queue.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
sealed interface ClassMessage {
  /** Increment this whenever these messages change. */
  int VERSION = 3;

  /**
   * The trainee's first message.
   *
   * @param ticket a random text that lets the trainee, and no one else, return to the same seat
   */
  record Hello(int version, String secret, String ticket, String name) implements ClassMessage {}

  /**
   * The trainee has a seat.
   *
   * @param name the trainee's name, numbered if another trainee has it too
   */
  record Welcome(String name) implements ClassMessage {}

  record Refused(ClassStatus reason) implements ClassMessage {}

  /**
   * The trainee's state, sent several times a second.
   *
   * @param round the last round that the trainee has heard of, or 0
   * @param progress the results that the instructor has not confirmed, then the running drill
   * @param uploaded whether the instructor has all of the trainee's recordings so far
   */
  record Report(int round, List<TraineeProgress> progress, @Nullable Chunk chunk, boolean uploaded)
      implements ClassMessage {
    public Report {
      progress = List.copyOf(progress);
    }
  }

  /**
   * The answer to a report.
   *
   * @param assignment null unless the trainee has yet to hear of it
   * @param ended the last round that the instructor has ended, or 0
   * @param storedBytes how much the instructor has of the reported recording, or {@link #NO_MORE}
   */
  record Orders(
      @Nullable Assignment assignment, int ended, boolean held, Notice notice, long storedBytes)
      implements ClassMessage {
    /** The rest of the recording is refused. */
    static final long NO_MORE = -1;
  }

  /** A drill, as the text of its file. Each start is a new round, counted from 1. */
  record Assignment(int round, String drill, long seed) {
    static Assignment of(ClassPlan.Round round) {
      return new Assignment(round.number(), round.drill().text(), round.seed());
    }
  }

  /** The latest message of the instructor to one trainee. */
  record Notice(long number, String text) {
    static final Notice NONE = new Notice(0, "");
  }

  /**
   * A piece of a recording.
   *
   * @param run identifies the recording among those of one trainee; never used as a path
   */
  record Chunk(String run, int round, long offset, String base64) {
    static final int MAX_BYTES = 64 * 1024;
  }
}
