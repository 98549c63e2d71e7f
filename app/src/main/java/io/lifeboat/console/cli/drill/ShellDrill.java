package io.lifeboat.console.cli.drill;

import io.lifeboat.console.application.engine.ShellEnvironment;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.terminal.TerminalClient;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.ProgressFormatter;
import io.lifeboat.console.application.training.drill.task.DrillFinisher;
import io.lifeboat.console.application.training.drill.task.OpenDrill;
import io.lifeboat.console.application.training.drill.task.Pager;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.InterruptHandler;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import io.lifeboat.console.cli.shell.Tty;
import io.lifeboat.console.cli.shell.UserShell;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Plays a drill in the user's shell: the page, the shell, and the debrief. */
final class ShellDrill {
  private static final Duration NEWS_INTERVAL = Duration.ofMillis(250);
  private static final long DEBRIEF_SECONDS = 30;

  private final CommandContext context;
  private final ConsoleOptions options;
  private final ConsoleOptions.DrillChoice choice;
  private final Messages messages;
  private final PrintWriter out;

  ShellDrill(CommandContext context, ConsoleOptions options) {
    this.context = context;
    this.options = options;
    choice = Objects.requireNonNull(options.drill());
    messages =
        context
            .messages()
            .forEngine(options.cluster().engine())
            .forSystem(options.cluster().system());
    out = context.terminal().out();
  }

  int run() throws UserErrorException {
    if (!SocketFile.isSupported()) {
      throw new UserErrorException(TerminalMsg.NO_SOCKETS);
    }
    Logging.leaveTerminal();
    Drill drill = choice.drill();
    if (!drill.isOnCall()) {
      out.println(drill.titleWhilePlayed().in(messages.language()));
      printStory();
    }
    print(Text.of(drill.isOnCall() ? ShellMsg.AWAITING_PAGE : ShellMsg.AWAITING_TASK));
    ConsoleOptions inShell =
        new ConsoleOptions(
            new ConsoleOptions.InShell(choice, this::play, this::printProblem),
            options.cluster(),
            options.language(),
            null,
            options.operator());
    try {
      return InterruptHandler.runInterruptibly(() -> context.opener().applyAsInt(inShell));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }

  private int play(OpenDrill drill) {
    Pager pager = new Pager(drill.session(), drill.seen());
    try {
      // The drill's own limits end this wait.
      while (!drill
          .session()
          .await(() -> pager.isTraineeNeeded() || hasEnded(drill), NEWS_INTERVAL)) {
        checkInterrupt();
      }
      if (!hasEnded(drill)) {
        work(drill, pager);
      }
      return printDebrief(drill);
    } catch (IOException e) {
      printProblem(Text.of(ShellMsg.NO_SHELL, String.valueOf(e.getMessage())));
      return ExitCode.NOT_STARTED;
    } catch (InterruptedException e) {
      // The flag stays clear, so that the cluster and its recording close gracefully.
      print(Text.of(ShellMsg.STOPPED));
      return ExitCode.INTERRUPTED;
    }
  }

  private void work(OpenDrill drill, Pager pager) throws IOException, InterruptedException {
    ConsoleState state = drill.seen().get();
    ShellEnvironment environment =
        EngineAdapters.of(state)
            .shellEnvironment(state)
            .withVariable(
                TerminalClient.CONSOLE_VARIABLE, String.valueOf(ProcessHandle.current().pid()))
            .withVariable(Language.VARIABLE, messages.language().tag());
    DrillFormatter.upgradeAdvice(choice.drill(), state).forEach(this::print);
    printHeader(drill.session().status(), pager, environment);
    String mark =
        messages.get(choice.drill().isOnCall() ? ShellMsg.PROMPT_ON_CALL : ShellMsg.PROMPT_DRILL);
    try (Tty tty = new Tty(context.terminal());
        UserShell shell = UserShell.start(environment, mark, tty.isInteractive())) {
      if (tty.isInteractive()) {
        announceUntilExit(drill, pager, shell, text -> tty.announce(messages.format(text)));
      }
      shell.awaitExit();
      tty.catchInterruptKey();
      new DrillFinisher(drill.session())
          .finish(
              wait -> print(tty.isInteractive() ? Text.of(ShellMsg.SKIPPABLE, wait) : wait),
              tty::wasInterruptKeyPressed);
      checkInterrupt();
    }
  }

  private void printHeader(DrillStatus status, Pager pager, ShellEnvironment environment) {
    out.println();
    pager.takeNewPages().forEach(this::print);
    Optional.ofNullable(status.outstanding().complaint()).ifPresent(this::print);
    if (choice.drill().isOnCall()) {
      printStory();
    }
    pager.takeNewTasks().forEach(this::print);
    environment.advice().forEach(this::print);
    if (status.mayPostpone()) {
      print(Text.of(ShellMsg.CHANGE_HELP));
    }
    print(
        Text.of(
            ShellMsg.HELP,
            ProgressFormatter.formatTime(Objects.requireNonNull(status.remainingMicros()))));
  }

  private static void announceUntilExit(
      OpenDrill drill, Pager pager, UserShell shell, Consumer<Text> news)
      throws InterruptedException {
    drill.tasks().setOnWait(news);
    while (!shell.awaitExit(NEWS_INTERVAL)) {
      if (hasEnded(drill)) {
        news.accept(ProgressFormatter.describeState(drill.session().status()));
        news.accept(Text.of(ShellMsg.LEAVE));
        return;
      }
      pager.takeNewPages().forEach(news);
      pager.takeNewTasks().forEach(news);
    }
  }

  private int printDebrief(OpenDrill drill) throws InterruptedException {
    if (isComparing(drill)) {
      print(Text.of(HarmMsg.COMPARING));
    }
    while (!drill.session().await(() -> !isComparing(drill), NEWS_INTERVAL)) {
      checkInterrupt();
    }
    if (drill.session().status().score() == null) {
      printProblem(hasEnded(drill) ? drill.tasks().describeEnd() : Text.of(DrillMsg.END_NOT_YET));
      return ExitCode.NOT_KNOWN;
    }
    Debrief debrief;
    try {
      debrief = drill.debrief().get(DEBRIEF_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("a scored drill has no debrief", e);
    }
    out.println();
    new DebriefPrinter(out, messages).printAll(debrief);
    Path recording = drill.recording();
    if (recording != null) {
      out.println();
      print(Text.of(ShellMsg.RECORDING, recording.toString()));
    }
    return debrief.score().passed() ? ExitCode.HOLDS : ExitCode.BROKEN;
  }

  private static boolean isComparing(OpenDrill drill) {
    return drill.session().status().phase() == DrillStatus.Phase.COMPARING;
  }

  private static boolean hasEnded(OpenDrill drill) {
    return drill.session().status().phase().hasEnded();
  }

  private static void checkInterrupt() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  private void printStory() {
    choice
        .drill()
        .story()
        .in(messages.language())
        .lines()
        .filter(line -> !line.isBlank())
        .forEach(out::println);
  }

  private void print(Text line) {
    out.println(messages.format(line));
  }

  private void printProblem(Text problem) {
    UserErrorPrinter.print(context.terminal(), messages.format(problem));
  }
}
