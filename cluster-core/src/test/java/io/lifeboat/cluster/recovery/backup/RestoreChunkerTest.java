package io.lifeboat.cluster.recovery.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.KeyValueStateMachine;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.storage.keyvalue.RestoreStep;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class RestoreChunkerTest {
  private static final int SMALLEST_ENTRY_BYTES = 32 * 1024 - 64;
  private static final List<String> CHARACTERS = List.of("a", "\0", "é", "值", "😀");
  private static final int[] SIZES = {0, 1, 100, RestoreChunker.BYTES, 65_536, 200_000};

  @Property(tries = 40)
  void stepsFitIntoLogEntriesAndRebuildEveryValueDespiteLateRepetitions(@ForAll long seed)
      throws IOException {
    Random random = new Random(seed);
    List<KeyValueEntry> entries =
        IntStream.range(0, random.nextInt(12))
            .mapToObj(i ->
                new KeyValueEntry(
                    i + "值".repeat(random.nextInt(1_023)),
                    new Versioned(drawValue(random), i + 1, i + 2)))
            .toList();
    List<RestoreStep> steps = new ArrayList<>();
    RestoreChunker chunker = new RestoreChunker(1, SMALLEST_ENTRY_BYTES, steps::add);
    for (KeyValueEntry entry : entries) {
      chunker.add(entry);
    }
    chunker.flush();

    ReplicaProbe probe = new ReplicaProbe();
    KeyValueStateMachine machine = new KeyValueStateMachine(probe);
    apply(machine, probe, new RestoreStep.Begin());
    for (int i = 0; i < steps.size(); i++) {
      apply(machine, probe, steps.get(i));
      apply(machine, probe, steps.get(random.nextInt(i + 1)));
    }
    apply(machine, probe, new RestoreStep.Commit(1, RestoreStep.digestOf(entries), 0, true));

    entries.forEach(each -> assertThat(probe.get(each.key())).isEqualTo(each.entry()));
  }

  private static void apply(KeyValueStateMachine machine, ReplicaProbe probe, RestoreStep step) {
    byte[] encoded = KeyValueCodec.encodeRestoreStep(step);
    assertThat(encoded.length).isLessThan(SMALLEST_ENTRY_BYTES);
    machine.apply(probe.lastIndex() + 1, "restore", encoded);
  }

  private static String drawValue(Random random) {
    String character = CHARACTERS.get(random.nextInt(CHARACTERS.size()));
    int bytes = SIZES[random.nextInt(SIZES.length)];
    return "x".repeat(random.nextInt(3))
        + character.repeat(bytes / character.getBytes(UTF_8).length);
  }
}
