package io.lifeboat.console.ui.pages.data.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.ReplicasMsg;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRowsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private final Facts facts = Facts.healthy(3);

  private void sample(List<NodeId> behind, String onN3, long version) {
    List<NodeId> all = List.of(N1, N2, N3);
    facts.add(
        new Fact.ValuesSampled(
            20,
            all.stream().filter(node -> !behind.contains(node)).toList(),
            behind,
            2,
            "",
            List.of(
                new KeySample("greeting", List.of(new KeySample.Held("hi", 3, all))),
                new KeySample(
                    "price",
                    List.of(
                        new KeySample.Held("100", 9, List.of(N1, N2)),
                        new KeySample.Held(onN3, version, List.of(N3)))))));
  }

  private static List<String> rows(ConsoleState state) {
    return rows(state, "", false);
  }

  private static List<String> rows(ConsoleState state, String search, boolean showsLoad) {
    return KeyRows.of(state, ColumnHead.all(state), search, showsLoad).rows().stream()
        .map(row -> row.key() + " " + row.cells().stream().map(KeyRows.Cell::tone).toList())
        .toList();
  }

  private ConsoleState ofTrainee() {
    ConsoleReducer reducer = ConsoleReducer.ofTrainee();
    for (FactRecord record : facts.records()) {
      reducer = reducer.next(record);
    }
    return reducer.state();
  }

  @Test
  void olderValueOfAReplicaThatIsBehindIsNotWrong() {
    sample(List.of(N3), "90", 5);
    assertThat(rows(facts.state())).endsWith("price [PLAIN, PLAIN, FAINT]");
  }

  @Test
  void wrongValueComesFirstButATraineeSeesItOnlyOnceItIsFound() {
    sample(List.of(), "900", 9);
    assertThat(rows(facts.state())).startsWith("price [PLAIN, PLAIN, WRONG]");
    assertThat(rows(ofTrainee())).containsExactly("greeting [PLAIN, PLAIN, PLAIN]");

    facts.digest(1, 20, "a").digest(2, 20, "a").digest(3, 20, "b");
    assertThat(rows(ofTrainee())).startsWith("price [PLAIN, PLAIN, WRONG]");
  }

  private ConsoleState holding(KeySample... keys) {
    facts.add(
        new Fact.ValuesSampled(20, List.of(N1, N2, N3), List.of(), keys.length, "", List.of(keys)));
    return facts.state();
  }

  private static KeySample intact(String key) {
    return new KeySample(key, List.of(new KeySample.Held("7", 3, List.of(N1, N2, N3))));
  }

  @Test
  void loadKeysAreFoldedUnlessTheyDifferOrAreAskedFor() {
    KeySample damaged =
        new KeySample(
            "run-abc/k1",
            List.of(
                new KeySample.Held("7", 3, List.of(N1, N2)),
                new KeySample.Held("9", 3, List.of(N3))));
    ConsoleState state = holding(intact("run-abc/k0"), damaged, intact("stock"));

    assertThat(rows(state))
        .containsExactly("run-abc/k1 [PLAIN, PLAIN, WRONG]", "stock [PLAIN, PLAIN, PLAIN]");
    assertThat(rows(state, "", true)).hasSize(3).endsWith("run-abc/k0 [PLAIN, PLAIN, PLAIN]");
    assertThat(rows(state, "k0", false)).containsExactly("run-abc/k0 [PLAIN, PLAIN, PLAIN]");
  }

  @Test
  void loadKeysAreShownIfThereAreNoOthers() {
    assertThat(rows(holding(intact("run-abc/k0")))).hasSize(1);
  }

  @Test
  void recordWithoutAComputedChecksumSaysWhy() {
    Finding finding =
        new Finding(
            FilePart.JOURNAL,
            FindingKind.CORRUPT_RECORD,
            "n3-1.log",
            7L,
            64,
            40,
            "length 4194336",
            null,
            3);
    facts.add(new Fact.DamageFound(N3, ScanOccasion.BACKGROUND, List.of(finding), 1));
    assertThat(ColumnHead.all(facts.state()).getLast().files().key())
        .isEqualTo(ReplicasMsg.FILES_BAD_LENGTH);
  }

  @Test
  void noSideOfADisputeIsShownAsRight() {
    sample(List.of(), "900", 9);
    facts
        .digest(1, 20, "a")
        .digest(2, 20, "a")
        .digest(3, 20, "b")
        .add(
            new Fact.ReplicasDiffer(
                20,
                List.of(new DigestGroup("a", List.of(N1, N2)), new DigestGroup("b", List.of(N3))),
                List.of()));
    assertThat(rows(facts.state())).startsWith("price [WRONG, WRONG, WRONG]");
  }
}
