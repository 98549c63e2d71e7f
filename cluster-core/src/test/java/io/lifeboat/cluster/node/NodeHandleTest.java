package io.lifeboat.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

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
  void rejectsIllegalTransitions() {
    start();
    assertRejected(
        this::start,
        handle::failStart,
        handle::quarantine,
        handle::admit,
        () -> handle.terminate(NodeStatus.FROZEN));
    handle.terminate(NodeStatus.KILLED);
    assertRejected(
        () -> handle.setFrozen(false), () -> handle.attach(process), handle::liftQuarantine);
    handle.terminate(NodeStatus.REMOVED);
    assertRejected(this::start, handle::quarantine, () -> handle.terminate(NodeStatus.STOPPED));

    handle.joinAsLearner();
    start();
    assertThat(handle.isRunning()).isTrue();
  }

  private void assertRejected(Runnable... transitions) {
    NodeStatus before = handle.status();
    for (Runnable transition : transitions) {
      assertThatIllegalStateException().isThrownBy(transition::run);
      assertThat(handle.status()).isEqualTo(before);
    }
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
