package io.lifeboat.cluster.stepping;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.process.Driven;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pauses a loaded cluster at seeded moments, while followers fail and links are slow. */
@Timeout(600)
class SeededPausesTest {
  private static final int PAUSES = 200;

  /** Each would be the end of the leader, if any timer went by the machine's clock. */
  private static final int LONG_PAUSES = 4;

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  @Tag("integration")
  void simulatedPausesLeaveNoTrace(EngineKind engine) throws InterruptedException {
    pauseAndCheck(engine, TimeMode.SIMULATED);
  }

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  @Tag("slow")
  void realPausesLeaveNoTrace(EngineKind engine) throws InterruptedException {
    pauseAndCheck(engine, TimeMode.REAL);
  }

  private static void pauseAndCheck(EngineKind engine, TimeMode time) throws InterruptedException {
    long seed = Long.getLong("tests.seed", 1);
    Random random = new Random(seed);
    try (Driven run = new Driven(ClusterConfig.defaults(seed).withEngine(engine).withTime(time))) {
      Environment environment = run.cluster.environment();
      long before = run.facts.lastSequence();
      for (int pause = 0; pause < PAUSES; pause++) {
        environment.sleep(Duration.ofNanos(random.nextLong(80_000_000)));
        run.ok(new ClockCommand.Pause());
        if (pause % 25 == 0) {
          disturbFollower(run, random);
        } else if (pause % 40 == 1) {
          run.ok(new ClockCommand.Step(null));
        }
        if (time == TimeMode.REAL) {
          long ms = pause % (PAUSES / LONG_PAUSES) == 7 ? 6_000 : random.nextInt(50);
          Environment.system().sleep(Duration.ofMillis(ms));
        }
        run.ok(new ClockCommand.Resume());
      }
      run.ok(new OperatorCommand.SetWorkload(WorkloadSettings.DEFAULT.withEnabled(false)));

      WriteAudit audit = environment.join(run.cluster.auditWrites());
      assertThat(audit.acknowledged()).isGreaterThan(100);
      assertThat(audit.lost() + audit.doubled()).as("%s", audit).isZero();
      assertThat(environment.join(run.cluster.judgeOperations()).linearizable()).isTrue();
      assertThat(run.facts.seen().stream().filter(record -> record.sequence() > before))
          .map(FactRecord::fact)
          .noneMatch(SeededPausesTest::isHarm);
    }
  }

  /** One follower at a time, so that the leader keeps its majority. */
  private static void disturbFollower(Driven run, Random random) {
    NodeId node = run.follower();
    Command fault =
        random.nextBoolean()
            ? new NemesisCommand.KillNode(node, 300)
            : new NemesisCommand.DisturbLinks(
                Set.of(new Link(run.leader(), node)),
                EnumSet.allOf(MessageKind.class),
                LinkEffect.NONE.withDelay(40, 0, DelayShape.UNIFORM),
                300);
    run.cluster.submit(fault);
  }

  private static boolean isHarm(Fact fact) {
    return switch (fact) {
      case Fact.LeaderElected _, Fact.SteppedDown _, Fact.ServiceUnavailable _ -> true;
      case Fact.ClientOperations period ->
          period.refused() + period.failed() + period.notKnown() > 0;
      default -> false;
    };
  }
}
