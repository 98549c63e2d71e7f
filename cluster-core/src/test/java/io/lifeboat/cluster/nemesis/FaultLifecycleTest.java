package io.lifeboat.cluster.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.atomix.RaftMessageClassifier;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FaultLifecycleTest {
  private static final CommandId C1 = new CommandId("c1");

  private final SerialExecutor thread = Environment.system().newExecutor("thread");
  private final List<Fact> facts = new CopyOnWriteArrayList<>();
  private DataDirectory data;
  private FaultLifecycle faults;

  @BeforeEach
  void open() throws Exception {
    data = DataDirectory.open(null, 3);
    faults =
        new FaultLifecycle(
            new ClusterContext(
                ClusterConfig.defaults(1),
                new Sink(),
                data,
                TcpEndpoints.open(Environment.system(), List.of()),
                new ClusterNetwork(
                    Map.of(), thread, new RaftMessageClassifier(), () -> 0, 1_000, 1),
                thread));
  }

  @AfterEach
  void close() {
    thread.shutdownNow();
    data.close();
  }

  private final class Sink implements FactSink {
    @Override
    public void offer(String observer, @Nullable CommandId cause, Fact fact) {
      facts.add(fact);
    }

    @Override
    public long nowMicros() {
      return 0;
    }
  }

  private static final class Undone implements Injection {
    final CompletableFuture<Void> done = new CompletableFuture<>();

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      return done;
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return null;
    }
  }

  private List<FaultPhase> phases() {
    return facts.stream().map(Fact.FaultChanged.class::cast).map(Fact.FaultChanged::phase).toList();
  }

  @Test
  void partiallyAppliedFaultIsRevertedThenFails() {
    Undone injection = new Undone();
    ActiveFault fault =
        faults.register(
            Faults.named("split-vote").orElseThrow().described(), List.of(), C1, 0, injection);
    faults.markRunning(fault);
    faults.rollBack(fault.id(), Phrase.verbatim("the leader did not step down"), C1);
    assertThat(phases())
        .containsExactly(FaultPhase.INJECTING, FaultPhase.RUNNING, FaultPhase.REVERTING);

    injection.done.complete(null);
    await().until(() -> phases().size() == 4);
    assertThat(facts.getLast())
        .isEqualTo(
            new Fact.FaultChanged(
                fault.id(),
                FaultKind.SPLIT_VOTE,
                List.of(),
                FaultPhase.FAILED,
                null,
                Phrase.verbatim("the leader did not step down")));
    faults.rollBack(fault.id(), Phrase.verbatim("again"), C1);
    assertThat(phases()).hasSize(4);
  }
}
