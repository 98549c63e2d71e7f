package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.classroom.TraineeClassController;
import io.lifeboat.console.application.recording.Recorder;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;

/**
 * A trainee's process for tests of a class: the console's logic on a real cluster, without a
 * window. Its arguments are the line, the name, the data folder and a {@link Script}.
 */
public final class ScriptedTrainee implements TraineeClassController.WindowControl {
  private final Queue<Runnable> home = new ConcurrentLinkedQueue<>();
  private final Script script;
  private final Recordings recordings;
  private final TraineeClassController controller;
  private Runnable move = () -> {};

  public enum Script {
    PERFECT,
    /** Starts with a wrong diagnosis. */
    HASTY,
    GIVES_UP
  }

  private ScriptedTrainee(Path data, Script script) {
    this.script = script;
    recordings = new Recordings(data.resolve("recordings"));
    controller = new TraineeClassController(data.resolve("seats"), this, Runnable::run, home::add);
  }

  /** Exits when the class is over, and leaves the last status in the file {@code status}. */
  public static void main(String[] arguments) throws IOException {
    Path data = Files.createDirectories(Path.of(arguments[2]));
    ScriptedTrainee trainee = new ScriptedTrainee(data, Script.valueOf(arguments[3]));
    trainee.controller.join(arguments[0], arguments[1]);
    Awaitility.await().pollInSameThread().atMost(Duration.ofMinutes(8)).until(trainee::step);
    Files.writeString(data.resolve("status"), trainee.controller.statusMessage().key().key());
    System.exit(0);
  }

  private boolean step() {
    for (Runnable task = home.poll(); task != null; task = home.poll()) {
      task.run();
    }
    move.run();
    return !controller.isJoined();
  }

  @Override
  public boolean openDrill(Drill drill, long seed) {
    return home.add(() -> play(drill, seed));
  }

  @Override
  public void setBlocked(boolean on) {}

  private void play(Drill drill, long seed) {
    Cluster cluster = new EmbeddedCluster(DrillCluster.config(drill, seed).orElseThrow());
    try {
      Recorder recorder = recordings.startRecording(cluster, _ -> {});
      DrillSession session = DrillSession.of(cluster, drill, seed);
      controller.attach(session, recorder.file(), recorder::close);
      ModelTrainee model = new ModelTrainee(cluster, session, ModelTrainee.Order.AS_ASKED);
      cluster.subscribe(model);
      move =
          () -> {
            if (session.status().phase() == DrillStatus.Phase.RUNNING) {
              open(session);
              move = model::act;
            }
          };
      cluster.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void open(DrillSession session) {
    switch (script) {
      case PERFECT -> {}
      case HASTY -> session.diagnose(MalfunctionKind.LEADER_KILLED, List.of(NodeId.of(1)));
      case GIVES_UP -> session.giveUp();
    }
  }
}
