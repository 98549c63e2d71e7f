package io.lifeboat.console.cli.etcd;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.etcd.EtcdEnvironment;
import io.lifeboat.console.application.etcd.EtcdRequests;
import io.lifeboat.console.application.state.RequestOutcomes;
import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.application.terminal.TerminalRequest;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.live.LiveCommands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code env} and {@code member}. */
public final class EtcdCommands {
  private EtcdCommands() {}

  private static TerminalReply ask(
      Messages messages, io.lifeboat.cluster.command.@Nullable Command command)
      throws UserErrorException {
    return LiveCommands.ask(
            messages,
            EngineKind.ETCD,
            TerminalRequest.Kind.ENGINE,
            List.of(EtcdRequests.request(command)))
        .orElseThrow(() -> new UserErrorException(EtcdMsg.NO_CLUSTER));
  }

  private static EtcdEnvironment environmentIn(TerminalReply reply) throws UserErrorException {
    if (reply.result() != TerminalReply.Result.DONE) {
      throw new UserErrorException(DeploymentMsg.PLAIN, reply.notes().getFirst());
    }
    return EtcdRequests.parseAnswer(reply.output())
        .map(EtcdRequests.Answer::environment)
        .orElseThrow(() -> new UserErrorException(EtcdMsg.NO_CLUSTER));
  }

  /** Keeps the flags of etcd and their values in the order in which they were typed. */
  static final class FlagsAsParameters implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec spec) {
      spec.parser().unmatchedOptionsArePositionalParams(true);
      return spec;
    }
  }

  @Command(description = "${etcd.env-about}", footer = "${etcd.env-footer}")
  public static final class Env extends BaseCommand {
    @Option(names = "--shell", paramLabel = "NAME", description = "${etcd.option-shell}")
    private EtcdEnvironment.Shell shell = EtcdEnvironment.Shell.usual();

    @Option(names = "--plain", arity = "0", description = "${etcd.option-plain}")
    private boolean plain;

    @Option(names = "--prometheus", arity = "0", description = "${etcd.option-prometheus}")
    private boolean prometheus;

    public Env(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      TerminalReply reply = ask(messages, null);
      EtcdEnvironment environment = environmentIn(reply);
      reply.notes().forEach(terminal.err()::println);
      List<String> lines =
          prometheus
              ? environment.scrapeConfiguration().lines().toList()
              : plain ? environment.plainLines(shell) : environment.lines(shell);
      lines.forEach(terminal.out()::println);
      if (!prometheus) {
        terminal.out().println(EtcdEnvironment.proxyLine(shell, System.getenv()));
      }
      return ExitCode.HOLDS;
    }
  }

  @Command(
      description = "${etcd.member-about}",
      exitCodeList = {
        "0:${etcd.exit-done}",
        "1:${etcd.exit-failed}",
        "2:${cli.exit-usage}",
        "3:${etcd.exit-not-known}"
      },
      footer = "${etcd.member-footer}",
      modelTransformer = FlagsAsParameters.class)
  public static final class Member extends BaseCommand {
    private enum Action {
      START(EtcdMsg.MEMBER_STARTED),
      STOP(EtcdMsg.MEMBER_STOPPED),
      KILL(EtcdMsg.MEMBER_KILLED);

      private final EtcdMsg done;

      Action(EtcdMsg done) {
        this.done = done;
      }
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "${etcd.parameter-action}")
    private String action = "";

    @Parameters(
        index = "1..*",
        paramLabel = "NODE",
        hideParamSyntax = true,
        description = "${etcd.parameter-node}")
    private List<String> words = new ArrayList<>();

    public Member(CommandContext context) {
      super(context);
    }

    @Override
    protected int run() throws UserErrorException {
      Action asked = OptionValues.constant("ACTION", Action.class, action);
      boolean hasNode = !words.isEmpty() && !words.getFirst().matches("-.*|ETCD_.*");
      List<String> flags = words.subList(hasNode ? 1 : 0, words.size());
      MemberStart start =
          new MemberStart(
              flags,
              System.getenv(),
              note -> terminal.err().println(messages.get(DeploymentMsg.PLAIN, note)));
      String name =
          hasNode ? words.getFirst() : start.name().filter(_ -> asked == Action.START).orElse("");
      String word = name.strip().toLowerCase(Locale.ROOT);
      if (!word.matches("n[1-9]")) {
        throw new UserErrorException(CliMsg.MISTAKE_ONE_OF, "NODE", "n1 … n9", name);
      }
      if (asked != Action.START && !flags.isEmpty()) {
        throw new UserErrorException(EtcdMsg.FLAGS_ONLY_AT_START);
      }
      NodeId node = NodeId.named(word);
      TerminalReply reply =
          ask(
              messages,
              switch (asked) {
                case START ->
                    new OperatorCommand.StartWithFlags(
                        node,
                        start.flagsFor(
                            node,
                            Path.of("").toAbsolutePath(),
                            Path.of(environmentIn(ask(messages, null)).setUp().directory())));
                case STOP -> new OperatorCommand.StopNode(node);
                case KILL -> new NemesisCommand.KillNode(node, 0);
              });
      reply.notes().forEach(terminal.err()::println);
      Outcome outcome =
          EtcdRequests.parseAnswer(reply.output()).map(EtcdRequests.Answer::outcome).orElse(null);
      if (outcome == null) {
        return ExitCode.NOT_KNOWN;
      }
      if (outcome instanceof Outcome.Ok) {
        terminal.out().println(messages.get(asked.done, node));
        return ExitCode.HOLDS;
      }
      terminal
          .err()
          .println(messages.get(DeploymentMsg.PLAIN, Phrases.toText(outcome.explanation())));
      if (asked == Action.STOP && RequestOutcomes.isHung(outcome.explanation())) {
        terminal.err().println(messages.get(EtcdMsg.KILL_INSTEAD, node));
      }
      return outcome instanceof Outcome.Fail ? ExitCode.BROKEN : ExitCode.NOT_KNOWN;
    }
  }
}
