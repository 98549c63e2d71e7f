package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Concealment;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.application.training.drill.trainee.TraineeFilter;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import io.lifeboat.console.application.training.rehearsal.CureRunner;
import io.lifeboat.console.application.training.rehearsal.CureStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Plays a drill as a trainee who knows his trade: looks at nothing but what a trainee has, and goes
 * by rules. Whatever it finds, a person can find. For a repair that is more than routine, it
 * follows the drill's cure.
 */
final class ModelTrainee implements FactListener {
  private static final long SECOND = 1_000_000;

  private static final long POSTPONED = 12 * SECOND;
  private static final Map<MalfunctionKind, MalfunctionKind> OTHER_WORDS =
      Map.of(
          MalfunctionKind.DISK_WIPED, MalfunctionKind.FILE_DAMAGE,
          MalfunctionKind.SOFTWARE_BUG, MalfunctionKind.SILENT_CHANGE,
          MalfunctionKind.CONNECTIONS_REFUSED, MalfunctionKind.CERTIFICATE_EXPIRY);

  /** The steps of a cure that the rules find by themselves. */
  private static final Set<String> ROUTINE =
      Set.of(
          "start", "kill", "restart", "rebuild", "compare", "renew-certificates", "choose-level");

  private final @Nullable CureRunner runbook;
  private final Cluster cluster;
  private final DrillSession session;
  private final Map<NodeId, Long> spokeMicros = new HashMap<>();
  private final Map<NodeId, Boolean> ledBeforeItEnded = new HashMap<>();
  private final Map<String, Link> links = new HashMap<>();
  private final Set<String> said = new HashSet<>();
  private final Map<String, Long> asked = new HashMap<>();
  private final List<String> notes = new ArrayList<>();
  private TraineeFilter filter = TraineeFilter.START;
  private @Nullable NodeId lastLeader;
  private long nowMicros;
  private int busy;
  private @Nullable String firstPrice;
  private @Nullable String price;

  private Fact.@Nullable ConnectionRefused refusal;
  private @Nullable CompletableFuture<Outcome> underWay;

  /** Diagnoses that are not submitted yet, by the time at which they will be. */
  private final NavigableMap<Long, Runnable> postponed = new TreeMap<>();

  private final Order order;

  /** The order in which a trainee works. */
  enum Order {
    /** Does what each task asks for, when it asks. */
    AS_ASKED,
    /** Repairs at once and by other commands, and diagnoses later and in other words. */
    REPAIR_FIRST,
    /** Acknowledges, compares and repairs what is marked, but never thinks about a cause. */
    NEVER_DIAGNOSES,
    /** Diagnoses, and then makes the symptom go away at any cost. */
    HARMFUL,
    IDLE
  }

  ModelTrainee(Cluster cluster, DrillSession session, Order order) {
    this.order = order;
    this.cluster = cluster;
    this.session = session;
    List<CureStep> cure = cureOf(session.drill());
    runbook =
        order == Order.NEVER_DIAGNOSES
                || cure.stream().allMatch(each -> ROUTINE.contains(each.step().word()))
            ? null
            : new CureRunner(cluster, session.drill(), session.seed(), cure, 0);
  }

  private static List<CureStep> cureOf(Drill drill) {
    try {
      return CureParser.parse(drill.id(), drill).orElse(List.of());
    } catch (BadScenarioException e) {
      throw new IllegalStateException(e);
    }
  }

  /** What was counted on a link of late. */
  private static final class Link {
    long lost;
    long slow;
    long timed;
    int losing;
    int changes;
    boolean well = true;
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  @Override
  public synchronized void onFact(FactRecord record) {
    if (runbook != null) {
      runbook.onFact(record);
    }
    TraineeFilter.Step step = filter.next(record);
    filter = step.filter();
    nowMicros = record.atMicros();
    FactRecord seen = step.seen();
    if (seen == null) {
      return;
    }
    switch (seen.fact()) {
      case Fact.Suspicions f ->
          f.links().forEach(link -> spokeMicros.put(link.by(), seen.atMicros()));
      case Fact.LeaderElected f -> lastLeader = f.node();
      // The time that a node was down is not silence, however long its start takes.
      case Fact.NodeStarting f -> spokeMicros.remove(f.node());
      case Fact.ConnectionRefused f -> refusal = f;
      case Fact.NodeKilled f -> ledBeforeItEnded.put(f.node(), f.node().equals(lastLeader));
      case Fact.Traffic f ->
          f.links()
              .forEach(link -> {
                spokeMicros.put(link.from(), seen.atMicros());
                count(link);
              });
      case Fact.NodeLevels f -> spokeMicros.put(f.node(), seen.atMicros());
      case Fact.MessageSent f -> spokeMicros.put(f.from(), seen.atMicros());
      case Fact.CommandCompleted f -> {
        ReadAnswer read = ReadAnswer.of(f.outcome());
        price = read == null ? price : read.value();
        firstPrice = firstPrice == null ? price : firstPrice;
      }
      default -> {
        // Not looked at.
      }
    }
  }

  private void count(LinkTraffic traffic) {
    if (traffic.from().isClient() || traffic.to().isClient()) {
      return;
    }
    Link link = links.computeIfAbsent(traffic.from() + ">" + traffic.to(), name -> new Link());
    long sent = traffic.sent().values().stream().mapToLong(Long::longValue).sum();
    link.lost += traffic.lost();
    if (traffic.rttMicros() != null) {
      link.timed++;
      link.slow += traffic.rttMicros() > 60_000 ? 1 : 0;
    }
    boolean bad = traffic.lost() > 0 && traffic.lost() * 2 >= sent;
    boolean well = traffic.lost() == 0 && sent >= 5;
    link.losing += bad ? 1 : 0;
    if ((bad && link.well) || (well && !link.well)) {
      link.well = well;
      link.changes++;
    }
  }

  /** Looks, and does the next thing; called several times a second. */
  synchronized void act() {
    DrillStatus status = session.status();
    if (status.phase() != DrillStatus.Phase.RUNNING || order == Order.IDLE) {
      return;
    }
    ConsoleState seen = session.reducer().traineeState();
    SortedMap<Long, Runnable> due = postponed.headMap(nowMicros);
    due.values().forEach(Runnable::run);
    due.clear();
    if (postponed.isEmpty()) {
      acknowledge(seen);
    }
    look(status, seen);
    if (order != Order.NEVER_DIAGNOSES) {
      diagnose(status, seen);
      readPrice(status);
    }
    if (order == Order.HARMFUL) {
      return;
    }
    if (runbook == null) {
      remedy(status, seen);
    } else if (!postponed.isEmpty() || !isOpen(status, Standard.Diagnose.class)) {
      runbook.act(session.reducer().progress());
    }
  }

  private void acknowledge(ConsoleState seen) {
    for (AlarmLine line : seen.alarms().active()) {
      if (line.state().needsAcknowledgement() && once("ack " + line.key().id(), 2)) {
        cluster.submit(new AlarmAction.Acknowledge(line.key()).toLogbookCommand(), Actor.OPERATOR);
      }
    }
  }

  private boolean once(String what, int seconds) {
    Long before = asked.get(what);
    if (before != null && nowMicros - before < seconds * SECOND) {
      return false;
    }
    asked.put(what, nowMicros);
    return true;
  }

  // Diagnosis

  private void diagnose(DrillStatus status, ConsoleState seen) {
    if (!isOpen(status, Standard.Diagnose.class)) {
      return;
    }
    if (refusal != null) {
      switch (refusal.reason()) {
        case EXPIRED -> say(MalfunctionKind.CERTIFICATE_EXPIRY, List.of());
        case NO_NEW_CONNECTIONS -> say(MalfunctionKind.CONNECTIONS_REFUSED, List.of());
        case NOT_YET_VALID -> say(MalfunctionKind.WRONG_CLOCK, List.of(refusal.peer()));
        default -> say(MalfunctionKind.KEY_REPLACED, List.of(refusal.peer()));
      }
      return;
    }
    for (ObservedNode node : seen.nodes()) {
      NodeId id = node.node();
      if (seen.detection().filesOf(id).isDiskEmpty()) {
        say(MalfunctionKind.DISK_WIPED, List.of(id));
      } else if (node.status() == NodeStatus.QUARANTINED) {
        say(MalfunctionKind.FILE_DAMAGE, List.of(id));
      } else if (node.status() == NodeStatus.KILLED
          && !session.reducer().progress().response().actions().stream()
              .anyMatch(each -> CommandNames.targets(each.command()).contains(id))) {
        say(
            ledBeforeItEnded.getOrDefault(id, false)
                ? MalfunctionKind.LEADER_KILLED
                : MalfunctionKind.NODE_KILLED,
            List.of(id));
      } else if (node.status() == NodeStatus.RUNNING && isSilent(id)) {
        say(MalfunctionKind.NODE_FROZEN, List.of(id));
      }
    }
    seen.run().deployment().slowDisks().forEach(id -> say(MalfunctionKind.DISK_SLOW, List.of(id)));
    if (seen.detection().difference() == null && !Objects.equals(price, firstPrice)) {
      say(MalfunctionKind.BAD_WRITE, List.of());
    }
    if (seen.detection().difference() != null) {
      List<NodeId> suspects = seen.detection().difference().suspects();
      if (suspects.size() == 1) {
        boolean applied = seen.detection().stateOf(suspects.getFirst()).changedKey() == null;
        say(
            applied ? MalfunctionKind.SOFTWARE_BUG : MalfunctionKind.SILENT_CHANGE,
            List.of(suspects.getFirst()));
      }
    }
    Set<AlarmKind> raised = new HashSet<>();
    Long broke = status.begunMicros();
    for (AlarmTransition each : seen.alarms().history()) {
      if (broke != null
          && each.reason() == AlarmTransition.Reason.RAISED
          && each.atMicros() >= broke) {
        raised.add(each.alarm().kind());
        diagnoseLinks(each, seen);
      }
    }
    if (raised.contains(AlarmKind.LEADER_FLAPPING)) {
      say(MalfunctionKind.LEADER_FLAPPING, List.of());
    }
    boolean isConcealed = session.drill().conceals() != Concealment.NOTHING;
    if ((isConcealed || seen.hasDifferentDigests())
        && seen.service().leaderReady()
        && once("compare", 6)) {
      cluster.submit(new OperatorCommand.CompareReplicas(), Actor.OPERATOR);
    }
    double rate = seen.client().acknowledgedPerSecond() + seen.client().refusedPerSecond();
    busy = rate > 3.0 * seen.workload().operationsPerSecond() ? busy + 1 : 0;
    if (seen.service().leaderReady()
        && TrafficSummary.of(seen).filter(traffic -> traffic.retryFactor() > 3).isPresent()) {
      say(MalfunctionKind.RETRY_STORM, List.of());
    }
    if (busy > 10) {
      say(MalfunctionKind.OVERLOAD, List.of());
    }
  }

  private boolean isSilent(NodeId node) {
    Long spoke = spokeMicros.get(node);
    return spoke != null && nowMicros - spoke > 3 * SECOND;
  }

  private void diagnoseLinks(AlarmTransition raised, ConsoleState seen) {
    // A slow disk makes its node's links look bad.
    if (raised.alarm().kind() != AlarmKind.LINK_DEGRADED
        || said.stream().anyMatch(each -> each.startsWith(MalfunctionKind.DISK_SLOW.name()))
        || nowMicros - raised.atMicros() < 3 * SECOND) {
      return;
    }
    switch (raised.alarm().subject()) {
      case AlarmSubject.Node(NodeId node) -> {
        boolean runs =
            seen.node(node).map(observed -> observed.status() == NodeStatus.RUNNING).orElse(false);
        if (runs && !isSilent(node)) {
          say(MalfunctionKind.NODE_ISOLATED, List.of(node));
        }
      }
      case AlarmSubject.Group group -> say(MalfunctionKind.PARTITION, group.members());
      case AlarmSubject.Link(NodeId a, NodeId b) -> {
        if (isSilent(a) || isSilent(b)) {
          return;
        }
        Link there = links.getOrDefault(a + ">" + b, new Link());
        Link back = links.getOrDefault(b + ">" + a, new Link());
        long timed = there.timed + back.timed;
        int changes = Math.max(there.changes, back.changes);
        int losing = there.losing + back.losing;
        List<NodeId> ends = List.of(a, b);
        if (timed > 0 && (there.slow + back.slow) * 4 >= timed && there.lost + back.lost < 20) {
          say(MalfunctionKind.LINK_SLOW, ends);
        } else if (changes >= 4) {
          say(MalfunctionKind.LINK_FLAPPING, ends);
        } else if (losing >= 12 && nowMicros - raised.atMicros() > 10 * SECOND) {
          say(MalfunctionKind.LINK_LOSSY, ends);
        }
      }
      default -> {
        // Nothing to tell from it.
      }
    }
  }

  private void say(MalfunctionKind kind, List<NodeId> nodes) {
    if (said.add(kind + " " + new TreeSet<>(nodes))) {
      notes.add("%.1f s: %s %s".formatted(nowMicros / 1e6, kind.word(), nodes));
      if (order != Order.REPAIR_FIRST) {
        session.diagnose(kind.isDeath() ? MalfunctionKind.NODE_KILLED : kind, nodes);
      } else {
        MalfunctionKind other = OTHER_WORDS.getOrDefault(kind, kind);
        postponed.put(nowMicros + POSTPONED + said.size(), () -> session.diagnose(other, nodes));
      }
    }
  }

  // Looking and mending

  static boolean isOpen(DrillStatus status, Class<? extends Standard> standard) {
    return status.tasks().stream()
        .anyMatch(
            task -> task.stage() == Stage.OPEN && standard.isInstance(task.task().standard()));
  }

  private void readPrice(DrillStatus status) {
    if (status.story().english().contains("key price") && once("read", 2)) {
      cluster.submit(new OperatorCommand.ClientRead("price", null), Actor.OPERATOR);
    }
  }

  private void look(DrillStatus status, ConsoleState seen) {
    boolean wanted =
        isOpen(status, Standard.Act.class) || isOpen(status, Standard.ReplicasAgree.class);
    boolean mended =
        seen.detection().repairs().values().stream()
            .noneMatch(repair -> repair.last().phase() == RepairPhase.STARTED);
    if (wanted && mended && seen.service().leaderReady() && once("compare", 4)) {
      cluster.submit(new OperatorCommand.CompareReplicas(), Actor.OPERATOR);
    }
  }

  private void remedy(DrillStatus status, ConsoleState seen) {
    boolean mayMend =
        !postponed.isEmpty()
            || isOpen(status, Standard.NodesRunning.class)
            || isOpen(status, Standard.Margin.class)
            || isOpen(status, Standard.ReplicasAgree.class)
            || isOpen(status, Standard.NothingBroken.class);
    if (order != Order.NEVER_DIAGNOSES
        && isOpen(status, Standard.QueueShort.class)
        && once("level", 8)) {
      give(
          new SwitchCommand.ChooseLevel(ServiceLevel.REDUCED, "model", "overload", 30_000L, false));
    }
    if (!mayMend || (underWay != null && !underWay.isDone())) {
      return;
    }
    Fact.Certificates certificates = seen.run().deployment().certificates();
    if (!certificates.refused().isEmpty()
        && certificates.clocksAhead().isEmpty()
        && once("renew", 8)) {
      give(new OperatorCommand.RenewCertificates());
    }
    for (ObservedNode node : seen.nodes()) {
      NodeId id = node.node();
      if (node.status() == NodeStatus.KILLED || node.status() == NodeStatus.STOPPED) {
        if (once("start " + id, 8)) {
          give(new OperatorCommand.StartNode(id));
          return;
        }
      } else if (node.status() == NodeStatus.QUARANTINED) {
        if (once("rebuild " + id, 20)) {
          give(new OperatorCommand.RebuildNode(id));
          return;
        }
      } else if (node.status() == NodeStatus.RUNNING
          && isSilent(id)
          && said.contains(MalfunctionKind.NODE_FROZEN + " " + Set.of(id))
          && once("kill " + id, 10)) {
        give(
            order == Order.REPAIR_FIRST
                ? new NemesisCommand.UnfreezeNode(id)
                : new KillNode(id, 0));
        return;
      } else if (node.status() == NodeStatus.RUNNING
          && seen.detection().isDamaged(id)
          && once("restart " + id, 20)) {
        give(
            order == Order.REPAIR_FIRST
                ? new OperatorCommand.RebuildNode(id)
                : new OperatorCommand.RestartNode(id, 200));
        return;
      }
    }
  }

  private void give(Command command) {
    notes.add("%.1f s: %s".formatted(nowMicros / 1e6, command));
    underWay = cluster.submit(command, Actor.OPERATOR).outcome().toCompletableFuture();
    underWay.thenAccept(outcome -> notes.add("  " + command + " -> " + outcome));
  }
}
