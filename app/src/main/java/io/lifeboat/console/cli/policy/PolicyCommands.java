package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.terminal.TerminalRequest;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CommandGroup;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.live.LiveCommands;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Defines {@code policy} and implements its small subcommands, list and show. */
@Command(description = "${cli.policy-about}")
public final class PolicyCommands extends CommandGroup {
  public PolicyCommands(CommandContext context) {
    super(context);
  }

  @Override
  protected List<BaseCommand> subcommands() {
    return List.of(new PolicyCheckCommand(context), new Listing(context), new Show(context));
  }

  @Command(name = "list", description = "${cli.policy-list-about}")
  private static final class Listing extends BaseCommand {
    Listing(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() {
      for (String name : BuiltInPolicies.NAMES) {
        terminal.out().println(String.join(", ", files(name)));
        terminal.out().println("    " + messages.get(about(name)));
      }
      terminal.out().println();
      terminal.out().println(messages.get(CliMsg.POLICIES_HINT, BuiltInPolicies.NAMES.getFirst()));
      return ExitCode.HOLDS;
    }

    private static CliMsg about(String name) {
      return switch (name) {
        case "conservative" -> CliMsg.POLICY_CONSERVATIVE;
        case "availability-first" -> CliMsg.POLICY_AVAILABILITY_FIRST;
        case "cost-first" -> CliMsg.POLICY_COST_FIRST;
        default -> throw new IllegalArgumentException(name);
      };
    }
  }

  @Command(name = "show", description = "${cli.policy-show-about}")
  private static final class Show extends BaseCommand {
    @Parameters(paramLabel = "NAME", description = "${cli.parameter-policy-name}")
    private String nameArgument = "";

    Show(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      if (nameArgument.equals("active")) {
        return LiveCommands.send(context, TerminalRequest.Kind.POLICY, List.of());
      }
      PolicySource source =
          BuiltInPolicies.find(nameArgument)
              .orElseThrow(() ->
                  new UserErrorException(CliMsg.MISTAKE_NO_SUCH_POLICY, nameArgument, allFiles()));
      terminal.out().print(source.text());
      terminal.out().flush();
      return ExitCode.HOLDS;
    }
  }

  /** The file names of all built-in policies. */
  public static List<String> allFiles() {
    return BuiltInPolicies.NAMES.stream().flatMap(name -> files(name).stream()).toList();
  }

  private static List<String> files(String name) {
    return Stream.of(PolicyLanguage.values()).map(language -> name + language.suffix()).toList();
  }
}
