package io.lifeboat.cluster.engine.paxos;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Random schedules with lost, doubled and reordered messages, partitions and crashes. Each follows
 * from its seed, so one that finds something can be repeated.
 */
class RandomSchedulesTest {
  private static final Logger LOG = LoggerFactory.getLogger(RandomSchedulesTest.class);
  private static final int ACTIONS = 1_500;

  @Test
  void neverDecidesTwice() {
    run(200);
  }

  @Test
  @Tag("bench")
  void neverDecidesTwiceInTenThousandSchedules() {
    run(10_000);
  }

  private static void run(int schedules) {
    AtomicLong decided = new AtomicLong();
    LongStream.rangeClosed(1, schedules)
        .parallel()
        .forEach(seed -> {
          try {
            decided.addAndGet(run(seed, Plant.NONE));
          } catch (BrokenRuleException e) {
            fail("seed " + seed + ": " + e.getMessage(), e);
          }
        });
    assertTrue(decided.get() > 10L * schedules, "hardly anything was decided");
  }

  private static int run(long seed, Plant plant) {
    Simulation simulation = new Simulation(seed % 2 == 0 ? 3 : 5, 3, seed, plant);
    simulation.run(ACTIONS);
    return simulation.referee().decided();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void detectsEveryPlantedBug(Plant plant) {
    for (long seed = plant.firstSeed(); seed <= plant.firstSeed() + 3_000; seed++) {
      if (finds(seed, plant)) {
        return;
      }
    }
    fail("nothing was found");
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "ANNOUNCES_FETCHED_SLOTS",
        "REBUILD_COPIES_ONE_NODE",
        "REBUILD_ASKS_ONLY_A_MAJORITY"
      })
  @Tag("bench")
  void detectsPlantedBugWithMultipleSeeds(Plant plant) {
    long[] seeds = LongStream.rangeClosed(1, 2_000).filter(seed -> finds(seed, plant)).toArray();
    assertTrue(seeds.length > 1, "it was found at most once");
    LOG.warn("{}: {} of 2,000 schedules, first with seed {}", plant, seeds.length, seeds[0]);
  }

  private static boolean finds(long seed, Plant plant) {
    try {
      run(seed, plant);
      return false;
    } catch (BrokenRuleException | IllegalStateException found) {
      return true;
    }
  }
}
