package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.NeedsTiming;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stops a console's process, and shifts its clocks as a sleep does. It needs a C compiler. */
@Tag("slow")
@Timeout(900)
@EnabledOnOs(OS.LINUX)
@NeedsTiming
class MachineSleepTest {
  private static final long SEED = Long.getLong("sleep.seed", 53);
  private static final int PAUSES = Integer.getInteger("sleep.pauses", 10);
  private static final long EIGHT_HOURS = 28_800;
  private static final Duration BACK_WITHIN = Duration.ofSeconds(3);

  /** The clock runs on for a moment before it finds that it was not allowed to. */
  private static final Duration UNNOTICED = Duration.ofMillis(100);

  /** Longer than the delay of every alarm that a pause could raise. A random time is added. */
  private static final Duration WATCHED = Duration.ofSeconds(7);

  @TempDir Path folder;
  private final Random random = new Random(SEED);
  private Process console;
  private BufferedReader answers;
  private long wallSeconds;
  private long monotonicSeconds;

  private void start(String engine) throws Exception {
    Path library = folder.resolve("clocks.so");
    Path source = Path.of(getClass().getResource("/sleep/clocks.c").toURI());
    run("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl");
    shiftClocks(0, 0);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--"))
        .forEach(command::add);
    command.addAll(List.of(SleepingConsole.class.getName(), engine));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(folder.resolve("log").toFile());
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().put("LD_PRELOAD", library.toString());
    builder.environment().put("CLOCK_OFFSETS", folder.resolve("offsets").toString());
    console = builder.start();
    answers = console.inputReader();
    ask("");
  }

  @AfterEach
  void end() throws Exception {
    if (console != null) {
      run("kill", "-CONT", Long.toString(console.pid()));
      console.getOutputStream().close();
      console.waitFor(Duration.ofSeconds(20));
      console.destroyForcibly();
    }
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).start().waitFor()).as(command[0]).isZero();
  }

  private SleepingConsole.Report ask(String line) throws IOException {
    console.outputWriter().write(line + "\n");
    console.outputWriter().flush();
    String answer = answers.lines().filter(each -> each.startsWith("{")).findFirst().orElse("");
    assertThat(answer).as(Files.readString(folder.resolve("log"))).isNotEmpty();
    return JsonMappers.ONE_LINE.readValue(answer, SleepingConsole.Report.class);
  }

  private void shiftClocks(long wall, long monotonic) throws IOException {
    wallSeconds += wall;
    monotonicSeconds += monotonic;
    ByteBuffer offsets = ByteBuffer.allocate(16).order(ByteOrder.nativeOrder());
    Files.write(
        folder.resolve("offsets"),
        offsets.putLong(wallSeconds).putLong(monotonicSeconds).array(),
        StandardOpenOption.CREATE);
  }

  /** The stop is real, and the shift adds to it. Every wait ends within a stop of a second. */
  private void sleep(Duration stop, long wall, long monotonic) throws Exception {
    SleepingConsole.Report before = ask("");
    long runningNanos = System.nanoTime();
    run("kill", "-STOP", Long.toString(console.pid()));
    long stoppedNanos = System.nanoTime();
    Path status = Path.of("/proc", Long.toString(console.pid()), "status");
    await()
        .during(stop)
        .atMost(stop.plusSeconds(10))
        .until(() -> Files.readString(status).contains("(stopped)"));
    shiftClocks(wall, monotonic);
    runningNanos += System.nanoTime() - stoppedNanos;
    run("kill", "-CONT", Long.toString(console.pid()));

    String when = "after " + stop.plusSeconds(wall) + ", seed " + SEED;
    await(when)
        .atMost(BACK_WITHIN)
        .untilAsserted(() -> {
          SleepingConsole.Report now = ask("");
          assertThat(now.status()).as(now.events()).isEqualTo(before.status());
          assertThat(Duration.ofMillis(now.waitedMs() - before.waitedMs()))
              .isGreaterThanOrEqualTo(stop.plusSeconds(monotonic).minus(UNNOTICED));
        });
    assertStaysAs(before, WATCHED.plusMillis(random.nextInt(1_000)), when);
    SleepingConsole.Report after = ask("");
    assertThat(before.leftMs() - after.leftMs())
        .as(when)
        .isLessThan((System.nanoTime() - runningNanos) / 1_000_000 + BACK_WITHIN.toMillis());
  }

  /** Alarms and terms only grow, so a change cannot go unnoticed between two reports. */
  private void assertStaysAs(SleepingConsole.Report before, Duration time, String when) {
    await(when)
        .during(time)
        .atMost(time.plus(BACK_WITHIN))
        .untilAsserted(() -> {
          SleepingConsole.Report now = ask("");
          assertThat(now.alarms()).as(now.events()).isEqualTo(before.alarms());
          assertThat(now.term()).as(now.events()).isEqualTo(before.term());
          assertThat(now.status()).isEqualTo(before.status());
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"atomix", "paxos"})
  void pausesAndSleepChangeNothing(String engine) throws Exception {
    start(engine);
    for (int pause = 0; pause < PAUSES; pause++) {
      sleep(Duration.ofSeconds(15), 0, 0);
    }
    for (int night = 0; night < 4; night++) {
      sleep(Duration.ofSeconds(1), EIGHT_HOURS, EIGHT_HOURS);
    }

    ask("kill");
    await().atMost(Duration.ofMinutes(1)).until(() -> !ask("").alarms().isEmpty());
    sleep(Duration.ofSeconds(1), EIGHT_HOURS, EIGHT_HOURS);
    // On Linux and macOS, the monotonic clock sleeps too.
    sleep(Duration.ofSeconds(1), EIGHT_HOURS, 0);
  }

  @Test
  void isolatedLeaderStepsDownAlthoughTheClockWasSetBack() throws Exception {
    start("atomix");
    String isolated = ask("isolate").leader();
    shiftClocks(-3_600, 0);

    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> ask("").leader().matches("n\\d") && !ask("").leader().equals(isolated));
  }
}
