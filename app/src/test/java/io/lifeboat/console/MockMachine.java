package io.lifeboat.console;

import static io.lifeboat.console.LauncherScriptTest.copy;
import static io.lifeboat.console.LauncherScriptTest.script;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/**
 * The portable launcher on a Linux for x64 that has only Java 17. The system's folders are below a
 * temporary one, and the PATH holds only basic tools and mocks, so no package manager is reached.
 */
final class MockMachine {
  private final Path directory;
  private final Map<String, String> environment = new HashMap<>();

  record Ended(int code, String output, String errors) {
    String text() {
      return errors + output;
    }
  }

  record Started(Process process, Path output, Path errors) {
    Ended end() throws Exception {
      try {
        assertThat(process.waitFor(4, TimeUnit.MINUTES)).isTrue();
      } finally {
        process.destroy();
      }
      return new Ended(process.exitValue(), Files.readString(output), Files.readString(errors));
    }
  }

  MockMachine(Path temporary) throws IOException {
    directory = temporary.toRealPath();
    copy("packaging/portable", root());
    copy("launcher", root().resolve("lib"));
    for (String name : List.of("java.sh", "temurin.sh", "window.sh")) {
      edit(name, "(?<=[ :-])/(usr|opt|Library|home|etc|lib|sbin)", directory + "/$1");
    }
    // A test that forgets to name a mirror must not reach the real service.
    edit("temurin.sh", "ADOPTIUM=https://api.adoptium.net", "ADOPTIUM=unset");
    for (String tool :
        "sh sed grep head cut dirname readlink mkdir mv rm tar gzip".split(" ", -1)) {
      provide(tool);
    }
    provide(installed("sha256sum").isPresent() ? "sha256sum" : "shasum");
    mock("id", "echo 1000");
    system("Linux", "x86_64");
    set("PATH", resolve("bin").toString());
    set("HOME", home().toString());
    jdk(resolve("usr/lib/jvm/old"), "17.0.9");
  }

  static void jdk(Path home, String version) throws IOException {
    script(home.resolve("bin/java"), "echo \"started $0\"");
    script(home.resolve("bin/javac"), "");
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
  }

  private static Optional<Path> installed(String tool) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder, tool))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** The path of a real program. Skips the test if it is not installed. */
  static String real(String tool) {
    Optional<Path> path = installed(tool);
    assumeTrue(path.isPresent(), tool + " is not installed");
    return path.orElseThrow().toString();
  }

  Path resolve(String path) {
    return directory.resolve(path);
  }

  Path root() {
    return resolve("救生艇 (1)");
  }

  Path home() {
    return resolve("Zoe's home [1]");
  }

  void set(String variable, String value) {
    environment.put(variable, value);
  }

  void edit(String script, String pattern, String replacement) throws IOException {
    Path file = root().resolve("lib").resolve(script);
    assertThat(Files.readString(file)).containsPattern(pattern);
    Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
  }

  void remove(String tool) throws IOException {
    Files.deleteIfExists(resolve("bin/" + tool));
  }

  void mock(String tool, String body) throws IOException {
    script(resolve("bin/" + tool), body);
  }

  void provide(String tool) throws IOException {
    mock(tool, "exec '" + real(tool) + "' \"$@\"");
  }

  void system(String name, String processor) throws IOException {
    mock(
        "uname",
        "case $1 in -s) echo %s ;; -m) echo %s ;; -n) echo host ;; esac"
            .formatted(name, processor));
  }

  /** Replaces the portable launcher with that of the sources, whose Maven prints its JDK. */
  void useSources() throws IOException {
    Files.move(root().resolve("lib"), root().resolve("launcher"));
    Files.writeString(root().resolve("lifeboat"), Files.readString(Path.of("..", "lifeboat")));
    script(root().resolve("mvnw"), "echo \"maven $JAVA_HOME\"");
  }

  Ended run(String arguments) throws Exception {
    return start("/bin/sh", "-c", "sh lifeboat " + arguments).end();
  }

  /** Runs the launcher at a terminal, and types one line. */
  Ended answer(String answer, String arguments) throws Exception {
    String line = "sh lifeboat " + arguments;
    Started started =
        OS.MAC.isCurrentOs()
            ? start(real("script"), "-q", "/dev/null", "/bin/sh", "-c", line)
            : start(real("script"), "-qec", line, "/dev/null");
    await().until(() -> asks(started) || !started.process().isAlive());
    if (asks(started)) {
      started.process().getOutputStream().write((answer + "\n").getBytes(UTF_8));
      started.process().getOutputStream().flush();
    }
    return started.end();
  }

  private static boolean asks(Started started) throws IOException {
    return new String(Files.readAllBytes(started.output()), UTF_8).contains("[y/N]");
  }

  Started start(String... command) throws IOException {
    Path output = Files.createTempFile(directory, "output", "");
    Path errors = Files.createTempFile(directory, "errors", "");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(root().toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    return new Started(builder.start(), output, errors);
  }
}
