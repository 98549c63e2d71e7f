package io.lifeboat.console.application.classroom;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Thirty trainees without clusters, for measuring the instructor's console. Each reports four times
 * a second, and sends 50 KB of recording a second.
 */
public final class ScriptedClass {
  public static final int TRAINEES = 30;

  private static final Logger log = LoggerFactory.getLogger(ScriptedClass.class);
  private static final int BYTES_PER_REPORT = 12_500;

  private ScriptedClass() {}

  /** Takes the line of a class whose first drill has started, and runs until it ends. */
  public static void main(String[] arguments) throws IOException {
    JoinLine line = JoinLine.parse(arguments[0]).orElseThrow();
    for (int i = 1; i <= TRAINEES; i++) {
      ScriptedSeat seat = ScriptedSeat.of(line, "ticket" + i, "Trainee " + i);
      Thread.ofPlatform().start(() -> play(seat));
    }
  }

  private static void play(ScriptedSeat seat) {
    String data = Base64.getEncoder().encodeToString(new byte[BYTES_PER_REPORT]);
    long started = System.nanoTime();
    try (seat) {
      for (int i = 0; ; i++) {
        LockSupport.parkNanos(started + i * 250_000_000L - System.nanoTime());
        TraineeProgress progress =
            new TraineeProgress(
                1,
                TraineeProgress.Stage.RUNNING,
                "diagnose",
                i / 4,
                i / 40 % 70,
                70,
                0,
                TraineeProgress.Stuck.NO,
                Set.of());
        ClassMessage.Chunk chunk =
            new ClassMessage.Chunk("run", 1, (long) i * BYTES_PER_REPORT, data);
        seat.ask(new ClassMessage.Report(1, List.of(progress), chunk, false));
      }
    } catch (IOException e) {
      log.debug("The class has ended", e);
    }
  }
}
