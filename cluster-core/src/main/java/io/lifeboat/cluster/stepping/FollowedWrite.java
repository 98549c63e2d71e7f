package io.lifeboat.cluster.stepping;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.LocalNodeProcess;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.cluster.network.MessageGate;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Finds out from the nodes' logs how far one write has come. Thread-safe. */
final class FollowedWrite {
  private final ClusterContext context;
  private final StepWords words;
  private final IntSupplier quorum;
  private final String key;
  private final String value;
  private final byte[] argument;
  private final long startIndex;
  private final Set<NodeId> holders = new LinkedHashSet<>();
  private final Set<NodeId> asked = new HashSet<>();
  private final List<StepEvent> reached = new ArrayList<>();
  private @Nullable Origin origin;
  private @Nullable Outcome outcome;
  private @Nullable Verdict verdict;
  private int toldHolders = 1;
  private boolean isSafe;
  private boolean wasSafeWithLeader;
  private boolean isApplied;

  /** The leader that stored it first, its term, and the place in its log. */
  private record Origin(NodeId leader, long term, long index) {}

  private record Verdict(NodeId leader, boolean isKept) {}

  /** What was true of a node before its log was read. */
  private record Look(NodeId node, long term, boolean leads, boolean isReady, long appliedIndex) {}

  FollowedWrite(ClusterContext context, StepWords words, IntSupplier quorum, Operation.Put write) {
    this.context = context;
    this.words = words;
    this.quorum = quorum;
    this.key = write.key();
    this.value = KeySample.shorten(write.value());
    this.argument = KeyValueCodec.encodePut(write.key(), write.value());
    this.startIndex =
        1 + context.replicas().stream().mapToLong(each -> each.probe().lastIndex()).max().orElse(0);
    publish(Explanation.WRITE_WAITS.of());
  }

  /** The client has its result, or has given up. */
  synchronized void onOutcome(Outcome result) {
    outcome = result;
  }

  /** Asks the nodes. Their answers need no time on the clock. */
  void look() {
    NodeId leader = context.leader().map(NodeHandle::node).orElse(null);
    context
        .runningProcesses()
        .forEach((node, process) -> {
          Look look =
              new Look(
                  node,
                  context.highestLeaderTerm(),
                  node.equals(leader),
                  context.hasReadyLeader(),
                  process.probe().lastIndex());
          if (process instanceof LocalNodeProcess local) {
            indexToAsk(look)
                .ifPresent(from ->
                    local
                        .findCommand(argument, from)
                        .whenComplete((index, _) -> onAnswer(look, index)));
          }
        });
  }

  /** A log that has the write keeps it until another leader is elected. */
  private synchronized OptionalLong indexToAsk(Look look) {
    Origin first = origin;
    if (first != null && look.term() == first.term() && holders.contains(look.node())) {
      isApplied |= look.node().equals(first.leader()) && look.appliedIndex() >= first.index();
      return OptionalLong.empty();
    }
    return isOver() || (first == null && !look.leads()) || !asked.add(look.node())
        ? OptionalLong.empty()
        : OptionalLong.of(first == null ? startIndex : first.index());
  }

  private synchronized void onAnswer(Look look, @Nullable Long index) {
    asked.remove(look.node());
    if (index == null || (origin == null && index == 0)) {
      return;
    }
    if (origin == null) {
      origin = new Origin(look.node(), look.term(), index);
    }
    if (index > 0) {
      holders.add(look.node());
    } else {
      holders.remove(look.node());
    }
    if (look.term() == origin.term()) {
      isSafe |= holders.size() >= quorum.getAsInt();
      wasSafeWithLeader |= isSafe && context.runningProcesses().containsKey(origin.leader());
    } else if (look.leads() && look.isReady()) {
      // Raft's first entry rules out an older one that the leader lacks. Paxos must fill the slot.
      boolean isRuledOut = index == 0 && context.config.algorithm() == Algorithm.RAFT;
      if (isRuledOut || look.appliedIndex() >= Math.max(index, origin.index())) {
        verdict = new Verdict(look.node(), index > 0);
      }
    }
  }

  /** Takes the next event that the nodes' answers show. */
  synchronized Optional<Fact.ClockStepped> next() {
    Origin first = origin;
    if (isOver()) {
      return Optional.empty();
    } else if (first == null) {
      return outcome == null || outcome instanceof Outcome.Ok
          ? Optional.empty()
          : reach(StepEvent.WRITE_FAILED, Explanation.WRITE_FAILED.of(outcome.explanation()));
    } else if (reached.isEmpty()) {
      return reach(StepEvent.WRITE_STORED, Explanation.WRITE_STORED.of(first.leader()));
    } else if (verdict != null) {
      return tell(verdict);
    }
    return nextWithFirstLeader(first);
  }

  private Optional<Fact.ClockStepped> nextWithFirstLeader(Origin first) {
    boolean hasNewCopy = holders.size() > toldHolders;
    toldHolders = holders.size();
    if (hasNewCopy && !has(StepEvent.WRITE_SENT)) {
      reached.add(StepEvent.WRITE_SENT);
    }
    if (isSafe && !has(StepEvent.WRITE_SAFE)) {
      return reach(
          StepEvent.WRITE_SAFE,
          Explanation.WRITE_SAFE.of(holders.size(), context.members().size()));
    } else if (isSafe && isApplied && !has(StepEvent.WRITE_APPLIED)) {
      return reach(StepEvent.WRITE_APPLIED, Explanation.WRITE_APPLIED.of(first.leader()));
    } else if (has(StepEvent.WRITE_APPLIED) && outcome instanceof Outcome.Ok && !isAcknowledged()) {
      return reach(StepEvent.WRITE_ACKNOWLEDGED, Explanation.WRITE_ACKNOWLEDGED.of());
    } else if (hasNewCopy && !isSafe && holders.size() < quorum.getAsInt()) {
      NodeId newest = List.copyOf(holders).getLast();
      return reach(
          StepEvent.WRITE_COPIED,
          Explanation.WRITE_COPIED.of(newest, holders.size(), quorum.getAsInt()));
    } else if (hasNewCopy) {
      publish(Phrase.EMPTY);
    }
    return Optional.empty();
  }

  private Optional<Fact.ClockStepped> tell(Verdict found) {
    if (found.isKept()) {
      Explanation why =
          wasSafeWithLeader ? Explanation.WRITE_KEPT : Explanation.WRITE_KEPT_BY_CHANCE;
      return reach(StepEvent.WRITE_KEPT, why.of(found.leader()));
    }
    Explanation why =
        outcome instanceof Outcome.Ok
            ? Explanation.WRITE_LOST_ACKNOWLEDGED
            : Explanation.WRITE_LOST;
    return reach(StepEvent.WRITE_LOST, why.of(found.leader()));
  }

  /** Whether the leader has stored it, and its messages have not left. */
  synchronized boolean isUnsent() {
    return reached.equals(List.of(StepEvent.WRITE_STORED));
  }

  /** Lets the leader's messages leave. */
  synchronized Optional<Fact.ClockStepped> send() {
    return reach(
        StepEvent.WRITE_SENT, words.writeSent().of(Objects.requireNonNull(origin).leader()));
  }

  /** Whether the message takes the write from its first leader to a node, or acknowledges it. */
  synchronized boolean isAbout(MessageGate.Held message) {
    Origin first = origin;
    if (first == null || isOver() || isAcknowledged()) {
      return false;
    }
    boolean isCopy = message.kind() == MessageKind.APPEND && !message.isResponse();
    return message.link().from().equals(first.leader())
        && (message.link().to().isClient() ? isApplied : isCopy)
        && message.concerns(argument);
  }

  synchronized boolean isAcknowledged() {
    return has(StepEvent.WRITE_ACKNOWLEDGED);
  }

  /** Whether nothing more can be told. */
  synchronized boolean isOver() {
    return reached.stream().anyMatch(StepEvent::endsWrite);
  }

  private boolean has(StepEvent event) {
    return reached.contains(event);
  }

  private Optional<Fact.ClockStepped> reach(StepEvent event, Phrase explanation) {
    if (!has(event)) {
      reached.add(event);
    }
    publish(explanation);
    return Optional.of(new Fact.ClockStepped(event, explanation));
  }

  private void publish(Phrase explanation) {
    context.publish(
        new Fact.WriteFollowed(key, value, reached, List.copyOf(holders), explanation), null);
  }
}
