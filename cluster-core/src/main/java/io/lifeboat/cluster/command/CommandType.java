package io.lifeboat.cluster.command;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A kind of command: a constant of {@link CommandKind}, or a fault. Faults describe themselves, and
 * are listed under this name in {@code META-INF/services}.
 */
public interface CommandType {
  /** In the order of the form and of the reference. */
  static List<CommandType> all() {
    return CommandTypes.ALL;
  }

  static CommandType of(Command command) {
    return command instanceof LogbookCommand ? CommandKind.LOGBOOK : of(command.getClass());
  }

  static CommandType of(Class<? extends Command> record) {
    return Objects.requireNonNull(
        CommandTypes.BY_RECORD.get(record), () -> record + " is in no list of commands");
  }

  /** Its name in files, such as "slow-disk". */
  String word();

  Description description();

  /** Whether it is a fault of such a kind. */
  default boolean causes(Predicate<FaultKind> kind) {
    return false;
  }

  default Command create(Arguments arguments) {
    return arguments.toRecord(description().type());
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
