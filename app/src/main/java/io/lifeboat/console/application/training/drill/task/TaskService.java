package io.lifeboat.console.application.training.drill.task;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Answers {@code lifeboat task}, with the same calls as the window's buttons. */
public final class TaskService {
  private static final Duration CONFIRM_LIMIT = Duration.ofSeconds(10);
  private static final Duration RESULT_LIMIT = Duration.ofSeconds(30);

  private final DrillSession session;
  private final Cluster cluster;
  private final Pager pager;
  private volatile Consumer<Text> onWait = _ -> {};

  /** The cluster and its state are those that the trainee may see. */
  public TaskService(DrillSession session, Cluster cluster, Supplier<ConsoleState> seen) {
    this.session = session;
    this.cluster = cluster;
    this.pager = new Pager(session, seen);
  }

  /** The listener learns why a reply takes long, on the thread of that request. */
  public void setOnWait(Consumer<Text> listener) {
    onWait = listener;
  }

  public TerminalReply answer(List<String> words, Messages messages) {
    if (words.isEmpty()) {
      return TerminalReply.done(TaskSheet.format(session.status(), pager.pages(), messages));
    }
    String action = words.getFirst().toLowerCase(Locale.ROOT);
    String rest = String.join(" ", words.subList(1, words.size()));
    if (action.equals("ack") && rest.isEmpty()) {
      return whileRunning(messages, () -> acknowledge(messages));
    }
    if (action.equals("ready") && rest.isEmpty()) {
      return session.drill().waitsForProgram()
          ? whileRunning(messages, () -> confirmProgram(messages))
          : TerminalReply.of(Result.REFUSED, messages.get(WorkerMsg.WAITS_FOR_NO_PROGRAM));
    }
    if (action.equals("hint")) {
      return whileRunning(messages, () -> takeHint(rest, messages));
    }
    if (action.equals("answer")) {
      if (session.status().choices().isEmpty()) {
        return TerminalReply.of(Result.REFUSED, messages.get(ShellMsg.NO_DIAGNOSIS));
      }
      return rest.isEmpty()
          ? listChoices(ShellMsg.CHOICES, messages)
          : whileRunning(messages, () -> withDiagnosis(action, rest, messages, this::submit));
    }
    if (action.equals("postpone")) {
      if (!session.drill().isPlannedChange()) {
        return TerminalReply.of(Result.REFUSED, messages.get(ShellMsg.NO_CHANGE));
      }
      return rest.isEmpty()
          ? listChoices(ShellMsg.REASONS, messages)
          : whileRunning(messages, () -> withDiagnosis(action, rest, messages, this::postpone));
    }
    if (action.equals("finish") && (rest.isEmpty() || rest.equalsIgnoreCase("now"))) {
      // A script cannot know whether the drill has just ended by itself.
      return hasStopped()
          ? done(messages, List.of(awaitResult()))
          : whileRunning(messages, () -> finish(!rest.isEmpty(), messages));
    }
    return TerminalReply.of(Result.MISTAKE, messages.get(ShellMsg.USAGE));
  }

  /** The verdict, or why there is none. */
  public Text describeEnd() {
    DrillStatus status = session.status();
    DrillScore score = status.score();
    return score == null ? ProgressFormatter.describeState(status) : DrillFormatter.outcome(score);
  }

  private boolean hasStopped() {
    return session.status().phase().compareTo(DrillStatus.Phase.RUNNING) > 0;
  }

  /** If the reference plays take too long for a reply, it says that they are under way. */
  private Text awaitResult() {
    session.await(() -> session.status().phase().hasEnded(), RESULT_LIMIT);
    return describeEnd();
  }

  private TerminalReply whileRunning(Messages messages, Supplier<TerminalReply> action) {
    DrillStatus status = session.status();
    if (status.phase() != DrillStatus.Phase.RUNNING) {
      return TerminalReply.of(
          Result.REFUSED, messages.format(ProgressFormatter.describeState(status)));
    }
    return session.clock().isHeld() || (session.reducer().isHeld() && !session.clock().isPaused())
        ? TerminalReply.of(Result.REFUSED, messages.get(TerminalMsg.ON_HOLD))
        : action.get();
  }

  private TerminalReply acknowledge(Messages messages) {
    List<AlarmLine> waiting = pager.unacknowledged();
    // A drill may also ask to acknowledge an alarm that is no page.
    CompletableFuture<Outcome> outcome =
        cluster
            .submit(new AlarmAction.AcknowledgeAll().toLogbookCommand())
            .outcome()
            .toCompletableFuture();
    if (!session.await(
        () -> outcome.isDone() && Collections.disjoint(waiting, pager.unacknowledged()),
        CONFIRM_LIMIT)) {
      return notConfirmed(messages);
    }
    return done(
        messages,
        waiting.isEmpty()
            ? List.of(Text.of(ShellMsg.NO_PAGE))
            : waiting.stream().map(page -> Text.of(ShellMsg.ACKNOWLEDGED, page.title())).toList());
  }

  private TerminalReply confirmProgram(Messages messages) {
    CompletableFuture<Outcome> outcome =
        cluster.submit(new OperatorCommand.ConfirmProgram()).outcome().toCompletableFuture();
    if (!session.await(outcome::isDone, CONFIRM_LIMIT)) {
      return notConfirmed(messages);
    }
    return outcome.resultNow() instanceof Outcome.Fail refused
        ? TerminalReply.of(
            Result.REFUSED, messages.get(HttpMsg.REFUSED, Phrases.toText(refused.explanation())))
        : done(messages, List.of(Text.of(WorkerMsg.PROGRAM_CONFIRMED)));
  }

  private synchronized TerminalReply takeHint(String number, Messages messages) {
    List<TaskState> tasks = TaskSheet.numbered(session.status());
    if (!number.isEmpty()) {
      if (!number.matches("[1-9]\\d?") || Integer.parseInt(number) > tasks.size()) {
        return TerminalReply.of(
            Result.MISTAKE, messages.get(ShellMsg.NO_SUCH_TASK, PlainLine.abbreviate(number)));
      }
      tasks = List.of(tasks.get(Integer.parseInt(number) - 1));
    }
    TaskState chosen =
        Stream.concat(
                session.status().currentTasks().stream().filter(each -> number.isEmpty()),
                tasks.stream().filter(TaskSheet::hasHint).sorted(TaskState.URGENT_FIRST))
            .filter(TaskSheet::hasHint)
            .findFirst()
            .orElse(null);
    if (chosen == null) {
      return TerminalReply.of(
          Result.REFUSED,
          number.isEmpty()
              ? messages.get(ShellMsg.NO_HINT)
              : messages.get(ShellMsg.NO_HINT_FOR, number));
    }
    session.takeHint(chosen.task().id());
    Predicate<TaskState> isPaid =
        task -> task.task().id().equals(chosen.task().id()) && task.hints() > chosen.hints();
    DrillTask.Hint hint = chosen.task().hints().get(chosen.hints());
    return session.await(() -> session.status().tasks().stream().anyMatch(isPaid), CONFIRM_LIMIT)
        ? done(
            messages,
            List.of(
                Text.of(DrillMsg.LESSON_LINE, Text.of(DrillMsg.HINT, hint.cost()), hint.words())))
        : notConfirmed(messages);
  }

  private TerminalReply listChoices(ShellMsg heading, Messages messages) {
    List<List<String>> rows =
        session.status().choices().stream()
            .map(kind -> List.of(TypedDiagnosis.synopsis(kind), messages.get(kind.label())))
            .toList();
    return TerminalReply.done(
        Columns.formatTable(rows, _ -> false).stream()
            .map(String::stripTrailing)
            .collect(Collectors.joining("\n", messages.get(heading) + "\n", "")));
  }

  private TerminalReply withDiagnosis(
      String action,
      String typed,
      Messages messages,
      BiFunction<TypedDiagnosis.Valid, Messages, TerminalReply> use) {
    DrillStatus status = session.status();
    // The trainee may have replaced the faulty member before naming it.
    Set<NodeId> nodes = new TreeSet<>(status.nodes());
    IntStream.rangeClosed(1, session.drill().initialCluster().nodes())
        .forEach(number -> nodes.add(new NodeId("n" + number)));
    return switch (TypedDiagnosis.parse(
        action,
        TypedDiagnosis.withIds(typed, session.drill().initialCluster().system()),
        status.choices(),
        List.copyOf(nodes))) {
      case TypedDiagnosis.Invalid(Text reason) ->
          TerminalReply.of(Result.MISTAKE, messages.format(reason));
      case TypedDiagnosis.Valid valid -> use.apply(valid, messages);
    };
  }

  private synchronized TerminalReply submit(TypedDiagnosis.Valid diagnosis, Messages messages) {
    int before = session.status().diagnoses().size();
    session.diagnose(diagnosis.kind(), diagnosis.nodes());
    if (!session.await(() -> session.status().diagnoses().size() > before, CONFIRM_LIMIT)) {
      return notConfirmed(messages);
    }
    DrillStatus status = session.status();
    Text verdict = DrillFormatter.verdict(status.diagnoses().get(before));
    Text team = status.outstanding().otherTeam();
    return done(messages, team == null ? List.of(verdict) : List.of(verdict, team));
  }

  private TerminalReply postpone(TypedDiagnosis.Valid reason, Messages messages) {
    if (!session.status().mayPostpone()) {
      return TerminalReply.of(Result.REFUSED, messages.get(ShellMsg.NO_CHANGE));
    }
    session.postpone(reason.kind(), reason.nodes());
    return session.await(this::hasStopped, CONFIRM_LIMIT)
        ? done(messages, List.of(awaitResult()))
        : notConfirmed(messages);
  }

  private TerminalReply finish(boolean now, Messages messages) {
    DrillFinisher finisher = new DrillFinisher(session);
    long team = finisher.teamSeconds();
    if (team > 0 && !now) {
      return TerminalReply.of(Result.REFUSED, messages.get(ShellMsg.TEAM_AT_WORK, team));
    }
    long startNanos = cluster.environment().nanoTime();
    finisher.finish(onWait, () -> now);
    if (!hasStopped()) {
      return notConfirmed(messages);
    }
    long waited = TimeUnit.NANOSECONDS.toSeconds(cluster.environment().nanoTime() - startNanos);
    return done(
        messages,
        now || waited == 0
            ? List.of(awaitResult())
            : List.of(Text.of(ShellMsg.SETTLED, waited), awaitResult()));
  }

  private static TerminalReply done(Messages messages, List<Text> lines) {
    return TerminalReply.done(
        lines.stream().map(messages::format).collect(Collectors.joining("\n")));
  }

  private static TerminalReply notConfirmed(Messages messages) {
    return TerminalReply.of(Result.NOT_KNOWN, messages.get(ShellMsg.NOT_CONFIRMED));
  }
}
