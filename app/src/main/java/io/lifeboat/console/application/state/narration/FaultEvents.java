package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Weight;
import io.lifeboat.console.application.state.FaultView;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes commands, faults and switches. */
final class FaultEvents {
  private static final double MS_PER_SECOND = 1_000.0;

  /** How many characters of a value are shown after a read. */
  private static final int MOST_VALUE = 200;

  private FaultEvents() {}

  // Commands

  static @Nullable EventText requested(Fact.CommandRequested f) {
    if (f.command() instanceof LogbookCommand said) {
      return LogbookEvents.describe(said);
    }
    return command(
        Weight.NORMAL,
        Text.of(FactsMsg.COMMAND_REQUESTED, CommandText.of(f.command()).request()),
        Text.of(FactsMsg.COMMAND_REQUESTED_WHY));
  }

  static @Nullable EventText completed(NarrationContext context, CommandId id, Outcome outcome) {
    Command asked = context.command(id);
    if (asked instanceof LogbookCommand) {
      return null;
    }
    Text what = asked == null ? Text.of(CommandMsg.DO_UNKNOWN) : CommandText.of(asked).request();
    EventText event =
        switch (outcome) {
          case Outcome.Ok ok ->
              command(
                  Weight.NORMAL,
                  done(asked, ok),
                  Text.of(FactsMsg.COMMAND_OK_WHY, detail(ok.explanation())));
          case Outcome.Fail fail ->
              command(
                  Weight.NOTICE,
                  Text.of(FactsMsg.COMMAND_FAILED, what),
                  Text.of(
                      FactsMsg.COMMAND_FAILED_WHY,
                      Wording.of(fail.reason()),
                      detail(fail.explanation())));
          case Outcome.Info info when Outcome.isPartlyDone(info) ->
              command(
                  Weight.ABNORMAL,
                  Text.of(FactsMsg.COMMAND_PARTLY_DONE, what),
                  Text.of(FactsMsg.DETAIL, Phrases.toText(info.explanation())));
          case Outcome.Info info ->
              command(
                  Weight.ABNORMAL,
                  Text.of(FactsMsg.COMMAND_NOT_KNOWN, what),
                  Text.of(FactsMsg.COMMAND_NOT_KNOWN_WHY, detail(info.explanation())));
        };
    return event.because(context.grounds().asked(id).consequencesOf(id));
  }

  /** The result of a read is its value. */
  private static Text done(@Nullable Command asked, Outcome.Ok ok) {
    ReadAnswer answer =
        asked instanceof OperatorCommand.ClientRead || asked instanceof OperatorCommand.LocalRead
            ? ReadAnswer.of(ok)
            : null;
    if (asked == null || answer == null) {
      Text what = asked == null ? Text.of(CommandMsg.DO_UNKNOWN) : CommandText.of(asked).request();
      return Text.of(FactsMsg.COMMAND_OK, what);
    }
    String value = answer.value();
    return value == null
        ? Text.of(FactsMsg.READ_NOTHING, CommandText.of(asked).request())
        : Text.of(
            FactsMsg.READ_RETURNED,
            CommandText.of(asked).request(),
            shortened(value),
            answer.index());
  }

  private static String shortened(String value) {
    return value.length() <= MOST_VALUE ? value : value.substring(0, MOST_VALUE) + "…";
  }

  private static EventText command(Weight weight, Text title, Text why) {
    return EventText.of(Category.COMMAND, weight, title, why, Set.of());
  }

  /** Details from the engine or the fault. */
  private static Object detail(Phrase phrase) {
    return phrase.equals(Phrase.EMPTY) ? "" : Text.of(FactsMsg.DETAIL, Phrases.toText(phrase));
  }

  // Faults

  static EventText fault(NarrationContext context, Fact.FaultChanged f) {
    Object evidence = detail(f.explanation());
    return switch (f.phase()) {
      case INJECTING ->
          fault(
              context,
              f,
              Weight.NORMAL,
              FactsMsg.FAULT_INJECTING,
              Text.of(FactsMsg.FAULT_INJECTING_WHY));
      case RUNNING ->
          fault(
              context,
              f,
              Weight.ABNORMAL,
              FactsMsg.FAULT_RUNNING,
              Text.of(FactsMsg.FAULT_RUNNING_WHY, end(f.remainingMs())));
      case VERIFIED ->
          fault(
              context,
              f,
              Weight.ABNORMAL,
              FactsMsg.FAULT_VERIFIED,
              Text.of(FactsMsg.FAULT_VERIFIED_WHY, evidence));
      case REVERTING ->
          fault(
              context,
              f,
              Weight.NORMAL,
              FactsMsg.FAULT_REVERTING,
              Text.of(FactsMsg.FAULT_REVERTING_WHY));
      case COMPLETED ->
          fault(
              context,
              f,
              Weight.NORMAL,
              FactsMsg.FAULT_COMPLETED,
              Text.of(FactsMsg.FAULT_COMPLETED_WHY, evidence));
      case FAILED ->
          fault(
              context,
              f,
              Weight.ABNORMAL,
              FactsMsg.FAULT_FAILED,
              Text.of(FactsMsg.FAULT_FAILED_WHY, evidence));
    };
  }

  private static EventText fault(
      NarrationContext context, Fact.FaultChanged f, Weight weight, FactsMsg title, Text why) {
    CommandId cause = causeOf(context, f);
    CauseFinder grounds =
        context
            .grounds()
            .asked(cause)
            .asked()
            .all(Fact.FaultChanged.class, c -> c.id().equals(f.id()));
    switch (f.phase()) {
      case RUNNING, VERIFIED, COMPLETED -> grounds.consequencesOf(context.record().cause());
      case INJECTING, REVERTING, FAILED -> {}
    }
    return EventText.of(
            Category.FAULT,
            weight,
            Text.of(title, f.id(), name(f, context.command(cause))),
            why,
            f.targets())
        .because(grounds);
  }

  /** The command that injected it. */
  private static @Nullable CommandId causeOf(NarrationContext context, Fact.FaultChanged f) {
    for (FaultView fault : context.before().faults()) {
      if (fault.id().equals(f.id()) && fault.cause() != null) {
        return fault.cause();
      }
    }
    return context.record().cause();
  }

  /**
   * The description of the fault. For faults on links, messages and load, the command contains more
   * details.
   */
  private static Text name(Fact.FaultChanged f, @Nullable Command command) {
    Text plain = FaultKindNames.noun(f.fault(), f.targets());
    return switch (f.fault()) {
      case KILL,
          FREEZE,
          ISOLATE,
          MAJORITIES_RING,
          STEP_DOWN,
          FORCE_ELECTION,
          SPLIT_VOTE,
          STATE,
          WRONG_APPLY,
          MEMORY,
          DISK,
          CLOCK,
          CERTIFICATE,
          KEY,
          STRANGER ->
          plain;
      case PARTITION,
          BRIDGE,
          LINKS,
          HOLD,
          MESSAGE,
          FLAP_LEADER,
          LOAD_BURST,
          SLOW_CLIENT,
          HOT_KEY,
          FILES ->
          command == null ? plain : CommandText.of(command).request();
    };
  }

  private static Text end(@Nullable Long remainingMs) {
    return remainingMs == null
        ? Text.of(FactsMsg.FAULT_STAYS)
        : Text.of(FactsMsg.FAULT_REVERTS_IN, remainingMs / MS_PER_SECOND);
  }

  static EventText blocked(NarrationContext context, Fact.FaultsBlocked f) {
    Object reason = f.reason().isBlank() ? Text.of(FactsMsg.NO_REASON) : f.reason();
    return EventText.of(
            Category.FAULT,
            Weight.NOTICE,
            Text.of(FactsMsg.FAULTS_BLOCKED),
            Text.of(FactsMsg.FAULTS_BLOCKED_WHY, reason),
            Set.of())
        .because(context.grounds().asked());
  }

  static EventText rearmed(NarrationContext context) {
    return EventText.of(
            Category.FAULT,
            Weight.NORMAL,
            Text.of(FactsMsg.FAULTS_REARMED),
            Text.of(FactsMsg.FAULTS_REARMED_WHY),
            Set.of())
        .because(context.grounds().asked());
  }

  static EventText switched(NarrationContext context, SwitchName name, boolean on) {
    boolean asUsual =
        switch (name) {
          case VOTE_GUARD,
              CONFIGURATION_GUARD,
              CANDIDATE_GUARD,
              RECORD_GUARD,
              SCAN_BEFORE_START,
              SCRUBBING ->
              on;
          case AUTO_REPAIR, SCHEDULED_BACKUP -> true;
        };
    return EventText.of(
            Category.COMMAND,
            asUsual ? Weight.NORMAL : Weight.ABNORMAL,
            Text.of(on ? FactsMsg.SWITCH_ON : FactsMsg.SWITCH_OFF, Wording.of(name)),
            Text.of(SwitchWords.why(name, on)),
            Set.of())
        .because(context.grounds().asked());
  }
}
