package io.lifeboat.console;

import static io.lifeboat.console.MockMachine.jdk;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.MockMachine.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launchers on a Linux that lacks the native libraries of JavaFX. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(300)
class LauncherLibrariesTest {
  private MockMachine machine;
  private Path calls;

  @BeforeEach
  void lay(@TempDir Path directory) throws IOException {
    machine = new MockMachine(directory);
    calls = machine.resolve("calls");
    jdk(machine.root().resolve("jdk"), "25");
    machine.set("DISPLAY", ":mock");
    machine.set("CALLS", calls.toString());
    machine.set("LIBRARIES", Files.createDirectories(machine.resolve("lib")).toString());
    machine.mock("sudo", "printf 'sudo ' >>\"$CALLS\"; exec \"$@\"");
  }

  /** The mock of apt-get starts with empty package lists. */
  private void manager(String name) throws IOException {
    machine.mock(
        name,
        """
        echo "${0##*/} $*" >>"$CALLS"
        echo working
        [ "$1" != update ] || exit 0
        [ "${0##*/}" != apt-get ] || grep -q update "$CALLS" || exit 100
        for name in libpangoft2-1.0.so.0 libgtk-3.so.0 libXtst.so.6; do : >"$LIBRARIES/$name"; done
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apt-get", "dnf", "zypper", "pacman", "apk"})
  void runsShownCommandThroughSudoAfterConsent(String name) throws Exception {
    manager(name);
    Ended ended = machine.answer("y", "smoke >output");
    assertThat(ended.code()).isZero();
    List<String> commands = Files.readAllLines(calls);
    assertThat(commands).allMatch(command -> command.startsWith("sudo " + name));
    assertThat(ended.text()).contains("\"" + String.join("; ", commands) + "\"? [y/N]");
    assertThat(machine.root().resolve("output"))
        .content(UTF_8)
        .startsWith("started ")
        .hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1000})
  void archiveInstallsNothingWithoutConsent(int user) throws Exception {
    manager("apt-get");
    machine.mock("id", "echo " + user);
    machine.set("LIFEBOAT_DOWNLOAD_JDK", "yes");
    assertThat(machine.answer("", "smoke").code()).isEqualTo(69);
    assertThat(machine.run("smoke").text()).contains("install them with").hasLineCount(1);
    assertThat(calls).doesNotExist();
  }

  @Test
  void namesCommandIfSudoRefusesOrIsMissing() throws Exception {
    manager("dnf");
    machine.mock("sudo", "exit 1");
    Ended refused = machine.answer("y", "smoke");
    assertThat(refused.code()).isEqualTo(69);
    assertThat(refused.text()).contains("install them with: sudo dnf");

    machine.remove("sudo");
    assertThat(machine.answer("y", "smoke").text()).contains("dnf install").doesNotContain("[y/N]");
  }

  @Test
  void onlyRootInstallsWithoutTerminal() throws Exception {
    manager("apt-get");
    String asInSources = ". lib/java.sh; . lib/window.sh; need_libraries headless target/apt.log";
    assertThat(machine.start("/bin/sh", "-euc", asInSources).end().code()).isEqualTo(69);
    assertThat(calls).doesNotExist();

    machine.mock("id", "echo 0");
    Ended ended = machine.start("/bin/sh", "-euc", asInSources).end();
    assertThat(ended.code()).isZero();
    assertThat(ended.output()).isEmpty();
    assertThat(calls).content().endsWith(" libpangoft2-1.0-0\n").doesNotContain("sudo");
  }
}
