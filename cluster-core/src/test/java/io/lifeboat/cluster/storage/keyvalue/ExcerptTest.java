package io.lifeboat.cluster.storage.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExcerptTest {
  private final ReplicaProbe probe = new ReplicaProbe();
  private final KeyValueStateMachine machine = new KeyValueStateMachine(probe);
  private long index;

  private void put(String key, String value) {
    machine.apply(++index, "put", KeyValueCodec.encodePut(key, value));
  }

  private Excerpt excerpt(long at, String... keys) {
    return probe.excerpt(new Excerpt.Query(at, List.of(keys), List.of("k9999"), "")).join();
  }

  @Test
  void showsTheValuesOfAnyRecentIndex() {
    long seed = 48;
    Random random = new Random(seed);
    List<Map<String, String>> states = new ArrayList<>(List.of(Map.of()));
    for (int i = 0; i < 300; i++) {
      Map<String, String> next = new HashMap<>(states.getLast());
      String key = "k" + random.nextInt(3);
      if (random.nextInt(4) == 0) {
        machine.apply(++index, "delete", KeyValueCodec.encodeKey(key));
        next.remove(key);
      } else {
        put(key, "v" + i);
        next.put(key, "v" + i);
      }
      states.add(next);
    }
    for (int at = 0; at <= index; at++) {
      assertThat(Maps.transformValues(excerpt(at, "k0", "k1", "k2").values(), Versioned::value))
          .as("index %d, seed %d", at, seed)
          .isEqualTo(states.get(at));
    }
  }

  @Test
  void staysSmallAndNamesItsIndexWhenTheRequestedOneIsForgotten() {
    put("large", "x".repeat(65_536));
    IntStream.range(0, 100_000).forEach(i -> put("k" + i, "v"));
    Excerpt excerpt = excerpt(1, "large");
    assertThat(excerpt.index()).isEqualTo(index - UndoLog.CAPACITY);
    assertThat(excerpt.keyCount()).isEqualTo(100_001);
    assertThat(excerpt.listed()).hasSize(Excerpt.KEYS_PER_PREFIX).startsWith("k9999", "k99990");
    assertThat(excerpt.values().get("large").value()).hasSize(25);
  }

  @Test
  void lookingFindsNothingButScrubFindsSmallGroupAtOnce() {
    IntStream.range(0, 100_000).forEach(i -> put("key-of-the-load" + i, "v".repeat(64)));
    put("price", "100");
    probe.tamper().changeSilently("price", null, new Random(1));
    assertThat(excerpt(index, "price").values().get("price").value()).isEqualTo("900");
    assertThat(probe.isCorrupted()).as("after a look").isFalse();

    probe.scrub();
    assertThat(probe.isCorrupted()).isTrue();
  }

  @Test
  void boundedStepsOfScrubCoverLargeGroup() {
    IntStream.range(0, 100_000).forEach(i -> put("key-of-the-load" + i, "v".repeat(64)));
    probe.tamper().changeSilently("key-of-the-load99999", null, new Random(1));

    IntStream.range(0, 90).forEach(step -> probe.scrub());
    assertThat(probe.isCorrupted()).isFalse();
    IntStream.range(0, 20).forEach(step -> probe.scrub());
    assertThat(probe.isCorrupted()).isTrue();
  }
}
