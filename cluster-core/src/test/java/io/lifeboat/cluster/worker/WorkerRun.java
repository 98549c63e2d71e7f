package io.lifeboat.cluster.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.account.WorkAccount;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import java.time.Duration;
import java.util.Objects;

/** A cluster of three in simulated time, and what its facts say of the workers. */
final class WorkerRun implements AutoCloseable {
  static final Command START = CommandKind.START_WORKERS.createUsual(0);
  static final Command FENCE = new SwitchCommand.SetSwitch(SwitchName.FENCING, true);

  final EmbeddedCluster cluster;
  private ClusterState state = ClusterState.BLANK;
  private WorkAccount account = WorkAccount.EMPTY;
  private long nowMicros;

  WorkerRun(Algorithm algorithm, long seed) {
    cluster =
        new EmbeddedCluster(
            ClusterConfig.defaults(seed)
                .withSize(3)
                .withAlgorithm(algorithm)
                .withWorkload(WorkloadSettings.DEFAULT.withOperationsPerSecond(5))
                .withTime(TimeMode.SIMULATED));
    cluster.subscribe(record -> {
      nowMicros = record.atMicros();
      state = state.next(record.fact(), nowMicros);
      account = account.next(record.fact(), nowMicros);
    });
    cluster.environment().join(cluster.start());
    pass(2_000);
  }

  static WorkerRun withWorkers(Algorithm algorithm, long seed) {
    WorkerRun run = new WorkerRun(algorithm, seed);
    run.ok(START);
    run.pass(1_000);
    return run;
  }

  WorkAccount account() {
    return account;
  }

  WorkersState workers() {
    return account.workers();
  }

  /** The token of the one worker that works. */
  long token() {
    assertThat(workers().working()).hasSize(1);
    return workers().working().getFirst().token();
  }

  NodeId leader() {
    return Objects.requireNonNull(state.leader());
  }

  long idleMs() {
    return account.idleMicros(nowMicros) / 1_000;
  }

  void pass(long ms) {
    cluster.environment().spend(Duration.ofMillis(ms));
  }

  Outcome submit(Command command) {
    Outcome outcome = cluster.environment().join(cluster.submit(command).outcome());
    pass(10);
    return outcome;
  }

  void ok(Command command) {
    assertThat(submit(command)).as("%s", command).isInstanceOf(Outcome.Ok.class);
  }

  ClientAnswer report(String name, long token) {
    ClientAnswer answer =
        cluster.environment().join(cluster.send(new ClientRequest.Work(name, token)));
    pass(10);
    return answer;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
