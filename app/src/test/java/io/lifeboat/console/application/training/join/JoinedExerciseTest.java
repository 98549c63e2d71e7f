package io.lifeboat.console.application.training.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import io.lifeboat.console.application.training.instructor.ExerciseStatus.Phase;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Trainees who reach a real exercise through relay processes. */
@Timeout(300)
@Tag("integration")
class JoinedExerciseTest {
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final List<FactRecord> facts = new CopyOnWriteArrayList<>();
  @TempDir Path data;
  private EmbeddedCluster cluster;
  private InstructorLedExercise exercise;
  private DrillSession session;
  private ExerciseSocket socket;

  @BeforeEach
  void openExercise() throws IOException {
    Drill drill = BuiltInDrills.load("the-leader-dies");
    cluster = closeLater(new EmbeddedCluster(drill.initialCluster().config(7)));
    cluster.subscribe(facts::add);
    exercise = new InstructorLedExercise(cluster);
    session = closeLater(DrillSession.of(exercise.drillCluster(), drill, 7));
    socket = closeLater(new ExerciseSocket(ExerciseSocket.pathIn(data), exercise, session));
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void teamActsByNameAndKeepsDebriefWhenExerciseEnds() {
    JoinedExercise ada = join(target(), "Ada");
    JoinedExercise bo = join(target(), "");
    until(() -> ada.exerciseStatus().team().equals(List.of("Ada", "Trainee 1")));
    exercise.instructorCluster().start().toCompletableFuture().join();
    until(() -> bo.status().tasks().stream().anyMatch(task -> !task.task().hints().isEmpty()));

    bo.setTrainee("Bo");
    bo.takeHint(
        bo.status().tasks().stream()
            .filter(task -> !task.task().hints().isEmpty())
            .findFirst()
            .orElseThrow()
            .task()
            .id());
    bo.diagnose(MalfunctionKind.LEADER_KILLED, List.of(NodeId.of(1)));
    outcome(ada, new LogbookCommand.ActOnAlarm(null, LogbookCommand.AlarmAct.ACKNOWLEDGE, 0));
    outcome(ada, new OperatorCommand.ClientRead("k", null));
    until(() -> ada.status().diagnoses().size() == 1);
    socket.announceClosing(false);
    socket.close();

    assertThat(authors(LogbookCommand.TakeHint.class)).containsExactly("Bo");
    assertThat(authors(LogbookCommand.ActOnAlarm.class)).containsExactly("Ada");
    assertThat(session.reducer().progress().attendance().trainees()).containsExactly("Ada", "Bo");
    Messages english = Messages.strict(Language.ENGLISH);
    assertThat(english.format(DrillFormatter.diagnosis(ada.status().diagnoses().getFirst())))
        .startsWith("Bo · ");
    assertThat(
            session.reducer().traineeState().events().stream()
                .map(event -> english.format(event.title())))
        .contains(
            "Trainee 1 is now called Bo",
            "Bo · Hint 1 was opened",
            "Ada · Acknowledge the alarm: all of them")
        .anyMatch(title -> title.startsWith("Ada · Requested"));
    until(() -> bo.exerciseStatus().phase() == Phase.ENDED);
    assertThat(
            english.format(
                bo.debrief().toCompletableFuture().getNow(null).effects().getFirst().words()))
        .startsWith("Ada · ");
    assertThat(outcome(bo, new OperatorCommand.ClientRead("k", null)).explanation())
        .isEqualTo(Explanation.EXERCISE_ENDED.of());
    assertThat(bo.rejoinable().toCompletableFuture()).isNotDone();
  }

  @Test
  void lostTraineeRejoinsUnderSameName() throws IOException {
    JoinedExercise.Target target = target();
    JoinedExercise first = join(target, "");

    Files.writeString(data.resolve("failure"), "255");
    LocalRelay.dropLatest(ExerciseSocket.pathIn(data));
    until(() ->
        first.exerciseStatus().phase() == Phase.DISCONNECTED && exercise.team().names().isEmpty());
    assertThat(outcome(first, new OperatorCommand.ClientRead("k", null)))
        .isInstanceOf(Outcome.Fail.class);
    assertThat(first.rejoinable().toCompletableFuture()).isNotDone();

    Files.delete(data.resolve("failure"));
    first.rejoinable().toCompletableFuture().join();
    first.close();
    assertThat(join(target, "").exerciseStatus().team()).containsExactly("Trainee 1");
  }

  @Test
  void secondConnectionOfWindowReplacesFirst() {
    JoinedExercise.Target target = target();
    JoinedExercise first = join(target, "Ada");

    assertThat(join(target, "Ada").exerciseStatus().team()).containsExactly("Ada");
    until(() -> first.exerciseStatus().phase() == Phase.DISCONNECTED);
    assertThat(exercise.team().names()).containsExactly("Ada");
  }

  @Test
  void exerciseHasEndedWhenHostAnswersWithoutOne() throws IOException {
    JoinedExercise ada = join(target(), "Ada");

    Files.writeString(data.resolve("failure"), "2");
    LocalRelay.dropLatest(ExerciseSocket.pathIn(data));

    until(() -> ada.exerciseStatus().phase() == Phase.ENDED);
  }

  @Test
  void traineeFollowsToNextCluster() throws IOException {
    JoinedExercise.Target target = target();
    JoinedExercise first = join(target, "Ada");
    exercise.setTraineePaused(true);
    until(() -> first.exerciseStatus().phase() == Phase.HELD);

    socket.announceClosing(true);
    socket.close();
    until(() -> first.exerciseStatus().phase() == Phase.SWITCHING);
    openExercise();
    first.rejoinable().toCompletableFuture().join();
    first.close();

    JoinedExercise second = closeLater(new JoinedExercise(target));
    second.start().toCompletableFuture().join();
    until(() ->
        second.exerciseStatus().equals(new ExerciseStatus(Phase.RUNNING, List.of("Ada"), "Ada")));
  }

  private JoinedExercise.Target target() {
    return LocalRelay.target(ExerciseSocket.pathIn(data), data.resolve("failure"));
  }

  private JoinedExercise join(JoinedExercise.Target target, String name) {
    JoinedExercise joined = closeLater(new JoinedExercise(target));
    joined.setTrainee(name);
    joined.start().toCompletableFuture().join();
    until(() -> joined.exerciseStatus().you() != null);
    return joined;
  }

  private static Outcome outcome(JoinedExercise trainee, Command command) {
    return trainee.submit(command).outcome().toCompletableFuture().join();
  }

  private List<String> authors(Class<? extends Command> kind) {
    return facts.stream()
        .map(FactRecord::fact)
        .flatMap(fact ->
            fact instanceof Fact.CommandRequested request
                    && request.actor() == Actor.OPERATOR
                    && kind.isInstance(request.command())
                ? Stream.of(request.name())
                : Stream.empty())
        .toList();
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.push(resource);
    return resource;
  }

  private static void until(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
  }
}
