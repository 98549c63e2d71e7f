package io.lifeboat.console.application.recording.replay;

import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import java.util.ArrayList;
import java.util.List;

/**
 * Snapshots of the state at points in a recording, from which any moment can be computed. When
 * there are too many, every other one is removed, so a recording of any length has at most {@value
 * #MAX_CHECKPOINTS}. Thread-safe.
 */
final class Checkpoints {
  static final int MAX_CHECKPOINTS = 512;

  private static final int FIRST_DISTANCE = 256;
  private static final int LONGEST_FIRST_DISTANCE = 2_048;

  private final List<ConsoleReducer> reducers = new ArrayList<>();
  private int distance;

  /** A state and the number of lines before it. */
  record Checkpoint(int lines, ConsoleReducer reducer) {}

  /**
   * @param lines about how many lines will come, so that no states are kept only to be removed
   */
  Checkpoints(long lines) {
    distance = FIRST_DISTANCE;
    while ((long) distance * MAX_CHECKPOINTS < lines && distance < LONGEST_FIRST_DISTANCE) {
      distance *= 2;
    }
    reducers.add(ConsoleReducer.initial());
  }

  /** Whether the state after this many lines is the next one to keep. */
  synchronized boolean isDue(int lines) {
    return lines == reducers.size() * distance;
  }

  /** Keeps the state that is due. */
  synchronized void add(ConsoleReducer reducer) {
    reducers.add(reducer);
    if (reducers.size() > MAX_CHECKPOINTS) {
      List<ConsoleReducer> kept = new ArrayList<>();
      for (int i = 0; i < reducers.size(); i += 2) {
        kept.add(reducers.get(i));
      }
      reducers.clear();
      reducers.addAll(kept);
      distance *= 2;
    }
  }

  /** The last state with at most this many lines. */
  synchronized Checkpoint before(int lines) {
    int at = Math.min(reducers.size() - 1, lines / distance);
    return new Checkpoint(at * distance, reducers.get(at));
  }

  synchronized int size() {
    return reducers.size();
  }
}
