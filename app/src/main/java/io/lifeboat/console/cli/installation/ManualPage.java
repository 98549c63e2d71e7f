package io.lifeboat.console.cli.installation;

import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The page that {@code man lifeboat} shows, generated from the same definitions as {@code --help}.
 */
final class ManualPage {
  private final Messages messages;
  private final List<String> lines = new ArrayList<>();

  ManualPage(Messages messages) {
    this.messages = messages;
  }

  /** Renders the page with man macros. */
  String render(CommandSpec root) {
    String name = root.name();
    lines.clear();
    addMacro("TH", name.toUpperCase(Locale.ROOT), "1", "", "Lifeboat", "");
    addMacro("SH", messages.get(CliMsg.MANUAL_NAME));
    lines.add(escape(name) + " \\- " + escape(messages.get(CliMsg.MANUAL_SUMMARY)));
    addMacro("SH", messages.get(CliMsg.MANUAL_SYNOPSIS));
    addSynopsis(root);
    addMacro("SH", messages.get(CliMsg.MANUAL_DESCRIPTION));
    addBody(root);
    addMacro("SH", messages.get(CliMsg.MANUAL_COMMANDS));
    addSubcommands(root);
    addMacro("SH", messages.get(CliMsg.MANUAL_FILES));
    lines.add(escape(messages.get(CliMsg.MANUAL_FILES_TEXT)));
    return String.join("\n", lines) + "\n";
  }

  private void addSubcommands(CommandSpec command) {
    for (CommandLine line : command.subcommands().values()) {
      CommandSpec sub = line.getCommandSpec();
      if (!sub.usageMessage().hidden()) {
        addMacro("SS", sub.qualifiedName());
        addSynopsis(sub);
        addMacro("PP");
        addBody(sub);
        addSubcommands(sub);
      }
    }
  }

  private void addSynopsis(CommandSpec command) {
    StringBuilder line = new StringBuilder("\\fB" + escape(command.qualifiedName()) + "\\fR");
    if (!command.options().isEmpty()) {
      line.append(" [\\fI").append(escape(messages.get(CliMsg.MANUAL_OPTIONS))).append("\\fR]");
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      String label = "\\fI" + escape(parameter.paramLabel()) + "\\fR";
      line.append(' ').append(parameter.arity().min() == 0 ? "[" + label + "]" : label);
    }
    lines.add(line.toString());
  }

  private void addBody(CommandSpec command) {
    addText(command.usageMessage().description());
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      addItem("\\fI" + escape(parameter.paramLabel()) + "\\fR", parameter.description());
    }
    List<OptionSpec> options = new ArrayList<>(command.options());
    options.sort(Comparator.comparingInt(OptionSpec::order));
    for (OptionSpec option : options) {
      if (!option.hidden()) {
        String label = option.arity().max() == 0 ? "" : " \\fI" + escape(option.paramLabel());
        addItem(
            "\\fB" + escape(String.join(", ", option.names())) + "\\fR" + label + "\\fR",
            option.description());
      }
    }
    Map<String, String> codes = command.usageMessage().exitCodeList();
    if (!codes.isEmpty()) {
      addMacro("PP");
      lines.add(escape(messages.get(CliMsg.EXIT_CODES_HEADING)));
      codes.forEach((code, meaning) -> addItem(escape(code), meaning));
    }
    if (command.usageMessage().footer().length > 0) {
      addMacro("PP");
      addText(command.usageMessage().footer());
    }
  }

  private void addItem(String head, String... description) {
    addMacro("TP");
    lines.add(head);
    addText(description);
  }

  /** Removes the escaping that picocli requires. */
  private void addText(String... paragraphs) {
    for (String paragraph : paragraphs) {
      for (String line : paragraph.replace("%n", "\n").replace("%%", "%").split("\n", -1)) {
        lines.add(escape(line));
      }
    }
  }

  private void addMacro(String name, String... arguments) {
    StringBuilder line = new StringBuilder("." + name);
    for (String argument : arguments) {
      line.append(" \"").append(escape(argument).replace("\"", "\\(dq")).append('"');
    }
    lines.add(line.toString());
  }

  private static String escape(String text) {
    String plain = text.replace("\\", "\\e").replace("-", "\\-");
    return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
  }
}
