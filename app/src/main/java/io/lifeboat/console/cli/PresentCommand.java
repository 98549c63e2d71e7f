package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.check.Examples;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.ExportMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.TalkLibrary;
import io.lifeboat.console.application.training.authoring.TalkRehearsal;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.SlidePictures;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.DemoFiles;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.check.WrittenFile;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Opens the console on the stage, lists what it can show there, or rehearses or exports a talk. */
@Command(
    description = "${cli.present-about}",
    exitCodeList = {
      "0:${export.exit-written}",
      "1:${export.exit-missed}",
      "3:${cli.exit-not-started}"
    })
final class PresentCommand extends BaseCommand {
  @Parameters(paramLabel = "NAME|FILE", arity = "0..1", description = "${cli.parameter-present}")
  private String demoArgument = "";

  @Option(names = "--list", arity = "0", description = "${cli.option-present-list}")
  private boolean list;

  @Option(names = "--auto", arity = "0", description = "${cli.option-present-auto}")
  private boolean auto;

  @Option(names = "--from", paramLabel = "N", description = "${cli.option-present-from}")
  private @Nullable Integer from;

  @Option(names = "--export", paramLabel = "FILE", description = "${export.option}")
  private @Nullable String export;

  @Option(names = "--rehearse", arity = "0", description = "${talks.option-rehearse}")
  private boolean rehearse;

  @Option(names = "--seed", paramLabel = "N", description = "${talks.option-seed}")
  private @Nullable Long seed;

  @Option(names = "--theme", paramLabel = "THEME", description = "${cli.option-theme}")
  private @Nullable ThemeChoice theme;

  @Option(names = "--verbose", arity = "0", description = "${cli.option-verbose}")
  private boolean verbose;

  PresentCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    Logging.applyVerbosity(verbose);
    if (seed != null && !rehearse) {
      throw new UserErrorException(TalkMsg.SEED_NEEDS_REHEARSE);
    }
    if (export != null) {
      return export(export);
    }
    if (rehearse) {
      return rehearse();
    }
    if (list) {
      return list();
    }
    Demo demo = null;
    if (auto || from != null || !demoArgument.isEmpty()) {
      demo = (demoArgument.isEmpty() ? shipped().getFirst() : load()).withAuto(auto);
      if (from != null) {
        demo = demo.from(OptionValues.inRange("--from", from, 1, demo.parts().size()));
      }
    }
    ClusterConfig config = new ClusterOptions(anySeed()).cluster();
    return open(new ConsoleOptions(new ConsoleOptions.Talk(demo), config, language, theme));
  }

  private int export(String file) throws UserErrorException, BadScenarioException {
    if (rehearse) {
      throw new UserErrorException(ExportMsg.NOT_WITH, "--export", "--rehearse");
    }
    return new TalkExport(context, loadFor("--export"))
        .writeTo(file, anySeed(), theme == null ? ThemeChoice.LIGHT : theme);
  }

  private int rehearse() throws UserErrorException, BadScenarioException {
    Demo demo = loadFor("--rehearse");
    try {
      TalkRehearsal rehearsal =
          TalkRehearsal.of(demo, seed == null ? anySeed() : seed, context.clusters());
      Messages names = messages.forSystem(demo.cluster().apply(0).system());
      rehearsal.lines().forEach(line -> terminal.out().println(PlainLine.of(names.format(line))));
      return rehearsal.failures().isEmpty() ? ExitCode.HOLDS : ExitCode.BROKEN;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The talk for an option that plays all of it without a window. */
  private Demo loadFor(String option) throws UserErrorException, BadScenarioException {
    if (list || auto || from != null) {
      throw new UserErrorException(
          ExportMsg.NOT_WITH, option, list ? "--list" : auto ? "--auto" : "--from");
    }
    if (demoArgument.isEmpty()) {
      throw new UserErrorException(ExportMsg.NEEDS_NAME, option);
    }
    return load();
  }

  private int list() throws UserErrorException, BadScenarioException {
    if (demoArgument.isEmpty()) {
      print(shipped().stream().map(demo -> row(demo.id(), demo)).toList());
      List<List<String>> rows = new ArrayList<>();
      for (Path own : ownTalks()) {
        DemoFiles.open(
            own,
            demo -> rows.add(row(TalkLibrary.nameOf(own), demo)),
            problem -> terminal.err().println(PlainLine.of(messages.format(problem))));
      }
      if (!rows.isEmpty()) {
        terminal.out().println();
        terminal.out().println(messages.get(TalkMsg.OWN_TALKS));
        print(rows);
      }
      return ExitCode.HOLDS;
    }
    WrittenFile file = find();
    if (!new FileChecker(terminal, messages).check(file, FileKind.DEMONSTRATION)) {
      return ExitCode.USAGE;
    }
    Demo demo = DemoFiles.parse(file.name(), file.text());
    print(List.of(row(demo.id(), demo)));
    return ExitCode.HOLDS;
  }

  private Demo load() throws UserErrorException, BadScenarioException {
    WrittenFile file = find();
    Demo demo = DemoFiles.parse(file.name(), file.textOf(FileKind.DEMONSTRATION));
    new FileChecker(terminal, messages)
        .warn(file, FileKind.DEMONSTRATION, FileChecker.Options.NONE);
    Path path = file.path();
    Demo located = path == null ? demo : demo.withFile(path);
    Optional<Text> problem = SlidePictures.findProblem(located);
    if (problem.isPresent()) {
      throw new UserErrorException(DeploymentMsg.PLAIN, problem.get());
    }
    return located;
  }

  private static List<Path> ownTalks() {
    return new TalkLibrary(UserDirectories.ofCurrentUser().data()).files();
  }

  private static List<Demo> shipped() {
    return Stream.concat(
            BuiltInDemos.all().stream(), BuiltInIncidents.all().stream().map(Incident::demo))
        .toList();
  }

  private List<String> row(String name, Demo demo) {
    return List.of(
        PlainLine.of(name),
        messages.get(CliMsg.PRESENT_MINUTES, demo.minutes()),
        PlainLine.of(demo.title().in(messages.language())));
  }

  private void print(List<List<String>> rows) {
    Columns.formatTable(rows, column -> false)
        .forEach(line -> terminal.out().println(line.strip()));
  }

  /** Looks in the file system first, then among the shipped talks, and then among the user's. */
  private WrittenFile find() throws UserErrorException, BadScenarioException {
    Optional<WrittenFile> shipped = WrittenFile.shipped(FileKind.DEMONSTRATION, demoArgument);
    Optional<Path> file = PathArgument.find(demoArgument, List.of(".json"));
    if (file.isEmpty() && shipped.isEmpty()) {
      file =
          ownTalks().stream()
              .filter(own -> TalkLibrary.nameOf(own).equalsIgnoreCase(demoArgument))
              .findFirst();
    }
    if (file.isPresent()) {
      try {
        return WrittenFile.read(file.get());
      } catch (IOException e) {
        throw UserErrorException.cannotRead(demoArgument, e);
      }
    }
    if (shipped.isPresent()) {
      return shipped.get();
    }
    Optional<String> near =
        PathArgument.suggestSimilar(demoArgument, Examples.names(FileKind.DEMONSTRATION));
    throw near.isPresent()
        ? new UserErrorException(CliMsg.MISTAKE_NEAREST_DEMO, demoArgument, near.get())
        : new UserErrorException(CliMsg.MISTAKE_NO_SUCH_DEMO, demoArgument);
  }
}
