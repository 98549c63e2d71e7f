package io.lifeboat.console.cli.live;

import io.lifeboat.console.application.terminal.TerminalRequest;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.UserErrorException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Passes its words to the running drill, which reads them. */
@Command(
    description = "${shell.task-about}",
    footer = "${shell.task-footer}",
    exitCodeList = {
      "0:${shell.exit-done}",
      "1:${terminal.exit-refused}",
      "2:${shell.exit-usage}",
      "3:${terminal.exit-not-known}",
      "4:${cli.exit-unexpected}"
    })
public final class TaskCommand extends BaseCommand {
  @Parameters(
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "${shell.parameter-action}")
  private List<String> words = new ArrayList<>();

  public TaskCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    return ReplyPrinter.print(
        LiveCommands.ask(messages, null, TerminalRequest.Kind.TASK, words)
            .orElseThrow(() -> new UserErrorException(ShellMsg.NO_DRILL)),
        terminal,
        true);
  }

  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("ack", "ready", "hint", "answer", "postpone", "finish").iterator();
    }
  }
}
