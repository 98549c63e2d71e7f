package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import io.lifeboat.console.Pacing;
import io.lifeboat.console.application.classroom.JavaProcess;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.classroom.ScriptedClass;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What thirty trainees cost the instructor's console, whose own cluster keeps running. */
@Tag("bench")
class ClassCostTest extends ClassConsoleTest {
  private static final Logger log = LoggerFactory.getLogger(ClassCostTest.class);
  private static final Duration EACH = Duration.ofSeconds(20);

  @Test
  @Timeout(300)
  void measuresConsoleWithThirtyTrainees() throws Exception {
    JoinLine line = openClass();
    click("class-start");
    cores();
    double alone = cores();
    Process trainees = JavaProcess.start(folder, "trainees", ScriptedClass.class, line.text());
    try {
      await("the class", () -> textOf("class-summary").startsWith("30 of 30"));
      cores();
      log.warn("The console takes {} cores alone, and {} with 30 trainees", alone, cores());
      assertThat(textOf("class-summary")).startsWith("30 of 30");
    } finally {
      trainees.destroyForcibly().waitFor();
    }
  }

  private static double cores() {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long cpu = machine.getProcessCpuTime();
    long started = System.nanoTime();
    Pacing.pause(EACH);
    return (machine.getProcessCpuTime() - cpu) / (double) (System.nanoTime() - started);
  }
}
