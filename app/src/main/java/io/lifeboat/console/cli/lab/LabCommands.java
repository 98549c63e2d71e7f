package io.lifeboat.console.cli.lab;

import io.lifeboat.cluster.checksum.ChecksumLab;
import io.lifeboat.cluster.checksum.ErrorKind;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.Terminal;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** Defines {@code lab}. */
public final class LabCommands {
  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;

  public LabCommands(Grammar grammar, Terminal terminal, Messages messages) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
  }

  /** Lists the experiments if none is given. */
  public CommandSpec lab() {
    CommandSpec command = grammar.command("lab", CliMsg.LAB_ABOUT, terminal::usage);
    grammar.common(command);
    command.addSubcommand("checksums", checksums());
    return command;
  }

  private CommandSpec checksums() {
    CommandSpec command =
        grammar.command(
            "checksums",
            CliMsg.LAB_CHECKSUMS_ABOUT,
            parsed -> {
              Grammar.language(parsed);
              long seed = Grammar.number(parsed, Grammar.SEED, Grammar.anySeed());
              return new LabCommand(terminal, messages).run(parsed, seed);
            });
    grammar.value(
        command,
        LabCommand.ERROR,
        "KIND",
        CliMsg.OPTION_LAB_ERROR,
        LabCommand.words(),
        LabCommand.word(ErrorKind.TWO_BITS));
    number(
        command,
        LabCommand.BURST,
        CliMsg.OPTION_LAB_BURST,
        ChecksumLab.MAX_BURST_BITS,
        LabCommand.DEFAULT_BURST);
    number(
        command,
        LabCommand.BYTES,
        CliMsg.OPTION_LAB_BYTES,
        LabCommand.MAX_BYTES,
        LabCommand.DEFAULT_BYTES);
    grammar.value(command, LabCommand.TEXT, "TEXT", CliMsg.OPTION_LAB_TEXT);
    grammar.value(command, LabCommand.RECORD, "DIR:INDEX", CliMsg.OPTION_LAB_RECORD);
    number(
        command,
        LabCommand.TRIALS,
        CliMsg.OPTION_LAB_TRIALS,
        LabCommand.MAX_TRIALS,
        LabCommand.DEFAULT_TRIALS);
    grammar.value(command, Grammar.SEED, "N", CliMsg.OPTION_RUN_SEED);
    grammar.flag(command, Grammar.JSON, CliMsg.OPTION_JSON);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, CliMsg.EXIT_MEASURED),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, CliMsg.LAB_CHECKSUMS_FOOTER);
    return command;
  }

  private void number(CommandSpec command, String option, MessageKey about, int most, int given) {
    grammar.value(command, option, "N", about, String.valueOf(most), String.valueOf(given));
  }
}
