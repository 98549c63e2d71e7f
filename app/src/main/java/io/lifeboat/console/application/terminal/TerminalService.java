package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.StepOrder;
import io.lifeboat.cluster.scenario.Target;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.command.DataLoss;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers a terminal from the state and with the commands of a window. */
public final class TerminalService {
  private final Cluster cluster;
  private final ClientPort clients;
  private final CommandService commands;
  private final ObservedCluster observed;
  private final Supplier<Restriction> restriction;
  private volatile BiFunction<List<String>, Messages, TerminalReply> tasks =
      (_, messages) -> TerminalReply.of(Result.MISTAKE, messages.get(ShellMsg.NO_DRILL));

  /** What the window withholds at the moment. The engine's own commands always work. */
  public enum Restriction {
    NONE,
    /** Only its script changes the cluster. */
    DEMONSTRATION,
    /** The instructor of a class has stopped the trainee's clock. */
    ON_HOLD,
    /** The state would answer a drill's question. */
    CLUSTER_HIDDEN
  }

  /**
   * Follows the cluster for as long as it runs. Call before it starts.
   *
   * @param cluster the cluster as the terminal's user may see it
   * @param store the state of that cluster
   */
  public TerminalService(
      Cluster cluster, ConsoleStore store, ClientPort clients, Supplier<Restriction> restriction) {
    this.clients = clients;
    this.cluster = cluster;
    this.restriction = restriction;
    commands =
        store.latest().ledger().hidden()
            ? CommandService.ofTrainee(cluster, store::latest)
            : new CommandService(cluster, store::latest);
    observed = new ObservedCluster(cluster.environment(), store);
    cluster.subscribe(observed::accept);
  }

  /** Passes the words of {@code lifeboat task} to a drill. */
  public void setTaskHandler(BiFunction<List<String>, Messages, TerminalReply> handler) {
    tasks = handler;
  }

  /** Makes this the newest console in the user's data folder, until the result is closed. */
  public TerminalSocket listen(Path data) throws IOException {
    return new TerminalSocket(data, EnumNames.kebabCase(cluster.config().engine()), this::answer);
  }

  TerminalReply answer(TerminalRequest request) {
    EngineKind engine = cluster.config().engine();
    Messages messages =
        Messages.of(request.language()).forEngine(engine).forSystem(cluster.config().system());
    if (request.kind() != TerminalRequest.Kind.ENGINE
        && request.kind() != TerminalRequest.Kind.TASK
        && request.kind() != TerminalRequest.Kind.WORK
        && restriction.get() == Restriction.CLUSTER_HIDDEN) {
      return TerminalReply.of(Result.REFUSED, messages.get(TerminalMsg.CLUSTER_HIDDEN));
    }
    return switch (request.kind()) {
      case STATUS -> TerminalReply.done(StatusTable.format(observed.state(), messages));
      case STATUS_AS_JSON ->
          TerminalReply.done(StatusJson.format(observed.state(), engine, messages));
      case PREVIEW, STEP, CONFIRMED_STEP -> answerStep(request, messages);
      case CLIENT_REQUEST ->
          observed.state().clock().isPaused() && restriction.get() != Restriction.ON_HOLD
              ? TerminalReply.of(Result.REFUSED, messages.get(ClockMsg.REFUSED_IN_PAUSE))
              : answerStep(request, messages);
      case POLICY ->
          Optional.ofNullable(observed.state().degradation().policy().source())
              .map(policy -> TerminalReply.done(policy.text().stripTrailing()))
              .orElseGet(
                  () -> TerminalReply.of(Result.REFUSED, messages.get(TerminalMsg.NO_SCRIPT)));
      case WORK -> reportWork(request.words(), messages);
      case TASK -> tasks.apply(request.words(), messages);
      case ENGINE ->
          TerminalReply.done(
              EngineAdapters.of(engine)
                  .answerTerminal(
                      String.join("", request.words()),
                      observed.state(),
                      command ->
                          observed.awaitOutcomes(List.of(cluster.submit(command))).getFirst()));
    };
  }

  private TerminalReply reportWork(List<String> words, Messages messages) {
    ClientRequest work = ClientRequest.Work.of(words.getFirst(), words.getLast());
    return clients.send(work).toCompletableFuture().join() instanceof ClientAnswer.Refused refused
        ? TerminalReply.of(
            Result.REFUSED, messages.get(HttpMsg.REFUSED, Phrases.toText(refused.why())))
        : TerminalReply.done("");
  }

  private TerminalReply answerStep(TerminalRequest request, Messages messages) {
    observed.awaitStart();
    KeyLimits limits = Engine.of(cluster.config().engine()).limits(cluster.config());
    StepOrder order;
    try {
      order =
          observed.resolve(
              TypedStep.parse(request.words(), request.directory(), observed.state(), limits));
    } catch (TypedStep.MistakeException e) {
      return TerminalReply.of(e.result(), messages.format(e.text()));
    }
    Target missing = order.nobody();
    if (missing != null) {
      return TerminalReply.of(
          Result.REFUSED, messages.get(TerminalMsg.NO_TARGET, missing.toString()));
    }
    List<Command> all =
        order.commands().stream()
            .map(each -> OperatorName.sign(each, OperatorName.current()))
            .toList();
    TerminalReply reply = carryOut(all, request.kind(), messages);
    if (all.getFirst() instanceof NemesisCommand.HealAll
        && request.kind() != TerminalRequest.Kind.PREVIEW
        && reply.result() == Result.DONE
        && RecoveryPlan.of(observed.state()).steps().stream()
            .anyMatch(step -> step.command() != null)) {
      reply = reply.withNote(messages.get(TerminalMsg.HEALING_LEFT));
    }
    boolean meetsLock =
        all.getFirst() instanceof NemesisCommand.HealAll
            || all.getFirst() instanceof NemesisCommand.Inject;
    return meetsLock
            && commands.check(new NemesisCommand.RearmFaults(), observed.state()).isAllowed()
        ? reply.withNote(messages.get(TerminalMsg.UNLOCK))
        : reply;
  }

  private TerminalReply carryOut(List<Command> all, TerminalRequest.Kind kind, Messages messages) {
    ConsoleState state = observed.state();
    for (Command command : all) {
      Text refusal = refusalOf(command, state);
      if (refusal != null) {
        if (kind != TerminalRequest.Kind.PREVIEW) {
          auditIfForbidden(command, state);
        }
        return TerminalReply.of(Result.REFUSED, messages.format(refusal));
      }
    }
    if (kind == TerminalRequest.Kind.PREVIEW) {
      return TerminalReply.done(messages.format(commands.preview(all, state)));
    }
    if (kind != TerminalRequest.Kind.CONFIRMED_STEP
        && all.stream().anyMatch(DataLoss::needsConfirmation)) {
      return TerminalReply.of(Result.REFUSED, messages.format(commands.preview(all, state)))
          .withNote(messages.get(TerminalMsg.NEEDS_YES));
    }
    List<Outcome> outcomes = observed.awaitOutcomes(all.stream().map(commands::submit).toList());
    return new OutcomeFormatter(state, messages).format(all, outcomes);
  }

  private @Nullable Text refusalOf(Command command, ConsoleState state) {
    if (restriction.get() == Restriction.ON_HOLD) {
      return Text.of(TerminalMsg.ON_HOLD);
    }
    return restriction.get() == Restriction.DEMONSTRATION && LoggedCommand.isMutating(command)
        ? Text.of(TerminalMsg.DEMONSTRATION)
        : commands.check(command, state).reason();
  }

  /** A trainee's attempt stays out of the score, like a click on a disabled button. */
  private void auditIfForbidden(Command command, ConsoleState state) {
    if (!state.ledger().hidden() && commands.role().refusal(command).isPresent()) {
      observed.awaitOutcomes(List.of(commands.submit(command)));
    }
  }
}
