package io.lifeboat.console.application.command;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends every command of the console to the cluster. Commands that are certainly impossible are
 * refused here with a reason; the cluster decides on all others.
 */
public final class CommandService {
  private static final Logger log = LoggerFactory.getLogger(CommandService.class);

  private final Cluster cluster;
  private final Supplier<ConsoleState> latest;
  private final Messages english = Messages.of(Language.ENGLISH);
  private final Function<Command, Availability> ever;
  private final AtomicLong refusals = new AtomicLong();

  /**
   * Sends commands to this cluster.
   *
   * @param latest the state against which commands are checked
   */
  public CommandService(Cluster cluster, Supplier<ConsoleState> latest) {
    this(
        cluster,
        latest,
        command ->
            cluster
                .config()
                .access()
                .role()
                .refusal(command)
                .map(reason ->
                    Availability.refused(
                        FailReason.NOT_ALLOWED,
                        FactsMsg.CANNOT_NOT_OFFERED,
                        new Phrases.Key(reason)))
                .orElse(Availability.ALLOWED));
  }

  private CommandService(
      Cluster cluster, Supplier<ConsoleState> latest, Function<Command, Availability> ever) {
    this.cluster = cluster;
    this.latest = latest;
    this.ever = ever;
  }

  /**
   * Creates a service for a recording, which has no cluster. Every command is refused with this
   * reason.
   */
  public static CommandService ofRecording(Cluster cluster, Supplier<ConsoleState> latest) {
    Availability refused = Availability.refused(FailReason.RECORDING, ReplayMsg.CANNOT_COMMAND);
    return new CommandService(cluster, latest, command -> refused);
  }

  /**
   * Creates a service for a trainee, who can do what an operator can: start, stop and repair nodes.
   * A trainee can neither inject nor revert faults, because the task is to find them.
   */
  public static CommandService ofTrainee(Cluster cluster, Supplier<ConsoleState> latest) {
    return new CommandService(cluster, latest, CommandService::checkTraineePermission);
  }

  private static Availability checkTraineePermission(Command command) {
    return AccessRole.OPERATOR.refusal(command).isEmpty()
        ? Availability.ALLOWED
        : Availability.refused(
            FailReason.WRONG_STATE,
            switch (command) {
              case NemesisCommand.Inject _ -> DrillMsg.NOT_YOURS;
              case ClockCommand _ -> ClockMsg.NOT_YOURS;
              default -> DrillMsg.NOT_YOURS_TO_UNDO;
            });
  }

  /** Whether the command is possible in this state. */
  public Availability check(Command command, ConsoleState state) {
    return ever.apply(command).andThen(() -> CommandCheck.check(command, state));
  }

  /** Whether the command is possible in this state for a user with every permission. */
  public static Availability checkWithAllRights(Command command, ConsoleState state) {
    return CommandCheck.check(command, state);
  }

  /** Describes what the command would do in this state. */
  public Text preview(Command command, ConsoleState state) {
    return CommandPreview.preview(command, state);
  }

  /** Describes what all commands together would do in this state. */
  public Text preview(List<? extends Command> commands, ConsoleState state) {
    return CommandPreview.preview(commands, state);
  }

  /** The preview without the commands for a terminal. */
  public Text describeEffect(Command command, ConsoleState state) {
    return CommandPreview.describeEffect(List.of(command), state);
  }

  /**
   * Submits the command and returns at once. The stage never completes exceptionally. A refused
   * command gets a different kind of id ("r1"), because the cluster does not know it.
   */
  public Submission submit(Command command) {
    return submit(command, Actor.OPERATOR);
  }

  /** Submits the command on behalf of another actor: an instructor or a script. */
  public Submission submit(Command command, Actor actor) {
    Availability.Refusal refusal = check(command, latest.get()).refusal();
    // The cluster refuses what the role forbids, so that the attempt is audited.
    if (refusal == null || cluster.config().access().roleOf(actor).refusal(command).isPresent()) {
      return cluster.submit(command, actor);
    }
    CommandId id = new CommandId("r" + refusals.incrementAndGet());
    String reason = english.format(refusal.text());
    log.info("{} is turned away: {} ({}: {})", id, command, refusal.reason(), reason);
    return new Submission(
        id,
        CompletableFuture.completedStage(
            new Outcome.Fail(refusal.reason(), Phrase.verbatim(reason))));
  }

  public AccessRole role() {
    return cluster.config().access().role();
  }
}
