package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.primitive.operation.PrimitiveOperation;
import io.atomix.protocols.raft.storage.log.entry.CommandEntry;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueOperations;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LargestEntryTest {
  /** Numbers take more bytes as they grow, which no short run on a cluster shows. */
  @Test
  void largestConditionalWriteFitsInOldCluster() {
    ClusterConfig config = ClusterConfig.defaults(1);
    String value = "v".repeat(new AtomixEngine().limits(config).maxBytes() - 1);
    long entries = 17_000_000_000L;
    CommandEntry entry =
        new CommandEntry(
            1_000_000,
            Instant.parse("2200-01-01T00:00:00Z").toEpochMilli(),
            entries,
            entries,
            PrimitiveOperation.operation(
                KeyValueOperations.COMPARE_AND_SET,
                KeyValueCodec.encodeCompareAndSet("k", null, value)));

    assertThat(JournalNamespace.NAMESPACE.serialize(entry).length)
        .isLessThanOrEqualTo(GuardedContext.maxEntryBytes(config));
  }
}
