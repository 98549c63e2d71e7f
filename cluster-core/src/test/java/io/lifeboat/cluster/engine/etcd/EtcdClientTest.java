package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EtcdClientTest {
  private static final NodeId N1 = NodeId.of(1);

  private final AtomicBoolean askedWithLock = new AtomicBoolean();
  private final AtomicInteger asked = new AtomicInteger();

  // No request is sent, so there is neither a network nor an auditor.
  private final EtcdClient client =
      new EtcdClient(
          null,
          null,
          _ -> Optional.empty(),
          List::of,
          this::followers,
          () -> NodeSet.NONE.plus(N1),
          () -> true,
          () -> false);

  /** A member reports a new leader to the client while it holds the lock that this call needs. */
  private List<NodeId> followers() {
    asked.incrementAndGet();
    askedWithLock.compareAndSet(false, Thread.holdsLock(client));
    return List.of();
  }

  @Test
  void wrongLeaderWithoutSubstituteRefusesWithoutDeadlock() {
    client.onReady(N1, 1);

    OperationResult result = client.submit(new Operation.Put("k", "v"), 200).join();

    assertThat(result).isEqualTo(new OperationResult.Fail(OperationResult.Reason.NO_SOUND_REPLICA));
    assertThat(asked).hasPositiveValue();
    assertThat(askedWithLock).isFalse();
  }
}
