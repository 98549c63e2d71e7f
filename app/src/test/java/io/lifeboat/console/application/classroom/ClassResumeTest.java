package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.results.CourseNumbers;
import io.lifeboat.console.application.results.Percent;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a class keeps on the instructor's machine, and what it makes of the results. */
@Timeout(120)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
class ClassResumeTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final Drill FIRST = BuiltInDrills.load("the-leader-dies");
  private static final Drill FIFTH = BuiltInDrills.load("work-on-the-switches");

  @TempDir Path parent;

  private ClassServer server;
  private ClassFolder folder;

  @BeforeEach
  void open() throws IOException {
    server = ClassServer.open(InetAddress.getLoopbackAddress(), 0, parent);
    folder = server.roster().folder();
    server.roster().start(FIRST, 7);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private ScriptedSeat seat(String name) throws IOException {
    return ScriptedSeat.of(server.line(), name, name);
  }

  private static TraineeProgress finished(int round, int points, MalfunctionKind... wrong) {
    return new TraineeProgress(
        round,
        TraineeProgress.Stage.FINISHED,
        null,
        9,
        points,
        50,
        0,
        TraineeProgress.Stuck.NO,
        Set.of(wrong));
  }

  private static ClassMessage.@Nullable Assignment assignment(ScriptedSeat seat)
      throws IOException {
    return ((ClassMessage.Orders) seat.report(null)).assignment();
  }

  private Path key() {
    return folder.path().resolve(".state").resolve("key.json");
  }

  @Test
  void everyAnsweredReportIsOnDiskWhileClassIsOpen() throws IOException {
    try (ScriptedSeat ada = seat("Ada")) {
      ada.upload("run", 0, new byte[3]);
      ada.report(finished(1, 40));

      ClassRow saved = new Roster(folder, ClassLimits.DEFAULT).rows().getFirst();

      assertThat(saved)
          .usingRecursiveComparison()
          .comparingOnlyFields("name", "progress", "attempts", "upload")
          .isEqualTo(server.roster().rows().getFirst());
    }
  }

  @Test
  void resumesWithSameLineSeatsAndRecordings() throws IOException {
    JoinLine line = server.line();
    try (var _ = seat("Ada");
        ScriptedSeat bob = seat("Bob")) {
      bob.upload("run", 0, new byte[3]);
      bob.report(finished(1, 40));
    }
    server.close();

    server = ClassServer.resume(folder, null, null);

    assertThat(server.line()).isEqualTo(line);
    try (ScriptedSeat bob = seat("Bob")) {
      assertThat(assignment(bob)).as("a finished drill is not repeated").isNull();
      assertThat(bob.upload("run", 3, new byte[2])).isEqualTo(5);
    }
    assertThat(server.roster().rows()).extracting(ClassRow::name).containsExactly("Ada", "Bob");
    assertThat(server.roster().rows().getLast().progress()).isEqualTo(finished(1, 40));
  }

  @Test
  void onlyAddressChangesWhenPortIsTaken() throws IOException {
    JoinLine line = server.line();
    server.close();

    try (var _ = new ServerSocket(line.port(), 0, InetAddress.getLoopbackAddress())) {
      server = ClassServer.resume(folder, null, null);
    }

    assertThat(server.line())
        .isNotEqualTo(line)
        .isEqualTo(line.at(line.host(), server.line().port()));
  }

  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "it has only one loopback address")
  void openClassMovesToAnotherAddressWithItsHold() {
    JoinLine line = server.line();
    server.close();
    try (InstructorClassController instructor =
        new InstructorClassController(parent, (file, name) -> {}, Runnable::run, Runnable::run)) {
      assertThat(instructor.viewInterrupted()).isTrue();
      assertThat(instructor.isOpen()).as("nothing listens unasked").isFalse();
      instructor.resume(InetAddress.getLoopbackAddress());
      instructor.shown().roster().hold(true);

      instructor.resume(InetAddress.ofLiteral("127.0.0.2"));

      assertThat(instructor.shown().line()).isEqualTo(line.at("127.0.0.2", line.port()));
      assertThat(instructor.statusMessage().key()).isEqualTo(ClassMsg.MOVED);
      assertThat(instructor.shown().roster().isHeld()).isTrue();
    }
  }

  @Test
  void keyIsReadableOnlyByItsOwner() throws IOException {
    assumeTrue(parent.getFileSystem().supportedFileAttributeViews().contains("posix"));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key())))
        .isEqualTo("rw-------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key().getParent())))
        .isEqualTo("rwx------");
  }

  @Test
  void endDeletesKeyAndKeepsResults() throws IOException {
    try (ScriptedSeat ada = seat("Ada")) {
      ada.report(finished(1, 40));
    }

    server.end();

    try (Stream<Path> files = Files.walk(parent)) {
      assertThat(files.filter(Files::isRegularFile).toList())
          .allSatisfy(file ->
              assertThat(file).content().doesNotContain(server.line().secret(), "certificate\":"));
    }
    assertThatThrownBy(() -> ClassServer.resume(folder, null, null))
        .isInstanceOf(IOException.class);
    assertThat(ClassFolder.listIn(parent).getFirst().summary())
        .isEqualTo(new ClassFolder.Summary(folder, 1, 0, true));
    assertThat(new Roster(folder, ClassLimits.DEFAULT).rows().getFirst().best(FIRST))
        .contains(new Percent(80, true, true));
  }

  @Test
  void secondConsoleCanNeitherResumeNorEndOpenClass() {
    assertThatThrownBy(() -> ClassServer.resume(folder, null, null))
        .isInstanceOf(ClassFolder.InUseException.class);
    assertThatThrownBy(folder::end).isInstanceOf(ClassFolder.InUseException.class);
    assertThat(key()).exists();
  }

  @Test
  void damagedKeyIsNamedAndClassCanStillBeEnded() throws IOException {
    server.close();
    Files.writeString(key(), Files.readString(key()).replace("\"key\":\"", "\"key\":\"AAAA"));

    assertThatThrownBy(() -> ClassServer.resume(folder, null, null))
        .isInstanceOfSatisfying(
            IOException.class,
            e ->
                assertThat(ENGLISH.format(ClassFormatter.reason(e)))
                    .endsWith("key.json is damaged"));
    folder.end();
    assertThat(key()).doesNotExist();
  }

  @Test
  void drillForSelectedReachesNoOneElse() throws IOException {
    try (ScriptedSeat ada = seat("Ada");
        ScriptedSeat bob = seat("Bob")) {
      server.roster().start(FIFTH, 8, Set.of(2));

      assertThat(assignment(ada).round()).isEqualTo(1);
      assertThat(assignment(bob).round()).isEqualTo(2);
    }
    try (ScriptedSeat late = seat("Cem")) {
      assertThat(assignment(late).round()).isEqualTo(1);
      server.roster().endDrills();
      assertThat(assignment(late)).isNull();
    }
  }

  @Test
  void keepsBestScoreOfEachDrill() throws IOException {
    server.roster().start(FIFTH, 8);
    server.roster().start(FIRST, 9);
    try (ScriptedSeat ada = seat("Ada")) {
      ada.report(finished(1, 40));
      ada.report(finished(2, 10));
      ada.report(finished(3, 30));
    }

    ClassRow row = server.roster().rows().getFirst();
    assertThat(server.roster().plan().drills())
        .extracting(drill -> row.best(drill).orElseThrow().value())
        .containsExactly(80, 20);
  }

  @Test
  void drillsHaveTheirCourseNumbers() {
    assertThat(ENGLISH.format(ClassFormatter.title(FIFTH))).startsWith("5. ");
    assertThat(CourseNumbers.headings(List.of("own", FIFTH.id(), "empty-disk")).values())
        .containsExactly("A", "5", "B");
  }

  @Test
  void namesMostCommonWrongAnswer() throws IOException {
    Roster roster = server.roster();
    try (ScriptedSeat ada = seat("Ada");
        ScriptedSeat bob = seat("Bob");
        ScriptedSeat cem = seat("Cem")) {
      cem.report(finished(1, 50));
      assertThat(ClassFormatter.wrongAnswer(roster.rows(), roster.plan())).isEmpty();
      ada.report(finished(1, 40, MalfunctionKind.LEADER_KILLED));
      assertThat(ClassFormatter.wrongAnswer(roster.rows(), roster.plan()).map(Text::key))
          .contains(ClassMsg.WRONG_PLACE);
      ada.report(finished(1, 40, MalfunctionKind.LEADER_KILLED, MalfunctionKind.OVERLOAD));
      bob.report(finished(1, 40, MalfunctionKind.OVERLOAD));
    }

    assertThat(WrongAnswer.mostCommon(roster.rows(), FIRST))
        .contains(new WrongAnswer(MalfunctionKind.OVERLOAD, 2, 3));
  }
}
