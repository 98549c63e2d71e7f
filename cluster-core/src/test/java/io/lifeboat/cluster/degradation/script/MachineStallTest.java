package io.lifeboat.cluster.degradation.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;
import org.graalvm.polyglot.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.luaj.vm2.Globals;
import org.luaj.vm2.compiler.LuaC;

/** A stall of the machine is not a fault of a policy, and does not hide one. */
@Timeout(300)
@Tag("integration")
class MachineStallTest {
  /** About 2,400 instructions, which is 37 samples. */
  private static final String SHORT_LOOP = "local x = 0 for i = 1, 1200 do x = x + i end";

  private static final String ENDLESS = "while true do end";

  /** A clock that jumps by a minute at each of its first readings, and then stands still. */
  private static LongSupplier stalling(int stalls) {
    long[] readings = new long[1];
    return () -> TimeUnit.MINUTES.toNanos(Math.min(readings[0]++, stalls));
  }

  /** The stalls are also charged as processor time, as a virtual machine does. */
  private static TimeMeter withStalls(TimeLimit limit, int stalls) {
    return new TimeMeter(limit, stalling(stalls), stalling(stalls));
  }

  private static void runLua(String text, int stalls) {
    Globals globals = LuaLibrary.globals(new LuaGuard(withStalls(LuaGuard.MAX_TIME, stalls)));
    LuaC.install(globals);
    globals.load(text, "p").call();
  }

  @Test
  void luaSurvivesStallAtEverySample() {
    assertThatCode(() -> runLua(SHORT_LOOP, Integer.MAX_VALUE)).doesNotThrowAnyException();
  }

  @Test
  void endlessLuaHitsInstructionLimitDespiteStalls() {
    assertThatThrownBy(() -> runLua(ENDLESS, 20))
        .isInstanceOf(LimitExceededError.class)
        .hasMessage("more than 200000 instructions");
  }

  @Test
  void consistentlySlowLuaHitsCpuTimeLimit() {
    assertThatThrownBy(() -> runLua(ENDLESS, Integer.MAX_VALUE))
        .isInstanceOf(LimitExceededError.class)
        .hasMessage("more than 500 ms of processor time");
  }

  @Test
  void dryRunToleratesStallsButNotSustainedSlowness() throws PolicyFaultException {
    try (Policy policy = new LuaEngine().load(Sources.GOOD_LUA)) {
      assertThat(DryRun.findFaults(policy, withStalls(DryRun.MAX_TIME, 20))).isEmpty();
      assertThat(DryRun.findFaults(policy, withStalls(DryRun.MAX_TIME, Integer.MAX_VALUE)))
          .extracting(PolicyFault::message)
          .containsExactly("a dry run of all samples took more than 3000 ms of processor time");
    }
  }

  @Test
  @NeedsPython
  void endlessPythonIsStoppedWithoutGate() throws PolicyFaultException {
    try (PythonHost host = new PythonRuntime().newHost(Sources.GOOD_PYTHON, "endless")) {
      host.start(Sources.GOOD_PYTHON);
      Source loop =
          Source.newBuilder(PythonHost.LANGUAGE, "while True: pass", "loop").buildLiteral();
      assertThatThrownBy(
              () -> host.run(Sources.GOOD_PYTHON, Budgets.onlyTime(50), () -> host.evaluate(loop)))
          .isInstanceOfSatisfying(
              PolicyFaultException.class,
              e -> assertThat(e.fault().message()).startsWith("more than 50 ms of processor time"));
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @NeedsPython
  void processSuspensionCausesNoPolicyFault(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path status = folder.resolve("status");
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Deciding.class.getName(),
                status.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      Awaitility.await().atMost(Duration.ofMinutes(4)).until(() -> Files.exists(status));
      // The length of the stall is the input of this test, not a wait for something to happen.
      String stall = "kill -STOP %1$d; sleep 1.2; kill -CONT %1$d".formatted(java.pid());
      assertThat(new ProcessBuilder("sh", "-c", stall).start().waitFor()).isZero();
      java.getOutputStream().close();
      assertThat(java.waitFor()).isZero();
      assertThat(status).hasContent("no fault");
    } finally {
      java.destroyForcibly();
    }
  }

  /** Decides in both languages without a break, until its input is closed. */
  static final class Deciding {
    private static volatile boolean ended;
    private static volatile String result = "no fault";

    private Deciding() {}

    public static void main(String[] arguments)
        throws PolicyFaultException, IOException, InterruptedException {
      List<Thread> threads =
          List.of(
              deciding(Sources.lua(SHORT_LOOP + " function decide(r, h) return 'FULL' end")),
              deciding(Sources.GOOD_PYTHON));
      threads.forEach(Thread::start);
      Path status = Files.createFile(Path.of(arguments[0]));
      System.in.readAllBytes();
      ended = true;
      for (Thread each : threads) {
        each.join();
      }
      Files.writeString(status, result);
    }

    private static Thread deciding(PolicySource source) throws PolicyFaultException {
      Policy policy = new ScriptEngines().load(source);
      return Thread.ofPlatform()
          .unstarted(() -> {
            try {
              while (!ended) {
                PolicyTable.of(policy, SampleHealth.HEALTHY.health());
              }
            } catch (PolicyFaultException e) {
              result = String.valueOf(e.getMessage());
            }
          });
    }
  }
}
