package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

/** The script "lifeboat" with a JDK and a Maven that only say how they were called. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("integration")
class LauncherScriptTest {
  private static final String BUILD = "build-1";

  @TempDir private Path directory;
  private Path root;
  private Path jdk;

  /** What the script said and how it ended. */
  private record Ended(int code, String text) {}

  @BeforeEach
  void lay() throws IOException {
    root = Files.createDirectories(directory.resolve("救生艇 home"));
    jdk = directory.resolve("jdk");
    Files.copy(
        Path.of("..", "lifeboat"), root.resolve("lifeboat"), StandardCopyOption.COPY_ATTRIBUTES);
    copy("launcher", root.resolve("launcher"));
    script(jdk.resolve("bin/java"), "echo \"java $LC_ALL $*\"");
    script(jdk.resolve("bin/javac"), "exit 0");
    Files.writeString(
        jdk.resolve("release"), "JAVA_VERSION=\"25.0.1\"\nJAVA_RUNTIME_VERSION=\"a\"\n");
    script(root.resolve("mvnw"), "echo \"maven $*\"; exit 7");
    Path built = Files.createDirectories(root.resolve("target/launcher").resolve(BUILD));
    for (String file : List.of("window.args", "libraries", "python")) {
      Files.writeString(built.resolve(file), "");
    }
    Files.writeString(
        built.resolve("lifeboat.args"), "-Xss1m\n-classpath \"" + built + "/app.jar:other.jar\"\n");
    Files.writeString(root.resolve("target/launcher/built"), BUILD + "\n");
    Files.writeString(built.resolve("start.jdk"), "JAVA_RUNTIME_VERSION=\"a\" " + jdk + "\n");
  }

  static void copy(String folder, Path to) throws IOException {
    Files.createDirectories(to);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("..", folder))) {
      for (Path file : files) {
        Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  static void script(Path file, String line) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + line + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Ended run(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("sh", root.resolve("lifeboat").toString()));
    command.addAll(List.of(arguments));
    Path said = directory.resolve("said");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile());
    builder.environment().keySet().removeAll(List.of("DISPLAY", "LC_ALL", "LC_CTYPE", "LANG"));
    builder.environment().remove("LIFEBOAT_JAVA_OPTS");
    builder.environment().put("JAVA_HOME", jdk.toString());
    builder.environment().putAll(environment);
    Process process = builder.start();
    assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
    return new Ended(process.exitValue(), Files.readString(said, StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "open x.lifeboat",
        "instruct",
        "present --auto",
        "smoke",
        "drill the-storm",
        "--seed 3"
      })
  void windowCommandsReportMissingDisplay(String line) throws Exception {
    Ended ended = run(Map.of(), line.isEmpty() ? new String[0] : line.split(" "));
    assertThat(ended.code()).isEqualTo(69);
    assertThat(ended.text()).contains("needs a display").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({
    "policy check x.py, true",
    "check x.py, true",
    "drill rehearse x, true",
    "present x --rehearse, true",
    "check-history x, false"
  })
  void checksUseFlagsOfWindow(String line, boolean uses) throws Exception {
    Ended ended = run(Map.of(), line.split(" "));
    assertThat(ended.code()).isZero();
    assertThat(ended.text().contains("window.args")).isEqualTo(uses);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--lang zh scenarios",
        "drill check x.json",
        "drill rehearse x.json",
        "drill on-call --engine etcd --shell",
        "--lang zh drill --shell on-call",
        "run x",
        "present --list",
        "present paxos --rehearse",
        "present paxos --export talk.html",
        "present --export=talk.html paxos",
        "smoke --help"
      })
  void headlessCommandsRunWithoutDisplay(String line) throws Exception {
    Ended ended = run(Map.of(), line.split(" "));
    assertThat(ended.code()).isZero();
    assertThat(ended.text()).startsWith("java ").endsWith("Launcher " + line + "\n");
  }

  @Test
  void upgradesOnlyCLocaleToUtf8() throws Exception {
    assertThat(run(Map.of("LC_ALL", "C"), "scenarios").text()).startsWith("java C.UTF-8 ");
    assertThat(run(Map.of("LC_ALL", "zh_CN.GB18030"), "scenarios").text())
        .startsWith("java zh_CN.GB18030 ");
  }

  @Test
  void replacesUtf8LocaleThatIsNotInstalled() throws Exception {
    assertThat(run(Map.of("LANG", "xx_XX.UTF-8"), "scenarios").text()).startsWith("java C.UTF-8 ");
    assertThat(run(Map.of("LANG", "C.UTF-8", "LC_TIME", "xx_XX.utf8"), "scenarios").text())
        .startsWith("java C.UTF-8 ");
    assertThat(run(Map.of("LANG", "C.UTF-8"), "scenarios").text()).startsWith("java  ");
  }

  private Path layCache() throws Exception {
    Path cache = root.resolve("target/launcher").resolve(BUILD).resolve("start.aot");
    shell(". launcher/client.sh; echo classes >new; keep_cache new '" + cache + "'");
    return cache;
  }

  private void shell(String line) throws Exception {
    assertThat(new ProcessBuilder("sh", "-c", line).directory(root.toFile()).start().waitFor())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo clashes >start.aot",
        "echo clashes >start.aot; touch -t 202001010000 start.aot; touch -t 202001020000 *.sum",
        "rm start.aot.sum"
      })
  void damagedAotCacheIsLeftAsideAndBuiltAgain(String damage) throws Exception {
    Path cache = layCache();
    shell("cd target/launcher/" + BUILD + "; " + damage);
    script(
        jdk.resolve("bin/java"),
        "echo \"java $*\"; for a; do case $a in -XX:AOTCache=*) echo new >\"${a#*=}\"; esac; done");

    assertThat(run(Map.of("LIFEBOAT_JAVA_OPTS", "-Dglass.platform=Headless")).text())
        .hasLineCount(1)
        .doesNotContain("AOTCache");

    await().untilAsserted(() -> assertThat(cache.resolveSibling("start.jdk")).isNotEmptyFile());
    assertThat(cache).hasContent("new");
    assertThat(run(Map.of(), "scenarios").text()).contains("-XX:AOTCache=" + cache);
  }

  @Test
  void intactAotCachePassesLaterCheck() throws Exception {
    Path cache = layCache();
    shell("touch -t 202001010000 target/launcher/*/start.aot.sum");
    assertThat(run(Map.of(), "scenarios").text()).contains("-XX:AOTCache=" + cache);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mv", "cp -a", "cp -al"})
  void movedOrCopiedCloneBuildsAgain(String command) throws Exception {
    shell(command + " \"$PWD\" '../救生艇 home 2'");
    root = directory.resolve("救生艇 home 2");
    assertThat(run(Map.of(), "scenarios").text())
        .contains("no build for this folder, building", "maven -B")
        .doesNotContain("Launcher scenarios");
  }

  @Test
  void cloneThatIsStillReachedByItsOldPathKeepsItsBuild() throws Exception {
    Path moved = Files.move(root, directory.resolve("moved"));
    Files.createSymbolicLink(root, moved);
    assertThat(run(Map.of(), "scenarios").text()).startsWith("java ");
  }

  @Test
  void usesAotCacheOnlyWithMatchingJdk() throws Exception {
    Path cache = layCache();
    assertThat(run(Map.of(), "scenarios").text()).contains("-XX:AOTCache=" + cache);
    Files.writeString(
        jdk.resolve("release"), "JAVA_VERSION=\"25.0.2\"\nJAVA_RUNTIME_VERSION=\"b\"\n");
    assertThat(run(Map.of(), "scenarios").text()).doesNotContain("AOTCache");
  }

  @Test
  void buildsAotCacheAfterFirstWindowCloses() throws Exception {
    Path tried = root.resolve("target/launcher").resolve(BUILD).resolve("start.jdk");
    Files.delete(tried);
    Path calls = directory.resolve("calls");
    script(
        jdk.resolve("bin/java"),
        "echo \"${1%%=*}\" >>'"
            + calls
            + "'; [ \"${1#@}\" = \"$1\" ] || { sleep 2; echo closed >>'"
            + calls
            + "'; }");

    assertThat(run(Map.of("LIFEBOAT_JAVA_OPTS", "-Dglass.platform=Headless")).text()).isEmpty();

    await().until(() -> Files.exists(tried) && Files.size(tried) > 0);
    assertThat(Files.readAllLines(calls).stream().skip(1))
        .containsExactly("closed", "-XX:AOTMode", "-XX:AOTMode");
  }

  /** The stubs of macOS call the Java in JAVA_HOME, and so themselves if that is /usr. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ignoresMacOsJavaStub(boolean namedAsHome) throws Exception {
    Path usr = directory.resolve("usr");
    String stub =
        """
        [ "${JAVA_HOME:-}" != '%s' ] || { echo "the stub calls itself"; exit 99; }
        echo '    java.home = %s' >&2; echo 'openjdk version "25.0.1"' >&2
        """
            .formatted(usr, jdk);
    script(usr.resolve("bin/java"), stub);
    script(usr.resolve("bin/javac"), stub);

    Ended ended =
        run(
            Map.of(
                "PATH",
                usr.resolve("bin") + ":" + System.getenv("PATH"),
                "JAVA_HOME",
                namedAsHome ? usr.toString() : ""),
            "scenarios");

    assertThat(ended.text()).startsWith("java ").endsWith("Launcher scenarios\n");
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, x86_64, linux",
    "Linux, aarch64, linux-aarch64",
    "Darwin, x86_64, mac",
    "Darwin, aarch64, mac-aarch64"
  })
  void portableArchiveRunsOnJreWithBundledLibraries(
      String system, String processor, String platform) throws Exception {
    root = directory.resolve("救生艇 (1) [usb]");
    copy("packaging/portable", root);
    copy("launcher", root.resolve("lib"));
    Files.delete(jdk.resolve("bin/javac"));
    Files.writeString(
        jdk.resolve("release"), "JAVA_VERSION=\"25\"\nOS_ARCH=\"" + processor + "\"\n");
    script(directory.resolve("bin/uname"), "echo " + system);

    Ended ended =
        run(Map.of("PATH", directory.resolve("bin") + ":" + System.getenv("PATH")), "run", "a b");

    assertThat(ended.text())
        .contains(":" + root.resolve("lib").resolve(platform) + "/*:")
        .endsWith("Launcher run a b\n");
  }

  @Test
  void opensJavaFxModulesOfJdkThatIncludesThem() throws Exception {
    assertThat(run(Map.of(), "scenarios").text()).doesNotContain("javafx.graphics");
    script(jdk.resolve("lib/javafx.properties"), "");
    assertThat(run(Map.of(), "scenarios").text())
        .contains("--enable-native-access=javafx.graphics", "--add-opens=javafx.graphics/");
  }

  @Test
  void scriptsPassShellcheck() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/shellcheck")), "shellcheck is not installed");
    Process check =
        new ProcessBuilder(
                "sh",
                "-c",
                "shellcheck -ax lifeboat packaging/portable/lifeboat packaging/portable/*.command"
                    + " packaging/*.sh packaging/linux/lifeboat")
            .directory(Path.of("..").toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).isEmpty();
    assertThat(check.waitFor()).isZero();
  }

  @Test
  void usesSeparateJvmFlagsForWindowAndReplay() throws Exception {
    // The headless platform needs no display.
    Map<String, String> headless = Map.of("LIFEBOAT_JAVA_OPTS", "-Dglass.platform=Headless");
    assertThat(run(headless, "--seed", "3").text()).contains("window.args");
    assertThat(run(headless, "open", "long.lifeboat").text()).contains("replay.args");
    assertThat(run(Map.of(), "report", "long.lifeboat").text()).contains("replay.args");
    assertThat(run(Map.of(), "run", "x", "--history", "x.lifeboat").text())
        .startsWith("java ")
        .doesNotContain("replay.args", "window.args");
  }

  @Test
  void respectsUserChosenGarbageCollector() throws Exception {
    Ended ended = run(Map.of("LIFEBOAT_JAVA_OPTS", "-XX:+UseSerialGC"), "report", "x.lifeboat");
    assertThat(ended.text()).contains("UseSerialGC").doesNotContain("replay.args");
  }

  @Test
  void rebuildsChangedSourcesAndReportsBuildFailure() throws Exception {
    Path source = Files.writeString(root.resolve("pom.xml"), "");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(100)));
    Ended ended = run(Map.of(), "scenarios");
    assertThat(ended.code()).isEqualTo(70);
    assertThat(ended.text()).contains("sources changed, building", "the build failed", "maven -B");
    assertThat(root.resolve("target/launcher/lock")).doesNotExist();
  }

  @Test
  void exitsWithErrorWhenTargetIsUnwritable() throws Exception {
    Path target = root.resolve("target");
    Files.move(target, root.resolve("elsewhere"));
    Files.writeString(target, "no folder");
    Ended ended = run(Map.of(), "scenarios");
    assertThat(ended.code()).isEqualTo(70);
    assertThat(ended.text()).contains("cannot write to", "sudo chown");
  }

  @ParameterizedTest
  @CsvSource({
    "http://ada:secret@proxy.invalid:3128/, '', proxyHost=proxy.invalid -Dhttps.proxyPort=3128 --",
    "proxy.invalid, '.a.invalid, b.invalid,', 1080 -Dhttp.nonProxyHosts=*.a.invalid|*b.invalid --",
    "http://[::1]:8080, '', proxyHost=[::1] -Dhttps.proxyPort=8080 --",
    "socks5://proxy.invalid:1080, '', maven  --",
    "proxy.invalid, *, maven  --"
  })
  void passesProxyToMavenWithoutPassword(String proxy, String direct, String flags)
      throws Exception {
    script(root.resolve("mvnw"), "echo \"maven $MAVEN_OPTS\"");
    Map<String, String> variables =
        Map.of("https_proxy", proxy, "no_proxy", direct, "NO_PROXY", "");
    assertThat(run(variables, "format").text()).contains(flags).doesNotContain("secret");
  }

  /** Maven has renamed the property before. The proxy refuses, so nothing leaves the machine. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void realMavenAsksTheProxy(boolean withPropertyOfWindows) throws Exception {
    String cmd = Files.readString(Path.of("..", "lifeboat.cmd"));
    Matcher property = Pattern.compile("-Daether\\S+").matcher(cmd);
    assertThat(property.find()).isTrue();
    script(
        root.resolve("mvnw"),
        (withPropertyOfWindows
                ? "MAVEN_OPTS=\"" + property.group() + " ${MAVEN_OPTS#-Daether* }\"\n"
                : "")
            + "JAVA_HOME=$REAL_JAVA exec \"$REAL_MAVEN\" -B -s settings.xml -gs settings.xml"
            + " a:b:1:c");
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Files.writeString(
          root.resolve("settings.xml"),
          """
          <settings><localRepository>repository</localRepository><mirrors><mirror>
            <id>only</id><mirrorOf>*</mirrorOf><url>https://127.0.0.1:%d/</url>
          </mirror></mirrors></settings>
          """
              .formatted(proxy.getLocalPort()));
      CompletableFuture<String> firstRequest = new CompletableFuture<>();
      Thread.ofVirtual().start(() -> refuseAll(proxy, firstRequest));

      Ended ended =
          run(
              Map.of(
                  "https_proxy",
                  "http://127.0.0.1:" + proxy.getLocalPort(),
                  "no_proxy",
                  "",
                  "NO_PROXY",
                  "",
                  // Java would otherwise reach the loopback address directly.
                  "MAVEN_OPTS",
                  "-Dhttp.nonProxyHosts=",
                  "REAL_JAVA",
                  System.getProperty("java.home"),
                  "REAL_MAVEN",
                  Path.of("..", "mvnw").toRealPath().toString()),
              "format");

      assertThat(ended.text()).contains("Plugin a:b:1");
      assertThat(firstRequest).as(ended.text()).isCompletedWithValue("CONNECT ");
    }
  }

  /** The repository has the same port, so a direct connection shows as a TLS handshake. */
  private static void refuseAll(ServerSocket proxy, CompletableFuture<String> firstRequest) {
    while (!proxy.isClosed()) {
      try (Socket client = proxy.accept()) {
        firstRequest.complete(
            new String(client.getInputStream().readNBytes(8), StandardCharsets.UTF_8));
        client
            .getOutputStream()
            .write("HTTP/1.1 403 Forbidden\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        firstRequest.completeExceptionally(e);
      }
    }
  }

  @Test
  void handsTestArgumentsToTestCommand() throws Exception {
    assertThat(run(Map.of(), "test", "StepOrderTest", "-o").text())
        .endsWith("app/src/build/java/TestCommand.java test StepOrderTest -o\n");
  }
}
