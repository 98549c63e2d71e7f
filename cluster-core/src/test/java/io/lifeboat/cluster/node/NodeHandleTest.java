package io.lifeboat.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeHandleTest {
  private final NodeHandle handle = new NodeHandle(NodeId.of(1));
  private final NodeProcess process =
      (NodeProcess)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {NodeProcess.class},
              (proxy, method, arguments) ->
                  method.getName().equals("equals") ? arguments[0] != null : null);

  private long start() {
    long generation = handle.beginStart(new CompletableFuture<>());
    handle.attach(process);
    return generation;
  }

  @Test
  void startingNodeHasNoProcessAndHasNotTakenPart() {
    handle.beginStart(new CompletableFuture<>());
    assertThat(handle.isUpOrStarting()).isTrue();
    assertThat(handle.unavailableReason()).isEqualTo(Explanation.IS_STARTING);
    handle.failStart();
    assertThat(handle.isUpOrStarting()).isFalse();
    assertThat(handle.tookPart()).isFalse();
  }

  @Test
  void frozenNodeKeepsItsProcessButDoesNotRun() {
    start();
    handle.setFrozen(true);
    assertThat(handle.process()).isSameAs(process);
    assertThat(handle.runningProcess()).isNull();
    handle.setFrozen(false);
    assertThat(handle.runningProcess()).isSameAs(process);
  }

  @Test
  void killEndsOperationAndOutdatesAnswersButKeepsMembership() {
    long generation = start();
    handle.beginOperation(Explanation.COMPACTING);
    assertThat(handle.terminate(NodeStatus.KILLED)).isSameAs(process);
    assertThat(handle.generation()).isNotEqualTo(generation);
    assertThat(handle.isBusy()).isFalse();
    assertThat(handle.tookPart()).isTrue();
  }

  @Test
  void removedNodeHasNoVoteToRemember() {
    start();
    handle.setLeaving(true);
    handle.terminate(NodeStatus.REMOVED);
    assertThat(handle.tookPart()).isFalse();
    assertThat(handle.isLeaving()).isFalse();
  }

  @Test
  void endedProcessWritesNothing() throws IOException {
    List<String> written = new ArrayList<>();
    start();
    handle.writeWhileRunning(process, () -> written.add("running"));
    handle.terminate(NodeStatus.STOPPED);
    handle.writeWhileRunning(process, () -> written.add("stopped"));
    assertThat(written).containsExactly("running");
  }
}
