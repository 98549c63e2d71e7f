package io.lifeboat.console;

import static io.lifeboat.console.LauncherScriptTest.copy;
import static io.lifeboat.console.LauncherScriptTest.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The launchers on a machine without JDK 25. The PATH holds only basic tools and mocks, so no real
 * package manager can be reached.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("integration")
class LauncherSetUpTest {
  private static final Path TERMINAL = Path.of("/usr/bin/script");

  @TempDir private Path machine;
  private Path root;
  private Path calls;
  private final Map<String, String> environment = new HashMap<>();

  private record Ended(int code, String text) {}

  @BeforeEach
  void lay() throws IOException {
    root = machine.resolve("救生艇 (1)");
    calls = machine.resolve("calls");
    copy("packaging/portable", root);
    copy("launcher", root.resolve("lib"));
    Path search = root.resolve("lib/java.sh");
    Files.writeString(
        search,
        Files.readString(search).replaceAll("(?<=[ -])/(usr|opt|Library|home)/", machine + "/$1/"));
    Path bin = Files.createDirectories(machine.resolve("bin"));
    for (String tool :
        "sh bash sed grep head cut tr dirname readlink timeout mkdir cp find".split(" ", -1)) {
      Path real =
          Stream.of("/usr/bin", "/bin")
              .map(folder -> Path.of(folder, tool))
              .filter(Files::exists)
              .findFirst()
              .orElseThrow();
      Files.createSymbolicLink(bin.resolve(tool), real);
    }
    mock("id", "echo 1000");
    mock("sudo", "exec \"$@\"");
    mock("uname", "[ $1 = -s ] && echo Linux || echo x86_64");
    environment.put("PATH", bin.toString());
    environment.put("HOME", machine.toString());
    jdk(machine.resolve("download"), "25.0.1");
    jdk(machine.resolve("usr/lib/jvm/old"), "17.0.9");
  }

  private void mock(String name, String body) throws IOException {
    script(machine.resolve("bin").resolve(name), body);
  }

  private static void jdk(Path home, String version) throws IOException {
    script(home.resolve("bin/java"), "echo \"started $0\"");
    script(home.resolve("bin/javac"), "");
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
  }

  /** A shell command that notes its call and puts a JDK 25 into this folder. */
  private String installs(String folder) {
    Path home = machine.resolve(folder);
    return "{ echo \"$*\" >>%s; mkdir -p %s; cp -R %s/download/. %s; }"
        .formatted(calls, home, machine, home);
  }

  private void manager(String name, int version) throws IOException {
    String system = installs("usr/lib/jvm/new");
    switch (name) {
      case "apt" -> {
        mock(
            "apt-cache",
            "[ $2 = openjdk-%d-jdk ] && echo ' Candidate: 1' || echo ' Candidate: (none)'"
                .formatted(version));
        mock("apt-get", "[ $1 = update ] || " + system);
      }
      case "dnf" ->
          mock(
              "dnf",
              "case $* in install*) %s ;; *java-%d-*) ;; *) exit 1 ;; esac"
                  .formatted(system, version));
      case "pacman" ->
          mock(
              "pacman",
              "case $* in '-S '*) %s ;; *jdk-openjdk) echo 'Version  : %d.0.1-1' ;; *) exit 1 ;; esac"
                  .formatted(system, version));
      case "brew" ->
          mock(
              "brew",
              "case $* in install*) %s ;; *@%d) ;; *) exit 1 ;; esac"
                  .formatted(
                      installs("opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home"),
                      version));
      default ->
          script(
              machine.resolve(".sdkman/bin/sdkman-init.sh"),
              "sdk() { [ $1 = list ] && echo ' Temurin | | %d.0.1 | tem | | %d.0.1-tem  ' || %s; }"
                  .formatted(version, version, installs(".sdkman/candidates/java/25.0.1-tem")));
    }
  }

  private Ended run(String arguments) throws Exception {
    return start("", "/bin/sh", "-c", "sh lifeboat " + arguments);
  }

  private Ended answer(String answer) throws Exception {
    assumeTrue(Files.isExecutable(TERMINAL), "script is not installed");
    return start(answer + "\n", TERMINAL.toString(), "-qec", "sh lifeboat scenarios", "/dev/null");
  }

  private Ended start(String input, String... command) throws Exception {
    Path said = machine.resolve("said");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    Process process = builder.start();
    try (OutputStream keys = process.getOutputStream()) {
      keys.write(input.getBytes(StandardCharsets.UTF_8));
      keys.flush();
      assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
    }
    return new Ended(process.exitValue(), Files.readString(said));
  }

  @ParameterizedTest
  @CsvSource({
    "apt, sudo apt-get update; sudo apt-get install -y openjdk-25-jdk",
    "dnf, sudo dnf install -y java-25-openjdk-devel",
    "pacman, sudo pacman -S --needed --noconfirm jdk-openjdk",
    "brew, brew install openjdk@25",
    "sdk, sdk install java 25.0.1-tem"
  })
  void installsOnlyAfterConsentAndThenStarts(String manager, String command) throws Exception {
    manager(manager, 25);

    Ended unattended = run("scenarios");
    assertThat(unattended.code()).isEqualTo(69);
    assertThat(unattended.text())
        .contains("found only Java 17 in " + machine)
        .endsWith("install it with: " + command + "\n")
        .hasLineCount(1);

    assertThat(answer("").code()).isEqualTo(69);
    assertThat(calls).doesNotExist();

    Ended agreed = answer("y");
    assertThat(agreed.text()).contains(command, "installed Java 25", "started ");
    assertThat(agreed.code()).isZero();
    assertThat(run("scenarios").text()).startsWith("started ");
    assertThat(command).endsWith(Files.readString(calls).strip());
  }

  @Test
  void offersNoPackageManagerThatLacksTheJdk() throws Exception {
    for (String manager : List.of("apt", "dnf", "pacman", "brew", "sdk")) {
      manager(manager, 21);
    }
    Ended ended = answer("y");
    assertThat(ended.code()).isEqualTo(69);
    assertThat(ended.text()).contains("adoptium.net", "(1)/jdk").doesNotContain("[y/N]");
    assertThat(calls).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"exit 100, the installation failed", "exit 0, cannot find the JDK"})
  void reportsInstallationThatGivesNoJdk(String installer, String message) throws Exception {
    manager("apt", 25);
    mock("apt-get", installer);
    Ended ended = answer("y");
    assertThat(ended.code()).isEqualTo(69);
    assertThat(ended.text()).contains(message);
  }

  @Test
  void rootWithoutTerminalInstallsNothing() throws Exception {
    manager("dnf", 25);
    mock("id", "echo 0");
    assertThat(run("scenarios").text()).contains("with: dnf install");
    assertThat(calls).doesNotExist();
  }

  @Test
  void namesJava8AndMissingJava() throws Exception {
    jdk(machine.resolve("usr/lib/jvm/old"), "1.8.0_402");
    assertThat(run("scenarios").text()).contains("only Java 8 in");
    Files.delete(machine.resolve("usr/lib/jvm/old/release"));
    assertThat(run("scenarios").text()).contains("found no Java;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdk", "jdk/Contents/Home", "jdk/linux", "jdk/mac/Contents/Home"})
  void prefersBundledJdkThatRunsHere(String folder) throws Exception {
    jdk(root.resolve("jdk/another system"), "25");
    script(root.resolve("jdk/another system/bin/java"), "exit 126");
    assertThat(run("scenarios").text()).contains("holds none that runs on this machine");

    environment.put("JAVA_HOME", machine.resolve("download").toString());
    jdk(root.resolve(folder), "25");
    assertThat(run("scenarios").text()).endsWith("(1)/" + folder + "/bin/java\n");
  }

  @Test
  void sourceLauncherNeedsCompilerAndUsesBundledJdk() throws Exception {
    Files.move(root.resolve("lib"), root.resolve("launcher"));
    Files.writeString(root.resolve("lifeboat"), Files.readString(Path.of("..", "lifeboat")));
    script(root.resolve("mvnw"), "echo \"maven $JAVA_HOME\"");
    jdk(machine.resolve("opt/jre"), "25");
    Files.delete(machine.resolve("opt/jre/bin/javac"));
    assertThat(run("format").text()).contains("needs JDK 25", "Java 25 without a compiler");

    jdk(root.resolve("jdk"), "25");
    assertThat(run("format").text()).startsWith("maven ").endsWith("(1)/jdk\n");
  }

  @Test
  void showsDialogOnlyAfterDoubleClick() throws Exception {
    mock("zenity", "echo \"$*\" >>" + calls);
    environment.put("DISPLAY", ":mock");
    assertThat(run("scenarios").code()).isEqualTo(69);
    assertThat(run("").code()).isEqualTo(69);
    await().until(() -> Files.exists(calls) && Files.size(calls) > 0);
    assertThat(calls).content(StandardCharsets.UTF_8).contains("only Java 17").hasLineCount(1);
  }

  @Test
  void oldGlibcOnArmStopsOnlyWindowWithOurJavaFx() throws Exception {
    jdk(root.resolve("jdk"), "25");
    mock("uname", "[ $1 = -s ] && echo Linux || echo aarch64");
    mock("ldconfig", "echo libpangoft2-1.0.so.0 libgtk-3.so.0 libXtst.so.6");
    environment.put("DISPLAY", ":mock");
    mock("getconf", "echo glibc 2.38");
    assertThat(run("smoke").text()).startsWith("started ");

    mock("getconf", "echo glibc 2.36");
    Ended ended = run("smoke");
    assertThat(ended.code()).isEqualTo(69);
    assertThat(ended.text()).contains("glibc 2.38", "has 2.36", "Debian 13").hasLineCount(1);
    assertThat(run("scenarios").text()).startsWith("started ");

    script(root.resolve("jdk/lib/javafx.properties"), "");
    assertThat(run("smoke").text()).startsWith("started ");
  }
}
