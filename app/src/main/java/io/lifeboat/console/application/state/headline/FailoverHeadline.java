package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;
import java.util.stream.Stream;

/** Says how a leader was lost, and what came of it. */
final class FailoverHeadline {
  /** How long after its end a fault may still cause an election, in election timeouts. */
  private static final int LINGERING_TIMEOUTS = 4;

  /** A shorter time would read "after 0.0 s". */
  private static final int LEAST_SHOWN_MS = 50;

  /** Events are in the order of their arrival, so an earlier one can follow a later one. */
  private static final long MAX_REPORT_DELAY_MICROS = 15_000_000;

  private FailoverHeadline() {}

  static Headline of(Failover failover, ConsoleState state) {
    NodeId winner = failover.leader();
    Text how = describeCause(failover, state);
    if (winner == null || !winner.equals(state.service().leader())) {
      // A leader that hands over still leads.
      Text now = ServiceHeadline.describeLeader(state);
      return new Headline(Wording.joinSentences(how, now), failover.startedAtMicros(), true, null);
    }
    Double elected = failover.electedMs();
    Text won =
        elected == null || elected < LEAST_SHOWN_MS
            ? Text.of(HeadlineMsg.ELECTED_UNTIMED, winner)
            : Text.of(HeadlineMsg.ELECTED, winner, elected / 1_000);

    boolean refused = WriteRefusal.of(state).isPresent();
    return new Headline(
        Wording.joinSentences(how, won, describeWrites(failover, state)),
        failover.startedAtMicros(),
        refused,
        null,
        refused ? null : won);
  }

  private static Text describeCause(Failover failover, ConsoleState state) {
    NodeId lost = failover.lost();
    Optional<Text> special =
        switch (failover.cause()) {
          case KILL, EXIT, STOP, RESTART, FREEZE ->
              describeFollowerLoss(failover, state).map(what -> withoutMajority(what, lost));
          case ISOLATE ->
              faults(failover, state)
                  .filter(fault -> fault.kind() == FaultKind.ISOLATE)
                  .findFirst()
                  .filter(fault -> !fault.targets().contains(lost))
                  .map(fault -> Text.of(HeadlineMsg.LOST_ISOLATE, Wording.of(fault.targets())))
                  .map(what -> withoutMajority(what, lost));
          case OTHER_FAULT ->
              faults(failover, state)
                  .findFirst()
                  .map(fault -> FaultKindNames.noun(fault.kind(), fault.targets()))
                  .map(name -> Text.of(HeadlineMsg.LOST_DURING, lost, name));
          default -> Optional.empty();
        };
    return special.orElseGet(() ->
        Text.of(
            isHandingOver(failover, state) ? HeadlineMsg.HANDING_OVER : causeMessage(failover),
            lost));
  }

  /** A stop, a restart and a transfer count from their request, when nothing has happened yet. */
  private static boolean isHandingOver(Failover failover, ConsoleState state) {
    ObservedNode lost = state.node(failover.lost()).orElse(null);
    boolean runs = lost != null && lost.canParticipate();
    return switch (failover.cause()) {
      case TRANSFER -> failover.leader() == null;
      case STOP, RESTART -> runs && !hasStopped(failover, state);
      case REMOVE -> state.members().isMember(failover.lost()) && !hasStopped(failover, state);
      default -> false;
    };
  }

  private static boolean hasStopped(Failover failover, ConsoleState state) {
    return eventsSince(failover, state)
        .filter(event -> event.category() == Category.PROCESS)
        .anyMatch(event -> event.nodes().contains(failover.lost()));
  }

  /** The events since the start of the failover, the latest first. */
  private static Stream<ClusterEvent> eventsSince(Failover failover, ConsoleState state) {
    long start = failover.startedAtMicros();
    return state.events().reversed().stream()
        .takeWhile(event -> event.atMicros() >= start - MAX_REPORT_DELAY_MICROS)
        .filter(event -> event.atMicros() >= start);
  }

  private static Text withoutMajority(Text what, NodeId leader) {
    return Wording.joinSentences(what, Text.of(HeadlineMsg.LOST_MAJORITY, leader));
  }

  /** The end of another node's process, if that is what cost the leader its majority. */
  private static Optional<Text> describeFollowerLoss(Failover failover, ConsoleState state) {
    return eventsSince(failover, state)
        .filter(event -> event.atMicros() == failover.startedAtMicros())
        .filter(event -> event.category() == Category.PROCESS)
        .filter(event -> event.severity() == Severity.ABNORMAL)
        .filter(event -> !event.nodes().contains(failover.lost()))
        .map(ClusterEvent::title)
        .findFirst();
  }

  /** The faults that were active at the loss or just before, the latest first. */
  private static Stream<FaultSpan> faults(Failover failover, ConsoleState state) {
    long start = failover.startedAtMicros();
    long lingering = 1_000L * LINGERING_TIMEOUTS * state.electionTimeoutMs();
    return state.timeline().faultsWithin(start - lingering, start).reversed().stream();
  }

  private static HeadlineMsg causeMessage(Failover failover) {
    return switch (failover.cause()) {
      case KILL, EXIT -> HeadlineMsg.LOST_KILL;
      case STOP -> HeadlineMsg.LOST_STOP;
      case RESTART -> HeadlineMsg.LOST_RESTART;
      case REMOVE -> HeadlineMsg.LOST_REMOVE;
      case FREEZE -> HeadlineMsg.LOST_FREEZE;
      case ISOLATE -> HeadlineMsg.LOST_ISOLATE;
      case PARTITION -> HeadlineMsg.LOST_PARTITION;
      case LINK_FAULT -> HeadlineMsg.LOST_LINKS;
      case TRANSFER -> HeadlineMsg.LOST_TRANSFER;
      case STEP_DOWN, FLAP -> HeadlineMsg.LOST_STEP_DOWN;
      case FORCED_ELECTION, SPLIT_VOTE -> HeadlineMsg.LOST_ELECTION;
      case DAMAGE -> HeadlineMsg.LOST_DAMAGE;
      case CERTIFICATE -> HeadlineMsg.LOST_CERTIFICATE;
      case OTHER_FAULT -> HeadlineMsg.LOST_DURING_A_FAULT;
      case UNKNOWN -> HeadlineMsg.LOST_UNKNOWN;
    };
  }

  /** The safety properties start again with a recovery, so they do not show what it has lost. */
  private static boolean hasRecoveredWithLoss(Failover failover, ConsoleState state) {
    return eventsSince(failover, state)
        .filter(event -> event.severity() == Severity.ABNORMAL)
        .anyMatch(event -> event.explanation().key().equals(DetectionMsg.QUORUM_RECOVERED_WHY));
  }

  /** By Raft's Leader Completeness, every later leader has all committed entries. */
  private static Text describeWrites(Failover failover, ConsoleState state) {
    if (hasRecoveredWithLoss(failover, state)) {
      return Text.of(HeadlineMsg.WRITE_LOST);
    }
    if (!state.service().leaderReady() && !state.safety().hasViolation()) {
      return Text.of(HeadlineMsg.WRITES_NOT_KNOWN);
    }
    SafetyState.Property proof =
        state.run().algorithm() == Algorithm.RAFT
            ? SafetyState.Property.LEADER_COMPLETENESS
            : SafetyState.Property.ONE_DECREE_PER_SLOT;
    return Text.of(
        switch (state.safety().verdict(proof)) {
          case HOLDS ->
              state.safety().hasViolation() ? HeadlineMsg.SAFETY_BROKEN : HeadlineMsg.WRITES_KEPT;
          case BROKEN -> HeadlineMsg.WRITE_LOST;
          case NOT_KNOWN -> HeadlineMsg.WRITES_NOT_KNOWN;
        });
  }
}
