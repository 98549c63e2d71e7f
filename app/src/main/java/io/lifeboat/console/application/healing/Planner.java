package io.lifeboat.console.application.healing;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.AddNode;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.command.OperatorCommand.TransferLeadership;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.quorum.SiteOutlook;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.command.SurvivorPreview;
import io.lifeboat.console.application.engine.TerminalStep;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.WorkState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.headline.OutageReason;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.narration.WorkerFormatter;
import io.lifeboat.console.application.state.reducer.ServiceJudge;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.SiteOf;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Puts the steps back to health in a safe order: service first, then data, then margin. */
final class Planner {
  private final ConsoleState state;
  private final List<PlanStep> steps = new ArrayList<>();
  private final Forecast present;
  private Forecast forecast;

  /** The remedies that write to a store which refuses writes. They wait for all other steps. */
  private final List<Remedy> refused;

  private Planner(ConsoleState state) {
    this.state = state;
    List<Remedy> all = Remedy.allOf(state);
    boolean isRefusing = state.run().deployment().external().refusesWrites();
    refused = all.stream().filter(each -> isRefusing && each.writes()).toList();
    present = new Forecast(state, all, DamagedCopies.inOrder(state)).after(refused);
    forecast = present;
  }

  static List<PlanStep> stepsFor(ConsoleState state) {
    Planner planner = new Planner(state);
    planner.protectLedger();
    if (planner.restoreService()) {
      // Without credentials, not even the members can be changed.
      planner.addStepFor(AlarmKind.NO_CREDENTIALS);
      planner.makeRoom();
      planner.repairData();
      planner.restoreMargin();
      planner.bringLeaderHome();
      // An absent member could raise the engine's alarm again, and a revert may end it.
      if (state.faults().isEmpty()) {
        // A corrupt store also refuses the compaction that frees space.
        planner.addStepFor(AlarmKind.STORE_CORRUPT);
        planner.addStepFor(AlarmKind.NO_SPACE);
      }
      planner.apply(planner.refused);
      planner.followUpStaleWrites();
    }
    return planner.steps;
  }

  /** What can still be done while the first step cannot. It changes neither members nor data. */
  static List<PlanStep> stepsAroundObstacle(ConsoleState state) {
    Planner planner = new Planner(state);
    List<Remedy> open = planner.present.open();
    List<Remedy> blocked =
        open.stream()
            .filter(each -> Attempts.findObstacle(each.command(), state).isPresent())
            .toList();
    planner.apply(
        open.stream()
            .filter(each -> !blocked.contains(each) && blocked.stream().noneMatch(each::needs))
            .toList());
    return planner.steps;
  }

  private void addStepFor(AlarmKind kind) {
    Symptoms.activeAlarms(state)
        .filter(alarm -> !alarm.clearing() && alarm.key().kind() == kind)
        .findFirst()
        .ifPresent(alarm -> steps.add(PlanStep.of(alarm, state)));
  }

  /** The ledger is outside the cluster, so neither step needs a quorum. */
  private void protectLedger() {
    WorkState work = state.work();
    if (work.workers().areTokensSetBack()) {
      add(
          new OperatorCommand.RaiseToken(),
          Text.of(WorkerMsg.RAISE_BRINGS),
          Text.of(WorkerMsg.SET_BACK, WorkerFormatter.token(work.workers().highestToken())));
    }
    if (!state.isFencing()
        && (work.superseded().isPresent() || work.acceptsStaleWrites(state.nowMicros()))) {
      Text sign =
          work.superseded()
              .map(late -> Text.of(WorkerMsg.HAS_LOST_LEASE, late.name()))
              .orElse(Text.of(WorkerMsg.SIGN_STALE));
      add(
          new SwitchCommand.SetSwitch(SwitchName.FENCING, true),
          Text.of(WorkerMsg.FENCING_BRINGS),
          sign);
    }
  }

  /** The writes of a late worker last seconds, but their cause stays. */
  private void followUpStaleWrites() {
    WorkState work = state.work();
    Command fence = new SwitchCommand.SetSwitch(SwitchName.FENCING, true);
    long accepted = work.account().staleAccepted();
    if (!state.isFencing()
        && accepted > 0
        && !work.workers().isEmpty()
        && steps.stream().noneMatch(step -> fence.equals(step.command()))) {
      add(fence, Text.of(WorkerMsg.FENCING_BRINGS), Text.of(WorkerMsg.SIGN_WAS_STALE, accepted));
    }
    work.workers().all().stream()
        .filter(copy -> work.workers().isOwnProgram() && work.isLate(copy, state.nowMicros()))
        .forEach(copy ->
            steps.add(
                new PlanStep(
                    Text.of(WorkerMsg.STOP_COPY, copy.name()),
                    null,
                    Text.of(WorkerMsg.STOP_COPY_WHY),
                    Text.of(WorkerMsg.SIGN_STALE),
                    List.of(),
                    false)));
  }

  // Service

  /** Returns false if what follows depends on how the last step turns out. */
  private boolean restoreService() {
    if (!forecast.after(forecast.open()).expected().hasQuorum()) {
      apply(forecast.open().stream().filter(each -> !each.writes()).toList());
      restoreQuorum();
      return false;
    }
    if (state.service().status() == ServiceStatus.DOWN
        || ServiceJudge.isImpaired(state)
        || OutageReason.of(state).isPresent()
        || forecast.isServiceDisturbed()) {
      apply(forecast.findRemedies(Forecast::isServed).orElse(forecast.open()));
    }
    return true;
  }

  /** Deleting keys is a write, so a policy that goes on refusing writes is replaced first. */
  private void makeRoom() {
    if (state.quota().isFull()
        && WriteRefusal.of(state).orElse(null) == WriteRefusal.POLICY
        && !RecoveryPlan.hasChangedRecently(state)
        && Symptoms.remedy(state) instanceof SwitchCommand reset) {
      add(reset, Text.of(PlanMsg.BACK_TO_DEFAULT), Text.of(PlanMsg.SIGN_WRITES_HELD));
    }
    addStepFor(AlarmKind.STORE_FULL);
  }

  /** Too many nodes are down with damaged files. Everything else is tried before data is lost. */
  private void restoreQuorum() {
    for (NodeId node : forecast.damaged()) {
      Optional<Command> attempt = DamagedCopies.findAttempt(node, state);
      if (attempt.isPresent()) {
        add(attempt.get(), Text.of(PlanMsg.MAY_RETURN, node), DamagedCopies.describe(node, state));
        return;
      }
    }
    Text evidence =
        Text.of(PlanMsg.SIGN_MAJORITY_DAMAGED, forecast.damaged().stream().sorted().toList());
    // A new cluster has only what is in a backup.
    PlanStep newCluster =
        PlanStep.note(PlanMsg.NEW_CLUSTER, PlanMsg.NO_WAY_BACK, evidence).withDataLoss();
    steps.add(
        DamagedCopies.findSurvivor(state)
            .flatMap(survivor -> recoverFrom(survivor, evidence))
            .orElse(newCluster));
  }

  /** Empty if the engine cannot go on with one node. */
  private Optional<PlanStep> recoverFrom(NodeId survivor, Text evidence) {
    Command recover = new RecoverQuorum(survivor);
    Text benefit =
        Wording.joinSentences(
            Text.of(PlanMsg.ONLY_WAY, survivor), SurvivorPreview.describeLoss(survivor, state));
    if (DamagedCopies.isOffered(recover, state)) {
      return Optional.of(PlanStep.of(recover, benefit, evidence, state));
    }
    return Optional.of(EngineAdapters.of(state).recoveryLines(survivor, state))
        .filter(lines -> !lines.isEmpty())
        .map(lines ->
            new TerminalStep(
                Text.of(PlanMsg.RECOVER_BY_HAND, survivor),
                Wording.joinSentences(benefit, Text.of(PlanMsg.PREFER_SNAPSHOT)),
                evidence,
                lines))
        .map(step -> PlanStep.of(step, state).withDataLoss());
  }

  // Data

  private void repairData() {
    DamagedCopies.findSuccessors(state)
        .filter(forecast.followersOfAnyLeader()::contains)
        .findFirst()
        .ifPresent(node ->
            add(
                new TransferLeadership(node),
                Text.of(PlanMsg.SPREADS_NO_DAMAGE),
                DamagedCopies.describe(Objects.requireNonNull(state.service().leader()), state)));
    for (NodeId node : present.damaged()) {
      apply(forecast.findRemedies(next -> next.canSpare(node)).orElse(forecast.open()));
      if (!state.isUnderRepair(node)) {
        promoteLearners();
        repair(node);
      }
      forecast = forecast.afterRepair(node);
    }
    Deviation.of(state, "").stream()
        .filter(each -> each.kind() == Deviation.Kind.DIFFERENCE && !isUndecided())
        .forEach(each -> {
          apply(forecast.open().stream().filter(forecast::holdsUpJoining).toList());
          add(each.command(), Text.of(PlanMsg.FINDS_WRONG), Text.of(PlanMsg.SIGN_DIFFERENCE));
        });
  }

  /** Another comparison would not find a majority either. */
  private boolean isUndecided() {
    return Symptoms.activeAlarms(state)
        .anyMatch(each -> each.key().kind() == AlarmKind.CANNOT_TELL);
  }

  private void repair(NodeId node) {
    Text evidence = DamagedCopies.describe(node, state);
    DamagedCopies.findCheck(node, state)
        .filter(check -> steps.stream().noneMatch(step -> check.equals(step.command())))
        .ifPresent(check -> add(check, Text.of(PlanMsg.DETECTS), evidence));
    Text benefit = Text.of(PlanMsg.GETS_COPY, node);
    boolean isPostponed =
        present.expected().running().contains(node)
            && present.expected().withoutRunning(node).margin(null) < 0
            && forecast.canSpare(node);
    add(
        new RebuildNode(node),
        isPostponed ? Wording.joinSentences(benefit, Text.of(PlanMsg.NEEDED_UNTIL_THEN)) : benefit,
        evidence);
  }

  // Margin

  private void restoreMargin() {
    apply(forecast.open());
    promoteLearners();
    for (NodeId node : MissingMembers.of(state)) {
      add(new AddNode(node), Text.of(PlanMsg.JOINS, node), Text.of(PlanMsg.SIGN_MISSING, node));
    }
  }

  /** The place of the leader matters only once nothing else is left to do. */
  private void bringLeaderHome() {
    NodeId leader = state.service().leader();
    if (leader == null || !steps.isEmpty()) {
      return;
    }
    SiteOutlook sites = state.cluster().sites();
    sites
        .findNearerLeader(leader)
        .ifPresent(node ->
            add(
                new TransferLeadership(node),
                Text.of(SiteMsg.FASTER_WRITES, writeTime(sites, node), writeTime(sites, leader)),
                Text.of(SiteMsg.SIGN_FAR_LEADER, new SiteOf(leader), new SiteOf(NodeId.CLIENT))));
  }

  private Duration writeTime(SiteOutlook sites, NodeId leader) {
    return Duration.ofMillis(
        sites.writeTime(leader).orElseThrow().ms(state.run().engine(), state.workload()));
  }

  /** The engine adds one learner at a time, so every repair and addition needs this first. */
  private void promoteLearners() {
    Learners.awaitingPromotion(state).stream()
        .flatMap(node -> EngineAdapters.of(state).stepToPromote(node, state).stream())
        .map(step -> PlanStep.of(step, state))
        .filter(step -> !steps.contains(step))
        .forEachOrdered(steps::add);
  }

  // Steps

  /** With a quorum, what hits the clients comes first. Otherwise it is what brings most nodes. */
  private void apply(List<Remedy> remedies) {
    List<Remedy> left = new ArrayList<>(remedies);
    while (!left.isEmpty()) {
      boolean hasQuorum = forecast.expected().hasQuorum();
      Remedy best =
          left.stream()
              .filter(each -> left.stream().noneMatch(each::needs))
              .max(
                  Comparator.comparing(
                          (Remedy each) -> hasQuorum && each.harm() == Harm.DISTURBS_SERVICE)
                      .thenComparingInt(each -> forecast.after(List.of(each)).availableCount()))
              .orElseThrow();
      Forecast next = forecast.after(List.of(best));
      add(best.command(), describeBenefit(best, next), best.evidence());
      left.remove(best);
      forecast = next;
    }
  }

  private void add(Command command, Text benefit, Text evidence) {
    steps.add(PlanStep.of(command, benefit, evidence, state));
  }

  private Text describeBenefit(Remedy remedy, Forecast next) {
    Topology before = forecast.expected();
    Topology after = next.expected();
    Set<NodeId> working = after.workingGroup(null);
    boolean isDown =
        state.service().status() == ServiceStatus.DOWN || WriteRefusal.of(state).isPresent();
    boolean bringsService =
        isDown && !forecast.isServed() && next.isServed() && !areWritesRefused();
    if (!before.hasQuorum() && after.hasQuorum()) {
      return Text.of(
          bringsService ? PlanMsg.MAJORITY_SERVES : PlanMsg.MAJORITY,
          Wording.of(working),
          working.size());
    }
    if (bringsService) {
      return Text.of(PlanMsg.SERVES);
    }
    if (!after.hasQuorum() && next.availableCount() > forecast.availableCount()) {
      return Text.of(PlanMsg.CLOSER, next.availableCount(), after.quorum());
    }
    Set<NodeId> returning = Sets.difference(next.followersOfAnyLeader(), before.workingGroup(null));
    Text effect =
        !returning.isEmpty()
            ? Text.of(PlanMsg.CATCH_UP, Wording.of(returning), returning.size())
            : next.availableCount() > forecast.availableCount()
                ? Text.of(PlanMsg.MORE_WORK, next.availableCount(), after.voters().size())
                : describeEffect(remedy);
    int margin = Quorum.margin(after.voters().size(), next.followersOfAnyLeader().size());
    return margin == after.margin(null) && margin > Math.max(0, before.margin(null))
        ? Wording.joinSentences(effect, Text.of(PlanMsg.MAY_FAIL, margin))
        : effect;
  }

  /**
   * Of the remedies, only the revert of a small quota lets the store accept writes again. A switch
   * may then still refuse them.
   */
  private boolean areWritesRefused() {
    return state.quota().isFull()
        || refused.stream().anyMatch(each -> each.harm() == Harm.DISTURBS_SERVICE)
        || (state.run().deployment().external().refusesWrites()
            && state.faults().stream().noneMatch(fault -> fault.kind() == FaultKind.QUOTA));
  }

  private static Text describeEffect(Remedy remedy) {
    if (remedy.command() instanceof SwitchCommand) {
      return Text.of(PlanMsg.NO_LONGER_FORCED);
    }
    return switch (remedy.harm()) {
      case STOPS_NODES -> Text.of(PlanMsg.RUNS, Wording.of(remedy.nodes()));
      case DISTURBS_LINKS -> Text.of(PlanMsg.LINKS_FREED);
      case DISTURBS_SERVICE -> Text.of(PlanMsg.SERVICE_FREED);
      case DISTURBS_NODES -> Text.of(PlanMsg.NODE_FREED, Wording.of(remedy.nodes()));
      case NONE -> Text.of(PlanMsg.FAULT_ENDS);
    };
  }
}
