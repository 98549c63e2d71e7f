package io.lifeboat.console.application.training.instructor;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryReader;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.RecordingToDrillConverter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The instructor's tools apart from faults: pause the trainee, save and restore checkpoints, and
 * create a drill from the run. All methods are for the window's thread; files are handled on other
 * threads.
 */
public final class InstructorController {
  private static final Logger log = LoggerFactory.getLogger(InstructorController.class);
  private static final int MAX_NAME = 60;
  private static final int MAX_FACTS = 200_000;

  private final InstructorLedExercise exercise;
  private final WindowControl door;
  private final CheckpointStore checkpoints;
  private final CheckpointSaver checkpointSaver;
  private final @Nullable Path recording;
  private final IntSupplier faults;
  private final BooleanSupplier drilling;
  private final Cluster cluster;
  private final Executor background;
  private final Executor uiThread;
  private List<ClusterCheckpoint> listed = List.of();
  private int unreadable;
  private boolean isLoaded;
  private boolean busy;
  private @Nullable Text note;

  /** Access to the windows. */
  public interface WindowControl {
    /**
     * Restarts both windows from a checkpoint.
     *
     * @param copy a directory with a copy of the files
     */
    void restoreCheckpoint(ClusterCheckpoint checkpoint, Path copy);

    /** Brings the trainee's window to the front. */
    void showTrainee();

    boolean isTraineeShown();

    /** Ends the exercise and returns to the user's own cluster. */
    void leave();
  }

  /**
   * Creates a controller that has not read any files yet.
   *
   * @param data the data directory of the cluster
   * @param recording the recording of this run, or null when there is none
   * @param faults the number of active faults
   * @param drilling whether a drill is running
   * @param background runs tasks that take time
   * @param uiThread runs tasks on the window's thread
   */
  public InstructorController(
      InstructorLedExercise exercise,
      WindowControl door,
      CheckpointStore checkpoints,
      Path data,
      @Nullable Path recording,
      IntSupplier faults,
      BooleanSupplier drilling,
      Executor background,
      Executor uiThread) {
    this.exercise = exercise;
    this.door = door;
    this.checkpoints = checkpoints;
    this.recording = recording;
    this.faults = faults;
    this.drilling = drilling;
    this.background = background;
    this.uiThread = uiThread;
    cluster = exercise.instructorCluster();
    checkpointSaver =
        new CheckpointSaver(
            exercise.underlyingCluster(), data, checkpoints, InstantSource.system());
  }

  // The trainee

  /** The names of the trainees who are taking part. */
  public List<String> team() {
    return exercise.team().names();
  }

  public boolean isTraineePaused() {
    return exercise.isTraineePaused();
  }

  /** Pauses the trainee, or lets the trainee continue. */
  public void hold(boolean on) {
    exercise.setTraineePaused(on);
  }

  public boolean isTraineeShown() {
    return door.isTraineeShown();
  }

  public void showTrainee() {
    door.showTrainee();
  }

  public void leave() {
    door.leave();
  }

  // Checkpoints

  /** Loads the list if necessary. Called when the panel is visible. */
  public void refresh() {
    if (!isLoaded) {
      isLoaded = true;
      background.execute(this::reload);
    }
  }

  private void reload() {
    try {
      CheckpointStore.Listing read = checkpoints.list();
      uiThread.execute(() -> {
        listed = read.conditions();
        unreadable = read.unreadable().size();
      });
    } catch (IOException | UncheckedIOException e) {
      log.warn("LB-012: the initial conditions cannot be read", e);
      uiThread.execute(
          () -> note = Text.of(InstructorMsg.NOTE_UNREADABLE, String.valueOf(e.getMessage())));
    }
  }

  /** The checkpoints, newest first. */
  public List<ClusterCheckpoint> checkpoints() {
    return listed;
  }

  /** The number of unreadable checkpoints. */
  public int unreadableCount() {
    return unreadable;
  }

  /** Whether a task is in progress. */
  public boolean isBusy() {
    return busy;
  }

  /** The message for the last request; null when there is none. */
  public @Nullable Text statusMessage() {
    return note;
  }

  /** Why no checkpoint can be saved now; null when it is possible. */
  public @Nullable Text refusalReason() {
    if (busy || drilling.getAsBoolean()) {
      return Text.of(busy ? InstructorMsg.BUSY : InstructorMsg.TAKE_DRILL);
    }
    if (!cluster.config().engine().has(EngineKind.Trait.READABLE_FILES)) {
      return Text.of(InstructorMsg.NO_CHECKPOINTS);
    }
    return CheckpointSaver.refusalReason(cluster.report(), faults.getAsInt());
  }

  public void saveCheckpoint(String name) {
    Text obstacle = refusalReason();
    if (obstacle != null) {
      note = obstacle;
      return;
    }
    String called = name.strip();
    String kept = called.substring(0, Math.min(MAX_NAME, called.length()));
    exercise.setSavingCheckpoint(true);
    runInBackground(
        Text.of(InstructorMsg.NOTE_TAKING),
        () -> {
          try {
            ClusterReport before = cluster.report();
            Text result = save(kept);
            if (CheckpointSaver.hasRecovered(before, cluster.report())) {
              return result;
            }
            // The trainees would take the missing nodes for a fault.
            exercise.setTraineePaused(true);
            return Text.of(InstructorMsg.NOTE_HELD, result);
          } finally {
            exercise.setSavingCheckpoint(false);
          }
        });
  }

  private Text save(String name) {
    try {
      CheckpointSaver.SaveResult taken = checkpointSaver.save(name);
      String left = taken.notRestarted();
      return left == null
          ? Text.of(
              InstructorMsg.NOTE_TAKEN,
              name,
              taken.checkpoint().files().size(),
              checkpoints.size(taken.checkpoint()) / 1_048_576.0)
          : Text.of(InstructorMsg.NOTE_TAKEN_NOT_WHOLE, name, left);
    } catch (CheckpointSaver.SaveFailedException e) {
      log.warn("LB-012: no initial condition was taken", e);
      return e.reason();
    } catch (CheckpointStore.FullException e) {
      log.warn("LB-012: {}", e.getMessage());
      return Text.of(InstructorMsg.NOTE_FULL);
    } catch (IOException e) {
      log.warn("LB-012: no initial condition was taken", e);
      return Text.of(InstructorMsg.NOTE_NOT_TAKEN, String.valueOf(e.getMessage()));
    }
  }

  public void deleteCheckpoint(ClusterCheckpoint checkpoint) {
    runInBackground(
        Text.of(InstructorMsg.NOTE_DELETING),
        () -> {
          try {
            checkpoints.delete(checkpoint);
            return Text.of(InstructorMsg.NOTE_DELETED, checkpoint.name());
          } catch (IOException e) {
            log.warn("LB-012: {} was not deleted", checkpoint.id(), e);
            return Text.of(InstructorMsg.NOTE_NOT_DELETED, String.valueOf(e.getMessage()));
          }
        });
  }

  /** Restores a checkpoint: this run ends, and a new one starts with a copy of the files. */
  public void backtrack(ClusterCheckpoint checkpoint) {
    if (busy) {
      return;
    }
    busy = true;
    note = Text.of(InstructorMsg.NOTE_COPYING);
    background.execute(() -> {
      try {
        Path copy = copy(checkpoint);
        uiThread.execute(() -> door.restoreCheckpoint(checkpoint, copy));
      } catch (IOException | RuntimeException e) {
        log.warn("LB-012: {} cannot be gone back to", checkpoint.id(), e);
        Text reason =
            e instanceof CheckpointStore.DamagedException
                ? Text.of(
                    InstructorMsg.NOTE_DAMAGED, checkpoint.name(), String.valueOf(e.getMessage()))
                : Text.of(InstructorMsg.NOTE_UNREADABLE, String.valueOf(e.getMessage()));
        uiThread.execute(() -> {
          busy = false;
          note = reason;
        });
      }
    });
  }

  /** Verifies the copy before anything ends, so that a damaged one has no effect. */
  private Path copy(ClusterCheckpoint checkpoint) throws IOException {
    Path copy = DataDirectory.createTemporary();
    try {
      checkpoints.restore(checkpoint, copy);
      return copy;
    } catch (IOException | RuntimeException e) {
      DataDirectory.removeTemporary(copy);
      throw e;
    }
  }

  /** Shows a message here, for example that a restore failed. */
  public void showStatus(Text text) {
    note = text;
  }

  private void runInBackground(Text meanwhile, Supplier<Text> task) {
    runInBackground(meanwhile, task, () -> {});
  }

  private void runInBackground(Text meanwhile, Supplier<Text> task, Runnable then) {
    if (busy) {
      return;
    }
    busy = true;
    note = meanwhile;
    background.execute(() -> {
      Text said;
      try {
        said = task.get();
      } catch (RuntimeException e) {
        log.error("LB-012: it came to nothing", e);
        said = Text.of(InstructorMsg.NOTE_NOTHING, e.toString());
      }
      Text noteText = said;
      uiThread.execute(() -> {
        busy = false;
        note = noteText;
        then.run();
      });
      reload();
    });
  }

  // A drill from this run

  /** Whether the run is recorded, because the drill is created from the recording. */
  public boolean isRecorded() {
    return recording != null;
  }

  /** Creates the text of a drill from the instructor's faults in this run. */
  public void draftDrill(String id, Consumer<String> use) {
    Path file = recording;
    if (file == null) {
      note = Text.of(InstructorMsg.NOTE_NOT_RECORDED);
      return;
    }
    AtomicReference<@Nullable String> draft = new AtomicReference<>();
    runInBackground(
        Text.of(InstructorMsg.NOTE_READING),
        () -> {
          try {
            draft.set(
                RecordingToDrillConverter.createDrill(readFacts(file), id, Actor.INSTRUCTOR)
                    .orElse(null));
            return Text.of(
                draft.get() == null ? InstructorMsg.NOTE_NOTHING_BROKEN : InstructorMsg.NOTE_DRILL);
          } catch (IOException e) {
            log.warn("LB-011: the recording cannot be read", e);
            return Text.of(InstructorMsg.NOTE_UNREADABLE, String.valueOf(e.getMessage()));
          }
        },
        () -> {
          String text = draft.get();
          if (text != null) {
            use.accept(text);
          }
        });
  }

  /** A recording has hundreds of facts a second, but only commands and leaders matter here. */
  private static boolean isRelevantToDraft(Fact fact) {
    return switch (fact) {
      case Fact.ClusterStarting _,
          Fact.CommandRequested _,
          Fact.LeaderElected _,
          Fact.LeaderReady _,
          Fact.SteppedDown _,
          Fact.RoleChanged _,
          Fact.TermAdvanced _,
          Fact.NodeStarting _,
          Fact.NodeStarted _,
          Fact.NodeStopped _,
          Fact.NodeKilled _,
          Fact.NodeFrozen _,
          Fact.NodeUnfrozen _ ->
          true;
      default -> false;
    };
  }

  private static List<FactRecord> readFacts(Path file) throws IOException {
    List<FactRecord> facts = new ArrayList<>();
    try (HistoryReader reader = HistoryReader.open(file)) {
      for (FactRecord record = reader.next();
          record != null && facts.size() < MAX_FACTS;
          record = reader.next()) {
        if (isRelevantToDraft(record.fact())) {
          facts.add(record);
        }
      }
    } catch (HistoryDamagedException e) {
      // The last line may be incomplete.
      log.debug("Read up to {}", e.getMessage());
    }
    return facts;
  }
}
