package io.lifeboat.console.application.state.narration;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/** Describes messages that are separate facts. Repeated ones are combined into one line. */
final class MessageEvents {
  private MessageEvents() {}

  static @Nullable EventText sent(NarrationContext context, Fact.MessageSent f) {
    return switch (f.message()) {
      case POLL -> VoteEvents.describePreVoteRequest(context, f);
      case VOTE -> VoteEvents.describeVoteRequest(context, f);
      case INSTALL -> sent(context, f, FactsMsg.INSTALL_SENT, FactsMsg.INSTALL_SENT_WHY);
      case CONFIGURE -> sent(context, f, FactsMsg.CONFIGURE_SENT, FactsMsg.CONFIGURE_SENT_WHY);
      case TRANSFER -> sent(context, f, FactsMsg.TRANSFER_SENT, FactsMsg.TRANSFER_SENT_WHY);
      case APPEND, HEARTBEAT, MEMBERSHIP, CLIENT -> null;
    };
  }

  private static EventText sent(
      NarrationContext context, Fact.MessageSent f, FactsMsg title, FactsMsg why) {
    FactGroup group =
        context.group(
            FactGroup.Key.of(
                FactGroup.Kind.REPEATED, "sent", f.message(), f.from(), f.to(), f.term()));
    return messageEvent(f.from(), f.to(), title, why, Wording.of(f.message()), group)
        .withCauses(context.commandAsCause());
  }

  static @Nullable EventText answered(NarrationContext context, Fact.MessageAnswered f) {
    return switch (f.message()) {
      case POLL -> VoteEvents.describePreVoteResponse(context, f);
      case VOTE -> VoteEvents.describeVoteResponse(context, f);
      case INSTALL, CONFIGURE, TRANSFER -> {
        FactGroup group =
            context.group(
                FactGroup.Key.of(
                    FactGroup.Kind.REPEATED, f.message(), f.from(), f.to(), f.term(), f.granted()));
        yield messageEvent(
                f.from(),
                f.to(),
                f.granted() ? FactsMsg.ANSWER_YES : FactsMsg.ANSWER_NO,
                f.granted() ? FactsMsg.ANSWER_YES_WHY : FactsMsg.ANSWER_NO_WHY,
                Wording.of(f.message()),
                group)
            .withCauses(context.causeFinder().withLast(reported -> isRequestFor(reported, f)));
      }
      case APPEND, HEARTBEAT, MEMBERSHIP, CLIENT -> null;
    };
  }

  private static boolean isRequestFor(
      NarrationHistory.ReportedEvent reported, Fact.MessageAnswered f) {
    return reported.fact() instanceof Fact.MessageSent s
        && s.message() == f.message()
        && s.from().equals(f.from())
        && s.to().equals(f.to());
  }

  static @Nullable EventText unanswered(NarrationContext context, Fact.MessageUnanswered f) {
    if (!f.message().isIndividual()) {
      return null;
    }
    FactGroup group =
        context.group(
            FactGroup.Key.of(
                FactGroup.Kind.REPEATED, "silent", f.message(), f.from(), f.to(), f.term()));
    return messageEvent(
            f.from(),
            f.to(),
            FactsMsg.NO_ANSWER,
            FactsMsg.NO_ANSWER_WHY,
            Wording.of(f.message()),
            group)
        .withCauses(
            context
                .causeFinder()
                .withLast(reported -> isCauseOfNoResponse(reported, f.from(), f.to())));
  }

  /** Whether this event explains why the other node does not respond. */
  private static boolean isCauseOfNoResponse(
      NarrationHistory.ReportedEvent reported, NodeId from, NodeId to) {
    return switch (reported.fact()) {
      case Fact.NodeKilled f -> f.node().equals(to);
      case Fact.NodeStopped f -> f.node().equals(to);
      case Fact.NodeFrozen f -> f.node().equals(to);
      case Fact.LinkCut _ -> reported.isCutOf(from, to) || reported.isCutOf(to, from);
      case Fact.MessageActedOn f -> f.message().from().equals(from) && f.message().to().equals(to);
      default -> false;
    };
  }

  private static EventText messageEvent(
      NodeId from, NodeId to, FactsMsg title, FactsMsg why, Object kind, FactGroup group) {
    Object sender = Wording.of(from);
    Object receiver = Wording.of(to);
    return EventText.election(
            Severity.NORMAL,
            withRepeatCount(Text.of(title, sender, receiver, kind), group),
            Text.of(why, sender, receiver),
            from,
            to)
        .withGroup(group);
  }

  /** A sentence with the number of repetitions. */
  static Text withRepeatCount(Text title, FactGroup group) {
    return group.count() == 1 ? title : Text.of(FactsMsg.REPEATED, title, group.count() - 1);
  }

  static EventText actedOn(NarrationContext context, Fact.MessageActedOn f) {
    InFlightMessage message = f.message();
    EventText event =
        switch (f.action()) {
          case DROP -> actionEvent(message, FactsMsg.MESSAGE_DROPPED, FactsMsg.MESSAGE_DROPPED_WHY);
          case HOLD -> actionEvent(message, FactsMsg.MESSAGE_HELD, FactsMsg.MESSAGE_HELD_WHY);
          case RELEASE ->
              actionEvent(message, FactsMsg.MESSAGE_RELEASED, FactsMsg.MESSAGE_RELEASED_WHY);
          case DUPLICATE ->
              actionEvent(message, FactsMsg.MESSAGE_DUPLICATED, FactsMsg.MESSAGE_DUPLICATED_WHY);
        };
    return event.withCauses(
        context
            .commandAsCause()
            .withAll(Fact.MessageActedOn.class, a -> a.message().id() == message.id()));
  }

  private static EventText actionEvent(InFlightMessage message, FactsMsg title, FactsMsg why) {
    return EventText.of(
        Category.LINK,
        Severity.NOTICE,
        Text.of(title, Long.toString(message.id()), LinkFormatter.of(message)),
        Text.of(why),
        ImmutableSet.of(message.from(), message.to()));
  }
}
