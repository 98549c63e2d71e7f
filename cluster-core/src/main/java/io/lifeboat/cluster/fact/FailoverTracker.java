package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand.Housekeeping;
import io.lifeboat.cluster.command.OperatorCommand.RestartNode;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.OperatorCommand.TransferLeadership;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClientOperationCounts.Tally;
import io.lifeboat.cluster.fact.LeaderLossContext.LinkCutFault;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Measures failovers as an immutable fold over the facts, so that the live view, a report and a
 * recording get the same four numbers from the same code.
 *
 * <p>The <em>current leader</em> is the elected leader of the highest term. It is lost when its
 * process ends or is frozen, when cut links leave it without a majority, or when it is asked to
 * hand over. Failing that, it is lost when it steps down or another node is elected; the cause is
 * then taken from the commands and faults shortly before.
 *
 * <p>The first election of a run is not a failover. A re-election before any leader of the round
 * was ready does not start another one; the later leader counts. If a leader regains its majority
 * before another node is elected, the failover is withdrawn, unless it still causes an election
 * right afterwards.
 */
public final class FailoverTracker {
  /** How many failovers are kept. The numbering continues. */
  public static final int CAPACITY = 100;

  private final LeaderLossContext lossContext;
  private final FailoverCauseCandidates suspects;
  private final ClientOperationCounts tallies;
  private final Leadership leadership;
  private final List<Failover> earlier;
  private final @Nullable Failover latest;
  private final @Nullable LeaderLoss loss;

  /** How long the machine has slept since the latest failover started. No duration counts it. */
  private final long sleptMicros;

  private FailoverTracker(
      LeaderLossContext lossContext,
      FailoverCauseCandidates suspects,
      ClientOperationCounts tallies,
      Leadership leadership,
      List<Failover> earlier,
      @Nullable Failover latest,
      @Nullable LeaderLoss loss,
      long sleptMicros) {
    this.lossContext = lossContext;
    this.suspects = suspects;
    this.tallies = tallies;
    this.leadership = leadership;
    this.earlier = earlier;
    this.latest = latest;
    this.loss = loss;
    this.sleptMicros = sleptMicros;
  }

  /** The state before any fact. */
  public static FailoverTracker start() {
    return new FailoverTracker(
        LeaderLossContext.EMPTY,
        FailoverCauseCandidates.NONE,
        ClientOperationCounts.NONE,
        Leadership.NONE,
        List.of(),
        null,
        null,
        0);
  }

  /**
   * The failovers so far, oldest first, the last {@value #CAPACITY}; the last may be unfinished.
   */
  public List<Failover> failovers() {
    if (latest == null || isWithdrawn()) {
      return earlier;
    }
    return append(earlier, latest);
  }

  /** Whether {@link #failovers} is certainly the same as for the other tracker. Fast. */
  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between trackers.
  public boolean hasFailoversOf(FailoverTracker other) {
    return earlier == other.earlier
        && latest == other.latest
        && isWithdrawn() == other.isWithdrawn();
  }

  /** The state after another fact; the same object when the fact does not matter. */
  public FailoverTracker next(FactRecord record) {
    ClusterState cluster = lossContext.cluster().next(record.fact(), record.atMicros());
    return (cluster.equals(lossContext.cluster()) ? this : with(lossContext.with(cluster)))
        .track(record, lossContext);
  }

  private FailoverTracker track(FactRecord record, LeaderLossContext previous) {
    long at = record.atMicros();
    if (record.fact() instanceof Fact.Level) {
      return switch (record.fact()) {
        case Fact.ClientTally counts -> onTally(new Tally(at, counts));
        case Fact.Certificates _ -> with(suspects.next(record));
        case Fact.NodeLevels f
            when f.node().equals(leadership.leader) && !lossContext.candidatesAt(at).isEmpty() ->
            with(lossContext.withLeaderCommitIndex(f.commitIndex()));
        default -> this;
      };
    }
    boolean stale = loss != null && loss.isStale(at, lossContext.settleMicros());
    FailoverTracker before = stale ? withdraw() : this;
    return leadership.resting
        ? before.trackDuringCheckpoint(record.fact())
        : before.with(suspects.next(record)).fold(record, previous, at);
  }

  /**
   * Tracks a fact while all nodes are restarted to save a checkpoint. No leader counts as lost
   * then.
   */
  private FailoverTracker trackDuringCheckpoint(Fact fact) {
    return switch (fact) {
      case Fact.NodeStopped f -> closeFailovers(leadership.without(f.node()));
      case Fact.NodeKilled f -> closeFailovers(leadership.without(f.node()));
      case Fact.SteppedDown f -> closeFailovers(leadership.without(f.node()));
      case Fact.LeaderElected f when f.term() > leadership.term ->
          with(lossContext.withoutCandidates())
              .closeFailovers(new Leadership(f.node(), f.term(), false, true));
      case Fact.LeaderReady f when f.node().equals(leadership.leader) ->
          closeFailovers(new Leadership(f.node(), f.term(), true, true));
      case Fact.CommandRequested f when f.command() instanceof Housekeeping(boolean begins) ->
          closeFailovers(leadership.resting(begins));
      default -> this;
    };
  }

  /** Closes the failovers so far, because later facts do not belong to them. */
  private FailoverTracker closeFailovers(Leadership next) {
    return new FailoverTracker(
        lossContext, suspects, tallies.withoutLoss(), next, failovers(), null, null, sleptMicros);
  }

  private FailoverTracker fold(FactRecord record, LeaderLossContext previous, long at) {
    return switch (record.fact()) {
      case Fact.ClusterStarting f -> with(lossContext.restart(f.electionTimeoutMs()));
      case Fact.HistoryRestarted _ -> closeFailovers(Leadership.NONE);
      case Fact.LeaderPlaced _ ->
          new FailoverTracker(
              lossContext, suspects, tallies.withoutLoss(), leadership, List.of(), null, null, 0);
      case Fact.NodeKilled f ->
          onProcessLost(
              f.node(), f.exited() == null ? FailoverCause.KILL : FailoverCause.EXIT, previous, at);
      case Fact.NodeStopped f -> onProcessLost(f.node(), stopCause(record.cause()), previous, at);
      case Fact.NodeRemoved f -> onProcessLost(f.node(), FailoverCause.REMOVE, previous, at);
      case Fact.NodeFrozen f -> onProcessLost(f.node(), FailoverCause.FREEZE, previous, at);
      case Fact.NodeStarted _,
          Fact.NodeUnfrozen _,
          Fact.NodeAnswering _,
          Fact.RoleChanged _,
          Fact.LinkHealed _ ->
          withdrawIfRecovered(at);
      case Fact.LinkCut _ ->
          lossContext.isInjectedBy(record.cause()) ? checkQuorumAfterCut(at) : this;
      case Fact.LinkDisturbed f -> with(lossContext.disturbed(f, at));
      case Fact.FaultChanged f -> onFaultChanged(f, record.cause(), at);
      case Fact.LeaderElected f -> onLeaderElected(f.node(), f.term(), at);
      case Fact.LeaderReady f -> onLeaderReady(f.node(), f.term(), at);
      case Fact.SteppedDown f -> onSteppedDown(f.node(), f.term(), at);
      case Fact.MessageSent f -> onMessageSent(f.from(), f.message(), at);
      case Fact.FirstWriteAcknowledged f -> onFirstWriteAcknowledged(f.term(), at);
      case Fact.OperationsNotKnown f -> onUnknownOperations(f, at);
      case Fact.CommandRequested f -> onCommandRequested(f.id(), f.command(), at);
      case Fact.CommandCompleted f -> onCommandCompleted(f.id(), f.outcome(), at);
      case Fact.MachinePaused(long ms) when ms >= Fact.MachinePaused.SLEEP_MS ->
          new FailoverTracker(
              lossContext,
              suspects,
              tallies,
              leadership,
              earlier,
              latest,
              loss,
              sleptMicros + ms * 1_000);
      default -> this;
    };
  }

  // How a leader is lost

  private FailoverCause stopCause(@Nullable CommandId command) {
    FailoverCause cause = command == null ? null : suspects.findCause(command.value());
    return cause == null ? FailoverCause.STOP : cause;
  }

  private FailoverTracker onProcessLost(
      NodeId node, FailoverCause cause, LeaderLossContext previous, long at) {
    if (!node.equals(leadership.leader)) {
      return cause == FailoverCause.REMOVE ? this : onFollowerLost(cause, previous, at);
    }
    boolean freeze = cause == FailoverCause.FREEZE;
    if (loss != null && !isWithdrawn() && !loss.isTransfer()) {
      return freeze ? this : with(loss.asIrrevocable());
    }
    LeaderLoss begun = newLoss(null, at);
    return startFailover(cause, at, null, freeze ? begun : begun.asIrrevocable());
  }

  /**
   * Starts a failover as soon as the leader loses a follower that its majority needs, without
   * waiting for it to step down.
   */
  private FailoverTracker onFollowerLost(FailoverCause cause, LeaderLossContext before, long at) {
    NodeId leader = leadership.leader;
    boolean alreadyLost = loss != null && !isWithdrawn() && !loss.isTransfer();
    return leader == null
            || alreadyLost
            || !before.canReachQuorum(leader)
            || lossContext.canReachQuorum(leader)
        ? this
        : startFailover(cause, at, null, newLoss(null, at));
  }

  private FailoverTracker onFaultChanged(Fact.FaultChanged f, @Nullable CommandId cause, long at) {
    FailoverCause cuts = linkCutCause(f.fault());
    if (cuts != null && (f.phase() == FaultPhase.INJECTING || f.phase() == FaultPhase.RUNNING)) {
      FailoverTracker after = with(lossContext.withFault(new LinkCutFault(cuts, cause)));
      return f.phase() == FaultPhase.RUNNING ? after.checkQuorumAfterCut(at) : after;
    }
    return withdrawIfRecovered(at);
  }

  private static @Nullable FailoverCause linkCutCause(FaultKind fault) {
    return switch (fault) {
      case ISOLATE -> FailoverCause.ISOLATE;
      case PARTITION, BRIDGE, MAJORITIES_RING, SITE_CUT -> FailoverCause.PARTITION;
      case LINKS -> FailoverCause.LINK_FAULT;
      default -> null;
    };
  }

  /** Starts a failover when the new fault leaves the leader without a majority. */
  private FailoverTracker checkQuorumAfterCut(long at) {
    NodeId leader = leadership.leader;
    boolean alreadyLost = loss != null && !isWithdrawn() && !loss.isTransfer();
    if (leader == null
        || alreadyLost
        || lossContext.fault() == null
        || lossContext.canReachQuorum(leader)) {
      return this;
    }
    return startFailover(lossContext.fault().kind(), at, null, newLoss(null, at));
  }

  /**
   * Starts a failover when a leader is asked to hand over, or to stop, which starts with a
   * handover.
   */
  private FailoverTracker onCommandRequested(CommandId id, Command command, long at) {
    if (command instanceof Housekeeping(boolean begins)) {
      return begins ? closeFailovers(leadership.resting(true)) : this;
    }
    boolean mayLose =
        leadership.leader != null && leadership.ready && (loss == null || isWithdrawn());
    if (!mayLose) {
      return this;
    }
    return switch (command) {
      case TransferLeadership(NodeId to) when !to.equals(leadership.leader) ->
          startFailover(FailoverCause.TRANSFER, at, null, newLoss(id, at));
      case StopNode(NodeId node) when node.equals(leadership.leader) ->
          startFailover(FailoverCause.STOP, at, null, newLoss(id, at));
      case RestartNode(NodeId node, long _) when node.equals(leadership.leader) ->
          startFailover(FailoverCause.RESTART, at, null, newLoss(id, at));
      default -> this;
    };
  }

  private FailoverTracker onCommandCompleted(CommandId id, Outcome outcome, long at) {
    if (loss == null || !id.equals(loss.transfer()) || loss.irrevocable()) {
      return this;
    }
    return switch (outcome) {
      case Outcome.Ok _ -> this;
      case Outcome.Fail _ -> withdraw();
      case Outcome.Info _ -> with(loss.withHealedAt(at));
    };
  }

  private FailoverTracker onSteppedDown(NodeId node, long term, long at) {
    if (!node.equals(leadership.leader) || term != leadership.term) {
      return this;
    }
    if (loss != null) {
      return with(loss.asIrrevocable());
    }
    return leadership.ready ? startUnexpectedFailover(node, true, at) : this;
  }

  /**
   * Starts a failover that no earlier fact announced. It starts when the leader stepped down, if
   * that was requested, or else when the other nodes first noticed.
   */
  private FailoverTracker startUnexpectedFailover(NodeId leader, boolean stepped, long at) {
    FailoverCause suspect = suspects.findCause(leader, at, lossContext.settleMicros());
    FailoverCause cause =
        suspect != null && suspect != FailoverCause.OTHER_FAULT
            ? suspect
            : lossContext.isDisturbed(leader, at)
                ? FailoverCause.LINK_FAULT
                : Objects.requireNonNullElse(suspect, FailoverCause.UNKNOWN);
    boolean atOnce =
        stepped
            && (cause == FailoverCause.STEP_DOWN
                || cause == FailoverCause.SPLIT_VOTE
                || cause == FailoverCause.FLAP);
    LeaderLoss lost = newLoss(null, at).asIrrevocable();
    FailoverTracker after = with(suspects.consume(cause));
    return atOnce
        ? after.startFailover(cause, at, null, lost)
        : after.startFailover(cause, lossContext.detectionTime(at), 0.0, lost);
  }

  private LeaderLoss newLoss(@Nullable CommandId transfer, long at) {
    return new LeaderLoss(transfer, false, null, lossContext.candidatesAt(at));
  }

  private FailoverTracker startFailover(
      FailoverCause cause, long at, @Nullable Double detectedMs, LeaderLoss lost) {
    // A loss that is still open is dropped: it was withdrawn, or it was a transfer that this loss
    // superseded.
    List<Failover> before = latest != null && loss == null ? append(earlier, latest) : earlier;
    int number = before.isEmpty() ? 1 : before.getLast().number() + 1;
    Failover begun =
        Failover.begun(
            number, cause, Objects.requireNonNull(leadership.leader), leadership.term, at);
    Failover known = detectedMs == null ? begun : begun.withDetected(detectedMs);
    return new FailoverTracker(
            lossContext, suspects, tallies.withoutLoss(), leadership, before, known, lost, 0)
        .measureGap();
  }

  // How a leader recovers

  /**
   * Withdraws the loss if the leader runs and has regained its majority before another node was
   * elected.
   */
  private FailoverTracker withdrawIfRecovered(long at) {
    if (loss == null || loss.irrevocable() || loss.isTransfer() || isWithdrawn()) {
      return this;
    }
    NodeId leader = Objects.requireNonNull(leadership.leader);
    return lossContext.canReachQuorum(leader) ? with(loss.withHealedAt(at)) : this;
  }

  /** Whether the latest failover was withdrawn. */
  private boolean isWithdrawn() {
    return loss != null && loss.healedAtMicros() != null;
  }

  private FailoverTracker withdraw() {
    return new FailoverTracker(
        lossContext, suspects, tallies, leadership, earlier, null, null, sleptMicros);
  }

  // The next leader

  private FailoverTracker onMessageSent(NodeId from, MessageKind message, long at) {
    if (message == MessageKind.TRANSFER && from.equals(leadership.leader)) {
      return with(suspects.withHandover(from, at));
    }
    boolean asksForVotes = message == MessageKind.POLL || message == MessageKind.VOTE;
    if (!asksForVotes || from.equals(leadership.leader)) {
      return this;
    }
    boolean tells = loss != null && !loss.askedBefore().contains(from);
    return with(lossContext.asking(from, at))
        .with(
            latest(
                open -> tells && open.detectedMs() == null,
                open -> open.withDetected(msSince(open, at))));
  }

  private FailoverTracker onLeaderElected(NodeId node, long term, long at) {
    if (term <= leadership.term) {
      return this;
    }
    if (loss == null && leadership.leader != null && leadership.ready) {
      return startUnexpectedFailover(leadership.leader, false, at).onLeaderElected(node, term, at);
    }
    Failover now =
        latest(
            open -> loss != null || isAwaitingReady(open),
            open -> open.withElected(node, term, msSince(open, at)));
    Leadership next = new Leadership(node, term, false, false);
    return new FailoverTracker(
        lossContext.withoutCandidates(), suspects, tallies, next, earlier, now, null, sleptMicros);
  }

  private boolean isAwaitingReady(Failover open) {
    return open.leader() != null && !leadership.ready;
  }

  private FailoverTracker onLeaderReady(NodeId node, long term, long at) {
    if (term != leadership.term || !node.equals(leadership.leader) || leadership.ready) {
      return this;
    }
    Failover now =
        latest(
            open -> open.leader() != null && open.term() == term,
            open -> open.withFirstCommit(msUntilCommit(open, at)));
    return new FailoverTracker(
        lossContext,
        suspects,
        tallies,
        new Leadership(node, term, true, false),
        earlier,
        now,
        loss,
        sleptMicros);
  }

  /** A write that this leader acknowledged proves a commit before the leader reports one. */
  private double msUntilCommit(Failover open, long reportedAt) {
    double reported = msSince(open, reportedAt);
    Double served = open.firstClientSuccessMs();
    Double elected = open.electedMs();
    return served == null || elected == null || served < elected
        ? reported
        : Math.min(served, reported);
  }

  private FailoverTracker onFirstWriteAcknowledged(long term, long at) {
    return with(
        latest(
            open -> open.firstClientSuccessMs() == null && term > open.lostTerm(),
            open -> open.withFirstClientSuccess(msSince(open, at))));
  }

  /** Changes the latest failover, when there is one and it meets this condition. */
  private @Nullable Failover latest(Predicate<Failover> when, UnaryOperator<Failover> change) {
    return latest != null && when.test(latest) ? change.apply(latest) : latest;
  }

  private double msSince(Failover failover, long at) {
    return Math.max(0, at - failover.startedAtMicros() - sleptMicros) / 1_000.0;
  }

  // Client operations

  private FailoverTracker onTally(Tally tally) {
    return with(tallies.plus(tally), latest).measureGap();
  }

  /** Until the new leader serves a client, the gap extends to the latest counts. */
  private FailoverTracker measureGap() {
    Failover open = latest;
    if (open == null || open.firstClientSuccessMs() != null) {
      return this;
    }
    ClientOperationCounts next = tallies.withLossAt(open.startedAtMicros());
    long notKnown = open.gap() == null ? 0 : open.gap().notKnown();
    return with(next, open.withGap(next.gap(notKnown)));
  }

  private FailoverTracker onUnknownOperations(Fact.OperationsNotKnown f, long at) {
    List<Failover> all =
        UnansweredOperations.assignToFailovers(
            latest == null ? earlier : append(earlier, latest), f, at);
    return latest == null
        ? new FailoverTracker(
            lossContext, suspects, tallies, leadership, all, null, loss, sleptMicros)
        : new FailoverTracker(
            lossContext,
            suspects,
            tallies,
            leadership,
            all.subList(0, all.size() - 1),
            all.getLast(),
            loss,
            sleptMicros);
  }

  // Copies

  private FailoverTracker with(LeaderLossContext next) {
    return new FailoverTracker(
        next, suspects, tallies, leadership, earlier, latest, loss, sleptMicros);
  }

  private FailoverTracker with(FailoverCauseCandidates next) {
    return Objects.equals(next, suspects)
        ? this
        : new FailoverTracker(
            lossContext, next, tallies, leadership, earlier, latest, loss, sleptMicros);
  }

  private FailoverTracker with(ClientOperationCounts next, @Nullable Failover measured) {
    return new FailoverTracker(
        lossContext, suspects, next, leadership, earlier, measured, loss, sleptMicros);
  }

  private FailoverTracker with(LeaderLoss next) {
    return new FailoverTracker(
        lossContext, suspects, tallies, leadership, earlier, latest, next, sleptMicros);
  }

  private FailoverTracker with(@Nullable Failover next) {
    return Objects.equals(next, latest)
        ? this
        : new FailoverTracker(
            lossContext, suspects, tallies, leadership, earlier, next, loss, sleptMicros);
  }

  private static List<Failover> append(List<Failover> list, Failover last) {
    List<Failover> all = new ArrayList<>(list);
    all.add(last);
    return List.copyOf(all.subList(Math.max(0, all.size() - CAPACITY), all.size()));
  }

  /**
   * The leader according to the elections so far. A lost leader stays here until another one is
   * elected.
   *
   * @param resting whether all nodes are being restarted to save a checkpoint
   */
  private record Leadership(@Nullable NodeId leader, long term, boolean ready, boolean resting) {
    static final Leadership NONE = new Leadership(null, 0, false, false);

    Leadership without(NodeId node) {
      return node.equals(leader) ? new Leadership(null, term, false, resting) : this;
    }

    Leadership resting(boolean now) {
      return new Leadership(leader, term, ready, now);
    }
  }
}
