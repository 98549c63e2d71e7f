package io.lifeboat.console.application.training.instructor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus.Phase;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A hold stops the drill's own cluster, and can be ended although no timer runs. */
@Tag("integration")
@Timeout(300)
class HeldClusterTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Test
  void holdStopsClusterAndDrillGoesOn() throws InterruptedException {
    Drill drill = BuiltInDrills.load("the-leader-dies");
    try (Cluster cluster = new EmbeddedCluster(ClusterConfig.defaults(7).withSize(3));
        ConsoleStore store = ConsoleStore.of(cluster);
        DrillSession session = DrillSession.of(cluster, drill, 7)) {
      cluster.start();
      await().atMost(LIMIT).until(() -> session.status().phase() == Phase.RUNNING);

      session.clock().hold(true);
      await().atMost(LIMIT).until(() -> store.latest().clock().isPaused());
      long nanos = cluster.environment().nanoTime();
      Environment.system().sleep(Duration.ofMillis(300));
      assertThat(cluster.environment().nanoTime()).isEqualTo(nanos);

      session.giveUp();
      await().atMost(LIMIT).until(() -> session.status().phase() == Phase.OVER);
      session.clock().hold(false);
      await().atMost(LIMIT).until(() -> cluster.environment().nanoTime() > nanos);
    }
  }

  @Test
  void checkpointIsSavedOnRunningClockAndHoldOutlastsIt() {
    try (Cluster cluster = new EmbeddedCluster(ClusterConfig.defaults(7).withSize(1));
        ConsoleStore store = ConsoleStore.of(cluster)) {
      InstructorLedExercise exercise = new InstructorLedExercise(cluster);
      cluster.environment().join(cluster.start());
      exercise.setTraineePaused(true);
      await().atMost(LIMIT).until(() -> store.latest().clock().isPaused());

      exercise.setSavingCheckpoint(true);
      await().atMost(LIMIT).until(() -> !store.latest().clock().isPaused());
      exercise.setSavingCheckpoint(false);

      await().atMost(LIMIT).until(() -> store.latest().clock().isPaused());
      assertThat(exercise.phase()).isEqualTo(ExerciseStatus.Phase.HELD);
    }
  }
}
