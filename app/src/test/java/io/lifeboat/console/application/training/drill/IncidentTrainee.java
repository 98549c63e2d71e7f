package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rules that incidents need in addition to {@link ModelTrainee}. They see only what a trainee
 * sees.
 */
final class IncidentTrainee implements FactListener {
  private static final Logger log = LoggerFactory.getLogger(IncidentTrainee.class);
  private static final int SILENT_PERIODS = 4;
  private static final String DIAGNOSED = "diagnosed";
  private static final int FIRST_NEW_NODE = 6;

  private final Cluster cluster;
  private final DrillSession session;
  private final Map<Set<NodeId>, Integer> silentPeriods = new HashMap<>();
  private final Set<String> done = new HashSet<>();
  private TraineeView filter = TraineeView.START;
  private @Nullable NodeId receivesSnapshot;
  private CompletableFuture<Outcome> adding = CompletableFuture.completedFuture(Outcome.Ok.PLAIN);

  IncidentTrainee(Cluster cluster, DrillSession session) {
    this.cluster = cluster;
    this.session = session;
  }

  @Override
  public synchronized void onFact(FactRecord record) {
    TraineeView.Step step = filter.next(record);
    filter = step.view();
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

  /** Whether these rules have named the fault, so that the general ones must not guess too. */
  synchronized boolean isAwaitingVerdict() {
    return done.contains(DIAGNOSED)
        && session.view().tasks().stream()
            .anyMatch(
                task ->
                    task.stage() == TaskState.Stage.OPEN
                        && task.task().standard() instanceof Standard.Diagnose);
  }

  /**
   * @param repairs whether to do more than diagnose
   */
  synchronized void act(boolean repairs) {
    ConsoleState seen = session.reducer().traineeState();
    for (TaskState task : session.view().tasks()) {
      if (task.stage() == TaskState.Stage.OPEN
          && (repairs || task.task().standard() instanceof Standard.Diagnose)) {
        switch (task.task().standard()) {
          case Standard.Diagnose _ -> diagnose(seen);
          case Standard.ReplicasAgree _ when done.contains(MalfunctionKind.LINK_SLOW.word()) ->
              submit(new OperatorCommand.SetWorkload(seen.workload().withEnabled(false)));
          case Standard.Margin _ when done.contains("recover-quorum") -> grow(seen);
          case Standard.Voters _ when session.drill().acceptsRecovery() ->
              carryOut("recover-quorum", seen);
          case Standard.Restore _ -> restoreService(seen);
          case Standard.Leader _ -> carryOut("transfer-leadership", seen);
          case Standard.Voters _ -> carryOut("remove-node", seen);
          default -> {}
        }
      }
    }
  }

  private List<Set<NodeId>> silentLinks() {
    return silentPeriods.keySet().stream()
        .filter(ends -> silentPeriods.get(ends) >= SILENT_PERIODS)
        .toList();
  }

  private static List<NodeId> subjectsOf(AlarmKind kind, ConsoleState seen) {
    return seen.alarms().active().stream()
        .filter(line -> line.key().kind() == kind)
        .flatMap(
            line ->
                line.key().subject() instanceof AlarmSubject.Node(NodeId node)
                    ? Stream.of(node)
                    : Stream.of())
        .toList();
  }

  private static List<NodeId> nodes(ConsoleState seen, NodeStatus status) {
    return seen.nodes().stream()
        .filter(node -> node.status() == status)
        .map(NodeView::node)
        .toList();
  }

  private void diagnose(ConsoleState seen) {
    if (!seen.run().surroundings().slowDisks().isEmpty()) {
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
      silent.forEach(
          ends ->
              say(
                  MalfunctionKind.LINK_CUT,
                  ends.stream().filter(end -> !end.isClient()).sorted().toList()));
    }
  }

  private void restoreService(ConsoleState seen) {
    NodeId leader = seen.service().leader();
    if (leader != null && silentLinks().contains(Set.of(leader, NodeId.CLIENT))) {
      carryOut("transfer-leadership", seen);
    } else {
      nodes(seen, NodeStatus.KILLED).stream()
          .findFirst()
          .ifPresent(dead -> submit(new OperatorCommand.StartNode(dead)));
    }
  }

  private void carryOut(String command, ConsoleState seen) {
    switch (command) {
      case "transfer-leadership" ->
          nodes(seen, NodeStatus.RUNNING).stream()
              .filter(node -> !node.equals(seen.service().leader()))
              .findFirst()
              .ifPresent(node -> submit(new OperatorCommand.TransferLeadership(node)));
      case "recover-quorum" ->
          seen.nodes().stream()
              .filter(node -> node.status() == NodeStatus.RUNNING)
              .max(Comparator.comparingLong(NodeView::lastLogIndex))
              .ifPresent(survivor -> submit(new OperatorCommand.RecoverQuorum(survivor.node())));
      case "remove-node" ->
          nodes(seen, NodeStatus.KILLED)
              .forEach(dead -> submit(new OperatorCommand.RemoveNode(dead)));
      default -> {}
    }
  }

  /** Adds one node at a time, each after the previous one has a vote. */
  private void grow(ConsoleState seen) {
    int voters = seen.members().voters().size();
    NodeId next = NodeId.of(FIRST_NEW_NODE + voters - 1);
    if (voters < 3 && seen.service().leaderReady() && adding.isDone()) {
      adding =
          cluster
              .submit(new OperatorCommand.AddNode(next), Actor.OPERATOR)
              .outcome()
              .toCompletableFuture();
      adding.thenAccept(outcome -> log.warn("Add {}: {}", next, outcome));
    }
  }

  private void say(MalfunctionKind kind, List<NodeId> nodes) {
    done.addAll(List.of(DIAGNOSED, kind.word()));
    if (done.add(kind.word() + nodes)) {
      session.diagnose(kind, nodes);
    }
  }

  /** Each kind of command once. */
  private void submit(Command command) {
    if (done.add(CommandNames.of(command))) {
      cluster.submit(command, Actor.OPERATOR);
    }
  }
}
