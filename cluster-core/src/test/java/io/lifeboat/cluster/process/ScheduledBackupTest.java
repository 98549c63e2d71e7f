package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(300)
class ScheduledBackupTest {
  @Test
  void waitForIsolatedNodeDoesNotDelayNextBackup() {
    try (Driven run = new Driven(Driven.three().withTime(TimeMode.SIMULATED))) {
      run.ok(new NemesisCommand.IsolateNode(run.follower(), 0));
      run.eventually(OperatorCommand.BackUp::new);
      run.ok(new SwitchCommand.SetSwitch(SwitchName.SCHEDULED_BACKUP, true));

      run.until("a second backup", () -> run.facts.all(Fact.BackupWritten.class).size() > 1);

      List<Instant> times =
          run.facts.all(Fact.BackupWritten.class).stream()
              .map(written -> Instant.parse(written.backup().createdAt()))
              .toList();
      // Fifty times the wait would be 100 s.
      assertThat(Duration.between(times.get(0), times.get(1))).isLessThan(Duration.ofSeconds(90));
    }
  }
}
