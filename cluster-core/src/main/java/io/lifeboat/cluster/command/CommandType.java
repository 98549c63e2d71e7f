package io.lifeboat.cluster.command;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A kind of command: a constant of {@link CommandKind}, or a fault that has none. Faults describe
 * themselves, and are listed under this name in {@code META-INF/services}.
 */
public interface CommandType {
  /** The constants in their order, and then the other faults. The form lists them like this. */
  static List<CommandType> all() {
    return CommandTypes.ALL;
  }

  /** The classes of all faults, including those that a constant forwards to. */
  static List<CommandType> faults() {
    return CommandTypes.FAULTS;
  }

  /** The type with this word, which is the constant wherever there is one. */
  static Optional<CommandType> named(String word) {
    return Optional.ofNullable(CommandTypes.BY_WORD.get(word));
  }

  /** {@link CommandKind#FAULT} for a fault that this version does not have. */
  static CommandType of(Command command) {
    return command instanceof NemesisCommand.InjectFault shared
        ? named(shared.fault())
            .filter(type -> type.description().type() == NemesisCommand.InjectFault.class)
            .orElse(CommandKind.FAULT)
        : CommandKind.of(command);
  }

  /** Its name in files, such as "slow-disk". */
  String word();

  Description description();

  default Command create(Arguments arguments) {
    return arguments.toCommand(this);
  }

  /** The command for this node, with the usual value of each parameter. */
  default Command createUsual(NodeId node, long durationMs) {
    return create(usualArguments(durationMs).with(Arguments.NODE, node));
  }

  /** The command for the cluster, with the usual value of each parameter. */
  default Command createUsual(long durationMs) {
    return create(usualArguments(durationMs));
  }

  private Arguments usualArguments(long durationMs) {
    Arguments arguments = Arguments.NONE.with(Arguments.DURATION, durationMs);
    for (Parameter parameter : description().parameters()) {
      arguments = arguments.with(parameter.name(), parameter.usual());
    }
    return arguments;
  }
}
