package io.lifeboat.cluster.detection.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScanFindingsTest {
  @Test
  void worstFindingComesFirst() {
    Finding harmless = finding(FilePart.SNAPSHOT, FindingKind.INCOMPLETE_SNAPSHOT);
    Finding tail = finding(FilePart.JOURNAL, FindingKind.TORN_TAIL);
    Finding vote = finding(FilePart.VOTE, FindingKind.BAD_VOTE);

    assertThat(ScanFindings.sortBySeverity(List.of(harmless, tail, vote)))
        .containsExactly(vote, tail, harmless);
  }

  private static Finding finding(FilePart part, FindingKind kind) {
    return new Finding(part, kind, "file", null, 0, 0, "a", "b", 0);
  }
}
