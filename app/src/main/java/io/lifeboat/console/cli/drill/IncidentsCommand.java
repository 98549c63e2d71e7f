package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.common.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the built-in incidents, or prints the card of one. */
@Command(description = "${incidents.command-about}")
public final class IncidentsCommand extends BaseCommand {
  @Parameters(paramLabel = "INCIDENT", arity = "0..1", description = "${incidents.parameter}")
  private String incidentArgument = "";

  public IncidentsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    String example =
        incidentArgument.isEmpty()
            ? BuiltInIncidents.NAMES.getFirst()
            : ShellQuoter.quote(incidentArgument);
    if (incidentArgument.isEmpty()) {
      BuiltInIncidents.all().forEach(this::printHead);
    } else {
      printCard(
          IncidentParser.parse(
                  incidentArgument,
                  DrillFinder.find(incidentArgument, new FileChecker(terminal, messages)))
              .orElseThrow(
                  () -> new UserErrorException(IncidentMsg.NOT_AN_INCIDENT, incidentArgument)));
    }
    terminal.out().println();
    print(messages.get(IncidentMsg.COMMAND_HINT, example));
    return ExitCode.HOLDS;
  }

  private void printHead(Incident incident) {
    print(incident.id() + " · " + incident.drill().title().in(messages.language()));
    print("    " + messages.format(incident.origin()));
  }

  private void printCard(Incident incident) {
    printHead(incident);
    for (Incident.Section section : incident.sections()) {
      printSection(section.heading(), section.words().in(messages.language()));
    }
    printSection(IncidentMsg.SOURCE, incident.source().title());
    print("    " + incident.source().url());
  }

  private void printSection(IncidentMsg heading, String text) {
    terminal.out().println();
    print(messages.get(heading));
    print("    " + text);
  }

  private void print(String line) {
    terminal.out().println(PlainLine.of(line));
  }
}
