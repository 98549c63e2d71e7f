package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.terminal.TerminalService;
import io.lifeboat.console.application.terminal.TerminalSocket;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.Workplace;
import io.lifeboat.console.application.training.drill.task.TaskService;
import io.lifeboat.console.application.training.drill.trainee.TraineeCluster;
import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import io.lifeboat.console.application.training.join.ExerciseSocket;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.ui.shell.WindowSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifetime of one cluster, together with its state, its recording and its drill or exercise, if
 * any.
 */
final class Session implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Session.class);

  private final Cluster cluster;
  private final RunRecording recording;
  private final @Nullable DrillSession drill;
  private final @Nullable ExerciseState led;
  private final ConsoleStore store;
  private final ConsoleStore operatorStore;
  private final @Nullable TerminalService terminalService;
  private final @Nullable TaskService tasks;
  private final @Nullable ReferenceThread references;
  private @Nullable Demo demo;
  private @Nullable WindowSelection selection;
  private @Nullable ExerciseSocket socket;
  private volatile @Nullable TerminalSocket terminal;

  /**
   * The additional state of an instructor-led exercise.
   *
   * @param data the cluster's directory, which is removed at the end
   * @param from the checkpoint it started from, or null
   * @param dropped whether a drill was omitted because it needs a different cluster size
   */
  record ExerciseState(
      InstructorLedExercise exercise,
      Path data,
      @Nullable ClusterCheckpoint from,
      boolean dropped) {
    /** The nodes that were down in the checkpoint. */
    List<NodeId> stoppedNodes() {
      return from == null
          ? List.of()
          : from.stoppedNodes(
              exercise.instructorCluster().report().nodes().stream()
                  .map(each -> each.node())
                  .toList());
    }
  }

  private Session(
      Cluster cluster,
      RunRecording recording,
      @Nullable DrillSession drill,
      @Nullable ExerciseState led) {
    this.cluster = cluster;
    this.recording = recording;
    this.drill = drill;
    this.led = led;
    // A cluster from a checkpoint has a past that no other play can repeat.
    boolean isRepeatable =
        cluster instanceof EmbeddedCluster && (led == null || led.from() == null);
    this.references = drill != null && isRepeatable ? new ReferenceThread(drill) : null;
    this.store = ConsoleStores.of(visibleCluster());
    Cluster operated = led == null ? visibleCluster() : led.exercise().traineeCluster();
    this.operatorStore = led == null ? store : ConsoleStores.of(operated);
    this.terminalService =
        cluster instanceof JoinedExercise
            ? null
            : new TerminalService(operated, operatorStore, clients(), this::terminalRestriction);
    this.tasks = drill == null ? null : new TaskService(drill, operated, operatorStore::latest);
    if (terminalService != null && tasks != null) {
      terminalService.setTaskHandler(tasks::answer);
    }
  }

  /** Creates an unstarted cluster for free use. */
  static Session of(Cluster cluster, @Nullable Recordings recordings) {
    return new Session(cluster, RunRecording.start(recordings, cluster), null, null);
  }

  /** A separate cluster for a demonstration. */
  static Session of(Cluster cluster, @Nullable Recordings recordings, Demo demo) {
    Session session = of(cluster, recordings);
    session.demo = demo;
    return session;
  }

  /** Creates an unstarted cluster for this drill. */
  static Session of(Cluster cluster, @Nullable Recordings recordings, Drill drill, long seed) {
    return new Session(
        cluster,
        RunRecording.start(recordings, cluster),
        DrillSession.withBriefing(cluster, drill, seed),
        null);
  }

  /**
   * A cluster for an instructor and a trainee, in a separate directory. It has not been started
   * yet.
   *
   * @param drill the trainee's drill, or null if the instructor improvises
   * @param data the directory with a copy of the initial files; removed at the end
   * @param from the checkpoint, or null for a new cluster
   * @param dropped whether a drill was left out
   */
  static Session led(
      Function<ClusterConfig, ? extends Cluster> clusters,
      ClusterConfig config,
      @Nullable Recordings recordings,
      @Nullable Drill drill,
      long seed,
      Path data,
      @Nullable ClusterCheckpoint from,
      boolean dropped) {
    Cluster cluster = clusters.apply(config.withDataDirectory(data));
    InstructorLedExercise exercise = new InstructorLedExercise(cluster);
    return new Session(
        cluster,
        RunRecording.start(recordings, cluster),
        drill == null ? null : DrillSession.of(exercise.drillCluster(), drill, seed),
        new ExerciseState(exercise, data, from, dropped));
  }

  /** The cluster as the user of the first window may see it. */
  Cluster visibleCluster() {
    if (led != null) {
      return led.exercise().instructorCluster();
    }
    return drill == null ? cluster : new TraineeCluster(cluster);
  }

  /** The port for outside clients. It refuses them unless this process runs the cluster. */
  ClientPort clients() {
    ClientPort port =
        cluster instanceof ClientPort local
            ? local
            : ClientPort.unavailable(Explanation.CLUSTER_NOT_RUNNING.of());
    if (led != null) {
      return port.through(led.exercise().traineeClients(port));
    }
    ClientPort held = ClientPort.unavailable(Explanation.EXERCISE_ON_HOLD.of());
    return port.through(request ->
        (terminalRestriction() == TerminalService.Restriction.ON_HOLD ? held : port).send(request));
  }

  /** Whether this is the user's own cluster, rather than a drill, exercise or demonstration. */
  boolean isUserCluster() {
    return drill == null && led == null && demo == null && !(cluster instanceof JoinedExercise);
  }

  /** The state of the cluster as the user of the first window may see it. */
  ConsoleStore store() {
    return store;
  }

  /** The same, except in an exercise, where it is the trainee's state. */
  ConsoleStore operatorStore() {
    return operatorStore;
  }

  /** What the user had selected when the session left the window; null before that. */
  @Nullable WindowSelection selection() {
    return selection;
  }

  void setSelection(WindowSelection selected) {
    selection = selected;
  }

  /**
   * The recording that the user may rewind. A drill's recording is withheld because it contains the
   * answers.
   */
  RunRecording visibleRecording() {
    return isTrainee() ? RunRecording.NONE : recording;
  }

  /** Whether the first window belongs to the trainee. */
  boolean isTrainee() {
    return drill != null && led == null;
  }

  RunRecording recording() {
    return recording;
  }

  @Nullable DrillSession drill() {
    return drill;
  }

  /**
   * Lets trainees on other machines join this exercise. If that fails, the exercise continues
   * without them.
   */
  void listenAt(Path file) {
    try {
      socket = new ExerciseSocket(file, Objects.requireNonNull(led).exercise(), drill);
    } catch (IOException e) {
      log.warn("No trainee can join from another machine: {}", e.toString());
    }
  }

  /** Lets the user's terminal reach the cluster. If that fails, only the window controls it. */
  void serveTerminal(Path data) {
    if (terminal != null) {
      return;
    }
    try {
      terminal =
          terminalService == null
              ? TerminalSocket.ofJoinedExercise(data)
              : terminalService.listen(data);
    } catch (IOException e) {
      log.warn("No terminal can reach this cluster: {}", e.toString());
    }
  }

  /** Directs the HTTP port to this cluster. Its clients see no more than a terminal does. */
  void serveHttp(HttpGateway http) {
    http.follow(
        clients(),
        operatorStore::latest,
        cluster.config().tolerance(),
        () -> terminalRestriction() == TerminalService.Restriction.CLUSTER_HIDDEN);
  }

  /** A terminal reaches only the cluster that is in the window. */
  void closeTerminal() {
    TerminalSocket open = terminal;
    terminal = null;
    if (open != null) {
      open.close();
    }
  }

  private TerminalService.Restriction terminalRestriction() {
    if (drill != null && drill.status().workplace() == Workplace.TERMINAL_ONLY) {
      return TerminalService.Restriction.CLUSTER_HIDDEN;
    }
    if (drill != null && drill.clock().isHeld()) {
      return TerminalService.Restriction.ON_HOLD;
    }
    return demo == null
        ? TerminalService.Restriction.NONE
        : TerminalService.Restriction.DEMONSTRATION;
  }

  @Nullable TaskService tasks() {
    return tasks;
  }

  boolean servesTerminal() {
    return terminal != null;
  }

  @Nullable Demo demo() {
    return demo;
  }

  @Nullable ExerciseState led() {
    return led;
  }

  /** Closes the session to make room for another, which joined trainees will follow. */
  void closeForSuccessor() {
    if (socket != null) {
      socket.announceClosing(true);
    }
    close();
  }

  /** Closes the session, which may take seconds. Safe to call twice. */
  @Override
  public void close() {
    if (socket != null) {
      socket.announceClosing(false);
    }
    closeTerminal();
    if (drill != null) {
      drill.close();
    }
    if (references != null) {
      references.close();
    }
    try {
      cluster.close();
    } catch (RuntimeException e) {
      log.error("The cluster did not stop gracefully", e);
    }
    if (socket != null) {
      socket.close();
    }
    store.close();
    recording.close();
    if (led != null) {
      operatorStore.close();
      deleteDirectory(Objects.requireNonNull(led).data());
    }
  }

  /** Removes a directory that no cluster has open. */
  static void deleteDirectory(Path data) {
    try {
      DataDirectory.removeTemporary(data);
    } catch (IOException e) {
      log.warn("{} could not be removed", data, e);
    }
  }
}
