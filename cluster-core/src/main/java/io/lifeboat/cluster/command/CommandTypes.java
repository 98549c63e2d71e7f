package io.lifeboat.cluster.command;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The indices of all types. They are made on first use, because faults name constants too. */
final class CommandTypes {
  static final List<CommandType> FAULTS =
      ServiceLoader.load(CommandType.class, CommandType.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  static final Map<String, CommandType> FAULTS_BY_WORD =
      Maps.uniqueIndex(FAULTS, CommandType::word);

  static final List<CommandType> ALL =
      Stream.concat(
              Stream.of(CommandKind.values()),
              FAULTS.stream().filter(CommandTypes::hasSharedRecord))
          .toList();

  static final Map<String, CommandType> BY_WORD = Maps.uniqueIndex(ALL, CommandType::word);

  static final Map<Class<?>, CommandKind> BY_RECORD =
      Stream.of(CommandKind.values())
          .filter(kind -> kind.description().type() != NemesisCommand.CauseHazard.class)
          .collect(Collectors.toUnmodifiableMap(kind -> kind.description().type(), kind -> kind));

  private CommandTypes() {}

  private static boolean hasSharedRecord(CommandType fault) {
    return fault.description().type() == NemesisCommand.InjectFault.class;
  }
}
