package io.lifeboat.console.application.headline;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand.CompareReplicas;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.narration.Wording;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Weight;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.InjectedDamage;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.SafetyView;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.ServiceView;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last important event and its cause, in one or two short sentences.
 *
 * @param atMicros when it happened, on the fact clock; null before the first event
 * @param abnormal whether the cluster still has a problem because of it
 * @param offer a command that helps, or null
 */
public record Headline(
    Text sentence, @Nullable Long atMicros, boolean abnormal, @Nullable Command offer) {

  /** Events this soon after a failover are its consequences. */
  private static final long AFTERMATH_MICROS = 2_000_000;

  /** The cause is sometimes reported after its first effect. */
  private static final long REPORTED_LATE_MICROS = 1_000_000;

  /** The headline for this state. */
  public static Headline of(ConsoleState state) {
    if (state.phase() == Phase.BLANK || state.phase() == Phase.STARTING) {
      return starting(state);
    }
    Failover failover = state.failovers().isEmpty() ? null : state.failovers().getLast();
    InjectedDamage damage =
        state.ledger().damage().isEmpty() ? null : state.ledger().damage().getLast();
    ClusterEvent event = latest(state, failover).orElse(null);
    long eventAt = event == null ? -1 : event.atMicros();
    long failoverAt = failover == null ? -1 : failover.startedAtMicros();
    if (damage != null && damage.atMicros() >= Math.max(failoverAt, eventAt)) {
      return damaged(damage, state);
    }
    if (event != null && eventAt > failoverAt) {
      return happened(event, state);
    }
    return failover == null ? normal(state) : lost(failover, state);
  }

  private static Headline starting(ConsoleState state) {
    int running = running(state);
    if (state.nodes().isEmpty()) {
      return new Headline(Text.of(HeadlineMsg.NOTHING_YET), null, false, null);
    }
    Text sentence =
        running > 0 && running == state.nodes().size()
            ? Text.of(HeadlineMsg.NO_LEADER_YET)
            : Text.of(HeadlineMsg.STARTING, running, state.nodes().size());
    return new Headline(sentence, null, false, null);
  }

  private static int running(ConsoleState state) {
    return (int) state.nodes().stream().filter(NodeView::takesPart).count();
  }

  private static Headline normal(ConsoleState state) {
    NodeId leader = state.service().leader();
    return leader == null
        ? new Headline(effect(state), null, true, null)
        : new Headline(
            Text.of(HeadlineMsg.NORMAL, leader, running(state), state.members().voters().size()),
            null,
            false,
            null);
  }

  // Failovers

  private static Headline lost(Failover failover, ConsoleState state) {
    NodeId winner = failover.leader();
    Text how = Text.of(how(failover), failover.lost());
    if (winner == null) {
      return new Headline(
          Wording.sentences(how, unled(state)), failover.startedAtMicros(), true, null);
    }
    Double elected = failover.electedMs();
    Text won =
        elected == null
            ? Text.of(HeadlineMsg.ELECTED_UNTIMED, winner)
            : Text.of(HeadlineMsg.ELECTED, winner, elected / 1_000);
    return new Headline(
        Wording.sentences(how, won, writes(state)), failover.startedAtMicros(), false, null);
  }

  private static HeadlineMsg how(Failover failover) {
    return switch (failover.cause()) {
      case KILL -> HeadlineMsg.LOST_KILL;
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
      case UNKNOWN -> HeadlineMsg.LOST_UNKNOWN;
    };
  }

  private static Text unled(ConsoleState state) {
    ServiceView service = state.service();
    return service.marginKnown() && service.margin() < 0
        ? Text.of(HeadlineMsg.NO_QUORUM, service.available(), service.voters(), service.quorum())
        : Text.of(HeadlineMsg.ELECTING);
  }

  /** By Raft's Leader Completeness, every later leader has all committed entries. */
  private static Text writes(ConsoleState state) {
    SafetyView.Property proof =
        state.run().algorithm() == Algorithm.RAFT
            ? SafetyView.Property.LEADER_COMPLETENESS
            : SafetyView.Property.ONE_DECREE_PER_SLOT;
    return Text.of(
        switch (state.safety().verdict(proof)) {
          case HOLDS -> HeadlineMsg.WRITES_KEPT;
          case BROKEN -> HeadlineMsg.WRITE_LOST;
          case NOT_KNOWN -> HeadlineMsg.WRITES_NOT_KNOWN;
        });
  }

  // Damage

  private static Headline damaged(InjectedDamage damage, ConsoleState state) {
    boolean detected = state.detection().isDamaged(damage.node());
    Text what =
        Text.of(
            damage.isInMemory() ? HeadlineMsg.MEMORY_CHANGED : HeadlineMsg.FILES_CHANGED,
            damage.node());
    Command look = damage.isInMemory() ? new CompareReplicas() : new ScrubNode(damage.node());
    return new Headline(
        Wording.sentences(
            what, Text.of(detected ? HeadlineMsg.DETECTED : HeadlineMsg.NOT_DETECTED)),
        damage.atMicros(),
        true,
        detected ? new RebuildNode(damage.node()) : look);
  }

  // Other events

  /** The latest event that is not a consequence of the failover. */
  private static Optional<ClusterEvent> latest(ConsoleState state, @Nullable Failover failover) {
    List<ClusterEvent> all = state.occurrences();
    for (int i = all.size() - 1; i >= 0; i--) {
      ClusterEvent event = all.get(i);
      if (failover != null
          && event.atMicros() < failover.startedAtMicros() - REPORTED_LATE_MICROS) {
        return Optional.empty();
      }
      if (isNews(event) && (failover == null || !isPartOf(failover, event))) {
        return Optional.of(event);
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the failover explains the event: it belongs to the loss, or followed soon after without
   * another cause.
   */
  private static boolean isPartOf(Failover failover, ClusterEvent event) {
    long start = failover.startedAtMicros();
    if (event.atMicros() <= start) {
      return true;
    }
    if (event.weight() == Weight.NORMAL) {
      return false;
    }
    Double served = failover.firstClientSuccessMs();
    Double last = served == null ? failover.electedMs() : served;
    long end = last == null ? Long.MAX_VALUE : start + (long) (last * 1_000);
    if (event.cause() != null) {
      return event.atMicros() <= Math.min(end, start + REPORTED_LATE_MICROS);
    }
    return last == null || event.atMicros() < end + AFTERMATH_MICROS;
  }

  private static boolean isNews(ClusterEvent event) {
    if (event.title().key() == FactsMsg.MACHINE_PAUSED) {
      // A pause that the user hardly notices must not replace the sentence about a fault.
      return event.title().arguments().getFirst() instanceof Number seconds
          && seconds.doubleValue() >= 1;
    }
    return switch (event.category()) {
      case PROCESS ->
          event.title().key() == FactsMsg.NODE_STARTED
              || event.title().key() == FactsMsg.NODE_UNFROZEN
              || event.weight() != Weight.NORMAL;
      case LINK ->
          event.weight() != Weight.NORMAL
              || event.title().key() == FactsMsg.LINKS_HEALED
              || event.title().key() == FactsMsg.LINK_HEALED;
      case DETECTION -> event.weight() != Weight.NORMAL && !isScheduledBackup(event);
      case ELECTION, COMMAND, FAULT, CLIENT, STATE, DEGRADATION, ALARM, NOTE -> false;
    };
  }

  /** At the level High there is one every minute, which must not replace the news of a fault. */
  private static boolean isScheduledBackup(ClusterEvent event) {
    return event.title().key() == DetectionMsg.BACKUP_WRITTEN && event.cause() == null;
  }

  private static Headline happened(ClusterEvent event, ConsoleState state) {
    Text what = event.title();
    if (what.key() == FactsMsg.NODE_STARTED) {
      if (isFirstStart(event, state)) {
        return normal(state);
      }
      what = Text.of(HeadlineMsg.NODE_RUNS, what.arguments().getFirst());
    } else if (event.category() == Category.LINK && event.weight() != Weight.NORMAL) {
      what = cutOff(event, state).orElse(what);
    }
    NodeId damaged =
        event.category() == Category.DETECTION
            ? event.nodes().stream().filter(state.detection()::isDamaged).findFirst().orElse(null)
            : null;
    return new Headline(
        Wording.sentences(what, effect(state)),
        event.atMicros(),
        event.weight() == Weight.ABNORMAL,
        damaged == null ? null : new RebuildNode(damaged));
  }

  /** Whether the node started with the cluster, and not after a failure. */
  private static boolean isFirstStart(ClusterEvent start, ConsoleState state) {
    return state.failovers().isEmpty()
        && state.occurrencesDropped() == 0
        && state.occurrences().stream()
            .takeWhile(event -> event.sequence() < start.sequence())
            .noneMatch(
                event ->
                    event.title().equals(start.title())
                        || (event.category() == Category.PROCESS
                            && event.weight() == Weight.ABNORMAL));
  }

  private static Optional<Text> cutOff(ClusterEvent event, ConsoleState state) {
    List<NodeId> alone =
        state.nodes().stream()
            .filter(NodeView::cutOff)
            .map(NodeView::node)
            .filter(event.nodes()::contains)
            .toList();
    return alone.size() == 1
        ? Optional.of(Text.of(HeadlineMsg.NODE_CUT_OFF, alone.getFirst()))
        : Optional.empty();
  }

  /** The consequence for the cluster. */
  private static Text effect(ConsoleState state) {
    ServiceView service = state.service();
    if (service.marginKnown() && service.margin() < 0) {
      return unled(state);
    }
    if (service.leader() == null) {
      return Text.of(HeadlineMsg.ELECTING);
    }
    if (service.status() == ServiceStatus.DOWN) {
      return Text.of(HeadlineMsg.SERVICE_DOWN);
    }
    return service.margin() == 0
        ? Text.of(HeadlineMsg.GOES_ON_NO_MARGIN)
        : Text.of(HeadlineMsg.GOES_ON, service.margin());
  }
}
