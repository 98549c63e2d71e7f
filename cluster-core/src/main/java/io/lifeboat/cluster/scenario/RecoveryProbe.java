package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.text.English.list;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a cluster recovers: it waits for a leader, writes until a write is
 * acknowledged, and waits until the members have applied that write. The runner calls {@link #poll}
 * regularly.
 */
final class RecoveryProbe implements AutoCloseable {
  static final String KEY = "recovers";

  /** Refused writes are not repeated faster than this. */
  private static final long WRITE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final RunState state;
  private final Function<Phrase, String> wording;
  private final long limitMs;
  private final boolean impatient;
  private final BiConsumer<Command, Consumer<Outcome>> commands;
  private final long beganNanos;
  private final SchedulingDelayMeter delays;
  private final CapacityWatch capacity;
  private long nextWriteNanos;
  private boolean writing;
  private volatile @Nullable Outcome answer;
  private String lastAnswer = "no answer";
  private long writtenIndex = -1;
  private @Nullable RecoveryResult result;

  /**
   * Starts the limit.
   *
   * @param impatient whether it gives up at once when no majority is up
   * @param commands submits a command and reports its outcome
   */
  RecoveryProbe(
      RunState state,
      Function<Phrase, String> wording,
      long limitMs,
      boolean impatient,
      BiConsumer<Command, Consumer<Outcome>> commands) {
    this.impatient = impatient;
    this.state = state;
    this.wording = wording;
    this.limitMs = limitMs;
    this.commands = commands;
    this.beganNanos = state.environment.nanoTime();
    this.nextWriteNanos = beganNanos;
    this.delays = SchedulingDelayMeter.start(state.environment);
    this.capacity = new CapacityWatch(state.environment.resources()::cpuLoad);
  }

  /** Whether there is a {@link #result}. There is none while the cluster still has time. */
  boolean poll() {
    NodeId leader = state.queryRecovery(RecoveryState::leader).orElse(null);
    processResponse(leader);
    long waitedMs = TimeUnit.NANOSECONDS.toMillis(state.environment.nanoTime() - beganNanos);
    long awaited = writtenIndex < 0 ? commitIndexOf(leader) : lowestAppliedIndex();
    capacity.observe(waitedMs, awaited, state.queryRecovery(RecoveryState::hasSlowDisk));
    List<String> behind =
        state.queryRecovery(picture -> picture.describeLaggingMembers(writtenIndex, wording));
    if (leader != null && writtenIndex >= 0 && behind.isEmpty()) {
      result = successResult(leader, waitedMs);
      return true;
    }
    boolean hopeless =
        impatient && state.queryRecovery(RecoveryState::describeMissingMajority).isPresent();
    if (waitedMs >= limitMs || hopeless) {
      result = failureResult(leader, behind, waitedMs);
      return true;
    }
    if (leader != null) {
      write();
    }
    return false;
  }

  RecoveryResult result() {
    return Objects.requireNonNull(result);
  }

  private void write() {
    long now = state.environment.nanoTime();
    if (writtenIndex < 0 && !writing && now - nextWriteNanos >= 0) {
      writing = true;
      nextWriteNanos = now + WRITE_PAUSE_NANOS;
      // Values differ, so that the checks can distinguish the writes.
      String value = "at " + state.lastSequence();
      commands.accept(new OperatorCommand.ClientWrite(KEY, value), outcome -> answer = outcome);
    }
  }

  private void processResponse(@Nullable NodeId leader) {
    Outcome outcome = answer;
    if (outcome == null) {
      return;
    }
    answer = null;
    writing = false;
    if (outcome instanceof Outcome.Ok) {
      ReadAnswer written = ReadAnswer.of(outcome);
      long committed = commitIndexOf(leader);
      writtenIndex = written == null || written.index() == 0 ? committed : written.index();
    } else {
      lastAnswer = wording.apply(outcome.explanation());
    }
  }

  private long lowestAppliedIndex() {
    return state.queryRecovery(RecoveryState::lowestAppliedIndex);
  }

  private long commitIndexOf(@Nullable NodeId leader) {
    return leader == null ? 0 : state.queryRecovery(picture -> picture.commitIndex(leader));
  }

  private RecoveryResult successResult(NodeId leader, long waitedMs) {
    List<NodeId> away = state.queryRecovery(RecoveryState::absentMembers);
    String evidence =
        "After %s ms, %s was the leader and the members had applied a new write."
                .formatted(waitedMs, leader)
            + (away.isEmpty() ? "" : " " + list(away, "was", "were") + " down or isolated.");
    return new RecoveryResult(
        RecoveryResult.Stage.RECOVERED, evidence, false, waitedMs, delays.totalMs(), false);
  }

  private RecoveryResult failureResult(
      @Nullable NodeId leader, List<String> behind, long waitedMs) {
    RecoveryResult.Stage stage =
        leader == null
            ? RecoveryResult.Stage.NO_LEADER
            : writtenIndex < 0 ? RecoveryResult.Stage.NO_WRITE : RecoveryResult.Stage.MEMBER_BEHIND;
    String seen =
        switch (stage) {
          case NO_LEADER -> "there was no leader.";
          case NO_WRITE -> "no write was acknowledged: " + lastAnswer + ".";
          case MEMBER_BEHIND, RECOVERED ->
              "%s had committed index %s, but %s.".formatted(leader, writtenIndex, list(behind));
        };
    String explanation = state.queryRecovery(picture -> picture.explanation(stage)).orElse(null);
    String evidence =
        "After " + waitedMs + " ms, " + seen + (explanation == null ? "" : " " + explanation);
    // A member that lacks something other than entries is stuck, however busy the machine is.
    boolean isBacklog = leader != null && (writtenIndex < 0 || lowestAppliedIndex() < writtenIndex);
    boolean saturated = isBacklog && capacity.isTooSlow(waitedMs);
    return new RecoveryResult(
        stage, evidence, explanation != null, waitedMs, delays.totalMs(), saturated);
  }

  @Override
  public void close() {
    delays.close();
  }
}
