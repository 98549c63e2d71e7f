package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.pages.recordings.RecordingsView;
import io.lifeboat.console.ui.shell.replay.LiveReplay;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a window shows and asks.
 *
 * @param recordings creates the list of recordings; null if none are kept
 * @param workbench null for a recording
 */
public record WindowServices(
    ClusterAccess cluster,
    FilePicker files,
    @Nullable Supplier<RecordingsView> recordings,
    @Nullable Workbench workbench) {

  /**
   * The cluster or the recording in the window.
   *
   * @param alarms submits an action and returns whether it was accepted
   * @param recentFacts the source of slow-motion replays
   * @param liveReplay rewinds the run while the display is frozen; null if it is not recorded
   */
  public record ClusterAccess(
      Supplier<ConsoleState> states,
      CommandService commands,
      Predicate<AlarmAction> alarms,
      RecentFacts recentFacts,
      @Nullable LiveReplay liveReplay) {}

  /** The tools that try things out apart from the cluster. */
  public record Workbench(PolicyController policies, ComparisonController comparisons) {}
}
