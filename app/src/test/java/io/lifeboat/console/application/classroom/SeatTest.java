package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.classroom.TraineeProgress.Stage;
import io.lifeboat.console.application.results.CourseNumbers;
import io.lifeboat.console.application.results.FirstAttempt;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cases that a trainee has passed at the first attempt, as the instructor sees them. */
class SeatTest {
  @TempDir Path directory;
  private ClassFolder folder;
  private Seat seat;
  private ClassPlan plan = new ClassPlan(List.of(), 0);

  @BeforeEach
  void takeSeat() throws IOException {
    folder = ClassFolder.create(directory);
    seat = new Seat(folder, 1, "ticket", "Ada", ClassLimits.DEFAULT);
  }

  /** Starts a round of the course's drill with this number, and reports these stages in it. */
  private void play(int drill, int hints, Stage... stages) throws IOException {
    plan = plan.with(BuiltInDrills.load(BuiltInDrills.NAMES.get(drill - 1)), 7, Set.of());
    int round = plan.rounds().size();
    for (Stage stage : stages) {
      TraineeProgress progress =
          new TraineeProgress(
              round, stage, null, 9, 10, 10, hints, TraineeProgress.Stuck.NO, Set.of());
      seat.take(new ClassMessage.Report(round, List.of(progress), null, true), plan);
    }
  }

  private String shown() throws IOException {
    seat.save();
    ClassRow row = Seat.read(folder, 1, plan, ClassLimits.DEFAULT).orElseThrow().row(plan, false);
    List<String> drills = plan.drills().stream().map(Drill::id).toList();
    return Messages.strict(Language.ENGLISH)
        .format(ClassFormatter.firstAttempts(row, CourseNumbers.headings(drills)).orElseThrow());
  }

  @Test
  void onlyFirstRoundWhoseClockRanCounts() throws IOException {
    play(1, 0, Stage.FAILED);
    play(1, 0, Stage.BRIEFING, Stage.RUNNING, Stage.FINISHED);
    play(2, 0, Stage.RUNNING, Stage.LEFT);
    play(2, 0, Stage.FINISHED);
    play(3, 1, Stage.FINISHED);
    play(4, 0, Stage.RUNNING);

    assertThat(shown()).isEqualTo("1 of 4: 1 · not known: 4");
  }

  @Test
  void drillThatStartsOverIsNoFirstAttempt() throws IOException {
    play(1, 0, Stage.RUNNING, Stage.BRIEFING, Stage.RUNNING, Stage.FINISHED);

    assertThat(shown()).isEqualTo("0 of 1");
  }

  @Test
  void unseenEarlierRunIsNotKnown() throws IOException {
    play(1, 0, Stage.FINISHED);
    for (String run : List.of("a", "b")) {
      ClassMessage.Chunk chunk = new ClassMessage.Chunk(run, 1, 0, "eA==");
      seat.take(new ClassMessage.Report(1, List.of(), chunk, true), plan);
    }

    assertThat(shown()).isEqualTo("0 of 1 · not known: 1");
  }

  @Test
  void finishedDrillsOfReleasedVersionAreNotKnown() throws IOException {
    Path classes =
        Released.unpack("c609389", directory.resolve("released"))
            .resolve("training/user/data/lifeboat/classes");
    folder = ClassFolder.listIn(classes).getFirst();
    plan = ClassPlan.read(folder);
    seat = Seat.read(folder, 1, plan, ClassLimits.DEFAULT).orElseThrow();

    assertThat(seat.row(plan, false).cases().with(FirstAttempt.NOT_KNOWN)).hasSize(2);
    assertThat(shown()).startsWith("0 of 2 · not known: ");
  }
}
