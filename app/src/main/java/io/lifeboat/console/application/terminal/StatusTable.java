package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.healing.PlanStep;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.NodeHealth;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.NodeFormatter;
import io.lifeboat.console.application.state.narration.SiteFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.narration.WorkerFormatter;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.ShopMsg;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of the cluster for a person at a terminal. */
final class StatusTable {
  private static final String NONE = "–";

  private StatusTable() {}

  static String format(ConsoleState state, Messages messages) {
    List<String> lines =
        new ArrayList<>(List.of(messages.format(Headline.of(state).sentence()), ""));
    ClockState clock = state.clock();
    if (clock.isPaused()) {
      lines.addFirst(messages.get(ClockMsg.STATUS_PAUSED));
    } else if (clock.isSlowed()) {
      lines.addFirst(
          messages.get(ClockMsg.STATUS_SLOWED, Text.of(ClockMsg.SPEED_PERCENT, clock.percent())));
    }
    ExternalState external = state.run().deployment().external();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        Stream.of(
                TerminalMsg.NODE,
                TerminalMsg.ROLE,
                TerminalMsg.TERM,
                TerminalMsg.INDEX,
                TerminalMsg.CHECKSUM,
                TerminalMsg.VERSION)
            .map(messages::get)
            .toList());
    for (ObservedNode node : state.remainingNodes()) {
      rows.add(
          List.of(
              messages.nameOf(node.node()),
              messages.format(NodeFormatter.role(node)),
              hasFigures(node) ? String.valueOf(node.term()) : NONE,
              hasFigures(node) ? String.valueOf(node.commitIndex()) : NONE,
              messages.format(ReplicaChecksum.of(state, node).brief()),
              external.memberVersions().getOrDefault(node.node(), NONE)));
    }
    if (external.memberVersions().isEmpty()) {
      rows.replaceAll(row -> row.subList(0, row.size() - 1));
    }
    Columns.formatTable(rows, column -> column == 2 || column == 3)
        .forEach(row -> lines.add(row.stripTrailing()));
    lines.add("");
    SiteFormatter.lines(state).forEach(line -> lines.add(messages.format(line)));
    WorkerFormatter.lines(state).forEach(line -> lines.add(messages.format(line)));
    Optional.ofNullable(external.clusterVersion())
        .ifPresent(version -> lines.add(messages.get(TerminalMsg.CLUSTER_VERSION, version)));
    state.storeUse().ifPresent(use -> lines.add(messages.format(use.describe())));
    if (!state.run().engine().isExternal()) {
      lines.addAll(describeEvidence(state, messages));
    }
    lines.add(messages.get(TerminalMsg.DEGRADATION, orNone(degradeSwitches(state))));
    describeOverrides(state.degradation())
        .forEach(line -> lines.add("  " + PlainLine.of(messages.format(line))));
    lines.add(messages.get(TerminalMsg.SWITCHES, orNone(switchesOn(state))));
    lines.add(messages.format(describeFaults(state)));
    List<AlarmLine> alarms = state.visibleAlarms().active();
    lines.add(messages.get(alarms.isEmpty() ? TerminalMsg.NO_ALARMS : TerminalMsg.ALARMS));
    for (AlarmLine alarm : alarms) {
      lines.add(
          "  "
              + messages.format(
                  alarm.clearedMicros() == null
                      ? alarm.title()
                      : Text.of(TerminalMsg.CLEARED, alarm.title())));
    }
    lines.addAll(describeCustomers(CustomerExperience.now(state), messages));
    lines.addAll(describePlan(RecoveryPlan.of(state), messages));
    return String.join("\n", lines);
  }

  /** What the window shows on the node panel, on Links and on Degradation. */
  private static List<String> describeEvidence(ConsoleState state, Messages messages) {
    List<String> lines = new ArrayList<>();
    for (ObservedNode node : state.remainingNodes()) {
      NodeHealth health = NodeHealth.of(state, node);
      if (health.checks().stream().anyMatch(check -> check.answer() == NodeHealth.Answer.NO)) {
        List<Text> checks =
            health.checks().stream()
                .map(
                    check -> Text.of(TerminalMsg.NODE_CHECKS, check.name(), check.answer().label()))
                .toList();
        lines.add(
            messages.nameOf(node.node())
                + "  "
                + checks.stream().map(messages::format).collect(Collectors.joining(" · ")));
      }
    }
    List<LinkTrouble> links = LinkTrouble.in(state);
    lines.add(messages.get(links.isEmpty() ? TerminalMsg.NO_LINK_TROUBLE : TerminalMsg.LINKS));
    links.forEach(link -> lines.add("  " + messages.format(link.describe())));
    TrafficSummary.acrossFlips(state)
        .ifPresent(traffic ->
            lines.add(
                messages.get(
                    TerminalMsg.LOAD,
                    traffic.total().offered(),
                    state.workload().enabled() ? state.workload().operationsPerSecond() : 0,
                    traffic.clientRetries(),
                    traffic.waiting())));
    return lines;
  }

  /** Who has set what, and why. */
  private static List<Text> describeOverrides(DegradationState degradation) {
    List<Text> lines = new ArrayList<>();
    new TreeMap<>(degradation.switches())
        .forEach((name, now) -> {
          if (now.isForced()) {
            lines.add(setBy(EnumNames.kebabCase(name), now.by(), now.reason()));
          }
        });
    DegradationState.LevelState level = degradation.level();
    if (level != null && level.chosen() != null) {
      Text name = Text.of(TerminalMsg.LEVEL, EnumNames.kebabCase(level.chosen()));
      lines.add(setBy(name, level.by(), level.reason()));
    }
    DegradationState.PolicyState policy = degradation.policy();
    if (policy.source() != null && policy.by() != null) {
      Text name = Text.of(TerminalMsg.POLICY, DegradationFormatter.of(policy.source()));
      lines.add(setBy(name, policy.by(), null));
    }
    return lines;
  }

  private static Text setBy(Object what, @Nullable String by, @Nullable String reason) {
    Text line = Text.of(TerminalMsg.SET_BY, what, by == null || by.isBlank() ? NONE : by);
    return reason == null || reason.isBlank()
        ? line
        : Text.of(TerminalMsg.SET_BECAUSE, line, reason);
  }

  private static List<String> describeCustomers(List<CustomerExperience> all, Messages messages) {
    List<String> lines =
        new ArrayList<>(all.isEmpty() ? List.of() : List.of("", messages.get(ShopMsg.TITLE)));
    for (CustomerExperience each : all) {
      lines.add(
          "  "
              + messages.get(
                  ShopMsg.NAMED, CustomerExperience.nameOf(each.request()), each.describe()));
    }
    return lines;
  }

  private static List<String> describePlan(RecoveryPlan plan, Messages messages) {
    if (plan.steps().isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("", messages.get(PlanMsg.TITLE)));
    int number = 0;
    for (PlanStep step : plan.steps()) {
      lines.add("  " + ++number + ". " + messages.format(step.name()));
      lines.add("     " + messages.format(Wording.joinSentences(step.evidence(), step.benefit())));
      // A prompt would be pasted with the lines, and later steps may not be possible yet.
      if (number == 1) {
        step.script().lines().forEach(line -> lines.add("       " + line));
      }
    }
    return List.copyOf(lines);
  }

  private static Text describeFaults(ConsoleState state) {
    if (state.ledger().hidden()) {
      return Text.of(TerminalMsg.IN_DRILL);
    }
    List<Text> faults =
        Stream.concat(
                state.faults().stream()
                    .map(each ->
                        Text.of(
                            TerminalMsg.FAULT,
                            each.id(),
                            FaultKindNames.noun(each.kind(), each.targets()))),
                state.ledger().damage().stream()
                    .map(each -> Text.of(TerminalMsg.DAMAGED, each.node()))
                    .distinct())
            .toList();
    return Text.of(
        state.areFaultsLocked() ? TerminalMsg.FAULTS_LOCKED : TerminalMsg.FAULTS, orNone(faults));
  }

  /** The last report of a node that is down says nothing about the present. */
  static boolean hasFigures(ObservedNode node) {
    return node.status().isUp() || node.status() == NodeStatus.FROZEN;
  }

  /** By the names that steps use. */
  static List<String> switchesOn(ConsoleState state) {
    return state.switchesOn().stream()
        .filter(name -> NotOffered.offers(state.run().engine(), name))
        .sorted()
        .map(EnumNames::kebabCase)
        .toList();
  }

  private static List<Text> degradeSwitches(ConsoleState state) {
    List<Text> shown = new ArrayList<>();
    new TreeMap<>(state.degradation().switches())
        .forEach((degradeSwitch, switchState) -> {
          if (switchState.on() || switchState.isForced()) {
            shown.add(
                Text.of(
                    switch (switchState.position()) {
                      case AUTO -> TerminalMsg.BY_POLICY;
                      case FORCED_ON -> TerminalMsg.FORCED_ON;
                      case FORCED_OFF -> TerminalMsg.FORCED_OFF;
                    },
                    EnumNames.kebabCase(degradeSwitch)));
          }
        });
    return shown;
  }

  private static Object orNone(List<?> items) {
    return items.isEmpty() ? NONE : items;
  }
}
