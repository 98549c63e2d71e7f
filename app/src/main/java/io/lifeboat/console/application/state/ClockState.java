package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.environment.ClockControl;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's clock, and what its steps have shown.
 *
 * @param step what the last step has reached, until the pause ends or another command is given
 * @param waiting the commands that cannot end until the clock moves
 * @param waitedMs how long it has waited for the machine in all
 */
public record ClockState(
    boolean isPaused,
    int percent,
    @Nullable Phrase step,
    List<CommandId> waiting,
    @Nullable Write write,
    long waitedMs) {

  public static final ClockState RUNNING =
      new ClockState(false, ClockControl.FULL_SPEED, null, List.of(), null, 0);

  /** How long the end of a followed write stays in view. */
  private static final long WRITE_SHOWN_MICROS = 5_000_000;

  private static final long NOTABLE_WAIT_MS = 100;

  /** The latest news of the write that is followed. */
  public record Write(Fact.WriteFollowed news, long atMicros) {}

  /** Whether the cluster of this state can be paused, stepped and slowed down. */
  public static boolean isControllable(ConsoleState state) {
    return NotOffered.hasOwnClock(state.run().engine(), state.run().deployment().placement());
  }

  /** How fast it runs next to the machine's clock: 0 in a pause, and 1 at most. */
  public double pace() {
    return isPaused ? 0 : (double) percent / ClockControl.FULL_SPEED;
  }

  public boolean isSlowed() {
    return percent < ClockControl.FULL_SPEED;
  }

  /** Such as "1/4 ×". */
  public static Text describeSpeed(int percent) {
    if (percent == ClockControl.FULL_SPEED) {
      return Text.of(ClockMsg.SPEED_FULL);
    }
    return ClockControl.FULL_SPEED % percent == 0
        ? Text.of(ClockMsg.SPEED_FRACTION, ClockControl.FULL_SPEED / percent)
        : Text.of(ClockMsg.SPEED_PERCENT, percent);
  }

  /** The sentence for a report. A wait of a few milliseconds is no news. */
  public static Optional<Text> describeWait(@Nullable Long waitedMs) {
    return Optional.ofNullable(waitedMs)
        .filter(ms -> ms >= NOTABLE_WAIT_MS)
        .map(ms -> Text.of(ClockMsg.WAITED, Duration.ofMillis(ms)));
  }

  public static Text describeStep(Phrase step) {
    return Text.of(ClockMsg.SENTENCE, Phrases.toText(step));
  }

  public static Text describeWrite(Fact.WriteFollowed write) {
    return Text.of(ClockMsg.WRITE_TITLE, KeySample.shorten(PlainLine.of(write.key())));
  }

  public static Text describeValue(Fact.WriteFollowed write) {
    return Text.of(ClockMsg.WRITE_VALUE, PlainLine.of(write.value()));
  }

  /** The followed write, while it is news. */
  public Optional<Fact.WriteFollowed> writeAt(long nowMicros) {
    return Optional.ofNullable(write)
        .filter(last -> nowMicros - last.atMicros() < WRITE_SHOWN_MICROS)
        .map(Write::news);
  }

  public ClockState next(Fact fact, long atMicros) {
    return switch (fact) {
      case Fact.ClockChanged f ->
          f.paused()
              ? new ClockState(true, f.percent(), step, waiting, write, waitedMs)
              : new ClockState(false, f.percent(), null, List.of(), write, waitedMs);
      case Fact.ClockStepped f -> withStep(f.explanation());
      case Fact.ClusterAtRest f when isPaused ->
          new ClockState(true, percent, step, f.waiting(), write, waitedMs);
      case Fact.WriteFollowed f ->
          new ClockState(isPaused, percent, step, waiting, new Write(f, atMicros), waitedMs)
              .withStep(f.reached().isEmpty() ? f.explanation() : step);
      case Fact.ClockWaited f ->
          new ClockState(isPaused, percent, step, waiting, write, f.totalMs());
      case Fact.CommandRequested f when step != null && LoggedCommand.isMutating(f.command()) ->
          f.command() instanceof ClockCommand ? this : withStep(null);
      default -> this;
    };
  }

  private ClockState withStep(@Nullable Phrase told) {
    return new ClockState(isPaused, percent, isPaused ? told : null, waiting, write, waitedMs);
  }
}
