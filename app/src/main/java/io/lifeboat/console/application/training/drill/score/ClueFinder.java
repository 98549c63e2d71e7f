package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LinkState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.NodeHealth;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DeploymentEvents;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.SiteOf;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the sign of one malfunction in a fact, and in the state that the trainee saw.
 *
 * @param firstPeriod the first count of messages that began after the malfunction
 */
record ClueFinder(StartedMalfunction malfunction, long firstPeriod, Transition transition) {
  /** Far above a round trip on one machine. */
  private static final long SLOW_MICROS = 40_000;

  private static final int MAX_LINKS = 4;
  private static final int FLAPS = 3;
  private static final int LAG_ENTRIES = 50;

  /** Whether the sign is a figure that grows clearer with time. */
  static boolean isMeasured(MalfunctionKind kind) {
    return kind == MalfunctionKind.NODE_ISOLATED
        || kind == MalfunctionKind.PARTITION
        || kind == MalfunctionKind.LINK_CUT
        || kind == MalfunctionKind.LINK_LOSSY
        || kind == MalfunctionKind.STORE_NEARLY_FULL;
  }

  @Nullable Text find() {
    return transition.record().fact() instanceof Fact.Traffic
        ? inState()
        : inFact(transition.record().fact());
  }

  private @Nullable Text inFact(Fact fact) {
    MalfunctionKind kind = malfunction.kind();
    return switch (fact) {
      case Fact.ConnectionRefused f when kind.family() == MalfunctionKind.Family.IDENTITY ->
          Text.of(EvidenceMsg.EVENT, DeploymentEvents.title(f));
      case Fact.DiskLatency f
          when kind == MalfunctionKind.DISK_SLOW && f.slow() && hits(f.node()) ->
          Text.of(EvidenceMsg.SLOW_WRITES, f.node(), f.writeMs());
      case Fact.DiskSpace f when kind == MalfunctionKind.DISK_FULL && hits(f.node()) ->
          Text.of(EvidenceMsg.NO_ROOM, f.node());
      case Fact.SpaceAlarm f when kind == MalfunctionKind.QUOTA_EXCEEDED && f.raised() ->
          Text.of(EvidenceMsg.NOSPACE);
      case Fact.DamageFound f when kind.isDamage() && hits(f.node()) ->
          Text.of(describeDamage(f.node()), f.node());
      case Fact.ReplicasDiffer f
          when kind.isDamage() && f.suspects().stream().anyMatch(this::hits) ->
          Text.of(EvidenceMsg.CHECKSUM, malfunction.nodes());
      case Fact.CommandCompleted _ when kind == MalfunctionKind.BAD_WRITE ->
          Text.of(EvidenceMsg.SAME_VALUE);
      default -> null;
    };
  }

  private EvidenceMsg describeDamage(NodeId node) {
    if (transition.after().detection().filesOf(node).isDiskEmpty()) {
      return EvidenceMsg.NO_FILES;
    }
    return malfunction.kind().family() == MalfunctionKind.Family.DATA
        ? EvidenceMsg.CHANGED_IN_MEMORY
        : EvidenceMsg.BAD_FILES;
  }

  /** The traffic is counted several times a second, which is often enough to look at the state. */
  private @Nullable Text inState() {
    ConsoleState seen = transition.traineeBefore();
    Optional<TrafficSummary> traffic = TrafficSummary.of(seen);
    return switch (malfunction.kind()) {
      case LEADER_KILLED, NODE_KILLED, NODE_STOPPED ->
          ofNodes(EvidenceMsg.NO_PROCESS, health -> health.runs() == NodeHealth.Answer.NO);
      case NODE_FROZEN ->
          ofNodes(
              EvidenceMsg.NO_REPORTS,
              health ->
                  health.runs() == NodeHealth.Answer.YES
                      && health.reports() == NodeHealth.Answer.NO);
      case DISK_WIPED ->
          malfunction.nodes().stream()
              .flatMap(node -> seen.node(node).stream())
              .filter(node -> EngineAdapters.of(seen).hasLostFiles(node))
              .findFirst()
              .map(node -> Text.of(EvidenceMsg.EXITS, node.node()))
              .orElse(null);
      case NODE_ISOLATED, PARTITION, LINK_CUT, LINK_LOSSY -> describeLosses(links(false));
      case LINK_FLAPPING ->
          links(false).stream().anyMatch(this::passesAgain)
              ? Text.of(EvidenceMsg.PASSES_AGAIN, malfunction.nodes())
              : null;
      case SITE_DARK ->
          seen.system().sites().stream()
              .filter(site -> !site.isUp())
              .findFirst()
              .map(site -> Text.of(SiteMsg.CLUE_DARK, site.name()))
              .orElse(null);
      case FAR_LEADER ->
          Optional.ofNullable(seen.service().leader())
              .filter(leader -> seen.system().roundTripMs(NodeId.CLIENT, leader) > 0)
              .map(leader ->
                  Text.of(SiteMsg.CLUE_FAR, new SiteOf(leader), new SiteOf(NodeId.CLIENT)))
              .orElse(null);
      case WORKER_PAUSED ->
          seen.work()
              .superseded()
              .filter(Worker::works)
              .map(late -> Text.of(WorkerMsg.CLUE_PAUSED, late.name()))
              .orElse(null);
      case WORKER_DEADLINE ->
          Optional.ofNullable(seen.work().workers().times())
              .filter(_ -> seen.work().isIdle())
              .map(times ->
                  Text.of(WorkerMsg.CLUE_DEADLINE, Duration.ofMillis(times.renewDeadlineMs())))
              .orElse(null);
      case LINK_SLOW -> describeDelay(links(false));
      case NODE_BEHIND -> describeLag(seen);
      case STORE_NEARLY_FULL -> describeSize(seen);
      case SLOW_CLIENT ->
          Optional.ofNullable(describeLosses(links(true)))
              .or(() -> Optional.ofNullable(describeDelay(links(true))))
              .orElse(null);
      case LEADER_FLAPPING -> {
        long changes =
            seen.failovers().stream()
                .filter(each -> each.startedAtMicros() >= malfunction.atMicros())
                .count();
        yield changes >= FLAPS ? Text.of(EvidenceMsg.LEADER_CHANGES, changes) : null;
      }
      case SPLIT_VOTE -> {
        List<NodeId> candidates =
            seen.nodes().stream()
                .filter(node -> node.role() == Role.CANDIDATE)
                .map(ObservedNode::node)
                .toList();
        yield candidates.size() > 1 ? Text.of(EvidenceMsg.CANDIDATES, candidates) : null;
      }
      case OVERLOAD ->
          traffic
              .map(each -> each.total().offered())
              .filter(rate -> rate > 2.0 * seen.workload().operationsPerSecond())
              .map(rate -> Text.of(EvidenceMsg.RATE, rate, seen.workload().operationsPerSecond()))
              .orElse(null);
      case RETRY_STORM ->
          traffic
              .filter(each -> each.retryFactor() > 2 && seen.service().leaderReady())
              .map(each -> Text.of(EvidenceMsg.RETRIES, each.retryFactor()))
              .orElse(null);
      case WRONG_RULE ->
          seen.degradation().treatments().stream()
                  .filter(each -> each.cause() == TreatmentCause.POLICY)
                  .filter(each -> each.priority() == RequestPriority.CRITICAL)
                  .anyMatch(each ->
                      each.treatment() == Treatment.READ_ONLY || each.treatment() == Treatment.SHED)
              ? Text.of(EvidenceMsg.REFUSED_BY_POLICY)
              : null;
      case FORGOTTEN_SWITCH ->
          seen.degradation().switches().values().stream().anyMatch(each -> each.isForced())
              ? Text.of(EvidenceMsg.FORCED)
              : null;
      case NOTHING_LASTING ->
          transition
                  .after()
                  .timeline()
                  .faultsWithin(malfunction.atMicros(), transition.at())
                  .stream()
                  .anyMatch(fault -> fault.toMicros() != null)
              ? Text.of(EvidenceMsg.ENDED_BY_ITSELF)
              : null;
      case SILENT_CHANGE,
          SOFTWARE_BUG,
          BAD_WRITE,
          FILE_DAMAGE,
          DISK_FULL,
          DISK_SLOW,
          QUOTA_EXCEEDED,
          HOST_STARVED,
          STORE_GROWTH,
          CERTIFICATE_EXPIRY,
          WRONG_CLOCK,
          KEY_REPLACED,
          CONNECTIONS_REFUSED ->
          null;
    };
  }

  private @Nullable Text describeLag(ConsoleState seen) {
    long committed =
        seen.nodes().stream().mapToLong(node -> node.indexes().commit()).max().orElse(0);
    return seen.nodes().stream()
        .filter(node -> hits(node.node()) && committed - node.indexes().commit() >= LAG_ENTRIES)
        .findFirst()
        .map(node -> Text.of(EvidenceMsg.LAG, node.node(), node.indexes().commit(), committed))
        .orElse(null);
  }

  private static @Nullable Text describeSize(ConsoleState seen) {
    return seen.quota().databases().entrySet().stream()
        .max(Comparator.comparingLong(each -> each.getValue().bytes()))
        .map(each -> Text.of(EvidenceMsg.STORE_SIZE, each.getKey(), each.getValue().bytes() / 1e6))
        .orElse(null);
  }

  private boolean hits(NodeId node) {
    return malfunction.nodes().contains(node);
  }

  private @Nullable Text ofNodes(EvidenceMsg sign, Predicate<NodeHealth> shows) {
    ConsoleState seen = transition.traineeBefore();
    List<NodeId> nodes =
        seen.nodes().stream()
            .filter(node -> hits(node.node()) && shows.test(NodeHealth.of(seen, node)))
            .map(ObservedNode::node)
            .toList();
    return nodes.isEmpty() ? null : Text.of(sign, nodes);
  }

  /** The clients' links, or those of the malfunction's nodes. A fault on one link has two. */
  private List<Link> links(boolean ofClients) {
    boolean isOneLink = malfunction.kind().isOnLink() && malfunction.nodes().size() == 2;
    return transition.traineeBefore().links().known().keySet().stream()
        .filter(link -> ofClients == (link.from().isClient() || link.to().isClient()))
        .filter(link ->
            ofClients
                || (isOneLink
                    ? hits(link.from()) && hits(link.to())
                    : hits(link.from()) != hits(link.to())))
        .sorted()
        .toList();
  }

  private int lossPercent(Link link) {
    return transition.traineeBefore().links().lossPercent(link.from(), link.to(), firstPeriod);
  }

  private @Nullable Text describeLosses(List<Link> links) {
    List<Text> losses =
        links.stream()
            .filter(link -> lossPercent(link) > 0)
            .limit(MAX_LINKS)
            .map(link ->
                Text.of(
                    EvidenceMsg.LOSS_ON,
                    lossPercent(link),
                    Wording.of(link.from()),
                    Wording.of(link.to())))
            .toList();
    return losses.isEmpty() ? null : Text.of(EvidenceMsg.LOSSES, losses);
  }

  private boolean passesAgain(Link link) {
    LinkState state = transition.traineeBefore().links().link(link.from(), link.to());
    return lossPercent(link) > 0 && state.lostLast() == 0 && state.rttMicros() != null;
  }

  private @Nullable Text describeDelay(List<Link> links) {
    for (Link link : links) {
      Long micros = transition.traineeBefore().links().link(link.from(), link.to()).rttMicros();
      if (micros != null && micros >= SLOW_MICROS) {
        return Text.of(
            EvidenceMsg.DELAY, Wording.of(link.from()), Wording.of(link.to()), micros / 1_000);
      }
    }
    return null;
  }
}
