package io.lifeboat.cluster.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueStateMachine;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalReadsTest {
  private final ReplicaProbe probe = new ReplicaProbe();

  @ParameterizedTest
  @ValueSource(strings = {LocalReads.READ, LocalReads.SCAN})
  void onlyLoadedReplicaReportsAbsence(String type) {
    new KeyValueStateMachine(probe).apply(3, "put", KeyValueCodec.encodePut("a", "1"));

    assertThat(read(type, "a", false)).isInstanceOf(OperationResult.Stale.class);
    assertThat(read(type, "b", true)).isInstanceOf(OperationResult.Stale.class);
    assertThat(read(type, "b", false))
        .isEqualTo(new OperationResult.Fail(OperationResult.Reason.NO_LEADER));
  }

  private OperationResult read(String type, String key, boolean loaded) {
    return LocalReads.resultOf(
        LocalReads.handlers(probe, () -> loaded).get(type).apply(KeyValueCodec.encodeKey(key)),
        NodeId.of(1));
  }
}
