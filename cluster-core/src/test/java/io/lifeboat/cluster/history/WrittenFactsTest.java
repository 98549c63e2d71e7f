package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WrittenFactsTest {
  @Test
  void whatIsReadIsWhatFactJsonReads() throws ReflectiveOperationException {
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
  void theSamplesOfFrequentFactsAreAllRead() {
    for (FactRecord fact : SampleFacts.all()) {
      boolean isFrequent =
          fact.cause() == null
              && (fact.fact() instanceof Fact.NodeLevels
                  || fact.fact() instanceof Fact.LeaderHeard
                  || fact.fact() instanceof Fact.Replication
                  || fact.fact() instanceof Fact.ClientTally
                  || fact.fact() instanceof Fact.ClientOperations
                  || fact.fact() instanceof Fact.Traffic
                  || fact.fact() instanceof Fact.ReplicaDigest
                  || fact.fact() instanceof Fact.MessageSent
                  || fact.fact() instanceof Fact.MessageAnswered
                  || fact.fact() instanceof Fact.LogBlock
                  || fact.fact() instanceof Fact.LogShape
                  || fact.fact() instanceof Fact.OperationHistory
                  || fact.fact() instanceof Fact.RoleChanged
                  || fact.fact() instanceof Fact.LeaderElected
                  || fact.fact() instanceof Fact.LeaderReady
                  || fact.fact() instanceof Fact.SteppedDown
                  || fact.fact() instanceof Fact.FirstWriteAcknowledged
                  || fact.fact() instanceof Fact.ServiceUnavailable
                  || fact.fact() instanceof Fact.ServiceAvailable
                  || fact.fact() instanceof Fact.TermAdvanced);
      if (isFrequent) {
        assertThat(read(FactJson.toLine(fact))).as(FactJson.toLine(fact)).isEqualTo(fact);
      }
    }
  }

  /** One changed byte is either refused by both, or read in the same way by both. */
  @Test
  void whatDiffersByOneByteIsNeverUnderstoodInAnotherWay() {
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
