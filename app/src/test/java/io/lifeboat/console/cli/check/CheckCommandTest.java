package io.lifeboat.console.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.check.Examples;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class CheckCommandTest {
  private static final String CANNOT_START = "src/test/resources/check/cannot-start.drill.json";

  @TempDir Path folder;

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static String template(String kind) {
    return CommandRun.of("new", kind).output();
  }

  @Test
  void newFilesPassTheirCheckInBothLanguages() throws IOException {
    for (Language language : Language.values()) {
      List<String> arguments = new ArrayList<>(List.of("check"));
      for (FileKind kind : FileKind.values()) {
        arguments.add(write(kind + ".json", Examples.template(kind, language)));
      }
      arguments.add(write("mine.lua", Examples.policyTemplate(language)));

      CommandRun run = CommandRun.of(arguments.toArray(String[]::new));

      assertThat(run.code()).as(run.output()).isZero();
      assertThat(run.output())
          .contains("scenario “my-scenario”", "drill “my-drill”", "demonstration “", "STALE_READ")
          .doesNotContain("warning");
    }
  }

  @Test
  void newCopiesShippedFileOrSuggestsOne() {
    assertThat(CommandRun.of("new", "drill", "--from", "The Leader Dies").output())
        .contains("\"the-leader-dies\"");
    assertThat(CommandRun.of("new", "policy", "--from", "cost-first.py").output())
        .contains("def decide");
    CommandRun wrong = CommandRun.of("new", "scenario", "--from", "leeder-loss");
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.output()).contains("Did you mean leader-loss?");
  }

  @Test
  void outWritesWhatIsPrintedAndReplacesNoFile(@TempDir Path empty) throws IOException {
    for (String command : List.of("new", "schema")) {
      Path file = empty.resolve(command + " 我的.json");
      CommandRun saved = CommandRun.of(command, "drill", "--out", file.toString());
      assertThat(saved.code()).as(saved.output()).isZero();
      assertThat(Files.readString(file)).isEqualTo(CommandRun.of(command, "drill").output());

      Files.writeString(file, "my work");
      CommandRun again = CommandRun.of(command, "drill", "--out", file.toString());
      assertThat(again.code()).isEqualTo(2);
      assertThat(again.output()).contains("already exists");
      assertThat(file).hasContent("my work");
    }
    assertThat(CommandRun.of("new", "drill", "--out", empty.resolve("no/a").toString()).output())
        .contains("could not be written");
    assertThat(CommandRun.of("new", "drill", "--out", empty + "/drills/").code()).isEqualTo(2);
    assertThat(empty.resolve("drills")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "freeze, node-killed, node-frozen",
    "isolate, node-killed, node-isolated",
    "kill, node-frozen, node-killed",
    "kill, disk-slow, node-killed",
    "freeze, node-frozen,",
    "kill, leader-killed,"
  })
  void warnsIfRightDiagnosisIsNotWhatStepsCause(String step, String kind, @Nullable String caused)
      throws IOException {
    String drill =
        template("drill")
            .replace("\"do\": \"kill\"", "\"do\": \"" + step + "\"")
            .replace("\"kind\": \"node-killed\"", "\"kind\": \"" + kind + "\"");

    CommandRun run = CommandRun.of("check", write("d.json", drill));

    assertThat(run.code()).as(run.output()).isZero();
    if (caused == null) {
      assertThat(run.output()).doesNotContain("warning");
    } else {
      assertThat(run.output()).contains("the steps cause \"" + caused + "\"");
    }
  }

  @Test
  void schemaIsPrintedAsJson() {
    JsonNode schema = JsonMappers.ONE_LINE.readTree(CommandRun.of("schema", "Drill").output());

    assertThat(schema.path("properties").propertyNames()).contains("malfunctions", "$schema");
    assertThat(CommandRun.of("schema", "policy").code()).isEqualTo(2);
  }

  @Test
  void checksAllFilesAlthoughSomeAreWrong() throws IOException {
    CommandRun run =
        CommandRun.of(
            "check",
            write("broken.json", "{\"name\": "),
            folder.resolve("missing.json").toString(),
            write("other.json", "{\"colour\": 1}"),
            write("bad.lua", "function decide(r, h) return 7 end"),
            write("policy.txt", template("policy")),
            CANNOT_START,
            write("good.json", template("scenario")));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output())
        .contains(
            "broken.json:1:10: not JSON",
            "missing.json",
            "other.json is not recognised",
            "bad.lua:",
            "policy.txt",
            "cannot-start.drill.json:9:62: step \"fill-disk\" cannot run",
            "good.json: scenario");
  }

  @Test
  void olderSpellingsPrintTheSame() throws IOException {
    String scenario = write("s.json", template("scenario").replace("\"kill\"", "\"small-quota\""));
    String demo = write("d.json", template("demonstration").replace("\"kill\"", "\"fill-disk\""));
    for (List<String> older :
        List.of(
            List.of("run", "--check", scenario),
            List.of("drill", "check", CANNOT_START),
            List.of("present", "--list", demo))) {
      CommandRun run = CommandRun.of(older.toArray(String[]::new));

      assertThat(run.code()).isEqualTo(2);
      assertThat(run.output())
          .contains("cannot run")
          .isEqualTo(CommandRun.of("check", older.getLast()).output());
    }
  }

  @Test
  void optionsOfRunCountInItsCheck() throws IOException {
    String file = write("s.json", template("scenario").replace("\"kill\"", "\"fill-disk\""));

    assertThat(CommandRun.of("run", file, "--check").code()).isEqualTo(2);
    assertThat(CommandRun.of("run", file, "--check", "--engine", "paxos").output())
        .contains("needs a process");
    assertThat(
            CommandRun.of(
                    "run",
                    write("k.json", template("scenario").replace("\"kill\"", "\"replace-key\"")),
                    "--check",
                    "--tolerance",
                    "high")
                .code())
        .isZero();
  }

  @Test
  void demonstrationThatUsedToStartStillDoesWithAWarning() throws IOException {
    String file = write("d.json", template("demonstration").replace("\"kill\"", "\"fill-disk\""));

    CommandRun run = CommandRun.of("present", file);

    assertThat(run.code()).as("the window was opened").isEqualTo(7);
    assertThat(run.output()).contains("d.json:13:14: warning: step \"fill-disk\"");
  }

  @Test
  void runListsAllMistakesToo() throws IOException {
    String text = template("scenario").replace("\"kill\"", "\"kil\"").replace("6000", "-6");

    CommandRun run = CommandRun.of("run", write("s.json", text));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output().lines()).hasSize(2);
  }

  @Test
  @Tag("integration")
  void newScenarioHoldsAndItsIgnoredPolicyIsNamed() throws IOException {
    String text =
        template("scenario").replace("\"tolerance\": \"low\"", "\"policy\": \"conservative.lua\"");

    CommandRun run = CommandRun.of("run", write("s.json", text), "--seed", "92");

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output()).contains("s.json:8:13: warning: the policy is not used");
  }

  @Test
  @Tag("slow")
  void newDrillIsRehearsedAlsoWithStepsThatHaveNoTime() throws IOException {
    String text =
        template("drill")
            .replace(
                "\"malfunctions\"",
                """
                "preparation": [{"do": "stop", "target": "n1"}, {"do": "start", "target": "stopped"}],
                "malfunctions"\
                """)
            .replace(
                "\"follower\"}",
                """
                "follower"}, {"do": "start", "target": "killed"}, {"do": "kill", "target": "follower"}\
                """);

    CommandRun run = CommandRun.of("drill", "rehearse", write("d.json", text), "--seed", "92");

    assertThat(run.code()).as(run.output()).isZero();
  }
}
