package io.lifeboat.cluster.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkerTarget;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded pauses and elections, in simulated time. */
@Tag("integration")
class PausedHolderTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void onlyFencingStopsLateWrite(long seed) {
    Random random = new Random(seed);
    try (WorkerRun run = WorkerRun.withWorkers(Algorithm.values()[(int) (seed % 2)], seed)) {
      pauseHolder(run, random);
      long unfenced = run.account().staleAccepted();
      assertThat(unfenced).isPositive();
      assertThat(run.account().refused()).isZero();

      run.ok(WorkerRun.FENCE);
      pauseHolder(run, random);
      assertThat(run.account().staleAccepted()).isEqualTo(unfenced);
      assertThat(run.account().refused()).isPositive();
    }
  }

  private static void pauseHolder(WorkerRun run, Random random) {
    run.pass(random.nextInt(1_000));
    long token = run.token();
    long pauseMs = LeaseTimes.DEFAULT.leaseMs() + random.nextInt(2_000, 4_000);
    run.ok(new NemesisCommand.FreezeWorker(WorkerTarget.ACTIVE, pauseMs));
    run.pass(pauseMs + LeaseTimes.DEFAULT.renewDeadlineMs() + 100);
    assertThat(run.token()).isEqualTo(token + 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void electionDoesNotInterruptWork(long seed) {
    try (WorkerRun run = WorkerRun.withWorkers(Algorithm.values()[(int) (seed % 2)], seed)) {
      long idleMs = run.idleMs();
      run.pass(new Random(seed).nextInt(1_000));
      NodeId leader = run.leader();
      run.ok(
          seed % 4 < 2
              ? new NemesisCommand.KillNode(leader, 0)
              : new NemesisCommand.FreezeNode(leader, 0));
      run.pass(8_000);

      assertThat(run.leader()).isNotEqualTo(leader);
      assertThat(run.idleMs()).isEqualTo(idleMs);
      assertThat(run.token()).isEqualTo(1);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("seeds")
  void holdsForManySeeds(long seed) {
    onlyFencingStopsLateWrite(seed);
    electionDoesNotInterruptWork(seed);
  }

  static LongStream seeds() {
    return LongStream.range(100, 300);
  }
}
