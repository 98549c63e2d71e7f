package io.lifeboat.console.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.bootstrap.LogFiles;
import io.lifeboat.console.cli.LifeboatCommand;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has its own JVM with a small heap. */
@Tag("integration")
class MemoryWatchdogTest {
  @TempDir private Path home;

  /** The command line, with a case in place of the cluster. */
  static final class Child {
    private static final List<byte[]> kept = new ArrayList<>();

    private Child() {}

    public static void main(String[] arguments) {
      LogProvider.install();
      Thread.setDefaultUncaughtExceptionHandler((_, error) -> MemoryWatchdog.takes(error));
      System.exit(
          LifeboatCommand.execute(
              new String[] {"--lang", arguments[1]},
              _ -> {
                LogFiles.start(Path.of(System.getProperty("user.home")));
                return run(arguments[0]);
              }));
    }

    private static int run(String name) {
      switch (name) {
        case "swallowed" -> CompletableFuture.runAsync(Child::fill);
        case "hanging-hook" -> {
          Runtime.getRuntime().addShutdownHook(new Thread(Child::hang));
          CompletableFuture.runAsync(Child::fill);
        }
        case "main" -> fill();
        case "swallowed-before-end" -> {
          CompletableFuture.runAsync(() -> kept.add(new byte[1 << 30]))
              .exceptionally(_ -> null)
              .join();
          return 0;
        }
        case "direct" -> Thread.ofPlatform().start(() -> ByteBuffer.allocateDirect(1 << 30));
        default -> {
          for (int i = 0; i < 2_000; i++) {
            kept.add(new byte[100_000]);
            if (kept.size() == 200) {
              kept.clear();
              System.gc();
            }
          }
          return 0;
        }
      }
      hang();
      return 0;
    }

    private static void fill() {
      while (true) {
        kept.add(new byte[10_000]);
      }
    }

    private static void hang() {
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  private int start(String collector, String name, String language) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+Use" + collector + "GC",
                "-XX:TieredStopAtLevel=1",
                "-Dstderr.encoding=UTF-8",
                "-Duser.home=" + home,
                Child.class.getName(),
                name,
                language)
            .redirectError(home.resolve("said").toFile());
    builder.environment().keySet().removeIf(variable -> variable.contains("JAVA_"));
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  private void assertExits(String collector, String name, String language, String words)
      throws Exception {
    assertThat(start(collector, name, language)).isEqualTo(4);
    assertThat(Files.readString(home.resolve("said")))
        .hasLineCount(1)
        .contains("LB-013", words, "LIFEBOAT_JAVA_OPTS=-Xmx1g");
    assertThat(ErrorCodes.findRecent(home)).singleElement().asString().endsWith("LB-013");
  }

  @ParameterizedTest
  @CsvSource({
    "G1, swallowed, en, out of memory",
    "Serial, swallowed, zh, 内存不足",
    "Parallel, main, en, out of memory",
    "G1, swallowed-before-end, en, out of memory",
    "G1, direct, en, out of memory"
  })
  void saysSoAndExits(String collector, String name, String language, String words)
      throws Exception {
    assertExits(collector, name, language, words);
  }

  @Test
  @Tag("slow")
  void haltsIfShutdownHookHangs() throws Exception {
    assertExits("G1", "hanging-hook", "en", "out of memory");
  }

  @Test
  void garbageDoesNotEndProcess() throws Exception {
    assertThat(start("G1", "garbage", "en")).isZero();
    assertThat(home.resolve("said")).isEmptyFile();
  }

  @Test
  void sensorExpiresOnlyAfterLongTimeWithoutCollection() {
    assertThat(MemoryWatchdog.mayHaveExpired(3_600, 900, 1_024)).isTrue();
    assertThat(MemoryWatchdog.mayHaveExpired(300, 900, 1_024)).isFalse();
    assertThat(MemoryWatchdog.mayHaveExpired(30, 0, 1_024)).isFalse();
  }
}
