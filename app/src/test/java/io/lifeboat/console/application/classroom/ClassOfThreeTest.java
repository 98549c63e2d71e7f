package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.Launcher;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.training.drill.ScriptedTrainee;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code lifeboat class} and its trainees as processes on loopback, each with a real cluster. */
@Tag("slow")
@Timeout(600)
class ClassOfThreeTest {
  @TempDir Path folder;

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void killProcesses() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  private Process start(String log, Class<?> main, String... arguments) throws IOException {
    processes.add(JavaProcess.start(folder, log, main, arguments));
    return processes.getLast();
  }

  private Process trainee(String line, String name, ScriptedTrainee.Script script)
      throws IOException {
    return start(
        name, ScriptedTrainee.class, line, name, folder.resolve(name).toString(), script.name());
  }

  private String printed() throws IOException {
    return new String(Files.readAllBytes(folder.resolve("instructor.log")), StandardCharsets.UTF_8);
  }

  private void awaitPrinted(String pattern) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(4))
        .untilAsserted(() -> assertThat(printed()).containsPattern(pattern));
  }

  @Test
  void threeTraineesGetThreeScores() throws Exception {
    Path classes = folder.resolve("classes");
    Process instructor =
        start(
            "instructor",
            Launcher.class,
            "class",
            "the-leader-dies",
            "--seed=7",
            "--trainees=3",
            "--lang=en",
            "--folder=" + classes);
    JoinLine line = printedLine();

    String guess = new JoinLine(line.host(), line.port(), line.fingerprint(), "00000000").text();
    assertThat(trainee(guess, "Eve", ScriptedTrainee.Script.PERFECT).waitFor()).isZero();
    assertThat(folder.resolve("Eve").resolve("status")).hasContent("status-wrong-secret");

    Process cem = trainee(line.text(), "Cem", ScriptedTrainee.Script.HASTY);
    awaitPrinted("Cem: working");
    cem.destroyForcibly().waitFor();
    awaitPrinted("Cem: offline");
    trainee(line.text(), "Ada", ScriptedTrainee.Script.PERFECT);
    trainee(line.text(), "Bob", ScriptedTrainee.Script.GIVES_UP);
    cem = trainee(line.text(), "Cem", ScriptedTrainee.Script.HASTY);

    assertThat(instructor.waitFor()).as(printed()).isZero();
    Map<String, Integer> live = new TreeMap<>();
    Pattern.compile("(?m)^(\\w+): (?:finished|ended early).*, (\\d+) of 70")
        .matcher(printed())
        .results()
        .forEach(row -> live.put(row.group(1), Integer.valueOf(row.group(2))));
    assertThat(live).as(printed()).containsOnlyKeys("Ada", "Bob", "Cem");
    assertThat(live.values()).as(printed()).doesNotHaveDuplicates();
    assertThat(printed()).contains("Cem: finished, attempt 2").doesNotContain("Eve");
    assertThat(recordedScores(classes)).isEqualTo(live);
    assertThat(printed().substring(printed().indexOf("The class has ended")))
        .contains("Ada", "Bob", "Cem");
    assertThat(cem.waitFor()).isZero();
    assertThat(folder.resolve("Cem").resolve("status")).hasContent("status-ended");
  }

  @Test
  void unsentResultArrivesAfterInstructorIsKilled() throws Exception {
    Path classes = folder.resolve("classes");
    String[] common = {"--trainees=1", "--lang=en", "--folder=" + classes};
    Process killed = teach(common, "the-leader-dies", "--seed=7");
    JoinLine line = printedLine();
    Process ada = trainee(line.text(), "Ada", ScriptedTrainee.Script.HASTY);
    awaitPrinted("Ada: working");
    killed.destroyForcibly().waitFor();
    Awaitility.await()
        .atMost(Duration.ofMinutes(4))
        .ignoreExceptions()
        .until(() -> recordedScores(folder.resolve("Ada")).containsKey("Ada"));
    assertThat(recordedScores(classes)).isEmpty();

    Process resumed =
        teach(common, "--resume", "--save=" + folder.resolve("saved"), "--separator=semicolon");

    assertThat(printedLine()).isEqualTo(line);
    assertThat(resumed.waitFor()).as(printed()).isZero();
    Map<String, Integer> scores = recordedScores(folder.resolve("Ada"));
    assertThat(recordedScores(folder.resolve("saved"))).isEqualTo(scores);
    try (Stream<Path> saved = Files.list(folder.resolve("saved"))) {
      assertThat(Files.readString(saved.toList().getFirst().resolve("scores.csv")))
          .contains("name;drill;", "\"Ada\";");
    }
    assertThat(printed())
        .contains("Ada: finished, " + scores.get("Ada") + " of 70", "Most common wrong answer");
    assertThat(ClassFolder.listIn(classes)).singleElement().matches(ClassFolder::hasEnded);
    assertThat(ada.waitFor()).isZero();
  }

  private Process teach(String[] common, String... more) throws IOException {
    String[] arguments =
        Stream.of(new String[] {"class"}, common, more).flatMap(Stream::of).toArray(String[]::new);
    return start("instructor", Launcher.class, arguments);
  }

  private JoinLine printedLine() throws IOException {
    awaitPrinted("lifeboat join \\S+\\R");
    return printed()
        .lines()
        .flatMap(each -> JoinLine.parse(each).stream())
        .findFirst()
        .orElseThrow();
  }

  /** The scores of the finished drills, from the recordings that the instructor has received. */
  private static Map<String, Integer> recordedScores(Path classes) throws IOException {
    Map<String, Integer> scores = new TreeMap<>();
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(each -> each.toString().endsWith(Recordings.SUFFIX)).toList()) {
        RecordedScore.of(file)
            .score()
            .filter(score -> score.end() != null)
            .ifPresent(
                score -> scores.put(score.attendance().trainees().getFirst(), score.points()));
      }
    }
    return scores;
  }
}
