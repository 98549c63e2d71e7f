package io.lifeboat.console.application.training.drill.trainee;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.BeginDrill;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.training.drill.file.Concealment;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The facts that the operator of a real cluster would have: reports of nodes over a management
 * network, which no fault here cuts; results of client requests; measurements and scans; and the
 * operator's own commands. Other actors' commands and cut links are hidden, and frozen nodes only
 * appear silent.
 *
 * <p>A stopped process is visible, as to any service manager. Facts keep their numbers, so the
 * numbers have gaps.
 *
 * @param frozen frozen nodes, which report nothing
 * @param dark the nodes in sites that are lost or cut off, where the management network ends too
 * @param own the trainee's commands
 * @param ownFaults the faults that these commands injected
 * @param hidesComparisons whether the drill conceals them, and the trainee has not asked for one
 */
public record TraineeFilter(
    Set<NodeId> frozen,
    Set<CommandId> own,
    Set<String> ownFaults,
    boolean hidesComparisons,
    NodeSet dark) {

  /** The state before the first fact. */
  public static final TraineeFilter START =
      new TraineeFilter(Set.of(), Set.of(), Set.of(), false, NodeSet.NONE);

  public TraineeFilter {
    frozen = ImmutableSet.copyOf(frozen);
    own = ImmutableSet.copyOf(own);
    ownFaults = ImmutableSet.copyOf(ownFaults);
  }

  /**
   * The state after another fact.
   *
   * @param seen the fact as the trainee sees it, or null when it is hidden
   */
  public record Step(TraineeFilter filter, @Nullable FactRecord seen) {}

  public Step next(FactRecord record) {
    TraineeFilter after = after(record);
    Fact fact = after.redact(record);
    if (fact == null) {
      return new Step(after, null);
    }
    CommandId cause = record.cause();
    return new Step(
        after,
        new FactRecord(
            record.sequence(),
            record.atMicros(),
            record.observer(),
            cause != null && after.own.contains(cause) ? cause : null,
            fact));
  }

  private TraineeFilter after(FactRecord record) {
    return switch (record.fact()) {
      case Fact.NodeFrozen f ->
          new TraineeFilter(with(frozen, f.node()), own, ownFaults, hidesComparisons, dark);
      case Fact.SystemChanged(SystemDescription system) ->
          new TraineeFilter(
              frozen,
              own,
              ownFaults,
              hidesComparisons,
              NodeSet.copyOf(
                  NodeId.ALL.stream()
                      .filter(node -> system.siteOf(node).filter(site -> !site.isUp()).isPresent())
                      .toList()));
      case Fact.NodeUnfrozen f -> withoutFrozen(f.node());
      case Fact.NodeKilled f -> withoutFrozen(f.node());
      case Fact.NodeStopped f -> withoutFrozen(f.node());
      case Fact.NodeStarting f -> withoutFrozen(f.node());
      case Fact.CommandRequested f when f.command() instanceof BeginDrill start ->
          new TraineeFilter(frozen, own, ownFaults, Concealment.announce(start).isPresent(), dark);
      case Fact.CommandRequested f ->
          isAnnounced(f)
              ? new TraineeFilter(
                  frozen, with(own, f.id()), ownFaults, hidesComparisons && !isComparison(f), dark)
              : this;
      case Fact.FaultChanged f ->
          f.phase() == FaultPhase.INJECTING && isOwn(record.cause())
              ? new TraineeFilter(frozen, own, with(ownFaults, f.id()), hidesComparisons, dark)
              : this;
      default -> this;
    };
  }

  /** A drill's planned handover is no fault, and would look like one without its cause. */
  private static boolean isAnnounced(Fact.CommandRequested request) {
    return request.actor() == Actor.OPERATOR
        || (request.actor() == Actor.SCRIPT
            && request.command() instanceof OperatorCommand.TransferLeadership);
  }

  private static boolean isComparison(Fact.CommandRequested request) {
    return request.command() instanceof OperatorCommand.CompareReplicas;
  }

  private TraineeFilter withoutFrozen(NodeId node) {
    if (!frozen.contains(node)) {
      return this;
    }
    Set<NodeId> next = new HashSet<>(frozen);
    next.remove(node);
    return new TraineeFilter(next, own, ownFaults, hidesComparisons, dark);
  }

  private static <T> Set<T> with(Set<T> set, T one) {
    Set<T> next = new HashSet<>(set);
    next.add(one);
    return next;
  }

  private boolean isOwn(@Nullable CommandId cause) {
    return cause != null && own.contains(cause);
  }

  private @Nullable Fact redact(FactRecord record) {
    if (dark.stream().anyMatch(node -> node.value().equals(record.observer()))) {
      return null;
    }
    Fact fact = record.fact();
    return switch (fact) {
      // Commands of others, and their names
      case Fact.NodeFrozen _, Fact.NodeUnfrozen _ -> null;
      case Fact.KeyChanged f -> f.acknowledged() ? f : null;
      case Fact.NodeAnswering f -> f;
      case Fact.LinkCut _, Fact.LinkHealed _, Fact.LinkDisturbed _ -> null;
      case Fact.MessagesInFlight _, Fact.MessageActedOn _ -> null;
      case Fact.OutputSampled _ -> null;
      case Fact.ClockStepped _, Fact.ClusterAtRest _, Fact.WriteFollowed _ -> null;
      case Fact.FaultChanged f -> ownFaults.contains(f.id()) ? f : null;
      case Fact.CommandRequested f when f.command() instanceof BeginDrill start ->
          Concealment.announce(start)
              .map(known -> new Fact.CommandRequested(f.id(), known, f.actor(), null))
              .orElse(null);
      case Fact.CommandRequested f -> isVisible(f) ? f : null;
      case Fact.CommandCompleted f ->
          own.contains(f.id()) ? new Fact.CommandCompleted(f.id(), redact(f.outcome())) : null;
      case Fact.RequestAnswered f -> own.contains(f.id()) ? f : null;
      case Fact.FaultsBlocked f -> isOwn(record.cause()) ? f : null;
      case Fact.FaultsRearmed f -> isOwn(record.cause()) ? f : null;
      case Fact.WorkloadChanged f -> record.cause() == null || isOwn(record.cause()) ? f : null;

      case Fact.SystemChanged f -> new Fact.SystemChanged(f.system().withoutCauses());
      case Fact.WorkerChanged(Worker seen) ->
          new Fact.WorkerChanged(new Worker(seen.name(), seen.token(), seen.status(), false));
      case Fact.NodeKilled f when dark.contains(f.node()) -> null;

      // Reports of nodes
      case Fact.RoleChanged f -> unlessSilent(f.node(), f);
      case Fact.TermAdvanced f -> unlessSilent(f.node(), f);
      case Fact.LeaderElected f -> unlessSilent(f.node(), f);
      case Fact.LeaderReady f -> unlessSilent(f.node(), f);
      case Fact.SteppedDown f -> unlessSilent(f.node(), f);
      case Fact.NodeLevels f -> unlessSilent(f.node(), f);
      case Fact.LogCompacted f -> unlessSilent(f.node(), f);
      case Fact.LogShape f -> unlessSilent(f.node(), f);
      case Fact.LogBlock f -> unlessSilent(f.node(), f);
      case Fact.LogEntries f -> unlessSilent(f.node(), f);
      case Fact.Replication f -> unlessSilent(f.leader(), f);
      case Fact.LeaderHeard f -> unlessSilent(f.node(), f);
      case Fact.ElectionTimer f -> unlessSilent(f.node(), f);
      case Fact.VoteRefused f -> unlessSilent(f.node(), f);
      case Fact.DiskLatency f -> f;
      case Fact.DiskSpace f -> f;
      case Fact.ConfigurationChanged f -> unlessSilent(f.node(), f);
      case Fact.MessageSent f -> unlessSilent(f.from(), f);
      case Fact.MessageAnswered f -> unlessSilent(f.from(), f);
      case Fact.MessageUnanswered f -> unlessSilent(f.from(), f);
      case Fact.ReplicaDigest f -> hidesComparisons ? null : unlessSilent(f.node(), f);
      case Fact.ReplicasDiffer _, Fact.KeysDiffer _ -> hidesComparisons ? null : fact;
      case Fact.Traffic f -> filterTraffic(f);
      case Fact.Suspicions f -> filterSuspicions(f);

      // Observations and actions from outside
      case Fact.ClusterStarting _,
          Fact.LeaderPlaced _,
          Fact.LeaseTimesSet _,
          Fact.LeaseWritten _,
          Fact.LedgerWritten _,
          Fact.WorkersRemoved _,
          Fact.NodeDied _,
          Fact.ConnectionRefused _,
          Fact.NodesHosted _,
          Fact.ProcessFigures _,
          Fact.HostClock _,
          Fact.Certificates _,
          Fact.Slots _,
          Fact.SlotsTakenOver _,
          Fact.BallotOvertaken _,
          Fact.ClusterStopped _,
          Fact.FactsDropped _,
          Fact.MachinePaused _,
          Fact.MachineBusy _,
          Fact.ClockChanged _,
          Fact.ClockWaited _,
          Fact.NodeStarting _,
          Fact.NodeStarted _,
          Fact.NodeStartRefused _,
          Fact.NodeStopped _,
          Fact.NodeKilled _,
          Fact.NodeRemoved _,
          Fact.ScrubProgress _,
          Fact.NodeScrubbed _,
          Fact.DamageFound _,
          Fact.RecordWithheld _,
          Fact.NodeQuarantined _,
          Fact.JournalRecords _,
          Fact.ReplicasAgree _,
          Fact.RepairChanged _,
          Fact.RepairWaiting _,
          Fact.StoreDiscarded _,
          Fact.StateReceived _,
          Fact.BackupWritten _,
          Fact.BackupChecked _,
          Fact.BackupRestored _,
          Fact.BackupsCounted _,
          Fact.BackupsListed _,
          Fact.QuorumRecovered _,
          Fact.HistoryRestarted _,
          Fact.HistoryResumed _,
          Fact.RevisionSetBack _,
          Fact.SnapshotsChecked _,
          Fact.SpaceAlarm _,
          Fact.StoreAlarm _,
          Fact.MembersSetUp _,
          Fact.KeysObserved _,
          Fact.KeysDeleted _,
          Fact.KeysOverwritten _,
          Fact.StoreMeasured _,
          Fact.MetricsScraped _,
          Fact.VersionsObserved _,
          Fact.MaintenanceObserved _,
          Fact.ValuesSampled _,
          Fact.SwitchChanged _,
          Fact.DegradeSwitchChanged _,
          Fact.ServiceLevelChanged _,
          Fact.TreatmentsChanged _,
          Fact.HealthMeasured _,
          Fact.BreakerChanged _,
          Fact.GatewayFigures _,
          Fact.PolicyActivated _,
          Fact.PolicyFaulted _,
          Fact.PolicyRecovered _,
          Fact.ToleranceChanged _,
          Fact.ClientOperations _,
          Fact.ClientTally _,
          Fact.WritesCounted _,
          Fact.QuotaUsed _,
          Fact.OperationsNotKnown _,
          Fact.OperationHistory _,
          Fact.OperationsJudged _,
          Fact.FirstWriteAcknowledged _,
          Fact.ServiceUnavailable _,
          Fact.ServiceAvailable _ ->
          fact;
    };
  }

  /**
   * Whether a logbook entry is visible: the trainee's own entries and those meant for the trainee
   * are. Automatic responses to alarms are hidden.
   */
  private boolean isVisible(Fact.CommandRequested request) {
    return isAnnounced(request)
        || request.command() instanceof LogbookCommand.GiveCue
        || request.command() instanceof LogbookCommand.Housekeeping
        || request.command() instanceof LogbookCommand.Hold
        || (request.command() instanceof LogbookCommand.ActOnAlarm
            && request.actor() != Actor.INSTRUCTOR)
        || request.command() instanceof LogbookCommand.EndDrill;
  }

  /**
   * A refusal must not reveal why a node does not respond: from outside, a frozen process and a cut
   * link look the same.
   */
  private Outcome redact(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Ok ok -> hidesComparisons ? withoutVerdict(ok) : ok;
      case Outcome.Fail fail -> new Outcome.Fail(fail.reason(), redact(fail.explanation()));
      case Outcome.Info info -> new Outcome.Info(redact(info.explanation()));
    };
  }

  /** Only a comparison shows that a replica is wrong. */
  private static Outcome withoutVerdict(Outcome outcome) {
    ReadAnswer answer = ReadAnswer.of(outcome);
    return answer == null || !answer.isWrong()
        ? outcome
        : new Outcome.Ok(answer.withoutVerdict().toPhrase());
  }

  private Phrase redact(Phrase phrase) {
    if (phrase.is(Explanation.ALL_MUST_BE_LINKED)) {
      return Explanation.ALL_MUST_ANSWER.of();
    }
    if (phrase.is(Explanation.SITE_IS_LOST) || phrase.is(Explanation.SITE_IS_CUT)) {
      return new Phrase(Explanation.SITE_DOES_NOT_ANSWER, phrase.arguments());
    }
    // Either sentence would tell a frozen node from one that is cut off.
    if ((phrase.is(Explanation.IS_FROZEN) || phrase.is(Explanation.NOT_RUNNING))
        && frozen.stream().anyMatch(node -> phrase.arguments().contains(node.toString()))) {
      return new Phrase(Explanation.DOES_NOT_ANSWER, phrase.arguments());
    }
    return new Phrase(
        phrase.template(),
        phrase.arguments().stream()
            .map(each -> each instanceof Phrase inner ? redact(inner) : each)
            .toList());
  }

  private @Nullable Fact unlessSilent(NodeId node, Fact fact) {
    return isSilent(node) ? null : fact;
  }

  private boolean isSilent(NodeId node) {
    return frozen.contains(node) || dark.contains(node);
  }

  /** The sending node counts the messages of a link. */
  private Fact filterTraffic(Fact.Traffic f) {
    List<LinkTraffic> visible =
        f.links().stream()
            .filter(link -> !isSilent(link.from()) && !dark.contains(link.to()))
            .toList();
    return new Fact.Traffic(f.periodMs(), visible);
  }

  private Fact filterSuspicions(Fact.Suspicions f) {
    List<LinkSuspicion> visible = f.links().stream().filter(link -> !isSilent(link.by())).toList();
    return new Fact.Suspicions(visible);
  }
}
