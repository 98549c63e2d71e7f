package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.RequestOutcomes;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes commands, faults and switches. */
final class FaultEvents {
  private static final double MS_PER_SECOND = 1_000.0;

  /** How many characters of a value are shown after a read. */
  private static final int MAX_VALUE_CHARS = 200;

  private static final KeysByName<FaultPhase> TITLES =
      KeysByName.of(FaultPhase.class, FactsMsg.class, "fault-*");

  private FaultEvents() {}

  // Commands

  static @Nullable EventText requested(NarrationContext context, Fact.CommandRequested f) {
    if (f.command() instanceof LogbookCommand entry) {
      return LogbookEvents.describe(entry, f.name());
    }
    if (!LoggedCommand.isWorthShowing(f.command(), null)) {
      return null;
    }
    return commandEvent(
        Severity.NORMAL,
        LogbookEvents.withName(
            f.name(),
            Text.of(
                FactsMsg.COMMAND_REQUESTED,
                CommandText.of(f.command(), context.before()).request())),
        Text.of(FactsMsg.COMMAND_REQUESTED_WHY));
  }

  static @Nullable EventText completed(NarrationContext context, CommandId id, Outcome outcome) {
    Command asked = context.command(id);
    if (!LoggedCommand.isWorthShowing(asked, outcome)) {
      return null;
    }
    Text what = request(asked, context.after());
    EventText event =
        switch (RequestOutcomes.explain(asked, outcome, context.after())) {
          case Outcome.Ok ok ->
              commandEvent(
                  Severity.NORMAL,
                  describeResult(asked, ok, context.after()),
                  Text.of(FactsMsg.COMMAND_OK_WHY, detail(ok.explanation())));
          case Outcome.Fail fail ->
              commandEvent(
                  Severity.NOTICE,
                  Text.of(FactsMsg.COMMAND_FAILED, what),
                  Text.of(
                      FactsMsg.COMMAND_FAILED_WHY,
                      Wording.of(fail.reason()),
                      detail(fail.explanation())));
          case Outcome.Info info when Outcome.isPartlyDone(info) ->
              commandEvent(
                  Severity.ABNORMAL,
                  Text.of(FactsMsg.COMMAND_PARTLY_DONE, what),
                  Text.of(FactsMsg.DETAIL, Phrases.toText(info.explanation())));
          case Outcome.Info info ->
              commandEvent(
                  Severity.ABNORMAL,
                  Text.of(FactsMsg.COMMAND_NOT_KNOWN, what),
                  Text.of(FactsMsg.COMMAND_NOT_KNOWN_WHY, detail(info.explanation())));
        };
    return event.withCauses(context.causeFinder().withCommand(id).withConsequencesOf(id));
  }

  /** The result of a read is its value. */
  private static Text request(@Nullable Command asked, ConsoleState state) {
    return asked == null ? Text.of(CommandMsg.DO_UNKNOWN) : CommandText.of(asked, state).request();
  }

  private static Text describeResult(@Nullable Command asked, Outcome.Ok ok, ConsoleState state) {
    ReadAnswer answer =
        asked instanceof OperatorCommand.ClientRead || asked instanceof OperatorCommand.LocalRead
            ? ReadAnswer.of(ok)
            : null;
    if (asked == null || answer == null) {
      return Text.of(FactsMsg.COMMAND_OK, request(asked, state));
    }
    String value = answer.value();
    Text result =
        value == null
            ? Text.of(FactsMsg.READ_NOTHING, CommandText.of(asked).request())
            : Text.of(
                FactsMsg.READ_RETURNED,
                CommandText.of(asked).request(),
                abbreviate(value),
                answer.index());
    return StaleAnswer.warning(answer, state)
        .map(warning -> Text.of(FactsMsg.READ_WITH_WARNING, result, warning))
        .orElse(result);
  }

  private static String abbreviate(String value) {
    return value.length() <= MAX_VALUE_CHARS ? value : value.substring(0, MAX_VALUE_CHARS) + "…";
  }

  private static EventText commandEvent(Severity severity, Text title, Text reason) {
    return EventText.of(Category.COMMAND, severity, title, reason, Set.of());
  }

  /** Details from the engine or the fault. */
  private static Object detail(Phrase phrase) {
    return phrase.equals(Phrase.EMPTY) ? "" : Text.of(FactsMsg.DETAIL, Phrases.toText(phrase));
  }

  // Faults

  static EventText faultChanged(NarrationContext context, Fact.FaultChanged f) {
    CommandId cause = causeOf(context, f);
    CauseFinder causeFinder =
        context
            .causeFinder()
            .withCommand(cause)
            .withCommand()
            .withAll(Fact.FaultChanged.class, c -> c.id().equals(f.id()));
    switch (f.phase()) {
      case RUNNING, VERIFIED, COMPLETED -> causeFinder.withConsequencesOf(context.record().cause());
      case INJECTING, REVERTING, FAILED -> {}
    }
    Severity severity =
        switch (f.phase()) {
          case RUNNING, VERIFIED, FAILED -> Severity.ABNORMAL;
          case INJECTING, REVERTING, COMPLETED -> Severity.NORMAL;
        };
    Text name = name(f, context.command(cause));
    // A wipe stays among the active faults, so its end is not the moment of the damage.
    boolean leftDamage =
        f.fault() != FaultKind.WIPED_DISK
            && context.after().ledger().damage().size() > context.before().ledger().damage().size();
    Text title =
        leftDamage
            ? Text.of(FactsMsg.FAULT_LEFT_DAMAGE, f.id(), name)
            : TITLES.text(f.phase(), f.id(), name);
    Text reason = leftDamage ? Text.of(FactsMsg.FAULT_LEFT_DAMAGE_WHY) : explain(f);
    return EventText.of(Category.FAULT, severity, title, reason, f.targets())
        .withCauses(causeFinder);
  }

  private static Text explain(Fact.FaultChanged f) {
    Object evidence = detail(f.explanation());
    return switch (f.phase()) {
      case INJECTING -> Text.of(FactsMsg.FAULT_INJECTING_WHY);
      case RUNNING -> Text.of(FactsMsg.FAULT_RUNNING_WHY, describeExpiry(f.remainingMs()));
      case VERIFIED -> Text.of(FactsMsg.FAULT_VERIFIED_WHY, evidence);
      case REVERTING -> Text.of(FactsMsg.FAULT_REVERTING_WHY);
      case COMPLETED -> Text.of(FactsMsg.FAULT_COMPLETED_WHY, evidence);
      case FAILED -> Text.of(FactsMsg.FAULT_FAILED_WHY, evidence);
    };
  }

  /** The command that injected it. */
  private static @Nullable CommandId causeOf(NarrationContext context, Fact.FaultChanged f) {
    for (InjectedFault fault : context.before().faults()) {
      if (fault.id().equals(f.id()) && fault.cause() != null) {
        return fault.cause();
      }
    }
    return context.record().cause();
  }

  /** The name of a fault, or the words of its command where they say more, such as a delay. */
  private static Text name(Fact.FaultChanged f, @Nullable Command command) {
    boolean hasDetails =
        switch (f.fault()) {
          case PARTITION, BRIDGE, HOLD, MESSAGE -> true;
          default ->
              command instanceof NemesisCommand.Inject
                  && !CommandType.of(command).description().parameters().isEmpty();
        };
    return command != null && hasDetails
        ? CommandText.of(command).request()
        : FaultKindNames.noun(f.fault(), f.targets());
  }

  private static Text describeExpiry(@Nullable Long remainingMs) {
    return remainingMs == null
        ? Text.of(FactsMsg.FAULT_STAYS)
        : Text.of(FactsMsg.FAULT_REVERTS_IN, remainingMs / MS_PER_SECOND);
  }

  static EventText faultsLocked(NarrationContext context, Fact.FaultsBlocked f) {
    Object reason = f.reason().isBlank() ? Text.of(FactsMsg.NO_REASON) : f.reason();
    return EventText.of(
            Category.FAULT,
            Severity.NOTICE,
            Text.of(FactsMsg.FAULTS_BLOCKED),
            Text.of(FactsMsg.FAULTS_BLOCKED_WHY, reason),
            Set.of())
        .withCauses(context.commandAsCause());
  }

  static EventText faultsUnlocked(NarrationContext context) {
    return EventText.of(
            Category.FAULT,
            Severity.NORMAL,
            Text.of(FactsMsg.FAULTS_REARMED),
            Text.of(FactsMsg.FAULTS_REARMED_WHY),
            Set.of())
        .withCauses(context.commandAsCause());
  }

  static EventText switchChanged(NarrationContext context, SwitchName name, boolean on) {
    boolean asUsual =
        switch (name) {
          case VOTE_GUARD,
              CONFIGURATION_GUARD,
              CANDIDATE_GUARD,
              RECORD_GUARD,
              PRE_VOTE,
              QUORUM_READS,
              SCAN_BEFORE_START,
              SCRUBBING ->
              on;
          case AUTO_REPAIR, SCHEDULED_BACKUP, FENCING -> true;
        };
    return EventText.of(
            Category.COMMAND,
            asUsual ? Severity.NORMAL : Severity.ABNORMAL,
            Text.of(on ? FactsMsg.SWITCH_ON : FactsMsg.SWITCH_OFF, Wording.of(name)),
            Text.of(SwitchFormatter.effect(name, on)),
            Set.of())
        .withCauses(context.commandAsCause());
  }
}
