package io.lifeboat.console.application.training.drill.file;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The names of commands in the actions and standards of drills. */
public final class CommandNames {
  /** It has no {@linkplain #targets targets}, because it changes the whole cluster. */
  static final String RECOVER_QUORUM = "recover-quorum";

  /** Drill files have one name for these faults. */
  private static final Set<String> HAZARDS =
      ImmutableSet.of(
          "lose-host",
          "exhaust-memory",
          "fill-disk",
          "skew-clock",
          "expire-certificate",
          "replace-key",
          "stranger",
          "refuse-connections",
          "small-quota",
          "corrupt-store");

  /** Every command of an operator, except entries of the logbook. */
  static final List<String> ALL = all();

  private CommandNames() {}

  private static List<String> all() {
    List<String> words = new ArrayList<>();
    List.of(OperatorCommand.class, SwitchCommand.class, NemesisCommand.class)
        .forEach(group -> collect(group, words));
    words.add("fault"); // names no command, but drill files may hold it
    return words.stream().distinct().toList();
  }

  private static void collect(Class<?> group, List<String> words) {
    for (Class<?> kind : group.getPermittedSubclasses()) {
      if (kind.isInterface()) {
        collect(kind, words);
      } else {
        words.add(nameOf(kind));
      }
    }
  }

  private static String nameOf(Class<?> kind) {
    String name = kind.getAnnotation(JsonTypeName.class).value();
    return HAZARDS.contains(name) ? "hazard" : name;
  }

  /** The name, such as "start". */
  public static String of(Command command) {
    return nameOf(command.getClass());
  }

  /** The affected nodes; empty for the whole cluster. */
  public static List<NodeId> targets(Command command) {
    CommandType kind = CommandType.of(command);
    Targets targets = kind.description().targets();
    boolean affectsAll =
        kind == CommandKind.RECOVER_QUORUM || command instanceof NemesisCommand.BridgeNodes;
    return !affectsAll && (targets.isNode() || targets == Targets.NEW_NODE)
        ? List.of(Arguments.of(command).node())
        : List.of();
  }
}
