package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** The seeded mistakes of a random trainee, on any engine. */
final class Blunders {
  private final Cluster cluster;
  private final OracleWitness witness;
  private final OracleSuspicions suspicions;
  private final Predicate<Command> hands;
  private final SplittableRandom random;
  private final Map<String, Boolean> omitted = new HashMap<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * @param hands carries a command out; false if it was refused
   */
  Blunders(RandomPlay.Stage stage, Predicate<Command> hands) {
    this.cluster = stage.cluster();
    this.witness = stage.witness();
    this.suspicions = stage.suspicions();
    this.random = stage.random();
    this.hands = hands;
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  void note(String what) {
    notes.add("%.1f %s".formatted(witness.now() / 1e6, what));
  }

  <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  boolean isOneIn(int chances) {
    return random.nextInt(chances) == 0;
  }

  /** A step that the trainee forgets stays forgotten. */
  boolean omits(String step) {
    return omitted.computeIfAbsent(
        step,
        _ -> {
          boolean isOmitted = isOneIn(8);
          if (isOmitted) {
            note("omits " + step);
          }
          return isOmitted;
        });
  }

  /** Whether the solution's command is omitted, or has been given to a wrong node instead. */
  boolean spoils(Command command) {
    if (omits(command.getClass().getSimpleName())) {
      return true;
    }
    NodeId node = anyOf(witness.voters());
    Command redirected =
        switch (command) {
          case NemesisCommand.KillNode _ -> new NemesisCommand.KillNode(node, 0);
          case OperatorCommand.StartNode _ -> new OperatorCommand.StartNode(node);
          case OperatorCommand.StopNode _ -> new OperatorCommand.StopNode(node);
          case OperatorCommand.RestartNode c -> new OperatorCommand.RestartNode(node, c.pauseMs());
          case OperatorCommand.RebuildNode _ -> new OperatorCommand.RebuildNode(node);
          case OperatorCommand.RemoveNode _ -> new OperatorCommand.RemoveNode(node);
          case OperatorCommand.TransferLeadership _ -> new OperatorCommand.TransferLeadership(node);
          default -> command;
        };
    if (random.nextInt(4) > 0 || redirected.equals(command)) {
      return false;
    }
    commit(List.of(redirected));
    return true;
  }

  /** Commands on a random member, each with the one that undoes it, if there is one. */
  List<List<Command>> onMembers() {
    NodeId node = anyOf(witness.voters());
    List<NodeId> others = witness.voters().stream().filter(each -> !each.equals(node)).toList();
    NodeId second = others.isEmpty() ? node : anyOf(others);
    NodeId spare = NodeId.of(cluster.config().engine().isExternal() ? 5 : 9);
    return List.of(
        List.of(new NemesisCommand.KillNode(node, 0), new OperatorCommand.StartNode(node)),
        List.of(new OperatorCommand.StopNode(node), new OperatorCommand.StartNode(node)),
        List.of(
            new OperatorCommand.StopNode(node),
            new OperatorCommand.StopNode(second),
            new OperatorCommand.StartNode(second),
            new OperatorCommand.StartNode(node)),
        List.of(new OperatorCommand.RemoveNode(node)),
        List.of(new OperatorCommand.AddNode(spare), new OperatorCommand.RemoveNode(spare)),
        List.of(new OperatorCommand.TransferLeadership(node)));
  }

  /** Gives the first command, and mostly the others, each after a look at the effect. */
  void commit(List<Command> commands) {
    boolean goesOn = random.nextInt(4) > 0;
    give(commands.getFirst());
    for (Command next : commands.subList(1, goesOn ? commands.size() : 1)) {
      witness.await(3, () -> false);
      give(next);
    }
  }

  /** Changes a setting, and sets it back every other time. */
  void tinker(Command change, Command back) {
    give(change);
    if (isOneIn(2)) {
      witness.await(2, () -> false);
      give(back);
    }
  }

  void give(Command command) {
    note(command.toString().replaceFirst("(?s), (by|language)=.*", "]"));
    suspicions.watch(
        command,
        () -> {
          boolean isDone = hands.test(command);
          if (!isDone) {
            note("refused");
          }
          return isDone;
        });
  }
}
