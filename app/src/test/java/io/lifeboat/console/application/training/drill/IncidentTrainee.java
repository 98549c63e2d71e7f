package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.trainee.TraineeFilter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The diagnoses that incidents need in addition to {@link ModelTrainee}. They see only what a
 * trainee sees.
 */
final class IncidentTrainee implements FactListener {
  private static final int SILENT_PERIODS = 4;

  /** A slow disk looks like a cut link until a write has returned and been measured. */
  private static final long WATCH_MICROS = 12_000_000;

  private final DrillSession session;
  private final Map<Set<NodeId>, Integer> silentPeriods = new HashMap<>();
  private final Set<String> said = new HashSet<>();
  private TraineeFilter filter = TraineeFilter.START;
  private @Nullable NodeId receivesSnapshot;
  private long nowMicros;
  private @Nullable Long askedMicros;

  IncidentTrainee(DrillSession session) {
    this.session = session;
  }

  @Override
  public synchronized void onFact(FactRecord record) {
    TraineeFilter.Step step = filter.next(record);
    filter = step.filter();
    nowMicros = record.atMicros();
    switch (step.seen() == null ? null : step.seen().fact()) {
      case Fact.Traffic traffic -> traffic.links().forEach(this::count);
      case Fact.MessageSent sent when sent.message() == MessageKind.INSTALL ->
          receivesSnapshot = sent.to();
      case null, default -> {}
    }
  }

  private void count(LinkTraffic link) {
    Set<NodeId> ends = Set.of(link.from(), link.to());
    if (link.rttMicros() != null) {
      silentPeriods.remove(ends);
    } else if (link.lost() > 0) {
      silentPeriods.merge(ends, 1, Integer::sum);
    }
  }

  /** Whether these rules have named the fault or still watch it, so that others must not guess. */
  synchronized boolean isAwaitingVerdict() {
    return (!said.isEmpty() || isWatching()) && isAsked();
  }

  synchronized void act() {
    if (isAsked()) {
      askedMicros = askedMicros == null ? nowMicros : askedMicros;
      if (!isWatching()) {
        diagnose(session.reducer().traineeState());
      }
    }
  }

  /** On call, the question comes before the evidence is complete. */
  private boolean isWatching() {
    return session.drill().isOnCall()
        && askedMicros != null
        && nowMicros - askedMicros < WATCH_MICROS;
  }

  private boolean isAsked() {
    return ModelTrainee.isOpen(session.status(), Standard.Diagnose.class);
  }

  private List<Set<NodeId>> silentLinks() {
    return silentPeriods.keySet().stream()
        .filter(ends -> silentPeriods.get(ends) >= SILENT_PERIODS)
        .toList();
  }

  private static List<NodeId> subjectsOf(AlarmKind kind, ConsoleState seen) {
    return seen.alarms().active().stream()
        .filter(line -> line.key().kind() == kind)
        .flatMap(line ->
            line.key().subject() instanceof AlarmSubject.Node(NodeId node)
                ? Stream.of(node)
                : Stream.of())
        .toList();
  }

  private static List<NodeId> nodes(ConsoleState seen, NodeStatus status) {
    return seen.nodes().stream()
        .filter(node -> node.status() == status)
        .map(ObservedNode::node)
        .toList();
  }

  private void diagnose(ConsoleState seen) {
    if (!seen.run().deployment().slowDisks().isEmpty()) {
      return; // a slow disk also silences links; the general rules name it
    }
    List<Set<NodeId>> silent = silentLinks();
    NodeId leader = seen.service().leader();
    List<NodeId> unreached =
        nodes(seen, NodeStatus.RUNNING).stream()
            .filter(node -> seen.service().leaderReady() && !node.equals(leader))
            .filter(node -> silent.contains(Set.of(node, leader)))
            .toList();
    List<NodeId> dead = nodes(seen, NodeStatus.KILLED);
    if (dead.size() > 2) {
      say(MalfunctionKind.NODE_KILLED, dead);
    } else if (receivesSnapshot != null
        && subjectsOf(AlarmKind.REPLICA_LAGGING, seen).contains(receivesSnapshot)
        && leader != null) {
      say(MalfunctionKind.LINK_SLOW, List.of(leader, receivesSnapshot));
    } else if (unreached.size() > 1 && 2 * unreached.size() < seen.nodes().size()) {
      say(MalfunctionKind.PARTITION, unreached);
    } else if (silent.size() <= 2
        && nodes(seen, NodeStatus.RUNNING).size() == seen.nodes().size()) {
      silent.forEach(ends ->
          say(
              MalfunctionKind.LINK_CUT,
              ends.stream().filter(end -> !end.isClient()).sorted().toList()));
    }
  }

  private void say(MalfunctionKind kind, List<NodeId> nodes) {
    if (said.add(kind.word() + nodes)) {
      session.diagnose(kind, nodes);
    }
  }
}
