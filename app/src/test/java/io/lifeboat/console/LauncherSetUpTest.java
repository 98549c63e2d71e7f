package io.lifeboat.console;

import static io.lifeboat.console.LauncherScriptTest.script;
import static io.lifeboat.console.MockMachine.jdk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.console.MockMachine.Ended;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launchers find Java, and what they report if the machine lacks something. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(300)
class LauncherSetUpTest {
  private MockMachine machine;
  private Path root;

  @BeforeEach
  void lay(@TempDir Path directory) throws IOException {
    machine = new MockMachine(directory);
    root = machine.root();
    machine.mock("curl", "exit 7");
    machine.set("LIFEBOAT_JDK_MIRROR", "https://mirror.invalid");
  }

  @Test
  void namesJava8AndMissingJava() throws Exception {
    jdk(machine.resolve("usr/lib/jvm/old"), "1.8.0_402");
    assertThat(machine.run("scenarios").text()).contains("only Java 8 in");
    Files.delete(machine.resolve("usr/lib/jvm/old/release"));
    assertThat(machine.run("scenarios").text()).contains("found no Java;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdk", "jdk/Contents/Home", "jdk/linux", "jdk/mac/Contents/Home"})
  void prefersBundledJdkThatRunsHere(String folder) throws Exception {
    jdk(root.resolve("jdk/another system"), "25");
    script(root.resolve("jdk/another system/bin/java"), "exit 126");
    assertThat(machine.run("scenarios").text()).contains("holds none that runs on this machine");

    jdk(machine.resolve("download"), "25.0.1");
    machine.set("JAVA_HOME", machine.resolve("download").toString());
    jdk(root.resolve(folder), "25");
    assertThat(machine.run("scenarios").text()).endsWith("(1)/" + folder + "/bin/java\n");
  }

  @Test
  void sourceLauncherNeedsCompilerAndUsesBundledJdk() throws Exception {
    machine.useSources();
    jdk(machine.resolve("opt/jre"), "25");
    Files.delete(machine.resolve("opt/jre/bin/javac"));
    assertThat(machine.run("format").text()).contains("needs JDK 25", "Java 25 without a compiler");

    jdk(root.resolve("jdk"), "25");
    assertThat(machine.run("format").text()).startsWith("maven ").endsWith("(1)/jdk\n");
  }

  @Test
  void showsDialogOnlyAfterDoubleClick() throws Exception {
    Path calls = machine.resolve("calls");
    machine.mock("zenity", "echo \"$*\" >>" + calls);
    machine.set("DISPLAY", ":mock");
    assertThat(machine.run("scenarios").code()).isEqualTo(69);
    assertThat(machine.run("").code()).isEqualTo(69);
    await().until(() -> Files.exists(calls) && Files.size(calls) > 0);
    assertThat(calls).content(StandardCharsets.UTF_8).contains("only Java 17").hasLineCount(1);
  }

  @Test
  void oldGlibcOnArmStopsOnlyWindowWithOurJavaFx() throws Exception {
    jdk(root.resolve("jdk"), "25");
    machine.system("Linux", "aarch64");
    machine.mock("ldconfig", "echo libpangoft2-1.0.so.0 libgtk-3.so.0 libXtst.so.6");
    machine.set("DISPLAY", ":mock");
    machine.mock("getconf", "echo glibc 2.38");
    assertThat(machine.run("smoke").text()).startsWith("started ");

    machine.mock("getconf", "echo glibc 2.36");
    Ended ended = machine.run("smoke");
    assertThat(ended.code()).isEqualTo(69);
    assertThat(ended.text()).contains("glibc 2.38", "has 2.36", "Debian 13").hasLineCount(1);
    assertThat(machine.run("scenarios").text()).startsWith("started ");

    script(root.resolve("jdk/lib/javafx.properties"), "");
    assertThat(machine.run("smoke").text()).startsWith("started ");
  }
}
