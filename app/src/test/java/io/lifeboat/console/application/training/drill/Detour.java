package io.lifeboat.console.application.training.drill;

import static io.lifeboat.cluster.model.SwitchPosition.AUTO;
import static io.lifeboat.cluster.model.SwitchPosition.FORCED_OFF;
import static io.lifeboat.cluster.model.SwitchPosition.FORCED_ON;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command that a random trainee gives in addition to the solution.
 *
 * @param undo takes it back later; null if nothing does, or nothing needs to
 */
record Detour(Command command, @Nullable Command undo) {
  /** One for each kind of command that a trainee may give, with arguments from the seed. */
  static List<Detour> choices(Drill drill, SplittableRandom random) {
    NodeId node = NodeId.of(random.nextInt(1, drill.initialCluster().nodes() + 1));
    List<Detour> all = new ArrayList<>(onMembers(node));
    all.addAll(onSettings(drill, random));
    all.addAll(onWorkers(random));
    List<String> keys = drill.preparedKeys();
    String key = keys.isEmpty() ? "note" : anyOf(keys, random);
    Stream.of(
            new OperatorCommand.ClientWrite(key, "typo"),
            new OperatorCommand.ClientRead(key, null),
            new OperatorCommand.LocalRead(node, key),
            new OperatorCommand.FindKeys(key),
            new OperatorCommand.DeleteOldLoad(),
            new OperatorCommand.InspectLog(node, 1, 10),
            new OperatorCommand.InspectRecords(node, 1, 10),
            new OperatorCommand.CompactLog(node),
            new OperatorCommand.ScrubNode(node),
            new OperatorCommand.CompareReplicas(),
            new OperatorCommand.RepairRecords(node),
            new OperatorCommand.BackUp(),
            new OperatorCommand.VerifyBackup(OperatorCommand.LATEST_BACKUP),
            new OperatorCommand.RestoreBackup(OperatorCommand.LATEST_BACKUP, null),
            new OperatorCommand.RenewCertificates(),
            new OperatorCommand.FenceSite(
                drill.initialCluster().system().siteOf(node).map(Site::name).orElse("Paris")),
            new NemesisCommand.HealAll(""))
        .forEach(command -> all.add(new Detour(command, null)));
    return all;
  }

  /** Switches, levels and the load do harm without a trace in the end, so half are of those. */
  static Detour draw(Drill drill, SplittableRandom random) {
    if (drill.text().contains("start-workers") && random.nextBoolean()) {
      return anyOf(onWorkers(random), random);
    }
    return anyOf(random.nextBoolean() ? choices(drill, random) : onSettings(drill, random), random);
  }

  private static List<Detour> onMembers(NodeId node) {
    NodeId spare = NodeId.of(9);
    Command start = new OperatorCommand.StartNode(node);
    return List.of(
        new Detour(start, null),
        new Detour(new OperatorCommand.StartWithFlags(node, List.of()), null),
        new Detour(new NemesisCommand.KillNode(node, 0), start),
        new Detour(new OperatorCommand.StopNode(node), start),
        new Detour(new NemesisCommand.UnfreezeNode(node), null),
        new Detour(new OperatorCommand.RestartNode(node, 200), null),
        new Detour(new OperatorCommand.RollingRestart(200), null),
        new Detour(new OperatorCommand.TransferLeadership(node), null),
        new Detour(new OperatorCommand.AddNode(spare), new OperatorCommand.RemoveNode(spare)),
        new Detour(new OperatorCommand.RemoveNode(node), new OperatorCommand.AddNode(spare)),
        new Detour(new OperatorCommand.ReplaceNode(node, spare), null),
        new Detour(new OperatorCommand.RebuildNode(node), null),
        new Detour(new OperatorCommand.RecoverQuorum(node), null));
  }

  private static List<Detour> onWorkers(SplittableRandom random) {
    WorkerTarget worker = anyOf(WorkerTarget.NAMED, random);
    long leaseMs = anyOf(List.of(1_000L, 3_000L, 12_000L, 60_000L), random);
    Detour kill =
        new Detour(
            new NemesisCommand.KillWorker(worker, 0), new OperatorCommand.StartWorker(worker));
    Detour lease = new Detour(new OperatorCommand.SetLease(leaseMs, leaseMs * 2 / 3, 500), null);
    return List.of(
        kill,
        kill,
        lease,
        lease,
        new Detour(new NemesisCommand.KillWorker(WorkerTarget.ACTIVE, 0), null),
        new Detour(new SwitchCommand.SetSwitch(SwitchName.FENCING, false), null),
        new Detour(new OperatorCommand.StartWorker(worker), null),
        new Detour(new OperatorCommand.RaiseToken(), null),
        new Detour(new OperatorCommand.ConfirmProgram(), null),
        new Detour(CommandKind.START_WORKERS.createUsual(0), null),
        new Detour(new OperatorCommand.RemoveWorkers(), null));
  }

  private static List<Detour> onSettings(Drill drill, SplittableRandom random) {
    ClusterConfig start = DrillCluster.config(drill, 1).orElseThrow();
    WorkloadSettings load = start.workload();
    SwitchName guard = anyOf(List.of(SwitchName.values()), random);
    boolean wasOn = start.tolerance().switches().contains(guard);
    PolicySource policy =
        BuiltInPolicies.source(anyOf(BuiltInPolicies.NAMES, random), PolicyLanguage.LUA);
    List<Detour> all = new ArrayList<>();
    for (SwitchPosition position : List.of(FORCED_ON, FORCED_ON, FORCED_ON, FORCED_OFF, AUTO)) {
      DegradeSwitch name = anyOf(List.of(DegradeSwitch.values()), random);
      all.add(new Detour(force(name, position), force(name, AUTO)));
    }
    all.add(
        new Detour(
            RandomTrainee.level(anyOf(List.of(ServiceLevel.values()), random)),
            RandomTrainee.level(null)));
    all.add(
        new Detour(
            new SwitchCommand.SetSwitch(guard, !wasOn), new SwitchCommand.SetSwitch(guard, wasOn)));
    all.add(
        new Detour(
            new SwitchCommand.SetTolerance(anyOf(List.of(ToleranceLevel.values()), random)),
            new SwitchCommand.SetTolerance(start.tolerance())));
    all.add(new Detour(new SwitchCommand.ActivatePolicy(policy, "random"), null));
    all.add(
        new Detour(
            new OperatorCommand.SetWorkload(load.withEnabled(false)),
            new OperatorCommand.SetWorkload(load)));
    return all;
  }

  private static Command force(DegradeSwitch name, SwitchPosition position) {
    return new SwitchCommand.ForceSwitch(name, position, "random", "a guess", null, false);
  }

  private static <T> T anyOf(List<T> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
