package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.text.ExportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.export.Film;
import io.lifeboat.console.application.training.export.Slide;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command, with slides that no cluster has played. */
class TalkExportTest extends ConsoleCommandTest {
  private static final Film FILM = new Film("AAAA", "");

  private Path file() {
    return directory.resolve("talk.html");
  }

  private int export(int code, @Nullable Text problem, String language) {
    return new LifeboatCommand(
            options -> {
              var export = (ConsoleOptions.Export) options.start();
              Slide.Place place = new Slide.Place(0, 0, 100, 100, 30);
              export.slides().accept(new Slide.Card(FILM, "\"><i>"));
              export.slides().accept(new Slide.Part(FILM, 1, "<b>n1</b>", place, 0, problem));
              export.slides().accept(new Slide.Card(FILM, ""));
              return code;
            },
            EmbeddedCluster::new,
            RunLimits.DEFAULT,
            new Terminal(new PrintWriter(out, true), new PrintWriter(err, true)))
        .execute(List.of("present", "paxos", "--export", file().toString(), "--lang", language));
  }

  @ParameterizedTest
  @CsvSource({
    "paxos --list, talk.html, --list",
    "paxos --auto, talk.html, --auto",
    "paxos --from 2, talk.html, --from",
    "--theme dark, talk.html, needs a demonstration",
    "paxos, talk.pdf, must end with .html",
    "paxos, missing/talk.html, missing"
  })
  void refusesBeforeItPlays(String arguments, String name, String reason) {
    String[] line = ("present --lang en " + arguments + " --export FILE").split(" ", -1);
    line[line.length - 1] = directory.resolve(name).toString();

    assertThat(execute(line)).isEqualTo(2);
    assertThat(err.toString()).contains(reason);
    assertThat(opened).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void replacesOnlyAnExportedTalk() throws IOException {
    Files.writeString(file(), "<!DOCTYPE html><p>My slides");
    assertThat(export(0, null, "en")).isEqualTo(2);
    assertThat(file()).hasContent("<!DOCTYPE html><p>My slides");

    Files.delete(file());
    assertThat(export(0, null, "en")).isZero();
    assertThat(export(0, null, "zh")).isZero();
    assertThat(Files.readString(file())).contains("lang=\"zh-CN\"", "真实运行的录像");
    assertThat(directory.toFile().list()).containsExactly("talk.html");
  }

  @Test
  void failedRunKeepsEarlierFile() throws IOException {
    export(0, null, "en");
    String earlier = Files.readString(file());

    assertThat(export(3, null, "zh")).isEqualTo(3);
    assertThat(Files.readString(file())).isEqualTo(earlier);
  }

  @Test
  void fileNamesItsRunAndEscapesTexts() throws IOException {
    assertThat(export(0, null, "en")).isZero();

    assertThat(out.toString()).contains("Recorded part 1 of", "talk.html");
    assertThat(Files.readString(file()))
        .containsPattern("Recording of a real run on .* Lifeboat \\d.* seed \\d+")
        .contains("&lt;b&gt;n1")
        .doesNotContain("<b>", "<i>", "class=\"problem\"");
  }

  @Test
  void missedEventIsInExitCodeMessageAndFile() throws IOException {
    assertThat(export(0, Text.of(ExportMsg.MISSED), "en")).isEqualTo(1);

    assertThat(err.toString()).contains("Part 1: The event of this part did not happen");
    assertThat(Files.readString(file())).contains("did not happen", "captions say: 1.");
  }
}
