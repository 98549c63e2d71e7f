package io.lifeboat.console.cli;

import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.Terminal;
import java.io.PrintWriter;
import java.util.List;

/** What {@code lifeboat --help} prints. It fits a terminal of 80 columns and 24 lines. */
final class ShortHelp {
  private static final List<String> COMMANDS =
      List.of("drill", "drills", "present", "status", "put", "get", "do", "run", "open", "doctor");

  private ShortHelp() {}

  static void print(Terminal terminal, Messages messages) {
    PrintWriter out = terminal.out();
    out.println(messages.get(CliMsg.USAGE_HEADING) + "lifeboat [OPTIONS] [COMMAND]");
    out.println(messages.get(CliMsg.SHORT_ABOUT));
    out.println();
    out.println(messages.get(CliMsg.COMMANDS_HEADING));
    COMMANDS.forEach(name -> printRow(out, name, messages.get(Subcommands.summary(name))));
    out.println();
    out.println(messages.get(CliMsg.OPTIONS_HEADING));
    printRow(out, "--nodes N", messages.get(CliMsg.SHORT_NODES));
    printRow(out, "--engine NAME", messages.get(CliMsg.SHORT_ENGINE));
    printRow(out, "--data DIR", messages.get(CliMsg.SHORT_DATA));
    printRow(out, "--lang LANG", messages.get(CliMsg.OPTION_LANG));
    printRow(out, "-V, --version", messages.get(CliMsg.OPTION_VERSION));
    out.println(messages.get(CliMsg.SHORT_FOOTER));
    out.flush();
  }

  private static void printRow(PrintWriter out, String name, String meaning) {
    out.println("  %-15s%s".formatted(name, meaning));
  }
}
