package io.lifeboat.console;

import static io.lifeboat.console.LauncherScriptTest.script;
import static io.lifeboat.console.MockAdoptium.ARCHIVE;
import static io.lifeboat.console.MockAdoptium.CHECKSUM;
import static io.lifeboat.console.MockAdoptium.LATEST;
import static io.lifeboat.console.MockMachine.jdk;
import static io.lifeboat.console.MockMachine.real;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.MockMachine.Ended;
import io.lifeboat.console.MockMachine.Started;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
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

/** The launchers download a JDK, from a server on loopback. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(300)
class LauncherDownloadTest {
  private static final String CONSENT = "LIFEBOAT_DOWNLOAD_JDK";
  private static final String MIRROR = "LIFEBOAT_JDK_MIRROR";

  private MockMachine machine;
  private MockAdoptium adoptium;
  private Path cache;
  private Path cached;

  @BeforeEach
  void lay(@TempDir Path directory) throws Exception {
    adoptium = new MockAdoptium();
    machine = new MockMachine(directory);
    machine.set(MIRROR, adoptium.address());
    machine.set(CONSENT, "yes");
    machine.provide("curl");
    machine.mock("dnf", "echo dnf was called");
    cache = machine.home().resolve(".cache/lifeboat/jdk");
    cached = cache.resolve("temurin-25-linux-x64");
    adoptium.release(archive("25.0.1", ""));
  }

  @AfterEach
  void stopServer() {
    adoptium.close();
  }

  private byte[] archive(String version, String home) throws Exception {
    Path folder = machine.resolve("jdk-" + version + "+8");
    jdk(folder.resolve(home), version);
    return pack(folder);
  }

  private byte[] pack(Path folder) throws Exception {
    Path file = machine.resolve("packed");
    machine
        .start(
            "/bin/sh",
            "-c",
            "tar -chf - -C \"$0\" \"$1\" | gzip -1 >\"$2\"",
            folder.getParent().toString(),
            folder.getFileName().toString(),
            file.toString())
        .end();
    return Files.readAllBytes(file);
  }

  private void downloadWith(String tool) throws IOException {
    machine.remove("curl");
    if (tool.equals("busybox")) {
      machine.mock("wget", "exec '" + real(tool) + "' wget \"$@\"");
    } else {
      machine.provide(tool);
    }
  }

  private Started startUntilHalfOf(String file) throws Exception {
    CompletableFuture<Boolean> paused = adoptium.pause(file);
    // A build in the background ignores these signals, and a shell cannot undo that.
    Started started =
        machine.start(
            real("perl"),
            "-e",
            "$SIG{INT} = $SIG{HUP} = 'DEFAULT'; exec @ARGV",
            "sh",
            "lifeboat",
            "scenarios");
    paused.get();
    return started;
  }

  private static void assertStarted(Ended ended, Path home) {
    assertThat(ended.output()).as(ended.errors()).isEqualTo("started " + home + "/bin/java\n");
    assertThat(ended.code()).isZero();
  }

  private void assertFails(String reason) throws Exception {
    Ended ended = machine.run("scenarios");
    assertThat(ended.code()).as(ended.text()).isEqualTo(69);
    assertThat(ended.output()).isEmpty();
    assertThat(ended.errors().lines())
        .last()
        .asString()
        .contains(reason, "sudo dnf install java-25-openjdk-devel", "(1)/jdk");
    assertThat(cache.toFile().list()).isNullOrEmpty();
  }

  private void assertCacheHoldsOnlyJdk() {
    assertThat(cache.toFile().listFiles()).containsExactly(cached.toFile());
    assertThat(cached.toFile().list()).containsExactlyInAnyOrder("bin", "release");
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget", "busybox"})
  void downloadsWithProgressAndThenNeedsNoNetwork(String tool) throws Exception {
    downloadWith(tool);
    Ended first = machine.run("scenarios");
    assertStarted(first, cached);
    assertThat(first.errors()).contains("only Java 17").containsPattern("100(\\.0)?%");
    assertCacheHoldsOnlyJdk();

    List<String> requests = adoptium.requests();
    machine.set(CONSENT, "no");
    Ended second = machine.run("scenarios");
    assertStarted(second, cached);
    assertThat(second.errors()).isEmpty();
    assertThat(adoptium.requests()).isEqualTo(requests);
  }

  @Test
  @Tag("integration")
  void sourceLauncherCompilesWithArchiveOfInstalledJdk() throws Exception {
    adoptium.release(pack(Path.of(System.getProperty("java.home"))));
    machine.useSources();
    Path source =
        Files.writeString(
            machine.resolve("Home.java"),
            "void main() { IO.print(System.getProperty(\"java.home\")); }");
    script(machine.root().resolve("mvnw"), "exec \"$JAVA_HOME/bin/java\" '" + source + "'");
    Ended ended = machine.run("format");
    assertThat(ended.output()).as(ended.errors()).isEqualTo(cached.toString());
  }

  @Test
  void asksAtTerminalBeforeAnyRequest() throws Exception {
    machine.set(CONSENT, "");
    Ended declined = machine.answer("", "scenarios");
    assertThat(declined.code()).isEqualTo(69);
    assertThat(declined.text())
        .contains(cache + "? [y/N]", "nothing was downloaded", "dnf install");
    assertThat(adoptium.requests()).isEmpty();
    assertThat(machine.home()).doesNotExist();

    Ended agreed = machine.answer("y", "scenarios");
    assertThat(agreed.text()).contains("started " + cached);
    assertThat(agreed.code()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"no, dnf install", "NO, dnf install", "maybe, must be yes or no"})
  void refusalInAdvanceSkipsQuestion(String answer, String message) throws Exception {
    machine.set(CONSENT, answer);
    Ended ended = machine.answer("y", "scenarios");
    assertThat(ended.code()).isEqualTo(69);
    assertThat(ended.text()).contains(message).doesNotContain("[y/N]").hasLineCount(1);
    assertThat(adoptium.requests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, \"dnf install", "1000, \"sudo dnf install"})
  void downloadsNothingWithoutTerminal(int user, String command) throws Exception {
    machine.set(CONSENT, "");
    machine.mock("id", "echo " + user);
    Ended ended = machine.run("scenarios");
    assertThat(ended.code()).isEqualTo(69);
    assertThat(ended.text()).contains("only Java 17", CONSENT + "=yes", command).hasLineCount(1);
    assertThat(adoptium.requests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, apt-get, trixie, sudo apt-get install openjdk-25-jdk",
    "Linux, apt-get, bookworm, sudo apt-get install temurin-25-jdk",
    "Linux, zypper, '', sudo zypper install java-25-openjdk-devel",
    "Linux, pacman, '', sudo pacman -S jdk-openjdk",
    "Linux, apk, '', sudo apk add openjdk25-jdk",
    "Darwin, brew, '', brew install openjdk@25",
    "Darwin, none, '', .pkg installer"
  })
  void namesUsualInstallCommand(String system, String manager, String release, String command)
      throws Exception {
    machine.set(CONSENT, "no");
    machine.system(system, "x86_64");
    machine.remove("dnf");
    machine.mock(manager, "echo called >&2");
    script(machine.resolve("etc/os-release"), "VERSION_CODENAME=" + release);
    assertThat(machine.run("scenarios").text()).contains(command).hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"aarch64, GLIBC, linux/aarch64", "x86_64, musl libc, alpine-linux/x64"})
  void keepsOneJdkForEachLinuxThatSharesHome(String processor, String libc, String platform)
      throws Exception {
    assertStarted(machine.run("scenarios"), cached);
    machine.system("Linux", processor);
    machine.mock("ldd", "echo " + libc + " >&2; exit 1");
    assertStarted(
        machine.run("scenarios"), cache.resolve("temurin-25-" + platform.replace('/', '-')));
    assertThat(adoptium.requests()).contains("/v3/binary/latest/25/ga/" + platform + LATEST);
  }

  @ParameterizedTest
  @CsvSource({"x86_64, exit 1, x64", "arm64, echo 1, aarch64", "x86_64, echo 1, aarch64"})
  void macGetsNativeJdkEvenUnderRosetta(String reported, String sysctl, String processor)
      throws Exception {
    machine.system("Darwin", reported);
    machine.mock("sysctl", sysctl);
    machine.remove("sha256sum");
    machine.provide("shasum");
    machine.set("XDG_CACHE_HOME", machine.resolve("ignored").toString());
    adoptium.release(archive("25.0.2", "Contents/Home"));
    Path jdks = machine.home().resolve("Library/Caches/Lifeboat/jdk");
    assertStarted(
        machine.run("scenarios"), jdks.resolve("temurin-25-mac-" + processor + "/Contents/Home"));
    assertThat(adoptium.requests()).startsWith("/v3/binary/latest/25/ga/mac/" + processor + LATEST);
  }

  @ParameterizedTest
  @CsvSource({"FreeBSD, amd64, 64", "Linux, mips64, 64", "Linux, aarch64, 32"})
  void reportsSystemWithoutTemurin(String system, String processor, int bits) throws Exception {
    machine.system(system, processor);
    machine.mock("getconf", "echo " + bits);
    assertFails("no download for this system");
  }

  @ParameterizedTest
  @CsvSource({"curl, or, wget", "sha256sum, or, shasum", "tar, and, gzip"})
  void namesMissingToolsBeforeAnyRequest(String first, String and, String second) throws Exception {
    machine.remove(first);
    machine.remove(second);
    assertFails(String.join(" ", "needs", first, and, second));
    assertThat(adoptium.requests()).isEmpty();
  }

  @Test
  void usesXdgCacheHomeOnlyIfAbsolute() throws Exception {
    machine.set("XDG_CACHE_HOME", "relative");
    assertStarted(machine.run("scenarios"), cached);
    machine.set("XDG_CACHE_HOME", machine.resolve("x d g").toString());
    assertStarted(
        machine.run("scenarios"), machine.resolve("x d g/lifeboat/jdk/temurin-25-linux-x64"));
  }

  @Test
  void reportsUnusableHome() throws Exception {
    Files.writeString(machine.home(), "no folder");
    assertFails("cannot write to " + cache);
    machine.set("HOME", "");
    assertFails("needs HOME");
  }

  @Test
  void mirrorMayNameOneArchive() throws Exception {
    machine.set(MIRROR, adoptium.address() + adoptium.archivePath());
    assertStarted(machine.run("scenarios"), cached);
  }

  @Test
  void followsRelativeRedirectAndHidesMirrorPassword() throws Exception {
    machine.set(MIRROR, adoptium.address().replace("//", "//user:secret@") + "/adoptium/");
    adoptium.once(LATEST, exchange -> MockAdoptium.redirect(exchange, adoptium.archivePath()));
    Ended ended = machine.run("scenarios");
    assertStarted(ended, cached);
    assertThat(ended.errors()).doesNotContain("secret");
    assertThat(adoptium.requests().getFirst()).startsWith("/adoptium/v3/");
  }

  @Test
  void namesServerOfArchiveIfOnlyThatOneFails() throws Exception {
    try (MockAdoptium releases = new MockAdoptium()) {
      adoptium.once(LATEST, exchange -> MockAdoptium.redirect(exchange, releases.address() + "/a"));
      assertFails("from " + releases.address().replace("http://", "") + ";");
    }
  }

  @Test
  void rejectsMirrorWithoutSchemeAndRedirectFromHttpsToHttp() throws Exception {
    machine.mock("curl", "echo 'location: http://mirror.invalid/jdk.tar.gz'");
    machine.set(MIRROR, "mirror.invalid");
    assertFails("must start with https://");
    machine.set(MIRROR, "https://mirror.invalid");
    assertFails("cannot get the address");
  }

  @ParameterizedTest
  @CsvSource({
    "curl, eclipse, 404, cannot get the address",
    "wget, eclipse, 200, cannot get the address",
    "curl, .txt, 404, cannot download the JDK's checksum",
    "wget, .txt, 404, .tar.gz.sha256.txt from",
    "wget, eclipse, 404, must name the .tar.gz file",
    "curl, .txt, 200, is not a checksum",
    "wget, .tar.gz, 503, check the network"
  })
  void errorOrLoginPageLeavesNothing(String tool, String file, int status, String reason)
      throws Exception {
    downloadWith(tool);
    adoptium.once(
        file,
        exchange -> MockAdoptium.send(exchange, status, "<html>Log in</html>".getBytes(UTF_8)));
    assertFails(reason);
  }

  @Test
  void alteredArchiveIsNeverUnpacked() throws Exception {
    byte[] altered = archive("25.0.2", "");
    adoptium.once(ARCHIVE, exchange -> MockAdoptium.send(exchange, 200, altered));
    machine.mock("tar", ": >'" + machine.resolve("unpacked") + "'");
    assertFails("does not match its published SHA-256");
    assertThat(machine.resolve("unpacked")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget"})
  void brokenConnectionLeavesNothing(String tool) throws Exception {
    downloadWith(tool);
    adoptium.once(
        ARCHIVE,
        exchange -> {
          exchange.sendResponseHeaders(200, 1000);
          exchange.getResponseBody().write(new byte[500]);
          exchange.getResponseBody().flush();
        });
    assertFails("check the network");
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget"})
  @Tag("integration")
  void stalledConnectionTimesOut(String tool) throws Exception {
    downloadWith(tool);
    machine.edit("temurin.sh", "STALL_SECONDS=60", "STALL_SECONDS=1");
    adoptium.stall(LATEST);
    assertFails("cannot get the address");
  }

  @Test
  void fullDiskDuringUnpackingLeavesNothing() throws Exception {
    machine.mock("tar", "'" + real("tar") + "' \"$@\"; echo No space left on device >&2; exit 2");
    assertFails("cannot unpack");
  }

  @ParameterizedTest
  @CsvSource({"21, exit 0", "25, exit 126", "25, [ $1 = --full-version ]"})
  void rejectsJdkThatIsTooOldOrDoesNotRun(String version, String java) throws Exception {
    jdk(machine.resolve("unfit"), version);
    script(machine.resolve("unfit/bin/java"), java);
    adoptium.release(pack(machine.resolve("unfit")));
    assertFails("holds no JDK 25 that runs");
  }

  @Test
  void ignoresReleaseThatAppearsDuringDownload() throws Exception {
    Started started = startUntilHalfOf(CHECKSUM);
    adoptium.release(archive("25.0.2", ""));
    adoptium.resume();
    assertStarted(started.end(), cached);
    assertThat(cached.resolve("release")).content().contains("25.0.1");
  }

  @ParameterizedTest
  @CsvSource({"INT, 130", "TERM, 143", "HUP, 143"})
  void signalStopsTransferAndLeavesNothing(String signal, int code) throws Exception {
    Started started = startUntilHalfOf(ARCHIVE);
    List<ProcessHandle> transfers = started.process().children().toList();
    machine.start("/bin/sh", "-c", "kill -" + signal + " " + started.process().pid()).end();
    assertThat(started.end().code()).isEqualTo(code);
    assertThat(cache).isEmptyDirectory();
    assertThat(transfers).isNotEmpty().noneMatch(ProcessHandle::isAlive);
  }

  @Test
  void jdkOfKilledLauncherIsIgnoredAndRemoved() throws Exception {
    machine.mock("mv", "kill -9 $PPID");
    assertThat(machine.run("scenarios").code()).isEqualTo(137);
    assertThat(cache).isNotEmptyDirectory();

    machine.provide("mv");
    machine.set(CONSENT, "no");
    assertThat(machine.run("scenarios").code()).isEqualTo(69);
    machine.set(CONSENT, "yes");
    assertStarted(machine.run("scenarios"), cached);
    assertCacheHoldsOnlyJdk();
  }

  @Test
  void slowerOfTwoLaunchersKeepsJdkOfFasterOne() throws Exception {
    Started slower = startUntilHalfOf(ARCHIVE);
    adoptium.release(archive("25.0.2", ""));
    assertStarted(machine.run("scenarios"), cached);
    adoptium.resume();
    assertStarted(slower.end(), cached);
    assertThat(cached.resolve("release")).content().contains("25.0.2");
    assertCacheHoldsOnlyJdk();
  }

  @Test
  void replacesDamagedJdkInCache() throws Exception {
    jdk(cached, "25");
    script(cached.resolve("bin/java"), "exit 1");
    assertStarted(machine.run("scenarios"), cached);
    assertCacheHoldsOnlyJdk();
  }

  @Test
  void prefersInstalledJdkToCachedOne() throws Exception {
    jdk(cached, "25");
    jdk(machine.resolve("opt/new"), "25");
    assertStarted(machine.run("scenarios"), machine.resolve("opt/new"));
  }
}
