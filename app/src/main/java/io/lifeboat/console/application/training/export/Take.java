package io.lifeboat.console.application.training.export;

import io.lifeboat.console.application.text.ExportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.demo.Talk;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The filming of the part that a talk shows: which frames it takes, and when it is complete. */
public final class Take {
  /** How long a part is filmed after its event. The shortest slow motion needs the lower limit. */
  private static final long LEAST_REST_MS = 3_000;

  private static final long MOST_REST_MS = 6_000;

  /** A timed fault may end this long before its part does. */
  private static final long ENDING_MS = 2_000;

  /** Only the ring has messages that fly. The other pictures are figures and charts. */
  private static final long CHART_GAP_MS = 650;

  /** After each such time, frames are a millisecond further apart, so a long wait stays small. */
  private static final long SLOWING_MS = 100;

  private final Talk talk;
  private final Demo.Part part;
  private final long startMs;
  private final List<Frame> frames = new ArrayList<>();
  private long waitedUntilMs;
  private @Nullable Text obstacle;

  /** Starts with the part that the talk shows now. */
  public Take(Talk talk, long nowMs) {
    this.talk = talk;
    part = talk.run().part();
    startMs = nowMs;
    waitedUntilMs = nowMs;
  }

  /**
   * Takes a frame if one is due. Call it ten times a second.
   *
   * @return whether the part is complete
   */
  public boolean advance(long nowMs, LongFunction<Frame> camera) {
    if (talk.run().isWaiting()) {
      waitedUntilMs = nowMs;
      obstacle = talk.run().problem();
    }
    boolean isComplete = !talk.run().isWaiting() && nowMs - waitedUntilMs >= restMs();
    if (isComplete || frames.isEmpty() || nowMs - frames.getLast().atMs() >= gapMs(nowMs)) {
      frames.add(camera.apply(nowMs));
    }
    return isComplete;
  }

  private long restMs() {
    // Without a condition, only the author's time says when a step has had its effect.
    boolean develops =
        part.again() != null
            || part.show() == StagePicture.TRAFFIC
            || part.inRealTime()
            || (part.until() == Demo.Condition.NOTHING && !part.steps().isEmpty());
    long restMs = Math.max(LEAST_REST_MS, part.restMs());
    restMs = develops ? restMs : Math.min(restMs, MOST_REST_MS);
    return part.inRealTime() ? Math.min(restMs, part.restMs() - ENDING_MS) : restMs;
  }

  private long gapMs(long nowMs) {
    boolean showsRing = part.show() == StagePicture.RING || part.show() == StagePicture.LOG;
    return Math.max(showsRing ? 0 : CHART_GAP_MS, (nowMs - startMs) / SLOWING_MS);
  }

  public List<Frame> frames() {
    return List.copyOf(frames);
  }

  /** Why the complete part may not show what its caption says; null if all went well. */
  public @Nullable Text problem() {
    Text failure = talk.run().problem();
    if (failure == null && talk.run().hasTimedOut()) {
      failure = obstacle;
    }
    if (failure != null) {
      // The stage appends this text to a line, so it starts with a separator.
      return Text.of(ExportMsg.MISSED_BECAUSE, failure);
    }
    boolean lacksReplay = part.again() != null && talk.presenter().slowdownFactor() == 0;
    return talk.run().hasTimedOut() || lacksReplay ? Text.of(ExportMsg.MISSED) : null;
  }
}
