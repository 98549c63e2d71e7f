package io.lifeboat.console.cli;

import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.PolicyCommands;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Parameters;

/** Prints picocli's completion script, which serves both bash and zsh. */
@Command(description = "${cli.summary-completion}", footer = "${cli.completion-footer}")
final class CompletionCommand extends BaseCommand {
  private static final String SHELL = "SHELL";

  /** These lines would stop the completion of file names, and change the user's zsh settings. */
  private static final Pattern UNWANTED =
      Pattern.compile(
          "(?m)^.*(compopt \\+o default|alias compopt=|COMPLETE_ALIASES|# Make alias).*\\R");

  private enum Shell {
    BASH,
    ZSH
  }

  @Parameters(paramLabel = SHELL, arity = "0..1", description = "${cli.parameter-completion}")
  private String shell = "bash";

  CompletionCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    OptionValues.constant(SHELL, Shell.class, shell);
    CommandSpec root = spec.root();
    String script = AutoComplete.bash(root.name(), new CommandLine(withCandidates(root)));
    terminal.out().print(UNWANTED.matcher(script).replaceAll(""));
    return ExitCode.HOLDS;
  }

  /** A copy whose arguments know their values. Listing them for each start would slow it. */
  private CommandSpec withCandidates(CommandSpec command) {
    CommandSpec copy = CommandSpec.create().name(command.name());
    for (OptionSpec option : command.options()) {
      // The script names its variables by label, and options share labels.
      copy.addOption(
          option.toBuilder()
              .paramLabel(option.longestName())
              .completionCandidates(candidates(option))
              .build());
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      copy.addPositional(parameter.toBuilder().completionCandidates(candidates(parameter)).build());
    }
    for (CommandSpec below : visibleSubcommands(command)) {
      copy.addSubcommand(below.name(), withCandidates(below));
    }
    return copy;
  }

  private static List<CommandSpec> visibleSubcommands(CommandSpec command) {
    return command.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(below -> !Subcommands.isInternal(below.name()))
        .toList();
  }

  /** Where no candidate fits, the shell offers files. */
  private @Nullable Iterable<String> candidates(ArgSpec argument) {
    return switch (argument.paramLabel()) {
      case "LANG" -> List.of("en", "zh");
      case SHELL -> OptionValues.words(Shell.class);
      case "COMMAND" -> visibleSubcommands(spec.root()).stream().map(CommandSpec::name).toList();
      case "SCENARIO" -> withIncidents(BuiltInScenarios.NAMES);
      case "DRILL" -> withIncidents(BuiltInDrills.ALL);
      case "INCIDENT" -> BuiltInIncidents.NAMES;
      case "NAME|FILE" -> BuiltInDemos.NAMES;
      case "POLICY" -> PolicyCommands.allFiles();
      default ->
          argument.type().isEnum()
              ? OptionValues.words(argument.type())
              : argument.completionCandidates();
    };
  }

  private static List<String> withIncidents(List<String> names) {
    return Stream.concat(names.stream(), BuiltInIncidents.NAMES.stream()).toList();
  }
}
