package io.lifeboat.console.cli.check;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.HostsFile;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.SystemFormat;
import io.lifeboat.console.application.check.Diagnostic;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.state.narration.SiteFormatter;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import io.lifeboat.console.cli.policy.PolicyCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Checks files of any kind that people write. */
@Command(
    description = "${check.about}",
    exitCodeList = {
      "0:${check.exit-usable}",
      "2:${check.exit-mistakes}",
      "3:${cli.exit-policy-not-known}",
      "4:${cli.exit-unexpected}"
    },
    footer = "${check.footer}")
public final class CheckCommand extends BaseCommand {
  private static final List<String> ENDINGS =
      List.of(".json", ".drill.json", PolicyLanguage.LUA.suffix(), PolicyLanguage.PYTHON.suffix());
  private static final String HOSTS = "hosts";
  private static final List<String> OF_SYSTEM = List.of("sites", "requests", "keys");

  @Parameters(paramLabel = "FILE", arity = "1..*", description = "${check.parameter-file}")
  private List<String> files = List.of();

  public CheckCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    List<Integer> codes = files.stream().map(this::checkOrReport).toList();
    return codes.contains(ExitCode.USAGE) ? ExitCode.USAGE : Collections.max(codes);
  }

  /** A file that cannot be read does not keep the others from being checked. */
  private int checkOrReport(String requested) {
    try {
      return check(requested);
    } catch (UserErrorException e) {
      UserErrorPrinter.print(terminal, messages.format(e.text()));
    } catch (BadScenarioException e) {
      Diagnostic.allOf(e).forEach(each -> terminal.err().println(each.format(e.file(), messages)));
    }
    return ExitCode.USAGE;
  }

  private int check(String requested) throws UserErrorException, BadScenarioException {
    Path path = PathArgument.find(requested, ENDINGS).orElse(PathArgument.of(requested));
    String name = String.valueOf(path.getFileName());
    if (PolicyLanguage.ofFile(name).isPresent()) {
      return checkPolicy(path.toString());
    }
    if (Files.isDirectory(path)) {
      throw new UserErrorException(CliMsg.MISTAKE_IS_DIRECTORY, requested);
    }
    if (name.toLowerCase(Locale.ROOT).matches(".*\\.(lifeboat|jsonl|edn)(\\.gz)?")) {
      throw new UserErrorException(CheckMsg.IS_HISTORY, requested);
    }
    try {
      return checkJson(WrittenFile.read(path), path);
    } catch (IOException e) {
      throw UserErrorException.cannotRead(requested, e);
    }
  }

  private int checkJson(WrittenFile file, Path path)
      throws UserErrorException, BadScenarioException, IOException {
    if (file.text().matches("(?s).*(?m:^\\s*(function|def) decide\\b).*")) {
      throw new UserErrorException(CliMsg.MISTAKE_POLICY_ENDING, file.name());
    }
    Located document = Located.parse(file.name(), file.text());
    if (document instanceof Located.Obj object && object.fields().containsKey(HOSTS)) {
      HostsFile.load(path);
      terminal.out().println(messages.get(CheckMsg.HOSTS_SOUND, file.name()));
      return ExitCode.HOLDS;
    }
    if (document instanceof Located.Obj object
        && !Collections.disjoint(object.fields().keySet(), OF_SYSTEM)) {
      SystemDescription system = SystemFormat.parse(file.name(), file.text());
      terminal
          .out()
          .println(messages.get(SiteMsg.SYSTEM_SOUND, file.name(), system.sites().size()));
      SiteFormatter.forecast(system, EngineKind.ATOMIX)
          .map(messages::format)
          .ifPresent(terminal.out()::println);
      return ExitCode.HOLDS;
    }
    FileKind kind =
        FileKind.recognise(document)
            .orElseThrow(() -> new UserErrorException(CheckMsg.UNKNOWN_KIND, file.name()));
    return new FileChecker(terminal, messages).report(file, kind, FileChecker.Options.NONE);
  }

  private int checkPolicy(String file) throws UserErrorException {
    PolicyCheck check = PolicyCheck.of(PolicyCheck.source(file));
    check.print(file, check.hasErrors() ? terminal.err() : terminal.out(), messages);
    if (check.isNotKnown()) {
      return ExitCode.NOT_KNOWN;
    }
    return check.hasErrors() ? ExitCode.USAGE : ExitCode.HOLDS;
  }
}
