package io.lifeboat.cluster.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SlotRow;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotFactsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private static Decree command(long number) {
    return new Decree(1, number, "put", Bytes.NONE);
  }

  @ParameterizedTest
  @CsvSource({"0, HOLDS", "1, BROKEN", "23, BROKEN", "32, BROKEN"})
  void detectsSlotWithTwoDecrees(long wrongSlot, Verdict expected) {
    SafetyChecker checker =
        SafetyChecker.start()
            .next(
                new FactRecord(
                    1,
                    0,
                    "n1",
                    null,
                    new Fact.ClusterStarting(
                        List.of(N1, N2), 500, 100, false, 1, EngineKind.PAXOS, false)));
    for (NodeId node : List.of(N1, N2)) {
      SlotFacts facts = new SlotFacts(node);
      for (long slot = 1; slot <= 32; slot++) {
        Fact block =
            facts.addDecided(
                new Effects.Slot(
                    slot, node.equals(N2) && slot == wrongSlot ? Decree.NOTHING : command(slot)));
        if (block != null) {
          checker =
              checker.next(
                  new FactRecord(100L * node.number() + slot, 0, node.value(), null, block));
        }
      }
    }
    assertThat(checker.finding(SafetyProperty.ONE_DECREE_PER_SLOT).verdict()).isEqualTo(expected);
  }

  @Test
  void skipsBlockPartlyCoveredByCheckpoint() {
    SlotFacts facts = new SlotFacts(N1);
    assertThat(
            LongStream.concat(LongStream.of(1, 2), LongStream.rangeClosed(9, 32))
                .mapToObj(slot -> facts.addDecided(new Effects.Slot(slot, command(slot))))
                .filter(Objects::nonNull))
        .extracting(Fact.LogBlock::fromIndex)
        .containsExactly(17L);
  }

  @Test
  void takeoverReportsFetchedAdoptedAndFilledSlots() {
    Ballot ballot = Ballot.of(2, N1);
    Takeover takeover = new Takeover();
    takeover.add(N1, new PaxosMessage.Promise(ballot, 1, new TreeMap<>(), 0));
    takeover.add(
        N2,
        new PaxosMessage.Promise(
            ballot, 2, new TreeMap<>(Map.of(5L, new Vote(Ballot.of(1, N2), command(5)))), 0));
    assertThat(
            new SlotFacts(N1)
                .describeTakeover(
                    new PhaseOneResult(ballot, 1, 2, takeover.promises(), takeover.proposals(2))))
        .isEqualTo(
            new Fact.SlotsTakenOver(
                N1,
                21,
                1,
                1,
                2,
                List.of(new SlotRow(N1, 1, "D...."), new SlotRow(N2, 1, "DD..a")),
                new SlotRow(N1, 1, "DDNNa")));
  }
}
