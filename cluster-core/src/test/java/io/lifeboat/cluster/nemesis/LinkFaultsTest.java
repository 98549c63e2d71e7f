package io.lifeboat.cluster.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.utils.net.Address;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.atomix.RaftMessageClassifier;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.LinkMatrix;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkFaultsTest {
  private static final CommandId C1 = new CommandId("c1");
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private final SerialExecutor thread = Environment.system().newExecutor("thread");
  private DataDirectory data;
  private ClusterNetwork network;
  private FaultLifecycle faults;
  private Nemesis nemesis;

  @BeforeEach
  void open() throws Exception {
    data = DataDirectory.open(null, 2);
    network =
        new ClusterNetwork(
            Map.of(NodeId.CLIENT, at(10), N1, at(11), N2, at(12)),
            thread,
            new RaftMessageClassifier(),
            () -> 0,
            1_000,
            1);
    ClusterContext context =
        new ClusterContext(
            ClusterConfig.defaults(1),
            new Nowhere(),
            data,
            TcpEndpoints.open(Environment.system(), List.of()),
            network,
            thread);
    context.addNode(N1);
    context.addNode(N2);
    faults = new FaultLifecycle(context);
    nemesis =
        new Nemesis(
            new Nemesis.Parts(context, faults, null, null, null, null, null, null, null, null),
            null);
  }

  private static Address at(int port) {
    return Address.from("127.0.0.1", port);
  }

  @AfterEach
  void close() {
    thread.shutdownNow();
    data.close();
  }

  private static final class Nowhere implements FactSink {
    @Override
    public void offer(String observer, @Nullable CommandId cause, Fact fact) {}

    @Override
    public long nowMicros() {
      return 0;
    }
  }

  private static void must(CompletableFuture<Outcome> done) {
    assertThat(done).isCompletedWithValueMatching(outcome -> outcome instanceof Outcome.Ok);
  }

  private void thirdIsAdded() {
    network.add(N3, at(13));
    faults.onEndpointAdded(N3, C1);
  }

  @Test
  void isolationExtendsToNodesAddedLater() {
    must(nemesis.handle(C1, new NemesisCommand.IsolateNode(N2, 0)));
    thirdIsAdded();

    LinkMatrix matrix = network.matrix();
    assertThat(matrix.cutLinks())
        .isEqualTo(LinkShapes.between(Set.of(N2), Set.of(N1, N3, NodeId.CLIENT)));
    must(faults.revert("f1", C1));
    assertThat(network.matrix().cutLinks()).isEmpty();
    thirdIsAdded();
    assertThat(network.matrix().cutLinks()).isEmpty();
  }

  @Test
  void clientSlowdownExtendsToNodesAddedLater() {
    must(nemesis.handle(C1, new NemesisCommand.SlowClient(50, 0, 0)));
    thirdIsAdded();

    assertThat(network.matrix().disturbances())
        .containsOnlyKeys(
            LinkShapes.between(Set.of(NodeId.CLIENT), Set.of(N1, N2, N3)).toArray(Link[]::new));
  }
}
