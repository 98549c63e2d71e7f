package io.lifeboat.console.application.terminal;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.account.WorkAccount;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.healing.PlanStep;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.NodeHealth;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Messages;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The state of the cluster for a script. Only sentences and titles are translated. */
final class StatusJson {
  private StatusJson() {}

  static String format(ConsoleState state, EngineKind engine, Messages messages) {
    ObjectNode root =
        JsonMappers.INDENTED
            .createObjectNode()
            .put("sentence", messages.format(Headline.of(state).sentence()))
            .put("engine", kebabCase(engine))
            .put("process", ProcessHandle.current().pid())
            .put("service", kebabCase(state.service().status()))
            .put("paused", state.clock().isPaused())
            .put("speedPercent", state.clock().percent());
    NodeId leader = state.service().leader();
    root.put("leader", leader == null ? null : leader.value()).put("term", state.service().term());
    ArrayNode nodes = root.putArray("nodes");
    state.remainingNodes().forEach(node -> describe(node, state, nodes.addObject()));
    state
        .storeUse()
        .ifPresentOrElse(
            use ->
                root.putObject("store")
                    .put("usedBytes", use.bytes())
                    .put("quotaBytes", use.quotaBytes()),
            () -> root.putNull("store"));
    ObjectNode degradation = root.putObject("degradation");
    new TreeMap<>(state.degradation().switches())
        .forEach((degradeSwitch, switchState) ->
            degradation
                .putObject(kebabCase(degradeSwitch))
                .put("on", switchState.isTurnedOn())
                .put("position", kebabCase(switchState.position()))
                .put("by", switchState.isForced() ? switchState.by() : null)
                .put("reason", switchState.isForced() ? switchState.reason() : null));
    if (!engine.isExternal()) {
      root.putPOJO("links", LinkTrouble.in(state));
      TrafficSummary.acrossFlips(state)
          .ifPresent(traffic ->
              root.putObject("load")
                  .put("requestsPerSecond", Math.round(traffic.total().offered()))
                  .put("retriesPerSecond", Math.round(traffic.clientRetries()))
                  .put("waiting", traffic.waiting()));
    }
    if (!state.work().workers().isEmpty()) {
      describeWork(state, root.putObject("ledger"));
    }
    StatusTable.switchesOn(state).forEach(root.putArray("switchesOn")::add);
    ArrayNode faults = root.put("faultsLocked", state.areFaultsLocked()).putArray("faults");
    state
        .faults()
        .forEach(
            each -> faults.addObject().put("id", each.id()).put("kind", kebabCase(each.kind())));
    ArrayNode alarms = root.putArray("alarms");
    for (AlarmLine alarm : state.visibleAlarms().active()) {
      alarms
          .addObject()
          .put("id", alarm.key().id())
          .put("priority", kebabCase(alarm.priority()))
          .put("cleared", alarm.clearedMicros() != null)
          .put("title", messages.format(alarm.title()));
    }
    ObjectNode customers = root.putObject("customers");
    for (CustomerExperience each : CustomerExperience.now(state)) {
      customers
          .putObject(kebabCase(each.request()))
          .put("standing", kebabCase(each.standing()))
          .put("failedPercent", each.failedPercent())
          .put("medianMs", each.medianMs())
          .put("staleMs", each.staleMs());
    }
    ArrayNode steps = root.putArray("plan");
    for (PlanStep step : RecoveryPlan.of(state).steps()) {
      ArrayNode lines =
          steps
              .addObject()
              .put("step", messages.format(step.name()))
              .put("benefit", messages.format(step.benefit()))
              .put("evidence", messages.format(step.evidence()))
              .put("losesData", step.losesData())
              .putArray("commands");
      step.terminalLines().forEach(lines::add);
    }
    root.put("clusterVersion", state.run().deployment().external().clusterVersion());
    return JsonMappers.INDENTED.writeValueAsString(root);
  }

  private static void describe(ObservedNode node, ConsoleState state, ObjectNode row) {
    ReplicaChecksum checksum = ReplicaChecksum.of(state, node);
    row.put("node", node.node().value())
        .put("status", kebabCase(node.status()))
        .put("available", node.isAvailable() && !node.cutOff());
    if (StatusTable.hasFigures(node)) {
      row.put("role", node.staleLeader() ? "stale-leader" : kebabCase(node.role()))
          .put("term", node.term())
          .put("index", node.commitIndex());
    } else {
      row.putNull("role").putNull("term").putNull("index");
    }
    if (!state.run().engine().isExternal()) {
      NodeHealth.of(state, node)
          .checks()
          .forEach(check -> row.put(check.id(), kebabCase(check.answer())));
    }
    row.put("checksum", checksum.digits()).put("replica", kebabCase(checksum.standing()));
    row.put("version", state.run().deployment().external().memberVersions().get(node.node()));
  }

  private static void describeWork(ConsoleState state, ObjectNode ledger) {
    WorkAccount account = state.work().account();
    ArrayNode workers =
        ledger
            .put("staleWritesAccepted", account.staleAccepted())
            .put("writesRefused", account.refused())
            .put("withoutWorkerMs", account.idleMicros(state.nowMicros()) / 1_000)
            .putArray("workers");
    for (Worker worker : account.workers().all()) {
      workers
          .addObject()
          .put("name", worker.name())
          .put("active", worker.works())
          .put("token", worker.token() > 0 ? (Long) worker.token() : null);
    }
  }
}
