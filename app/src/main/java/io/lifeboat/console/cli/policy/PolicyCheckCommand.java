package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a policy, shows what it would do, and measures the cost of a decision. */
@Command(
    name = "check",
    description = "${cli.policy-check-about}",
    exitCodeList = {
      "0:${cli.exit-policy-sound}",
      "1:${cli.exit-policy-faulty}",
      "3:${cli.exit-policy-not-known}"
    },
    footer = "${cli.policy-check-footer}")
final class PolicyCheckCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", description = "${cli.parameter-policy}")
  private String fileArgument = "";

  @Option(names = "--json", arity = "0", description = "${cli.option-json}")
  private boolean json;

  PolicyCheckCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException {
    PolicySource source = PolicyCheck.source(fileArgument);
    if (source.language() == PolicyLanguage.PYTHON) {
      terminal.err().println(messages.get(CliMsg.POLICY_STARTING_PYTHON));
    }
    PolicyCheck check = PolicyCheck.timed(source);
    if (json) {
      terminal
          .out()
          .println(JsonMappers.INDENTED.writeValueAsString(check.report(fileArgument, messages)));
    } else {
      check.print(fileArgument, terminal.out(), messages);
    }
    if (check.hasErrors()) {
      return ExitCode.BROKEN;
    }
    return check.isNotKnown() ? ExitCode.NOT_KNOWN : ExitCode.HOLDS;
  }
}
