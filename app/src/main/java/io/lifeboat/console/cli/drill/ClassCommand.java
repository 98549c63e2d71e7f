package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.classroom.ClassDrills;
import io.lifeboat.console.application.classroom.ClassFolder;
import io.lifeboat.console.application.classroom.ClassFormatter;
import io.lifeboat.console.application.classroom.ClassPlan;
import io.lifeboat.console.application.classroom.ClassResults;
import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.classroom.ClassServer;
import io.lifeboat.console.application.classroom.Roster;
import io.lifeboat.console.application.results.ScoreFormat;
import io.lifeboat.console.application.results.ScoreTable;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.CsvOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.InterruptHandler;
import io.lifeboat.console.cli.common.Range;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import io.lifeboat.console.cli.common.WriteProbe;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Teaches a class without a window, and prints the table of scores. */
@Command(
    description = "${classroom.class-about}",
    exitCodeList = {"0:${classroom.exit-ended}", "3:${classroom.exit-not-opened}"},
    footer = "${classroom.class-footer}")
public final class ClassCommand extends BaseCommand {
  private static final Duration POLL = Duration.ofMillis(200);

  @Parameters(paramLabel = "DRILL", arity = "0..1", description = "${cli.parameter-drill}")
  private String drillArgument = "";

  @Option(names = "--address", paramLabel = "IP", description = "${classroom.option-address}")
  private @Nullable String address;

  @Option(names = "--port", paramLabel = "N", description = "${classroom.option-port}")
  @Range(min = 1, max = 65_535)
  private @Nullable Integer port;

  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-drill-seed}")
  private long seed = anySeed();

  @Option(names = "--trainees", paramLabel = "N", description = "${classroom.option-trainees}")
  @Range(min = 1, max = ClassServer.MAX_TRAINEES)
  private int trainees = Integer.MAX_VALUE;

  @Option(names = "--folder", paramLabel = "DIR", description = "${classroom.option-folder}")
  private @Nullable String folder;

  @Option(names = "--resume", description = "${classroom.option-resume}")
  private boolean resume;

  @Option(names = "--save", paramLabel = "DIR", description = "${classroom.option-save}")
  private @Nullable String save;

  @Mixin private final DrillEngineOption engine = new DrillEngineOption();
  @Mixin private final CsvOptions csv = new CsvOptions();

  public ClassCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    if (drillArgument.isEmpty() && !resume) {
      throw new UserErrorException(ClassMsg.NO_DRILL);
    }
    boolean hasSeed = spec.commandLine().getParseResult().hasMatchedOption("--seed");
    if (!hasSeed) {
      seed = engine.cases().portableSeed(seed);
    }
    Drill drill =
        drillArgument.isEmpty()
            ? null
            : engine.find(drillArgument, seed, new FileChecker(terminal, messages));
    if (!hasSeed && drill != null) {
      seed = DrillCluster.portableSeed(drill, seed);
    }
    Text refusal = drill == null ? null : ClassDrills.refusalReason(drill, seed);
    if (refusal != null) {
      throw new UserErrorException(DeploymentMsg.PLAIN, refusal);
    }
    CsvSeparator separator = csv.separator(save != null);
    Path target = save == null ? null : WriteProbe.requireFolder(save);
    try (ClassServer server = listen()) {
      if (drill != null) {
        server.roster().start(drill, seed);
      }
      return InterruptHandler.runInterruptibly(() -> teach(server, target, separator));
    } catch (BindException e) {
      return fail(Text.of(ClassMsg.NOT_LISTENING, ClassFormatter.reason(e), addresses().toList()));
    } catch (IOException e) {
      return fail(Text.of(ClassMsg.CLI_NOT_OPENED, ClassFormatter.reason(e)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }

  private ClassServer listen() throws UserErrorException, IOException {
    Path parent = ClassesCommand.parent(folder);
    if (!resume) {
      return ClassServer.open(parseAddress(address == null ? "127.0.0.1" : address), port, parent);
    }
    ClassFolder interrupted =
        ClassFolder.listIn(parent).stream()
            .filter(each -> !each.hasEnded())
            .findFirst()
            .orElseThrow(() -> new UserErrorException(ClassMsg.NONE_TO_RESUME, parent));
    return ClassServer.resume(interrupted, address == null ? null : parseAddress(address), port);
  }

  /** Only a literal, because the line must name one machine without a lookup. */
  private static InetAddress parseAddress(String address) throws UserErrorException {
    UserErrorException mistake =
        new UserErrorException(ClassMsg.BAD_ADDRESS, address, addresses().toList());
    try {
      InetAddress parsed = InetAddress.ofLiteral(address.strip());
      if (!parsed.isAnyLocalAddress() && !parsed.isMulticastAddress() && !address.contains("%")) {
        return parsed;
      }
    } catch (IllegalArgumentException e) {
      mistake.initCause(e);
    }
    throw mistake;
  }

  private static Stream<String> addresses() {
    return ClassServer.localAddresses().stream().map(InetAddress::getHostAddress);
  }

  /** A signal does not end a class whose results are outstanding, because they would be lost. */
  private int teach(ClassServer server, @Nullable Path target, CsvSeparator separator) {
    Roster roster = server.roster();
    printInvitation(server);
    List<String> outstanding = printChanges(server) ? List.of() : roster.outstanding();
    terminal.out().println();
    try {
      if (outstanding.isEmpty()) {
        server.end();
        print(Text.of(ClassMsg.ENDED, server.folder().toString()));
      } else {
        server.close();
        print(Text.of(ClassMsg.CLI_INTERRUPTED, outstanding));
      }
      ClassFormatter.wrongAnswer(roster.rows(), roster.plan()).ifPresent(this::print);
      terminal
          .out()
          .print(ScoreFormat.TEXT.render(ScoreTable.read(List.of(server.folder())), messages));
      terminal.out().flush();
      if (target != null) {
        print(
            Text.of(
                ClassMsg.SAVED, ClassResults.save(roster.folder(), target, messages, separator)));
      }
      return ExitCode.HOLDS;
    } catch (IOException e) {
      return fail(ClassFormatter.reason(e));
    }
  }

  private void printInvitation(ClassServer server) {
    ClassPlan plan = server.roster().plan();
    plan.latest().map(round -> ClassFormatter.round(round, plan)).ifPresent(this::print);
    List<String> others = addresses().skip(1).toList();
    if (server.isLocal() && !others.isEmpty()) {
      print(Text.of(ClassMsg.CLI_OTHER_ADDRESSES, String.join(", ", others)));
    }
    print(Text.of(ClassMsg.CLI_LINE));
    terminal.out().printf("%n  %s%n%n", server.line().command()).flush();
  }

  /** Returns true when enough trainees have finished, and false on Ctrl+C or another signal. */
  private boolean printChanges(ClassServer server) {
    Map<Integer, Text> shown = new HashMap<>();
    int refused = 0;
    boolean unsaved = false;
    List<ClassRow> rows = List.of();
    while (rows.stream().filter(ClassRow::isDone).count() < trainees) {
      if (Thread.interrupted()) {
        return false;
      }
      LockSupport.parkNanos(POLL.toNanos());
      rows = server.roster().rows();
      for (ClassRow row : rows) {
        Text now = describe(row);
        if (!now.equals(shown.put(row.seat(), now))) {
          print(now);
        }
      }
      Optional<IOException> failure = server.roster().saveFailure();
      if (failure.isPresent() && !unsaved) {
        unsaved = true;
        print(Text.of(ClassMsg.NOT_STORED, ClassFormatter.reason(failure.get())));
      }
      if (server.wrongSecrets() > refused) {
        refused = server.wrongSecrets();
        print(Text.of(ClassMsg.WRONG_SECRETS, refused));
      }
    }
    return true;
  }

  private static Text describe(ClassRow row) {
    Text state = ClassFormatter.state(row);
    return (row.isDone() ? ClassFormatter.score(row) : ClassFormatter.stuck(row))
        .map(detail -> Text.of(ClassMsg.CLI_ROW_SCORE, row.name(), state, detail))
        .orElseGet(() -> Text.of(ClassMsg.CLI_ROW, row.name(), state));
  }

  private void print(Text text) {
    terminal.out().println(messages.format(text));
    terminal.out().flush();
  }

  private int fail(Text reason) {
    UserErrorPrinter.print(terminal, messages.format(reason));
    return ExitCode.NOT_KNOWN;
  }
}
