package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the program in a separate JVM, because JavaFX starts only once in each. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class FirstWindowTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @TempDir private Path home;

  private int start(List<String> flags, String... arguments) throws Exception {
    LauncherScriptTest.script(home.resolve("zenity"), "echo \"$*\" >>" + home.resolve("dialog"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--"))
        .forEach(command::add);
    command.addAll(flags);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Duser.language=en", "-Duser.home=" + home));
    command.addAll(List.of("-cp", CLASS_PATH, Launcher.class.getName()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("said").toFile());
    builder.environment().clear();
    builder.environment().putAll(Map.of("HOME", home.toString(), "PATH", home.toString()));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(200, TimeUnit.SECONDS)).isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void smokePassesWithJavaFxAsModules() throws Exception {
    String modules =
        Stream.of(CLASS_PATH.split(File.pathSeparator, -1))
            .filter(jar -> jar.matches(".*/javafx-[^/]*-linux[^/]*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));
    int code =
        start(
            List.of(
                "--module-path=" + modules,
                "--add-modules=javafx.controls",
                "-Dglass.platform=Headless",
                "-Dprism.order=sw"),
            "smoke");
    assertThat(code).as(Files.readString(home.resolve("said"))).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Dprism.order=sw", "-Dprism.order=none", "-Dglass.platform=none"})
  void failedStartExitsAndShowsSentenceInDialog(String flag) throws Exception {
    assertThat(start(List.of(flag))).isEqualTo(3);

    String sentence = Files.readAllLines(home.resolve("said")).getLast();
    assertThat(sentence).startsWith("lifeboat: LB-005: ");
    Path dialog = home.resolve("dialog");
    await().until(() -> Files.exists(dialog) && Files.size(dialog) > 0);
    assertThat(dialog).content(StandardCharsets.UTF_8).contains("LB-005").hasLineCount(1);
  }
}
