package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Weight;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes messages that are separate facts. Repeated ones are combined into one line. */
final class MessageEvents {
  private MessageEvents() {}

  static @Nullable EventText sent(NarrationContext context, Fact.MessageSent f) {
    return switch (f.message()) {
      case POLL -> VoteEvents.polled(context, f);
      case VOTE -> VoteEvents.askedForVote(context, f);
      case INSTALL -> sent(context, f, FactsMsg.INSTALL_SENT, FactsMsg.INSTALL_SENT_WHY);
      case CONFIGURE -> sent(context, f, FactsMsg.CONFIGURE_SENT, FactsMsg.CONFIGURE_SENT_WHY);
      case TRANSFER -> sent(context, f, FactsMsg.TRANSFER_SENT, FactsMsg.TRANSFER_SENT_WHY);
      case APPEND, HEARTBEAT, MEMBERSHIP, CLIENT -> null;
    };
  }

  private static EventText sent(
      NarrationContext context, Fact.MessageSent f, FactsMsg title, FactsMsg why) {
    Group group =
        context.group(
            Group.Key.of(Group.Kind.REPEATED, "sent", f.message(), f.from(), f.to(), f.term()));
    return message(f.from(), f.to(), title, why, Wording.of(f.message()), group)
        .because(context.grounds().asked());
  }

  static @Nullable EventText answered(NarrationContext context, Fact.MessageAnswered f) {
    return switch (f.message()) {
      case POLL -> VoteEvents.poll(context, f);
      case VOTE -> VoteEvents.vote(context, f);
      case INSTALL, CONFIGURE, TRANSFER -> {
        Group group =
            context.group(
                Group.Key.of(
                    Group.Kind.REPEATED, f.message(), f.from(), f.to(), f.term(), f.granted()));
        yield message(
                f.from(),
                f.to(),
                f.granted() ? FactsMsg.ANSWER_YES : FactsMsg.ANSWER_NO,
                f.granted() ? FactsMsg.ANSWER_YES_WHY : FactsMsg.ANSWER_NO_WHY,
                Wording.of(f.message()),
                group)
            .because(context.grounds().last(told -> asks(told, f)));
      }
      case APPEND, HEARTBEAT, MEMBERSHIP, CLIENT -> null;
    };
  }

  private static boolean asks(NarrationHistory.Told told, Fact.MessageAnswered f) {
    return told.fact() instanceof Fact.MessageSent s
        && s.message() == f.message()
        && s.from().equals(f.from())
        && s.to().equals(f.to());
  }

  static @Nullable EventText unanswered(NarrationContext context, Fact.MessageUnanswered f) {
    if (!f.message().isIndividual()) {
      return null;
    }
    Group group =
        context.group(
            Group.Key.of(Group.Kind.REPEATED, "silent", f.message(), f.from(), f.to(), f.term()));
    return message(
            f.from(),
            f.to(),
            FactsMsg.NO_ANSWER,
            FactsMsg.NO_ANSWER_WHY,
            Wording.of(f.message()),
            group)
        .because(context.grounds().last(told -> silences(told, f.from(), f.to())));
  }

  /** Whether this event explains why the other node does not respond. */
  private static boolean silences(NarrationHistory.Told told, NodeId from, NodeId to) {
    return switch (told.fact()) {
      case Fact.NodeKilled f -> f.node().equals(to);
      case Fact.NodeStopped f -> f.node().equals(to);
      case Fact.NodeFrozen f -> f.node().equals(to);
      case Fact.LinkCut _ -> told.cuts(from, to) || told.cuts(to, from);
      case Fact.MessageActedOn f -> f.message().from().equals(from) && f.message().to().equals(to);
      default -> false;
    };
  }

  private static EventText message(
      NodeId from, NodeId to, FactsMsg title, FactsMsg why, Object kind, Group group) {
    Object sender = Wording.of(from);
    Object receiver = Wording.of(to);
    return EventText.election(
            Weight.NORMAL,
            repeated(Text.of(title, sender, receiver, kind), group),
            Text.of(why, sender, receiver),
            from,
            to)
        .in(group);
  }

  /** A sentence with the number of repetitions. */
  static Text repeated(Text title, Group group) {
    return group.count() == 1 ? title : Text.of(FactsMsg.REPEATED, title, group.count() - 1);
  }

  static EventText actedOn(NarrationContext context, Fact.MessageActedOn f) {
    InFlightMessage message = f.message();
    EventText event =
        switch (f.action()) {
          case DROP -> acted(message, FactsMsg.MESSAGE_DROPPED, FactsMsg.MESSAGE_DROPPED_WHY);
          case HOLD -> acted(message, FactsMsg.MESSAGE_HELD, FactsMsg.MESSAGE_HELD_WHY);
          case RELEASE -> acted(message, FactsMsg.MESSAGE_RELEASED, FactsMsg.MESSAGE_RELEASED_WHY);
          case DUPLICATE ->
              acted(message, FactsMsg.MESSAGE_DUPLICATED, FactsMsg.MESSAGE_DUPLICATED_WHY);
        };
    return event.because(
        context
            .grounds()
            .asked()
            .all(Fact.MessageActedOn.class, a -> a.message().id() == message.id()));
  }

  private static EventText acted(InFlightMessage message, FactsMsg title, FactsMsg why) {
    return EventText.of(
        Category.LINK,
        Weight.NOTICE,
        Text.of(title, Long.toString(message.id()), LinkWording.of(message)),
        Text.of(why),
        Set.of(message.from(), message.to()));
  }
}
