package io.lifeboat.console.cli.live;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.terminal.TerminalClient;
import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.application.terminal.TerminalRequest;
import io.lifeboat.console.application.terminal.TerminalRequest.Kind;
import io.lifeboat.console.application.terminal.TypedStep;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code status}, {@code put}, {@code get}, {@code work} and {@code do}. */
public final class LiveCommands {
  private static final String DONE = "0:${terminal.exit-done}";
  private static final String REFUSED = "1:${terminal.exit-refused}";
  private static final String USAGE = "2:${terminal.exit-usage}";
  private static final String NOT_KNOWN = "3:${terminal.exit-not-known}";
  private static final String UNEXPECTED = "4:${cli.exit-unexpected}";

  private LiveCommands() {}

  /** Asks the newest console, which must run the engine if one is given. Empty if there is none. */
  public static Optional<TerminalReply> ask(
      Messages messages, @Nullable EngineKind engine, Kind kind, List<String> words)
      throws UserErrorException {
    Path data = UserDirectories.ofCurrentUser().data();
    try {
      return TerminalClient.ask(
          data,
          engine,
          new TerminalRequest(kind, messages.language(), Path.of("").toAbsolutePath(), words));
    } catch (IOException e) {
      throw UserErrorException.unreadable(data.toString(), e);
    }
  }

  /** Prints the answer of the newest console, and returns the exit code. */
  public static int send(CommandContext context, Kind kind, List<String> words)
      throws UserErrorException {
    return ReplyPrinter.print(
        ask(context.messages(), null, kind, words)
            .orElseThrow(() ->
                new UserErrorException(
                    SocketFile.isSupported() ? TerminalMsg.NO_CONSOLE : TerminalMsg.NO_SOCKETS)),
        context.terminal(),
        ReplyPrinter.writesToScreen());
  }

  @Command(
      description = "${terminal.status-about}",
      exitCodeList = {DONE, REFUSED, USAGE, NOT_KNOWN, UNEXPECTED})
  public static final class Status extends BaseCommand {
    @Option(names = "--json", arity = "0", description = "${terminal.option-json}")
    private boolean json;

    public Status(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      return send(context, json ? Kind.STATUS_AS_JSON : Kind.STATUS, List.of());
    }
  }

  @Command(
      description = "${terminal.put-about}",
      exitCodeList = {DONE, REFUSED, USAGE, NOT_KNOWN, UNEXPECTED})
  public static final class Put extends BaseCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "${terminal.parameter-key}")
    private String key = "";

    @Parameters(index = "1", paramLabel = "VALUE", description = "${terminal.parameter-value}")
    private String value = "";

    @Option(names = "--priority", paramLabel = "NAME", description = "${terminal.option-priority}")
    private RequestPriority priority = RequestPriority.NORMAL;

    public Put(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      return send(
          context,
          Kind.CLIENT_REQUEST,
          List.of("client-write", "key=" + key, "value=" + value, priority.name()));
    }
  }

  @Command(
      description = "${terminal.get-about}",
      exitCodeList = {DONE, REFUSED, USAGE, NOT_KNOWN, UNEXPECTED, "5:${terminal.exit-no-key}"})
  public static final class Get extends BaseCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "${terminal.parameter-key}")
    private String key = "";

    @Option(names = "--priority", paramLabel = "NAME", description = "${terminal.option-priority}")
    private RequestPriority priority = RequestPriority.NORMAL;

    @Option(names = "--from", paramLabel = "NODE", description = "${terminal.option-from}")
    private @Nullable String from;

    public Get(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      return send(
          context,
          Kind.CLIENT_REQUEST,
          from == null
              ? List.of("client-read", "key=" + key, priority.name())
              : List.of("local-read", "key=" + key, "node=" + from));
    }
  }

  @Command(
      description = "${terminal.work-about}",
      exitCodeList = {DONE, REFUSED, USAGE, NOT_KNOWN, UNEXPECTED})
  public static final class Work extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "${terminal.parameter-worker}")
    private String name = "";

    @Parameters(index = "1", paramLabel = "TOKEN", description = "${terminal.parameter-token}")
    private String token = "";

    public Work(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      return send(context, Kind.WORK, List.of(name, token));
    }
  }

  @Command(
      description = "${terminal.do-about}",
      footer = "${terminal.do-footer}",
      exitCodeList = {DONE, REFUSED, USAGE, NOT_KNOWN, UNEXPECTED})
  public static final class Do extends BaseCommand {
    @Parameters(
        index = "0",
        paramLabel = "STEP",
        completionCandidates = Steps.class,
        description = "${terminal.parameter-step}")
    private String step = "";

    @Parameters(index = "1..*", paramLabel = "FIELD", description = "${terminal.parameter-field}")
    private List<String> fields = new ArrayList<>();

    @Option(names = "--dry-run", arity = "0", description = "${terminal.option-dry-run}")
    private boolean dryRun;

    @Option(names = "--yes", arity = "0", description = "${terminal.option-yes}")
    private boolean yes;

    public Do(CommandContext context) {
      super(context);
    }

    @Override
    protected List<Text> helpArguments() {
      return List.of(Text.of(TerminalMsg.DO_FOOTER, new Steps()));
    }

    @Override
    protected int run() throws UserErrorException {
      return send(
          context,
          dryRun ? Kind.PREVIEW : yes ? Kind.CONFIRMED_STEP : Kind.STEP,
          Stream.concat(Stream.of(step), fields.stream()).toList());
    }
  }

  /** Loads the steps only for the help and the completion. */
  static final class Steps implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return TypedStep.names().iterator();
    }

    @Override
    public String toString() {
      return TypedStep.names().stream()
          .map(name -> "  " + TypedStep.synopsis(name).replaceAll("(.{70,}?) ", "$1\n      "))
          .collect(Collectors.joining("\n"));
    }
  }
}
