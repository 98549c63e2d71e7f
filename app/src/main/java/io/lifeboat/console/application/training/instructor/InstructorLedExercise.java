package io.lifeboat.console.application.training.instructor;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.forwarding.ForwardingCluster;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.training.drill.trainee.TraineeCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One cluster for an instructor and a team of trainees. The instructor has all facts, and the
 * instructor's commands are recorded as such. Trainees have the facts of an operator, and their
 * commands are recorded with their names.
 */
public final class InstructorLedExercise {
  private final Cluster cluster;
  private final AtomicLong refusals = new AtomicLong();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final Team team;
  private volatile boolean isOnHold;
  private volatile boolean isSavingCheckpoint;
  private volatile boolean isClusterPaused;

  // As they were when the saving of a checkpoint began
  private boolean wasOnHold;
  private boolean wasClusterPaused;

  /** Creates an exercise that is not paused. */
  public InstructorLedExercise(Cluster cluster) {
    this.cluster = cluster;
    team = new Team(cluster, this::notifyListeners);
    cluster.subscribe(record -> {
      if (record.fact() instanceof Fact.ClockChanged clock) {
        isClusterPaused = clock.paused();
      }
    });
  }

  public Team team() {
    return team;
  }

  /** Adds a listener for changes of the phase and the team. It is called on any thread. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  private void notifyListeners() {
    listeners.forEach(Runnable::run);
  }

  /** A hold outlasts the saving of a checkpoint. */
  public ExerciseStatus.Phase phase() {
    if (isSavingCheckpoint) {
      return ExerciseStatus.Phase.SAVING_CHECKPOINT;
    }
    return isOnHold ? ExerciseStatus.Phase.HELD : ExerciseStatus.Phase.RUNNING;
  }

  /**
   * The status for the trainee's window on this machine, which lists a team only if others join.
   */
  public ExerciseStatus localStatus() {
    String you = team.localName();
    List<String> names = team.names();
    return new ExerciseStatus(
        phase(), names.stream().allMatch(each -> each.equals(you)) ? List.of() : names, you);
  }

  /** Counts the person at this machine's trainee window, unless the name is blank. */
  public void nameLocalTrainee(String name) {
    if (!name.isBlank()) {
      team.joinLocally(name);
    }
  }

  public Cluster instructorCluster() {
    return new InstructorHandle();
  }

  /** The cluster for the trainee, who neither starts nor closes it. Subscribe before it starts. */
  public Cluster traineeCluster() {
    return new TraineeCluster(new TraineeHandle());
  }

  /** Outside clients are the trainee's, so they are refused whenever the trainee's commands are. */
  public ClientPort traineeClients(ClientPort port) {
    return request -> {
      Explanation reason = whyTraineeWaits();
      return (reason == null ? port : ClientPort.unavailable(reason.of())).send(request);
    };
  }

  private @Nullable Explanation whyTraineeWaits() {
    return switch (phase()) {
      case SAVING_CHECKPOINT -> Explanation.SAVING_CHECKPOINT;
      case HELD -> Explanation.EXERCISE_ON_HOLD;
      default -> null;
    };
  }

  /** The cluster for the drill, which needs all facts and submits the trainees' answers. */
  public Cluster drillCluster() {
    return new TraineeHandle();
  }

  /** The cluster used for saving a checkpoint. No other commands are accepted in the meantime. */
  Cluster underlyingCluster() {
    return cluster;
  }

  /** While a checkpoint is saved, no node may be started or stopped, and the clock must run. */
  synchronized void setSavingCheckpoint(boolean on) {
    if (on == isSavingCheckpoint) {
      return;
    }
    isSavingCheckpoint = on;
    if (on) {
      wasOnHold = isOnHold;
      wasClusterPaused = isClusterPaused;
    }
    if (!on && wasOnHold != isOnHold) {
      cluster.submit(new LogbookCommand.Hold(isOnHold), Actor.INSTRUCTOR);
    } else if (wasClusterPaused) {
      cluster.submit(on ? new ClockCommand.Resume() : new ClockCommand.Pause(), Actor.INSTRUCTOR);
    }
    notifyListeners();
  }

  private Submission createRefusal(Explanation reason) {
    return new Submission(
        new CommandId("held" + refusals.incrementAndGet()),
        CompletableFuture.completedStage(new Outcome.Fail(FailReason.WRONG_STATE, reason.of())));
  }

  public boolean isTraineePaused() {
    return isOnHold;
  }

  /** Pauses the trainee and the drill's clock, or ends the pause. */
  public synchronized void setTraineePaused(boolean on) {
    if (isOnHold != on) {
      isOnHold = on;
      if (!isSavingCheckpoint) {
        cluster.submit(new LogbookCommand.Hold(on), Actor.INSTRUCTOR);
      }
      notifyListeners();
    }
  }

  private final class InstructorHandle extends ForwardingCluster {
    InstructorHandle() {
      super(cluster);
    }

    @Override
    public ClusterConfig config() {
      return cluster.config().withAccess(cluster.config().access().withRole(AccessRole.INSTRUCTOR));
    }

    @Override
    public CompletionStage<Void> start() {
      return cluster.start().thenRun(team::startRecording);
    }

    @Override
    public Submission submit(Command command, Actor actor, @Nullable String name) {
      return isSavingCheckpoint
          ? createRefusal(Explanation.SAVING_CHECKPOINT)
          : cluster.submit(command, actor == Actor.OPERATOR ? Actor.INSTRUCTOR : actor);
    }
  }

  private final class TraineeHandle extends ForwardingCluster {
    TraineeHandle() {
      super(cluster);
    }

    @Override
    public CompletionStage<Void> start() {
      return CompletableFuture.completedStage(null);
    }

    /** An operator's command without a name comes from this machine's trainee window. */
    @Override
    public Submission submit(Command command, Actor actor, @Nullable String name) {
      if (actor != Actor.OPERATOR) {
        return cluster.submit(command, actor);
      }
      if (command instanceof LogbookCommand.Attend attend) {
        nameLocalTrainee(attend.name());
        return new Submission(
            new CommandId("attend"), CompletableFuture.completedStage(Outcome.Ok.PLAIN));
      }
      Explanation reason = whyTraineeWaits();
      if (reason != null) {
        return createRefusal(reason);
      }
      String person = name == null ? team.joinLocally("") : name;
      return cluster.submit(OperatorName.sign(command, person), actor, person);
    }

    @Override
    public void close() {}
  }
}
