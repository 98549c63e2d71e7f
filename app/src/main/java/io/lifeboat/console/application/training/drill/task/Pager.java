package io.lifeboat.console.application.training.drill.task;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.Workplace;
import io.lifeboat.console.application.training.drill.score.Complaint;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which alarms page a trainee, and what is new since the trainee was last notified. */
public final class Pager {
  /** How long an alert may take before the customer's complaint comes alone. */
  private static final long PAGE_MICROS = 12_000_000;

  /** How long a mixed case may go unnoticed. Round trips are sampled only every 30 s. */
  private static final long SILENCE_MICROS = 45_000_000;

  private final DrillSession session;
  private final Supplier<ConsoleState> seen;
  private final Set<String> announcedTasks = new HashSet<>();
  private Set<AlarmKey> announcedPages = Set.of();

  public Pager(DrillSession session, Supplier<ConsoleState> seen) {
    this.session = session;
    this.seen = seen;
  }

  /** Oldest first. */
  List<AlarmLine> pages() {
    DrillStatus status = session.status();
    Long begun = status.begunMicros();
    // Alerts are silenced for a planned change, as in a maintenance window.
    if (begun == null
        || status.workplace() == Workplace.TERMINAL_ONLY
        || session.drill().isPlannedChange()) {
      return List.of();
    }
    return seen.get().alarms().active().stream()
        .filter(line -> line.raisedMicros() >= begun)
        .filter(line ->
            line.key().kind().isAboutWorkers()
                || seen.get().run().deployment().external().isPage(line.key().kind()))
        .sorted(Comparator.comparingLong(AlarmLine::raisedMicros))
        .toList();
  }

  List<AlarmLine> unacknowledged() {
    return pages().stream().filter(line -> line.state().needsAcknowledgement()).toList();
  }

  /** Whether the trainee has something to do. */
  public boolean isTraineeNeeded() {
    DrillStatus status = session.status();
    boolean isOnCall = session.drill().isOnCall();
    if (status.phase() != DrillStatus.Phase.RUNNING) {
      return false;
    }
    if (session.drill().isMixed()) {
      return isCalled(status);
    }
    return (isOnCall && isPagedForFault())
        || !session.drill().asksFor(Standard.Timed.class)
        || status.tasks().stream()
            .filter(task -> task.task().standard() instanceof Standard.Timed)
            .map(TaskState::givenMicros)
            .anyMatch(
                given -> given != null && (!isOnCall || status.nowMicros() - given >= PAGE_MICROS));
  }

  /** A page waits for the customers, so that the trainee gets both at once. */
  private boolean isCalled(DrillStatus status) {
    DrillProgress progress = session.reducer().progress();
    return progress != null
        && progress.complaint() != null
        && (progress.complaint() != Complaint.NONE
            ? status.outstanding().complaint() != null
            : isPagedForFault()
                || status.nowMicros() - progress.malfunctions().getFirst().atMicros()
                    >= SILENCE_MICROS);
  }

  /** A busy machine may raise an alert before there is anything to find. */
  private boolean isPagedForFault() {
    DrillProgress progress = session.reducer().progress();
    return progress != null
        && !progress.malfunctions().isEmpty()
        && (session.hasInjectedAll() || !session.drill().needsTerminal())
        && pages().stream()
            .anyMatch(page -> page.raisedMicros() >= progress.malfunctions().getFirst().atMicros());
  }

  /** An alarm that comes and goes pages again only after it was acknowledged. */
  public List<Text> takeNewPages() {
    List<AlarmLine> waiting = unacknowledged();
    Set<AlarmKey> known = announcedPages;
    announcedPages = waiting.stream().map(AlarmLine::key).collect(Collectors.toSet());
    List<Text> news =
        waiting.stream().filter(line -> !known.contains(line.key())).map(Pager::describe).toList();
    Text busy = news.isEmpty() ? null : session.status().outstanding().busyMachine();
    return Stream.concat(news.stream(), Stream.ofNullable(busy)).toList();
  }

  public List<Text> takeNewTasks() {
    List<Text> news = new ArrayList<>();
    for (TaskState task : TaskSheet.numbered(session.status())) {
      // All mixed cases must start alike, even if a task is met at once.
      boolean isDue =
          task.stage() == TaskState.Stage.OPEN || (session.drill().isMixed() && task.isCompleted());
      if (isDue && announcedTasks.add(task.task().id())) {
        news.add(Text.of(ShellMsg.NEW_TASK, task.task().cue().words()));
      }
    }
    return news;
  }

  static Text describe(AlarmLine line) {
    Text page = Text.of(ShellMsg.PAGE, line.title());
    if (line.clearedMicros() != null) {
      return Text.of(ShellMsg.PAGE_CLEARED, page);
    }
    return line.state().needsAcknowledgement() ? page : Text.of(ShellMsg.PAGE_ACKNOWLEDGED, page);
  }
}
