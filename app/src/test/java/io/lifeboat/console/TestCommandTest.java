package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "lifeboat test" with a Maven that notes its arguments and prints prepared lines. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(300)
@Tag("integration")
class TestCommandTest {
  @TempDir static Path classes;
  @TempDir Path root;

  @BeforeAll
  static void compile() {
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-d",
                    classes.toString(),
                    "-sourcepath",
                    "src/build/java",
                    "src/build/java/TestCommand.java"))
        .isZero();
  }

  @BeforeEach
  void createRepository() throws IOException {
    LauncherScriptTest.script(root.resolve("cluster-core/src/test/java/a/CoreTest.java"), "");
    LauncherScriptTest.script(root.resolve("app/src/test/java/a/WindowTest.java"), "");
    maven(
        """
        echo "[INFO] Tests run: 5, Failures: 0, Errors: 0, Skipped: 0"
        echo "[WARNING] Tests run: 7, Failures: 0, Errors: 0, Skipped: 1, Time: 1 s -- in a.B"
        echo "[WARNING] Tests run: 7, Failures: 0, Errors: 0, Skipped: 1"
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test                      | test -Dgates=off
          test -s settings.xml      | test -Dgates=off -s settings.xml
          test --rest -o            | verify -Dtests.first.skip=true -o
          test --all -Dtests.seed=7 | verify -Dtests.all=true -Dtests.seed=7
          test CoreTest             | test -Dgates=off -Dtest=CoreTest -pl cluster-core
          test -Dtest=a.Co*#reads   | test -Dgates=off -Dtest=a.Co*#reads -pl cluster-core
          test CoreTest,WindowTest  | test -Dgates=off -Dtest=CoreTest,WindowTest
          test CoreTest WindowTest  | test -Dgates=off -Dtest=CoreTest,WindowTest
          test app/src/test/java/a/WindowTest.java | test -Dgates=off -Dtest=a/WindowTest.java
          """)
  void startsOneMaven(String line, String arguments) throws Exception {
    run(line, 0);

    assertThat(root.resolve("calls")).hasContent("-B " + arguments);
  }

  @Test
  void endsWithTotalsAndWhatWasLeftOut() throws Exception {
    String output = run("test", 0);

    assertThat(output)
        .contains("11 passed, 0 failed, 1 skipped", "skipped tests are in B")
        .doesNotContain("Tests run");
    assertThat(output.lines().toList().getLast()).contains("left out", "--rest", "--all");
    assertThat(root.resolve("target/launcher/test.log")).content().contains("Tests run: 5");
  }

  @Test
  void allDrawsAndPrintsNewSeed() throws Exception {
    String output = run("test --all", 0);
    run("test --all", 0);

    List<String> calls = Files.readAllLines(root.resolve("calls"));
    assertThat(calls).hasSize(2).doesNotHaveDuplicates();
    assertThat(output)
        .contains(calls.getFirst().substring(calls.getFirst().indexOf("-Dtests.seed=")))
        .doesNotContain("left out");
  }

  @Test
  void coverageCountsOnlyThisRun() throws Exception {
    Path earlier = root.resolve("app/target/quick/jacoco.exec");
    LauncherScriptTest.script(earlier, "");

    assertThat(run("test --coverage", 0)).contains("app/target/coverage/index.html");
    assertThat(root.resolve("calls"))
        .content()
        .containsSubsequence(":prepare-agent", " test ", ":report-aggregate");
    assertThat(earlier).doesNotExist();
  }

  @Test
  void failureShowsErrorsAndReturnsExitCodeOfMaven() throws Exception {
    maven("echo '[INFO] noise'; echo '[ERROR] planted'; exit 7");

    assertThat(run("test", 7))
        .contains("[ERROR] planted", "FAILED", "test.log")
        .doesNotContain("noise", "passed");
  }

  @ParameterizedTest
  @CsvSource({"test CoreTset, no test class CoreTset", "test --rest --all, cannot be combined"})
  void mistakeIsRefusedBeforeBuild(String line, String message) throws Exception {
    assertThat(run(line, 2)).contains(message).hasLineCount(1);
    assertThat(root.resolve("calls")).doesNotExist();
  }

  @Test
  void nameThatSelectsNoTestFails() throws Exception {
    maven("echo '[INFO] Tests run: 0, Failures: 0, Errors: 0, Skipped: 0'");

    assertThat(run("test CoreTest#misspelt", 2)).contains("no test ran");
  }

  @Test
  void signalStopsMavenAndItsForks() throws Exception {
    maven("sleep 600 & wait");
    Process command = start("test");
    List<ProcessHandle> started =
        await().until(() -> command.descendants().toList(), processes -> processes.size() == 2);

    command.destroy();

    await().until(() -> started.stream().allMatch(process -> process.info().command().isEmpty()));
  }

  private void maven(String script) throws IOException {
    LauncherScriptTest.script(root.resolve("mvnw"), "echo \"$*\" >>calls\n" + script);
  }

  private Process start(String line) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command = new ArrayList<>(List.of(java, "-cp", classes.toString(), "TestCommand"));
    command.addAll(List.of(line.split(" ", -1)));
    return new ProcessBuilder(command)
        .directory(root.toFile())
        .redirectErrorStream(true)
        .redirectOutput(root.resolve("output").toFile())
        .start();
  }

  private String run(String line, int expectedExitCode) throws Exception {
    int exitCode = start(line).waitFor();
    String output = Files.readString(root.resolve("output"));
    assertThat(exitCode).as(output).isEqualTo(expectedExitCode);
    return output;
  }
}
