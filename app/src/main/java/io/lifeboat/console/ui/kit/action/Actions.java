package io.lifeboat.console.ui.kit.action;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.ChangeState;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.NemesisCommand.ForceElection;
import io.lifeboat.cluster.command.NemesisCommand.FreezeNode;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.RejoinNode;
import io.lifeboat.cluster.command.NemesisCommand.StepDown;
import io.lifeboat.cluster.command.NemesisCommand.UnfreezeNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.AddNode;
import io.lifeboat.cluster.command.OperatorCommand.BackUp;
import io.lifeboat.cluster.command.OperatorCommand.CompactLog;
import io.lifeboat.cluster.command.OperatorCommand.CompareReplicas;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.command.OperatorCommand.RemoveNode;
import io.lifeboat.cluster.command.OperatorCommand.RepairRecords;
import io.lifeboat.cluster.command.OperatorCommand.ReplaceNode;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.command.OperatorCommand.TransferLeadership;
import io.lifeboat.cluster.command.SwitchCommand.ChooseLevel;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.command.SwitchCommand.SetTolerance;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.console.application.command.ClientPlacement;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.command.DataLoss;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.command.SwitchFlip;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.healing.NodeRepair;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The catalogue of actions, in display order. */
public final class Actions {

  private static final Command RESTORE_LATEST =
      new OperatorCommand.RestoreBackup(OperatorCommand.LATEST_BACKUP, null);

  private final CommandService service;
  private final Supplier<ConsoleState> latest;
  private Consumer<Refusal> onRefused = refused -> {};

  private Consumer<ActionItem> onDataLoss;
  private Consumer<Command> onSubmitted = command -> {};

  /** A refused command and the reason. */
  public record Refusal(Command command, Text reason) {}

  /**
   * Creates the catalogue for this service.
   *
   * @param latest the latest state, even while the display is frozen
   */
  public Actions(CommandService service, Supplier<ConsoleState> latest) {
    this.service = service;
    this.latest = latest;
    this.onDataLoss = action -> service.submit(action.command());
  }

  /** Sets a listener for commands from a key or the palette that are refused. */
  public void setOnRefused(Consumer<Refusal> listener) {
    onRefused = listener;
  }

  /**
   * Sets the listener that asks before a recovery or a restore, and then calls {@link #confirm}.
   */
  public void setOnDataLoss(Consumer<ActionItem> listener) {
    onDataLoss = listener;
  }

  /** All actions on one node, always in the same order. A removed node starts by being added. */
  public List<ActionItem> forNode(NodeId node, long durationMs) {
    boolean isRemoved =
        latest
            .get()
            .node(node)
            .filter(observed -> observed.status() == NodeStatus.REMOVED)
            .isPresent();
    return List.of(
        item("kill", new KillNode(node, durationMs)),
        item("stop", new StopNode(node)),
        item("start", isRemoved ? new AddNode(node) : new StartNode(node)),
        item("restart", CommandKind.RESTART.createUsual(node, 0)),
        item("freeze", new FreezeNode(node, durationMs)),
        item("unfreeze", new UnfreezeNode(node)),
        item("isolate", new IsolateNode(node, durationMs)),
        item("rejoin", new RejoinNode(node)),
        item("compact", new CompactLog(node)),
        item("transfer", new TransferLeadership(node)),
        item("step-down", new StepDown(node)),
        item("candidate", new ForceElection(node)),
        item(
            "replace",
            new ReplaceNode(node, NodeIdAllocator.successorOf(node, latest.get()).orElse(node))),
        item("remove", new RemoveNode(node)));
  }

  /** The actions that damage a node's data, with default parameters. */
  public List<ActionItem> dataFaults(NodeId node) {
    List<ActionItem> all = new ArrayList<>();
    for (FileDamage damage : FileDamage.values()) {
      all.add(item(kebabCase(damage), new DamageFiles(node, damage, 0, 1, false)));
    }
    all.add(fault(NemesisCommand.WipeDisk.class, node));
    all.add(item("change-state", ChangeState.ofSample(latest.get().system(), node, false)));
    all.add(fault(NemesisCommand.ApplyWrongly.class, node));
    return List.copyOf(all);
  }

  /** The actions that detect and repair a node's damage. */
  public List<ActionItem> recovery(NodeId node) {
    return List.of(
        item("scrub", new ScrubNode(node)),
        rebuild(node),
        item("repair-records", new RepairRecords(node)),
        recoverQuorum(node));
  }

  /** Unlike {@link #repair}, it also replaces a healthy copy, so it has another name. */
  private ActionItem rebuild(NodeId node) {
    ActionItem item = item("rebuild", new RebuildNode(node));
    return new ActionItem(
        item.id(),
        Text.of(CommandMsg.ACTION_REBUILD, node),
        item.command(),
        item.refusal(),
        item.preview());
  }

  public ActionItem restoreLatest() {
    return item("restore-latest", RESTORE_LATEST);
  }

  public ActionItem recoverQuorum(NodeId survivor) {
    return item("recover-quorum", new RecoverQuorum(survivor));
  }

  /** The actions on the whole cluster, with default parameters. */
  public List<ActionItem> forCluster(long durationMs) {
    List<ActionItem> all = new ArrayList<>();
    NodeIdAllocator.nextFreeId(latest.get())
        .ifPresent(node -> all.add(item("add", new AddNode(node))));
    for (CommandType kind : CommandType.all()) {
      Description description = kind.description();
      if (description.family() != null
          && description.family() != Description.Family.WORKERS
          && description.targets() == Targets.CLUSTER) {
        all.add(item(kind.word(), kind.createUsual(durationMs)));
      }
    }
    all.addAll(forSites(durationMs));
    all.addAll(forWorkers(durationMs));
    all.add(item("compare", new CompareReplicas()));
    all.add(item("back-up", new BackUp()));
    all.add(restoreLatest());
    all.add(item("delete-old-load", new OperatorCommand.DeleteOldLoad()));
    all.add(item("renew-certificates", new OperatorCommand.RenewCertificates()));
    for (SwitchName name : SwitchName.ofCluster()) {
      boolean on = latest.get().switchesOn().contains(name);
      all.add(item(kebabCase(name), new SetSwitch(name, !on)));
    }
    return List.copyOf(all);
  }

  /** The actions that set switches, service levels and tolerance levels, without a time limit. */
  public List<ActionItem> degradation() {
    String by = OperatorName.current();
    List<ActionItem> all = new ArrayList<>();
    for (DegradeSwitch degradeSwitch : SwitchFlip.BY_HARM) {
      for (SwitchPosition to :
          List.of(SwitchPosition.FORCED_ON, SwitchPosition.FORCED_OFF, SwitchPosition.AUTO)) {
        all.add(
            item(
                kebabCase(degradeSwitch) + "-" + kebabCase(to),
                SwitchFlip.inReach(
                    new ForceSwitch(degradeSwitch, to, by, "", null, false), latest.get())));
      }
    }
    all.add(item("level-auto", new ChooseLevel(null, by, "", null, false)));
    for (ServiceLevel level : ServiceLevel.values()) {
      all.add(item("level-" + kebabCase(level), new ChooseLevel(level, by, "", null, false)));
    }
    for (ToleranceLevel level : ToleranceLevel.values()) {
      all.add(item("tolerance-" + kebabCase(level), new SetTolerance(level)));
    }
    return List.copyOf(all);
  }

  public ActionItem item(String id, Command command) {
    ConsoleState state = latest.get();
    return new ActionItem(
        id,
        name(command),
        command,
        service.check(command, state).reason(),
        service.preview(command, state));
  }

  /** The item's status text without the commands for a terminal. */
  public Text effectOf(ActionItem item) {
    return item.isPossible()
        ? service.describeEffect(item.command(), latest.get())
        : item.statusText();
  }

  /** The commands for a terminal that do the same; none if the item is not possible. */
  public List<String> terminalLinesOf(ActionItem item) {
    ConsoleState state = latest.get();
    return item.isPossible()
        ? EngineAdapters.of(state).terminalLines(item.command(), state)
        : List.of();
  }

  /** The Heal all action with its current preview. */
  public ActionItem healAll() {
    ConsoleState state = latest.get();
    HealAll command = new HealAll("");
    Text reason = service.check(command, state).reason();
    boolean idle = reason != null && reason.key() == FactsMsg.CANNOT_NOTHING_TO_HEAL;
    return new ActionItem(
        "heal-all", name(command), command, idle ? null : reason, HealingProcedure.plan(state));
  }

  /** Whether the window shows a recording, which has no cluster. */
  public boolean isRecording() {
    Text reason = service.check(new HealAll(""), latest.get()).reason();
    return reason != null && reason.key() == ReplayMsg.CANNOT_COMMAND;
  }

  public boolean isPossible(Command command, ConsoleState state) {
    return service.check(command, state).isAllowed();
  }

  /** The action that fixes this node's current problem. */
  public ActionItem repair(NodeId node) {
    ConsoleState state = latest.get();
    Command command = NodeRepair.of(node, state);
    ActionItem item = item("repair", command == null ? new RebuildNode(node) : command);
    Text refusal =
        command == null ? Text.of(DetectionMsg.CANNOT_NOTHING_DAMAGED, node) : item.refusal();
    return new ActionItem(
        "repair", Text.of(CommandMsg.ACTION_REPAIR, node), item.command(), refusal, item.preview());
  }

  /** Scans the files of every member. */
  public List<Command> scanAll() {
    return latest.get().members().all().stream().sorted().<Command>map(ScrubNode::new).toList();
  }

  /** Groups the currently possible commands for one button. */
  public ActionGroup group(List<Command> commands) {
    ConsoleState state = latest.get();
    List<Command> possible =
        commands.stream().filter(command -> service.check(command, state).isAllowed()).toList();
    if (possible.isEmpty()) {
      Command first = commands.getFirst();
      return new ActionGroup(
          CommandText.name(commands),
          possible,
          service.check(first, state).reason(),
          service.preview(first, state));
    }
    return new ActionGroup(
        CommandText.name(possible), possible, null, service.preview(possible, state));
  }

  /** Submits a command and returns immediately. Facts report the result. */
  public void submit(Command command) {
    if (!DataLoss.replacesData(command) || !isPossible(command, latest.get())) {
      confirm(command);
    } else if (command instanceof OperatorCommand.RestoreBackup restore) {
      onDataLoss.accept(item("restore", pinned(restore)));
    } else {
      onDataLoss.accept(item(CommandType.of(command).word(), command));
    }
  }

  /** Submits a command, and for a degrade switch also those that its flip takes along. */
  public void submitWithCompanions(Command command) {
    if (command instanceof ForceSwitch flip && isPossible(flip, latest.get())) {
      SwitchFlip.commands(flip, latest.get()).forEach(this::submit);
    } else {
      submit(command);
    }
  }

  /** Names the newest backup, because another one may be written while the user decides. */
  private Command pinned(OperatorCommand.RestoreBackup restore) {
    List<DetectionState.BackupState> backups = latest.get().detection().backups();
    return restore.equals(RESTORE_LATEST) && !backups.isEmpty()
        ? new OperatorCommand.RestoreBackup(backups.getLast().backup().name(), true)
        : restore;
  }

  /** Submits a command without a further question. */
  public void confirm(Command command) {
    Text reason = service.check(command, latest.get()).reason();
    if (reason == null) {
      onSubmitted.accept(command);
      service.submit(command);
    } else {
      onRefused.accept(new Refusal(command, reason));
    }
  }

  /** Adds a listener for the user's commands that go to the cluster. */
  public void addOnSubmitted(Consumer<Command> listener) {
    onSubmitted = onSubmitted.andThen(listener);
  }

  /** Submits a step of a demonstration. Its author has decided already, so nothing is asked. */
  public void submitStep(Command command) {
    service.submit(command);
  }

  /** Puts the client on this side of the partition, if that still exists. */
  public void moveClient(ClientPlacement.Side side) {
    ClientPlacement.of(latest.get()).ifPresent(placement -> placement.moveTo(side, service));
  }

  /** Refuses a command for a reason supplied by the caller. */
  public void refuse(Command command, Text reason) {
    onRefused.accept(new Refusal(command, reason));
  }

  /** The name of a command on buttons and in the command log. */
  public static Text name(Command command) {
    return CommandText.of(command).name();
  }

  public AccessRole role() {
    return service.role();
  }

  /** A fault on one node. It stays until it is healed, because some take a while to act. */
  public ActionItem fault(Class<? extends Command> record, NodeId node) {
    CommandType kind = CommandType.of(record);
    return item(kind.word(), kind.createUsual(node, 0));
  }

  private List<ActionItem> forSites(long durationMs) {
    SystemDescription system = latest.get().system();
    return system.hasSites()
        ? system.sites().stream().flatMap(site -> forSite(site, durationMs).stream()).toList()
        : List.of();
  }

  /** The faults of a site come first. */
  public List<ActionItem> forSite(Site site, long durationMs) {
    String name = site.name();
    List<ActionItem> all = new ArrayList<>();
    all.add(item("lose-" + site.word(), new NemesisCommand.LoseSite(name, durationMs)));
    all.add(item("cut-" + site.word(), new NemesisCommand.CutSite(name, durationMs)));
    for (InjectedFault fault : latest.get().faults()) {
      if (isFaultOf(site, fault)) {
        ActionItem revert = item("back-" + site.word(), new NemesisCommand.RevertFault(fault.id()));
        all.add(
            new ActionItem(
                revert.id(),
                Text.of(SiteMsg.BRING_BACK, name),
                revert.command(),
                revert.refusal(),
                revert.preview()));
      }
    }
    all.add(item("fence-" + site.word(), new OperatorCommand.FenceSite(name)));
    NodeIdAllocator.nextFreeId(latest.get(), site)
        .ifPresent(node -> all.add(item("add-" + site.word(), new AddNode(node, name))));
    return all;
  }

  private boolean isFaultOf(Site site, InjectedFault fault) {
    return (fault.kind() == FaultKind.SITE_LOST || fault.kind() == FaultKind.SITE_CUT)
        && !latest.get().system().nodesIn(site, fault.targets()).isEmpty();
  }

  /** Without workers, only their start is listed. */
  private List<ActionItem> forWorkers(long durationMs) {
    ConsoleState state = latest.get();
    WorkersState workers = state.work().workers();
    if (workers.isEmpty()) {
      return List.of(item("start-workers", CommandKind.START_WORKERS.createUsual(0)));
    }
    List<ActionItem> all = new ArrayList<>();
    all.add(item("fencing", new SetSwitch(SwitchName.FENCING, !state.isFencing())));
    if (workers.isOwnProgram()) {
      all.add(item("confirm-program", new OperatorCommand.ConfirmProgram()));
    } else {
      WorkerTarget.NAMED.forEach(worker -> all.addAll(forWorker(worker, durationMs)));
      all.add(item("raise-token", new OperatorCommand.RaiseToken()));
    }
    all.add(item("remove-workers", new OperatorCommand.RemoveWorkers()));
    return List.copyOf(all);
  }

  public List<ActionItem> forWorker(WorkerTarget worker, long durationMs) {
    String end = "-worker-" + kebabCase(worker);
    return List.of(
        item("freeze" + end, new NemesisCommand.FreezeWorker(worker, durationMs)),
        item("cut" + end, new NemesisCommand.CutWorker(worker, durationMs)),
        item("kill" + end, new NemesisCommand.KillWorker(worker, durationMs)),
        item("start" + end, new OperatorCommand.StartWorker(worker)));
  }
}
