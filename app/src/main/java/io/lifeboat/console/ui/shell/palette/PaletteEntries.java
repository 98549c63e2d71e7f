package io.lifeboat.console.ui.shell.palette;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.SetWorkload;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.SubjectMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.ui.kit.action.ActionGroup;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.shell.status.HealingController;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Collects the palette's entries. */
public final class PaletteEntries {
  private static final Set<ShellCommand> LISTED_ELSEWHERE =
      Set.of(ShellCommand.PALETTE, ShellCommand.HEAL_ALL, ShellCommand.GLOSSARY, ShellCommand.HELP);

  private final Actions actions;
  private final Display display;
  private final I18n i18n;
  private final Predicate<ShellCommand> offered;
  private final Consumer<ShellCommand> commandRunner;

  private final HealingController healing;
  private final Supplier<List<PaletteEntry>> harmless;
  private final List<Supplier<List<PaletteEntry>>> ofParts;

  /**
   * Creates the collector.
   *
   * @param offered the window commands that apply here
   * @param commandRunner runs a window command
   * @param harmless the entries on which the palette opens
   * @param ofParts the entries that the window's components add, in order
   */
  public PaletteEntries(
      ViewContext context,
      Predicate<ShellCommand> offered,
      Consumer<ShellCommand> commandRunner,
      HealingController healing,
      Supplier<List<PaletteEntry>> harmless,
      List<Supplier<List<PaletteEntry>>> ofParts) {
    this.actions = context.actions();
    this.display = context.display();
    this.i18n = context.i18n();
    this.offered = offered;
    this.commandRunner = commandRunner;
    this.harmless = harmless;
    this.healing = healing;
    this.ofParts = List.copyOf(ofParts);
  }

  /** Help and pages, then the commands for the selected node, the cluster and the window. */
  public List<PaletteEntry> entries() {
    List<PaletteEntry> all = new ArrayList<>(harmless.get());
    ConsoleState state = display.latest();
    long duration = display.faultDurationMsProperty().get();
    NodeId selected = display.selected();
    if (selected != null) {
      all.addAll(nodeEntries(selected, duration));
    }
    actions.forCluster(duration).forEach(item -> all.add(entry(item, "")));
    if (!actions.scanAll().isEmpty()) {
      ActionGroup scans = actions.group(actions.scanAll());
      all.add(
          new PaletteEntry(
              i18n.text(DetectionPanelMsg.SCRUB_ALL),
              i18n.text(
                  scans.isPossible()
                      ? Text.of(DetectionPanelMsg.SCRUB_ALL_LINE)
                      : scans.statusText()),
              "",
              scans.isPossible(),
              () -> scans.possible().forEach(actions::submit)));
    }
    if (!state.ledger().hidden()) {
      ActionItem heal = actions.healAll();
      all.add(
          new PaletteEntry(
                  i18n.text(heal.name()),
                  i18n.text(heal.statusText()),
                  ShellCommand.HEAL_ALL.keys(),
                  heal.isPossible(),
                  () -> commandRunner.accept(ShellCommand.HEAL_ALL))
              .withWords(wordsFor(heal.command())));
      if (healing.canLock()) {
        ActionItem lock = actions.item("lock", new HealAll(""));
        all.add(
            new PaletteEntry(
                i18n.text(HealingMsg.LOCK),
                i18n.text(HealingMsg.LOCK_LINE),
                "",
                lock.isPossible(),
                () -> healing.startAndLock("")));
      }
      all.add(entry(actions.item("rearm", new RearmFaults()), ""));
    }
    actions.degradation().forEach(item -> all.add(entry(item, "")));
    all.add(
        entry(
            actions.item(
                "workload",
                new SetWorkload(state.workload().withEnabled(!state.workload().enabled()))),
            ""));
    for (ShellCommand command : ShellCommand.values()) {
      if (!LISTED_ELSEWHERE.contains(command) && offered.test(command)) {
        all.add(
            new PaletteEntry(
                i18n.text(command.message()),
                "",
                command.keys(),
                true,
                () -> commandRunner.accept(command)));
      }
    }
    ofParts.forEach(part -> all.addAll(part.get()));
    for (ObservedNode node : state.nodes()) {
      if (!node.node().equals(selected)) {
        all.addAll(nodeEntries(node.node(), duration));
      }
    }
    NodeId leader = state.service().leader();
    if (leader != null) {
      all.addAll(leaderEntries(leader, duration));
    }
    return all;
  }

  private List<PaletteEntry> nodeEntries(NodeId node, long duration) {
    List<ActionItem> items = new ArrayList<>(actions.forNode(node, duration));
    items.add(actions.repair(node));
    items.addAll(actions.recovery(node));
    items.addAll(actions.dataFaults(node));
    List<CommandType> listed = items.stream().map(item -> CommandType.of(item.command())).toList();
    for (CommandType kind : CommandType.all()) {
      Description description = kind.description();
      // A bridge is a shape of the whole network, so the form offers it.
      if (description.isFault()
          && description.targets().isNode()
          && description.type() != NemesisCommand.BridgeNodes.class
          && !listed.contains(kind)) {
        items.add(actions.fault(description.type(), node));
      }
    }
    return items.stream().map(item -> entry(item, "")).toList();
  }

  /** The actions on the leader once more, so that "Kill leader" is found without its number. */
  private List<PaletteEntry> leaderEntries(NodeId leader, long duration) {
    String named = i18n.text(UiMsg.PALETTE_LEADER, leader);
    return actions.forNode(leader, duration).stream()
        .map(item -> entry(item, ""))
        .filter(entry -> entry.name().contains(i18n.nameOf(leader)))
        .map(entry -> entry.withName(entry.name().replace(i18n.nameOf(leader), named)))
        .toList();
  }

  private PaletteEntry entry(ActionItem item, String keys) {
    return new PaletteEntry(
            i18n.text(item.name()),
            i18n.text(item.statusText()),
            keys,
            item.isPossible(),
            () -> actions.submitWithCompanions(item.command()))
        .withWords(wordsFor(item.command()));
  }

  /** What users call a command, apart from its name. */
  static List<String> wordsFor(Command command) {
    return switch (command) {
      case OperatorCommand.StartNode _ -> Glossary.inAllLanguages(SubjectMsg.COMMAND_START);
      case OperatorCommand.RebuildNode _ -> Glossary.inAllLanguages(SubjectMsg.COMMAND_REBUILD);
      case NemesisCommand.RevertFault _, HealAll _ ->
          Glossary.inAllLanguages(SubjectMsg.COMMAND_REVERT);
      case NemesisCommand.FillDisk _ -> Glossary.inAllLanguages(SubjectMsg.COMMAND_FILL_DISK);
      default -> List.of();
    };
  }
}
