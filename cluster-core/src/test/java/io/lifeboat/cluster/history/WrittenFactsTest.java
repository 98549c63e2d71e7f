package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenFactsTest {
  private static final Set<Class<? extends Fact>> FREQUENT =
      Set.of(
          Fact.NodeLevels.class,
          Fact.LeaderHeard.class,
          Fact.Replication.class,
          Fact.ClientTally.class,
          Fact.ClientOperations.class,
          Fact.Traffic.class,
          Fact.Suspicions.class,
          Fact.ReplicaDigest.class,
          Fact.ReplicasAgree.class,
          Fact.NodeScrubbed.class,
          Fact.MessageSent.class,
          Fact.MessageAnswered.class,
          Fact.LogBlock.class,
          Fact.LogShape.class,
          Fact.OperationHistory.class,
          Fact.RoleChanged.class,
          Fact.LeaderElected.class,
          Fact.LeaderReady.class,
          Fact.SteppedDown.class,
          Fact.FirstWriteAcknowledged.class,
          Fact.ServiceUnavailable.class,
          Fact.ServiceAvailable.class,
          Fact.TermAdvanced.class,
          Fact.ConfigurationChanged.class,
          Fact.FaultChanged.class,
          Fact.SwitchChanged.class);

  @Test
  void parsesSameFactsAsFactJson() throws ReflectiveOperationException {
    RandomFacts random = new RandomFacts(7);
    for (Class<?> kind : FactJson.kinds(Fact.class)) {
      for (int i = 1; i <= 20; i++) {
        FactRecord fact = random.record(i, kind);
        FactRecord read = read(FactJson.toLine(fact));
        if (read != null) {
          assertThat(read).isEqualTo(fact);
        }
      }
    }
  }

  @Test
  void parsesAllFrequentFactSamples() {
    for (FactRecord fact : SampleFacts.all()) {
      if (FREQUENT.contains(fact.fact().getClass())) {
        assertThat(read(FactJson.toLine(fact))).as(FactJson.toLine(fact)).isEqualTo(fact);
      }
    }
  }

  @Test
  void decimalParsingMatchesParseDouble() {
    Random random = new Random(5);
    int direct = 0;
    for (int i = 0; i < 20_000; i++) {
      String phi =
          BigDecimal.valueOf(random.nextLong(1L << random.nextInt(1, 62)), random.nextInt(1, 18))
              .toPlainString();
      FactRecord read = read(withPhi(phi));
      if (read != null) {
        direct++;
        assertThat(((Fact.Suspicions) read.fact()).links().getFirst().phi())
            .as(phi)
            .isEqualTo(Double.parseDouble(phi));
      }
    }
    assertThat(direct).isGreaterThan(10_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "1.", ".5", "01.5", "1.5.2", "-1.5", "1.0E-4"})
  void defersOtherNumberFormatsToFactJson(String phi) {
    assertThat(read(withPhi(phi))).isNull();
  }

  private static String withPhi(String phi) {
    Fact fact =
        new Fact.Suspicions(List.of(new LinkSuspicion(NodeId.of(1), NodeId.of(2), 3, 0.25)));
    return FactJson.toLine(new FactRecord(1, 2, FactRecord.CONDUCTOR, null, fact))
        .replace("0.25", phi);
  }

  /** One changed byte is either refused by both, or read in the same way by both. */
  @Test
  void neverDisagreesWithFactJsonOnSingleByteMutations() {
    Random random = new Random(11);
    byte[] likely = "0123456789\"{}[]:,.- nabc".getBytes(StandardCharsets.US_ASCII);
    for (FactRecord fact : SampleFacts.all()) {
      byte[] line = FactJson.toLine(fact).getBytes(StandardCharsets.UTF_8);
      for (int i = 0; i < 100; i++) {
        byte[] changed = line.clone();
        changed[random.nextInt(changed.length)] = likely[random.nextInt(likely.length)];
        FactRecord read = WrittenFacts.read(changed, 0, changed.length);
        if (read != null) {
          assertThat(read).isEqualTo(FactJson.fromBytes(changed, 0, changed.length));
        }
      }
    }
  }

  private static FactRecord read(String line) {
    byte[] bytes = ("x" + line + "x").getBytes(StandardCharsets.UTF_8);
    return WrittenFacts.read(bytes, 1, bytes.length - 2);
  }
}
