package io.lifeboat.console.application.training.drill.task;

import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;

/** The text of {@code lifeboat task}. It knows only what the trainee may see. */
final class TaskSheet {
  private static final String DETAIL = "     ";

  private final DrillStatus status;
  private final Messages messages;
  private final StringJoiner lines = new StringJoiner("\n");

  private TaskSheet(DrillStatus status, Messages messages) {
    this.status = status;
    this.messages = messages;
  }

  static String format(DrillStatus status, List<AlarmLine> pages, Messages messages) {
    TaskSheet sheet = new TaskSheet(status, messages);
    sheet.addHead(pages);
    if (status.begunMicros() != null) {
      sheet.addProgress();
    }
    return sheet.lines.toString();
  }

  /** In the order in which they were given, because a gap in the numbers would reveal a task. */
  static List<TaskState> numbered(DrillStatus status) {
    return status.tasks().stream()
        .sorted(
            Comparator.comparingLong(
                task -> Objects.requireNonNullElse(task.givenMicros(), Long.MAX_VALUE)))
        .toList();
  }

  static boolean hasHint(TaskState task) {
    return task.stage() == TaskState.Stage.OPEN && task.hints() < task.task().hints().size();
  }

  private void addHead(List<AlarmLine> pages) {
    add("", Text.of(ShellMsg.HEAD, status.title(), ProgressFormatter.describeState(status)));
    pages.forEach(page -> add("", Pager.describe(page)));
    Optional.ofNullable(status.outstanding().busyMachine()).ifPresent(note -> add("", note));
    Optional.ofNullable(status.outstanding().complaint()).ifPresent(note -> add("", note));
    lines.add(status.story().in(messages.language()));
  }

  private void addProgress() {
    add("\n", Text.of(DrillMsg.TASKS));
    List<TaskState> tasks = numbered(status);
    for (int i = 0; i < tasks.size(); i++) {
      addTask(i + 1, tasks.get(i));
    }
    if (!status.diagnoses().isEmpty()) {
      add("\n", Text.of(DrillMsg.DIAGNOSIS));
      status.diagnoses().forEach(each -> add("  ", DrillFormatter.verdict(each)));
    }
    Optional.ofNullable(status.outstanding().otherTeam()).ifPresent(team -> add("  ", team));
    add("\n", Text.of(ChecklistMsg.HEADING));
    status.checklist().items().forEach(item -> add("  ", item.describe()));
    DrillScore score = status.score();
    add("\n", score == null ? Text.of(ShellMsg.USAGE) : DrillFormatter.outcome(score));
  }

  private void addTask(int number, TaskState state) {
    DrillTask task = state.task();
    lines.add("  " + number + ". " + task.cue().words().in(messages.language()));
    add(DETAIL, ProgressFormatter.describeTask(state, status.nowMicros()));
    Text missing = status.outstanding().byTask().get(task.id());
    if (missing != null) {
      add(DETAIL, Text.of(DrillMsg.MISSING, missing));
    }
    task.hints()
        .subList(0, state.hints())
        .forEach(hint -> add(DETAIL, Text.of(ShellMsg.HINT, hint.words())));
    if (hasHint(state)) {
      Text price = Text.of(DrillMsg.HINT, task.hints().get(state.hints()).cost());
      add(DETAIL, Text.of(ShellMsg.HINT_OFFER, price, number));
    }
  }

  private void add(String prefix, Text text) {
    lines.add(prefix + messages.format(text));
  }
}
