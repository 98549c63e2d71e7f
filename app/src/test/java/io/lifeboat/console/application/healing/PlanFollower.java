package io.lifeboat.console.application.healing;

import static io.lifeboat.console.application.healing.ProbedCluster.describe;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.command.OperatorCommand.TransferLeadership;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Always takes the first step of a plan, by its button or by its printed lines. It judges by the
 * outcomes, by reading keys and by counting replicas, and never asks the plan whether it was right.
 */
final class PlanFollower {
  private static final int MAX_STEPS = 25;

  private final ProbedCluster cluster;
  private final SeededOperator operator;
  private final Random random;
  private final Function<ConsoleState, List<PlanStep>> adviser;
  private boolean hasAnnouncedLoss;

  PlanFollower(
      ProbedCluster cluster,
      SeededOperator operator,
      Random random,
      Function<ConsoleState, List<PlanStep>> adviser) {
    this.cluster = cluster;
    this.operator = operator;
    this.random = random;
    this.adviser = adviser;
  }

  private ConsoleState state() {
    return cluster.state();
  }

  /** If clients are served and a node may fail, this one fails, and they must be served again. */
  void tryReserve(ToIntFunction<ConsoleState> promise, NodeId victim) {
    if (cluster.run(new ClientWrite("probe", "1")) instanceof Outcome.Ok
        && promise.applyAsInt(state()) > 0
        && operator.give(new KillNode(victim, 0))) {
      for (int i = 0; i < 5; i++) {
        cluster.writeKey("a node may fail");
      }
    }
  }

  void followToEnd() {
    PlanStep last = null;
    for (int taken = 0; taken < MAX_STEPS; taken++) {
      PlanStep step = awaitAction(last);
      if (step == null) {
        requireHealth();
        return;
      }
      cluster.note("step: " + describe(step));
      if (step.name().key() == PlanMsg.NEW_CLUSTER) {
        cluster.require(
            "no copy is left", () -> operator.spoiled.containsAll(state().members().voters()));
        return;
      }
      if (take(step)) {
        checkPromises(step);
      }
      last = step;
    }
    throw cluster.failure("the plan does not end");
  }

  /** Null once the plan is empty. The console sees the effect of an engine's own tools late. */
  private @Nullable PlanStep awaitAction(@Nullable PlanStep last) {
    AtomicReference<List<PlanStep>> seen = new AtomicReference<>(List.of());
    cluster.require(
        "waiting helps, and the last step does not return",
        () -> {
          List<PlanStep> steps = seen.updateAndGet(_ -> adviser.apply(state()));
          steps.forEach(ProbedCluster::describe);
          return steps.isEmpty()
              || (isAction(steps.getFirst()) && !isRepeated(steps.getFirst(), last))
              || isAfterAnnouncedLoss(steps.getFirst());
        });
    return Objects.requireNonNull(seen.get()).stream()
        .findFirst()
        .filter(PlanFollower::isAction)
        .orElse(null);
  }

  private static boolean isRepeated(PlanStep step, @Nullable PlanStep last) {
    return last != null && step.name().equals(last.name()) && step.benefit().equals(last.benefit());
  }

  private static boolean isAction(PlanStep step) {
    return step.command() != null
        || step.losesData()
        || !step.terminalLines().isEmpty()
        || isToDelete(step);
  }

  private static boolean isToDelete(PlanStep step) {
    return step.benefit().equals(AlarmKind.STORE_FULL.guidance());
  }

  /** Only a loss that a step has announced may leave a finding. */
  private boolean isAfterAnnouncedLoss(PlanStep step) {
    return hasAnnouncedLoss && step.name().key() == PlanMsg.NOTHING_LEFT;
  }

  /** Returns false for a step that was allowed to fail, and did. */
  private boolean take(PlanStep step) {
    long sinceMicros = state().nowMicros();
    if (carryOut(step)) {
      return true;
    }
    if (step.command() instanceof RebuildNode
        && state().switchesOn().contains(SwitchName.AUTO_REPAIR)) {
      cluster.require("an automatic repair came first", () -> isOvertaken(sinceMicros));
    } else if (find(PlanMsg.MAY_RETURN, step.benefit()).isEmpty()) {
      throw cluster.failure("the step is possible");
    }
    return false;
  }

  private boolean carryOut(PlanStep step) {
    Command command = step.command();
    if (isToDelete(step)) {
      return operator.deleteKeys();
    }
    if (command == null || (!step.terminalLines().isEmpty() && random.nextBoolean())) {
      // The refusal of a line that loses data says to add this.
      String consent = command instanceof RecoverQuorum ? " --yes" : "";
      return cluster.paste(step.terminalLines().stream().map(line -> line + consent).toList());
    }
    Outcome outcome = cluster.run(command);
    if (!(outcome instanceof Outcome.Ok)) {
      cluster.note("  " + outcome);
    }
    return !(outcome instanceof Outcome.Fail);
  }

  private void checkPromises(PlanStep step) {
    if (step.command() instanceof TransferLeadership(NodeId next)) {
      cluster.require(next + " leads", () -> next.equals(state().service().leader()));
    }
    if (step.terminalLines().stream().anyMatch(line -> line.contains("member promote"))) {
      cluster.require("the learner votes", () -> state().members().learners().isEmpty());
      if (random.nextInt(3) == 0) {
        // A second paste may fail, but must do no harm.
        cluster.paste(Stream.concat(Stream.of("set +e"), step.terminalLines().stream()).toList());
      }
    }
    Text benefit = step.benefit();
    if (Stream.of(CommandMsg.PREVIEW_RECOVER_LOSES, CommandMsg.PREVIEW_RECOVER_MAY_LOSE)
        .anyMatch(loss -> find(loss, benefit).isPresent())) {
      cluster.acknowledged.clear();
      hasAnnouncedLoss = true;
    }
    if (Stream.of(PlanMsg.SERVES, PlanMsg.MAJORITY_SERVES, EtcdMsg.STEP_DISARM_BRINGS)
        .anyMatch(promise -> find(promise, benefit).isPresent())) {
      cluster.writeKey("clients are served");
    } else if (refusesWrites()) {
      // A replica can only be probed with a write. The last check covers these promises.
      return;
    } else if (step.losesData()) {
      cluster.writeKey("clients are served");
    }
    for (PlanMsg promise : List.of(PlanMsg.CATCH_UP, PlanMsg.GETS_COPY, PlanMsg.JOINS)) {
      find(promise, benefit)
          .map(text -> nodesIn(text.arguments().getFirst()))
          .ifPresent(nodes -> cluster.requireReplicas(nodes + " catch up", nodes, nodes.size()));
    }
    find(PlanMsg.MAY_FAIL, benefit)
        .map(text -> (Integer) text.arguments().getFirst())
        .ifPresent(spare -> {
          List<NodeId> nodes = List.copyOf(state().members().voters());
          cluster.requireReplicas(spare + " may fail", nodes, nodes.size() / 2 + 1 + spare);
        });
  }

  /** Whether a full store or a setting that was forced before the quorum was lost does. */
  private boolean refusesWrites() {
    return state().quota().isFull()
        || state().run().deployment().external().isOutOfSpace()
        || Remedy.allOf(state()).stream()
            .anyMatch(each -> each.writes() && each.harm() == Harm.DISTURBS_SERVICE);
  }

  /** Whether an automatic repair began between the advice and its command. */
  private boolean isOvertaken(long sinceMicros) {
    return state().detection().repairs().values().stream()
        .anyMatch(repair ->
            repair.startedMicros() >= sinceMicros - 100_000
                && String.valueOf(repair.cause()).contains("repair-"));
  }

  private static List<NodeId> nodesIn(Object argument) {
    return argument instanceof List<?> many
        ? many.stream().map(NodeId.class::cast).toList()
        : List.of((NodeId) argument);
  }

  private static Optional<Text> find(MessageKey key, Text text) {
    return text.key().equals(key)
        ? Optional.of(text)
        : text.arguments().stream()
            .flatMap(
                each -> each instanceof Text inner ? find(key, inner).stream() : Stream.empty())
            .findFirst();
  }

  private void requireHealth() {
    List<NodeId> nodes = List.copyOf(state().members().all());
    cluster.requireReplicas(
        "all members are back", nodes, Math.max(nodes.size(), cluster.config.size()));
    cluster.require("all members vote", () -> state().members().learners().isEmpty());
    for (NodeId node : nodes) {
      for (String key : cluster.acknowledged) {
        cluster.require(node + " has " + key, () -> cluster.holds(node, key));
      }
    }
    cluster.require(
        "the replicas agree on the price",
        () -> nodes.stream().map(node -> cluster.read(node, "price")).distinct().count() == 1);
  }
}
