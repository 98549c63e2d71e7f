package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import io.lifeboat.console.application.training.join.ExerciseSocket;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.application.training.join.LocalRelay;
import io.lifeboat.console.bootstrap.ConsoleApplication;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The window of a trainee who has joined an exercise. */
class JoinedWindowTest extends GuiTest {
  private Thread.UncaughtExceptionHandler before;
  private VisitedConsole console;

  @AfterEach
  void quit() throws Exception {
    Thread.setDefaultUncaughtExceptionHandler(before);
    assertThat(console.quit()).isEqualTo(ConsoleApplication.ENDED);
  }

  @Test
  @Timeout(300)
  void listsTeamRejoinsAndKeepsDebriefAfterEnd() throws Exception {
    before = Thread.getDefaultUncaughtExceptionHandler();
    Drill drill = BuiltInDrills.load("the-leader-dies");
    Path file = ExerciseSocket.pathIn(folder);
    Path failure = folder.resolve("failure");
    JoinedExercise.Target target = LocalRelay.target(file, failure);
    EmbeddedCluster cluster = new EmbeddedCluster(drill.initialCluster().config(7));
    InstructorLedExercise exercise = new InstructorLedExercise(cluster);
    try (DrillSession session = DrillSession.of(exercise.drillCluster(), drill, 7);
        ExerciseSocket socket = new ExerciseSocket(file, exercise, session);
        cluster) {
      exercise.instructorCluster().start();
      exercise.nameLocalTrainee("Ada Lovelace");
      console =
          VisitedConsole.open(
              config -> new JoinedExercise(target), ClusterConfig.defaults(0), folder);
      adopt(console.stage());
      size(1000, 700);
      until(this::listsTeam);
      assertThat(textOf("team-state")).contains("one cluster and one score");
      until(() -> session.status().phase() == DrillStatus.Phase.RUNNING);
      shot("joined-team");

      exercise.setTraineePaused(true);
      until(() -> isCovered("Paused"));
      Files.writeString(failure, "255");
      LocalRelay.dropLatest(file);
      until(() -> isCovered("was lost"));
      shot("joined-lost");
      Files.delete(failure);
      until(() -> isCovered("Paused") && listsTeam());

      socket.announceClosing(false);
    }
    until(() -> isThere("debrief") && textOf("team-state").contains("has ended"));
    assertThat(isThere("held")).isFalse();
    shot("joined-ended");
    click("show-cluster");
    click("language");
    shot("joined-ended-zh");
  }

  private boolean listsTeam() {
    return isThere("team-members")
        && textOf("team-members").equals("Taking part: Ada Lovelace and Trainee 1 (you)");
  }

  private boolean isCovered(String text) {
    return isThere("held") && textOf("held-words").contains(text);
  }

  private void until(BooleanSupplier condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> onFx(condition::getAsBoolean));
  }
}
