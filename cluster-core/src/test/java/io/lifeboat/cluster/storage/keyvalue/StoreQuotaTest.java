package io.lifeboat.cluster.storage.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreQuotaTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest
  @CsvSource({
    "4096, 5, 68", // the default
    "3959, 5, 66", // the same heap with the serial collector, as on one core
    "4096, 1, 68",
    "4096, 9, 41",
    "8192, 5, 144",
    "1024, 5, 11",
    "256, 5, 4",
    "65536, 5, 256"
  })
  void followsFromHeapAndMembers(long heapMib, int members, long quotaMib) {
    assertThat(StoreQuota.of(heapMib * MIB, members).bytes()).isEqualTo(quotaMib * MIB);
  }

  @ParameterizedTest
  @CsvSource({"0, 200", "100, 200", "150, 150", "400, 0"})
  void backupMayExceedTheQuota(long stored, long room) {
    assertThat(new StoreQuota(100).roomForBackup(stored)).isEqualTo(room);
  }

  @Property(tries = 100)
  void stateCountsWhatItHolds(@ForAll long seed) {
    Random random = new Random(seed);
    KeyValueState state = new KeyValueState();
    for (int index = 1; index < 50; index++) {
      String key = "键" + random.nextInt(8);
      String value = "é".repeat(random.nextInt(20));
      switch (random.nextInt(3)) {
        case 0 -> state.put(key, value, index);
        case 1 -> state.compareAndSet(key, null, value, index);
        default -> state.delete(key);
      }
    }

    assertThat(state.bytes())
        .isEqualTo(
            Snapshots.entriesOf(state).stream()
                .mapToLong(each -> 128L + 4 + 2L * each.entry().value().length())
                .sum());
  }
}
