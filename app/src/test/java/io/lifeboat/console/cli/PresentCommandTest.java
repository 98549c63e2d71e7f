package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.cli.common.ConsoleOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PresentCommandTest extends ConsoleCommandTest {
  private static final String OWN =
      "{\"title\": \"我的\\u001b[2J talk\", \"nodes\": 3,\n\"parts\": [{\"say\": \"Hello\"}]}";

  private Demo present(String... arguments) {
    assertThat(execute(arguments)).as(err.toString()).isEqualTo(OPENED);
    return Objects.requireNonNull(((ConsoleOptions.Talk) opened.getLast().start()).demo());
  }

  @Test
  void startsOnlyAtAPartThatExists() {
    CommandRun beyond = CommandRun.of("present", "a-leader-dies", "--from", "10");

    assertThat(CommandRun.of("present", "a-leader-dies", "--from", "9").code()).isEqualTo(7);
    assertThat(beyond.code()).isEqualTo(2);
    assertThat(beyond.output()).contains("--from", "1", "9");
  }

  @Test
  void withoutNameOpensChooser() {
    assertThat(execute("present")).isEqualTo(OPENED);
    assertThat(opened.getLast().start()).isEqualTo(new ConsoleOptions.Talk(null));
  }

  @Test
  void nameStartsDemonstrationOrIncidentAtSpeakersPace() {
    assertThat(present("present", "Paxos").cluster().apply(1).algorithm())
        .isEqualTo(Algorithm.PAXOS);
    assertThat(present("present", "empty-disk"))
        .extracting(Demo::id, Demo::isAuto)
        .containsExactly("empty-disk", false);
  }

  @Test
  void autoPlaysFirstDemonstration() {
    assertThat(present("present", "--auto"))
        .extracting(Demo::id, Demo::isAuto)
        .containsExactly("three-mechanisms", true);
  }

  @Test
  void listNamesEachWithItsLength() {
    assertThat(execute("present", "--list", "--lang", "en")).isZero();
    assertThat(out.toString().lines().takeWhile(line -> !line.isEmpty()))
        .as("before the user's own talks")
        .hasSize(19)
        .allMatch(line -> line.matches("[a-z-]+ +\\d min +\\S.*"));
    assertThat(opened).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void speakersFileGetsItsOwnCluster(String charset) throws IOException {
    Path file = Files.writeString(directory.resolve("my talk.json"), OWN, Charset.forName(charset));

    assertThat(present("present", file.toString()).cluster().apply(1).size()).isEqualTo(3);
    assertThat(execute("present", "--list", file.toString())).isZero();
    assertThat(out.toString()).contains("我的").doesNotContain("\u001b");
  }

  @Test
  void mistakesOpenNoWindow() throws IOException {
    Path file = Files.writeString(directory.resolve("talk.json"), OWN.replace("say", "says"));

    assertThat(execute("present", file.toString(), "--lang", "en")).isEqualTo(2);
    assertThat(execute("present", "a-leder-dies", "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("talk.json:2:", "Did you mean a-leader-dies?");
    assertThat(opened).isEmpty();
  }

  @Test
  @Tag("integration")
  void rehearsalExitsWithOneAndNamesThePart() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("talk.json"),
            OWN.replace("}]", ", \"until\": \"service-down\", \"atMostMs\": 2000}]"));

    CommandRun run =
        CommandRun.of("present", file.toString(), "--rehearse", "--seed", "4", "--lang", "en");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.output())
        .contains("Part 1, seed 4", "“service-down” did not come", "still has a quorum");
  }

  @Test
  void pictureOutsideTheFolderOpensNoWindow() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("talk.json"),
            OWN.replace("}]", ", \"slide\": {\"picture\": \"../a.png\"}}]"));

    assertThat(execute("present", file.toString(), "--lang", "en")).isEqualTo(2);
    assertThat(execute("check", file.toString(), "--lang", "en")).isEqualTo(2);

    assertThat(err.toString())
        .contains("Part 1: the picture “../a.png” is outside", "talk.json:2:11: the picture");
    assertThat(opened).isEmpty();
  }
}
