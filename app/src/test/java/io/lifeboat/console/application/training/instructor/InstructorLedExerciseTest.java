package io.lifeboat.console.application.training.instructor;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.FakeCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstructorLedExerciseTest {
  private static final Command NOTE = new LogbookCommand.WriteNote("slow", false);

  private final FakeCluster cluster = new FakeCluster();
  private final InstructorLedExercise exercise = new InstructorLedExercise(cluster);
  private final Team team = exercise.team();

  private Team.Member join(String name) {
    return team.join(UUID.randomUUID(), name);
  }

  @Test
  void holdAndCheckpointRefuseOutsideClients() {
    ClientAnswer served = new ClientAnswer.Served(null, 0, NodeId.of(1), false);
    ClientPort port = exercise.traineeClients(_ -> CompletableFuture.completedStage(served));
    ClientRequest delete = new ClientRequest.Delete("a", RequestPriority.NORMAL);

    for (Consumer<Boolean> pause :
        List.<Consumer<Boolean>>of(exercise::setTraineePaused, exercise::setSavingCheckpoint)) {
      pause.accept(true);
      assertThat(port.send(delete))
          .isCompletedWithValueMatching(ClientAnswer.Refused.class::isInstance);
      pause.accept(false);
      assertThat(port.send(delete)).isCompletedWithValue(served);
    }
  }

  @Test
  void everyoneGetsDistinctName() {
    Stream.of("Ada", "", "ada", " \t", "Trainee 3", "", "Ada").forEach(this::join);

    assertThat(team.names())
        .containsExactly(
            "Ada", "Trainee 1", "ada 2", "Trainee 2", "Trainee 3", "Trainee 4", "Ada 3");
  }

  @Test
  void namesAreCleanedAndBounded() {
    assertThat(join(" Ada\r\n\u202eLovelace\u0085").name()).isEqualTo("Ada Lovelace");
    assertThat(join("😀".repeat(9_999)).name()).isEqualTo("😀".repeat(60));
    assertThat(join("=1+1 {0}").name()).isEqualTo("=1+1 {0}");
  }

  @Test
  void returningTraineeDoesNotTakeNameInUse() {
    UUID window = UUID.randomUUID();
    team.join(window, "Ada").leave();
    join("Ada");

    assertThat(team.join(window, "Ada").name()).isEqualTo("Ada 2");
  }

  @Test
  void arrivalsAndDeparturesAreRecordedOnceClusterHasStarted() {
    join("Early").leave();
    Team.Member ada = join("Ada");
    assertThat(cluster.asked()).isEmpty();

    exercise.instructorCluster().start();
    ada.rename("Ada");
    ada.leave();

    assertThat(cluster.asked())
        .containsExactly(
            new LogbookCommand.Attend("Ada", true), new LogbookCommand.Attend("Ada", false));
  }

  @Test
  void localTraineeCountsOnlyAfterActing() {
    exercise.nameLocalTrainee(" ");
    exercise.drillCluster().submit(new LogbookCommand.GiveCue("first"), Actor.SCRIPT);
    exercise.instructorCluster().submit(NOTE);
    assertThat(team.names()).isEmpty();

    exercise.traineeCluster().submit(NOTE);
    assertThat(team.names()).containsExactly("Trainee 1");
    assertThat(exercise.localStatus().team()).as("one person is no team").isEmpty();

    join("Bo");
    assertThat(exercise.localStatus().team()).containsExactly("Trainee 1", "Bo");
  }

  @Test
  void nameGivenToDrillNamesLocalTrainee() {
    join("Ada");
    exercise.drillCluster().submit(new LogbookCommand.Attend("Ada", true));

    assertThat(exercise.localStatus().you()).isEqualTo("Ada 2");
  }

  @Test
  void switchCommandCannotClaimAnotherAuthor() {
    exercise
        .traineeCluster()
        .submit(new SwitchCommand.ChooseLevel(null, "Bo", "", null, false), Actor.OPERATOR, "Ada");

    assertThat(cluster.asked())
        .containsExactly(new SwitchCommand.ChooseLevel(null, "Ada", "", null, false));
  }

  @Test
  void holdOutlastsCheckpoint() {
    List<ExerciseStatus.Phase> phases = new ArrayList<>();
    exercise.addListener(() -> phases.add(exercise.phase()));

    exercise.setTraineePaused(true);
    exercise.setSavingCheckpoint(true);
    assertThat(refusal(exercise.traineeCluster())).isEqualTo(Explanation.SAVING_CHECKPOINT.of());
    assertThat(refusal(exercise.instructorCluster())).isEqualTo(Explanation.SAVING_CHECKPOINT.of());
    exercise.setSavingCheckpoint(false);

    assertThat(refusal(exercise.traineeCluster())).isEqualTo(Explanation.EXERCISE_ON_HOLD.of());
    assertThat(refusal(exercise.drillCluster())).isEqualTo(Explanation.EXERCISE_ON_HOLD.of());
    assertThat(phases)
        .containsExactly(
            ExerciseStatus.Phase.HELD,
            ExerciseStatus.Phase.SAVING_CHECKPOINT,
            ExerciseStatus.Phase.HELD);
  }

  private static Phrase refusal(Cluster handle) {
    return handle.submit(NOTE).outcome().toCompletableFuture().join().explanation();
  }
}
