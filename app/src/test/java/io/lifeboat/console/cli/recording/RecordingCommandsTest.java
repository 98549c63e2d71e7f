package io.lifeboat.console.cli.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.archive.RecordingsController;
import io.lifeboat.console.application.recording.report.ReportFormat;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
class RecordingCommandsTest {
  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final List<ConsoleOptions> opened = new ArrayList<>();

  @Test
  void listsRecordingsWithSummary() throws IOException {
    write("2026-04-01_12-00-00_42.lifeboat");
    Files.writeString(folder.resolve("broken.lifeboat"), "no recording\n");

    assertThat(execute("recordings", "--lang", "en", "--folder", folder.toString())).isZero();

    List<String> lines = out.toString().lines().toList();
    assertThat(lines.get(0)).contains("Recording", "Leader changes", "State");
    assertThat(lines.get(1)).contains("broken.lifeboat", "damaged at line 1, column 1");
    assertThat(lines.get(2)).contains("2026-04-01_12-00-00_42.lifeboat", "0:00:00", "complete");
    assertThat(lines.getLast()).isEqualTo("These recordings are in " + folder + ".");
  }

  @Test
  void listsDrillAndTrainees() throws IOException {
    write("calm.lifeboat");
    DrillRecordings.write(
        folder.resolve("team.lifeboat"),
        DrillRecordings.perfect("Ann", "B\nen").trainee(new LogbookCommand.Attend("Late", true)));

    execute("recordings", "--lang", "en", "--folder", folder.toString());

    assertThat(out.toString())
        .containsPattern("Recording +Drill +Trainee")
        .containsPattern("team.lifeboat +Respond to your first alarm +Ann, B en  ")
        .containsPattern("calm.lifeboat +– +–");
    assertThat(
            Messages.strict(Language.ENGLISH)
                .format(new Recordings(folder).list().getFirst().description()))
        .isEqualTo("Ann, B en · Respond to your first alarm");
  }

  @Test
  void reportsEmptyFolder() {
    execute("recordings", "--lang", "zh", "--folder", folder.toString());
    assertThat(out.toString()).contains("中没有录像");
  }

  @Test
  void reportWarnsAboutUnreadableInput() throws IOException {
    Path file = write("a.lifeboat");
    Files.writeString(folder.resolve("a.lifeboat.notes.json"), "by hand");
    String csv = folder.resolve("a.csv").toString();

    assertThat(execute("report", file.toString(), "--lang", "en", "--format", " CSV ")).isZero();
    assertThat(out.toString()).startsWith("\"at_ms\"");
    assertThat(err.toString())
        .contains("a.lifeboat.notes.json cannot be read")
        .doesNotContain("at ");

    List<String> lines = Files.readAllLines(file);
    lines.set(4, "nonsense");
    Files.write(file, lines);
    assertThat(execute("report", file.toString(), "--lang", "en", "--out", csv))
        .isEqualTo(ExitCode.NOT_KNOWN);
    assertThat(err.toString()).contains("a.lifeboat is damaged at line 5");
    assertThat(Path.of(csv)).content().startsWith("\uFEFF\"at_ms\"");
  }

  @Test
  void separatorAppliesToReportAndScores() throws IOException {
    Path file = folder.resolve("a.lifeboat");
    DrillRecordings.write(file, DrillRecordings.perfect("Ann; B. Lee"));
    Path report = folder.resolve("report.csv");
    Path scores = folder.resolve("scores.csv");

    for (String separator : List.of("semicolon", "comma", "semicolon")) {
      assertThat(execute("report", file.toString(), "--out=" + report, "--separator=" + separator))
          .isZero();
      assertThat(execute("score", file.toString(), "--out=" + scores, "--separator=" + separator))
          .isZero();
    }

    assertThat(Files.readAllLines(report).getFirst())
        .isEqualTo("\uFEFF\"at_ms\";\"kind\";\"nodes\";\"took_ms\";\"text\"");
    assertThat(Files.readAllLines(report).stream().skip(1))
        .allMatch(line -> line.matches("\\d+,\\d{3};\"[a-z-]+\";\".*\";(\\d+,\\d{3})?;\".*\""))
        .anyMatch(line -> line.endsWith(";\"Ann; B. Lee\""));
    assertThat(scores)
        .content(StandardCharsets.UTF_8)
        .startsWith("\uFEFFname;drill;title;")
        .contains("\n\"Ann; B. Lee\";\"the-leader-dies\";", ";7;70;70;100;");
  }

  @ParameterizedTest
  @CsvSource({"a.xlsx, true", "a.PDF, true", "a.html, false", "a.csv, false", "a.out, false"})
  void warnsOfNameThatSuggestsAnotherFormat(String name, boolean warns) throws IOException {
    String file = write("a.lifeboat").toString();

    assertThat(execute("report", file, "--lang=en", "--out=" + folder.resolve(name))).isZero();
    assertThat(err.toString().contains("holds HTML, although")).isEqualTo(warns);
  }

  @Test
  void findsOwnRecordingByItsListedName() throws Exception {
    Path own = write("own.lifeboat");

    assertThat(RecordingFile.find("own.lifeboat", folder)).contains(own);
    assertThat(RecordingFile.find("./own.lifeboat", folder)).isEmpty();
    assertThat(RecordingFile.find("other.lifeboat", folder)).isEmpty();
  }

  @Test
  void refusesSeparatorWithoutCsv() throws IOException {
    String file = write("a.lifeboat").toString();

    for (List<String> command :
        List.of(
            List.of("report", file),
            List.of("score", file),
            List.of("class", "the-leader-dies"),
            List.of("classes", "--folder=" + folder))) {
      err.getBuffer().setLength(0);
      assertThat(
              execute(command.getFirst(), command.getLast(), "--lang=en", "--separator=semicolon"))
          .isEqualTo(ExitCode.USAGE);
      assertThat(err.toString()).contains("--separator applies only to CSV");
    }
  }

  @ParameterizedTest
  @CsvSource({"de-DE, ;", "fr-FR, ;", "en-US, ','", "zh-CN, ','", "ar-EG, ','"})
  void windowFollowsRegionalSettings(String region, String separator) throws IOException {
    Path file = write("a.lifeboat");
    Path csv = folder.resolve("a.csv");
    Locale original = Locale.getDefault(Locale.Category.FORMAT);
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(region));
    try {
      new RecordingsController(new Recordings(folder), Runnable::run, Runnable::run)
          .writeReport(file, ReportFormat.CSV, Language.ENGLISH, csv);
    } finally {
      Locale.setDefault(Locale.Category.FORMAT, original);
    }

    assertThat(Files.readString(csv)).startsWith("\uFEFF\"at_ms\"" + separator);
  }

  @Test
  void reportRefusesToOverwriteRecording() throws IOException {
    Path file = write("a.lifeboat");
    byte[] before = Files.readAllBytes(file);

    for (String format : List.of("html", "json", "csv")) {
      assertThat(execute("report", file.toString(), "--format", format, "--out", file.toString()))
          .isEqualTo(ExitCode.USAGE);
    }
    assertThat(file).hasBinaryContent(before);
  }

  @Test
  void openPassesFileToConsole() throws IOException {
    Path file = write("a.lifeboat");

    assertThat(execute("open", "--theme", "dark", file.toString())).isEqualTo(7);
    assertThat(opened.getFirst().start())
        .isEqualTo(new ConsoleOptions.Replay(file.toAbsolutePath()));
    assertThat(opened.getFirst().theme()).isEqualTo(ConsoleOptions.ThemeChoice.DARK);

    execute("open");
    assertThat(opened.getLast().start()).isEqualTo(new ConsoleOptions.OwnCluster(true));
  }

  @Test
  void rejectsNonRecordingInOneLine() throws IOException {
    Path letter = folder.resolve("letter.txt");
    Files.writeString(letter, "Dear Sir or Madam\n");

    assertThat(execute("open", "--lang", "en", letter.toString())).isEqualTo(ExitCode.USAGE);
    assertThat(execute("open", "--lang", "en", folder.resolve("none").toString()))
        .isEqualTo(ExitCode.USAGE);

    assertThat(err.toString().lines()).hasSize(2);
    assertThat(err.toString()).contains("letter.txt is not a recording", "there is no file");
    assertThat(opened).isEmpty();
  }

  @Test
  void recordsUnderPseudonymByDefault() {
    execute();
    assertThat(opened.getFirst().records()).isTrue();
    assertThat(opened.getFirst().operator()).isNull();

    execute("--no-recording", "--name", "Kim");
    assertThat(opened.getLast().records()).isFalse();
    assertThat(opened.getLast().operator()).isEqualTo("Kim");
  }

  private Path write(String name) throws IOException {
    Path file = folder.resolve(name);
    try (HistoryWriter writer =
        HistoryWriter.open(file, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity())) {
      Facts.healthy(3).records().forEach(writer::onFact);
    }
    return file;
  }

  private int execute(String... arguments) {
    Terminal terminal = new Terminal(new PrintWriter(out, true), new PrintWriter(err, true));
    return new LifeboatCommand(
            options -> {
              opened.add(options);
              return 7;
            },
            EmbeddedCluster::new,
            RunLimits.DEFAULT,
            terminal)
        .execute(List.of(arguments));
  }
}
