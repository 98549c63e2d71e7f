package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestorePreviewTest {
  private static final Messages MESSAGES = Messages.strict(Language.ENGLISH);
  private static final BackupInfo BACKUP = new BackupInfo("b", 9, 2, 1, "2026-01-01T00:00:00Z");

  private final Facts facts =
      Facts.healthy(3)
          .add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT.withEnabled(false)))
          .add(new Fact.BackupWritten(BACKUP, 1))
          .add(new Fact.BackupsCounted(100, Map.of("b", 1L)));

  @Test
  void addsTheWritesSinceTheLastCount() {
    assertThat(preview("b")).contains("undoes one acknowledged write.");
    facts.add(new Fact.WritesCounted(15_099, 0L, null, null));
    assertThat(preview("latest")).contains("undoes 15,000 acknowledged writes.");
    facts.add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT.withEnabled(true)));
    assertThat(preview("b")).contains("15,000 acknowledged writes, plus any that the load makes");
    assertThat(Messages.strict(Language.CHINESE).format(RestorePreview.of("b", facts.state())))
        .contains("撤销 15,000 次");
  }

  @Test
  void backupWithoutACountIsNotKnown() {
    assertThat(preview("other")).contains("not known how many");
  }

  @Test
  void eventSaysHowManyWritesWereUndone() {
    assertThat(facts.add(new Fact.BackupRestored(BACKUP, 20, 7L)).state().events())
        .anyMatch(
            event -> MESSAGES.format(event.title()).endsWith("7 acknowledged writes were undone."));
  }

  @Test
  void warnsOfBackupFromAbandonedLog() {
    assertThat(preview("latest")).doesNotContain("quorum recovery");
    facts.add(new Fact.QuorumRecovered(NodeId.of(1), 4, List.of(), 1, "before-recovery-1", null));
    assertThat(preview("latest")).contains("writes that the quorum recovery lost");
    facts.add(new Fact.BackupWritten(new BackupInfo("c", 7, 2, 1, BACKUP.createdAt()), 1));
    assertThat(preview("latest")).doesNotContain("quorum recovery");
    assertThat(preview("b")).contains("quorum recovery");
  }

  private String preview(String backup) {
    return MESSAGES.format(RestorePreview.of(backup, facts.state()));
  }
}
