package io.lifeboat.console.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StartupSummaryTest {
  private static final Text TITLE = Text.of(CliMsg.RUN_STARTUP);

  private final StartupSummary summary = new StartupSummary(true);

  private boolean holds(Category category, Severity severity) {
    return summary.hold(new ClusterEvent(1, 0, category, severity, TITLE, TITLE, Set.of(), null));
  }

  @Test
  void troubleIsNotHeldBack() {
    assertThat(holds(Category.DETECTION, Severity.NOTICE)).isFalse();
    assertThat(holds(Category.PROCESS, Severity.ABNORMAL)).isFalse();
    assertThat(holds(Category.ALARM, Severity.NORMAL)).isFalse();
  }

  @Test
  void failedStartShowsItsEvents() {
    assertThat(holds(Category.PROCESS, Severity.NORMAL)).isTrue();
    assertThat(summary.release()).containsExactly(TITLE);
  }
}
