package io.lifeboat.console.application.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanOccasion;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaChecksumTest {
  private static final NodeId N3 = NodeId.of(3);

  private final Facts facts =
      Facts.healthy(3).digest(1, 10, "aaaa00").digest(2, 10, "aaaa00").digest(3, 10, "aaaa00");

  private List<String> shown() {
    ConsoleState state = facts.state();
    assertThat(ChecksumCheck.untrueIn(facts.records(), ReplicaChecksum::of)).isEmpty();
    return state.nodes().stream()
        .map(node ->
            Messages.strict(Language.ENGLISH).format(ReplicaChecksum.of(state, node).brief()))
        .toList();
  }

  private void found(FilePart part, FindingKind kind) {
    facts.add(
        new Fact.DamageFound(
            N3,
            ScanOccasion.READ,
            List.of(new Finding(part, kind, "price", null, 0, 0, "1", "2", 0)),
            1));
  }

  @Test
  void replicasThatAreAheadWaitForTheOthersButNotForEver() {
    facts
        .levels(3, 1, 1, 10)
        .levels(1, 1, 1, 222)
        .digest(1, 222, "bbbb00")
        .digest(2, 222, "bbbb00");
    assertThat(shown()).containsOnly("= aaaa");
    facts.pause(800).levels(2, 1, 1, 222);
    assertThat(shown()).containsExactly("= bbbb", "= bbbb", "212 entries behind");
    facts.digest(3, 222, "bbbb00");
    assertThat(shown()).containsOnly("= bbbb");
  }

  @Test
  void digestsWithTheSameStartGetMoreDigits() {
    facts.digest(1, 11, "bbbb00").digest(2, 11, "bbbb00").digest(3, 11, "bbbb10");
    assertThat(shown()).containsExactly("= bbbb0", "= bbbb0", "≠ bbbb1");
  }

  @Test
  void changedMemoryHasNoDigitsUntilTheyShowTheChange() {
    found(FilePart.STATE, FindingKind.CHANGED_VALUE);
    assertThat(shown()).endsWith("value changed");
    facts.digest(1, 11, "aaaa00").digest(2, 11, "aaaa00").digest(3, 11, "cccc00");
    assertThat(shown()).endsWith("≠ cccc");
  }

  @Test
  void damagedOrWipedFilesNeverJustAgree() {
    found(FilePart.JOURNAL, FindingKind.CORRUPT_RECORD);
    assertThat(shown()).endsWith("file damaged");
    facts.killed(3).fault("f1", FaultKind.WIPED_DISK, 3, FaultPhase.VERIFIED, null);
    assertThat(shown()).endsWith("files missing");
  }

  @Test
  void checkFindsADisplayThatKeepsOldDigits() {
    found(FilePart.STATE, FindingKind.CHANGED_VALUE);
    facts.digest(1, 11, "aaaa00").digest(2, 11, "aaaa00").digest(3, 11, "cccc00");
    facts.add(
        new Fact.ValuesSampled(
            11,
            List.of(NodeId.of(1), N3),
            List.of(),
            1,
            "",
            List.of(new KeySample("price", List.of(new KeySample.Held("900", 5, List.of(N3)))))));
    assertThat(
            ChecksumCheck.untrueIn(
                facts.records(),
                (state, node) -> new ReplicaChecksum(ReplicaChecksum.Standing.AGREES, "aaaa", 0)))
        .containsOnlyKeys(
            "a damaged node agrees",
            "digits of another index",
            "digits contradict the digests",
            "equal digits for different values");
  }
}
