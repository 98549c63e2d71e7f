package io.lifeboat.cluster.fault;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the fault that belongs to a command or to a fact. */
public final class Faults {
  /** In the order of {@code META-INF/services}. */
  public static final List<FaultDefinition<?>> ALL =
      CommandType.faults().stream().<FaultDefinition<?>>map(FaultDefinition.class::cast).toList();

  private static final Map<String, FaultDefinition<?>> BY_WORD =
      Maps.uniqueIndex(ALL, FaultDefinition::word);

  private Faults() {}

  public static Optional<FaultDefinition<?>> named(String word) {
    return Optional.ofNullable(BY_WORD.get(word));
  }

  /** Empty for a command that is no fault, or one that this version does not have. */
  @SuppressWarnings("unchecked") // the command's record is the one that this fault describes
  public static Optional<FaultDefinition<NemesisCommand.Inject>> of(Command command) {
    return named(CommandType.of(command).word())
        .map(fault -> (FaultDefinition<NemesisCommand.Inject>) fault);
  }

  public static Optional<FaultDescription> describe(Command command) {
    return of(command).map(FaultDefinition::described);
  }

  /** The first fault that facts name by this word. All of them have the same remedy. */
  public static Optional<FaultDescription> describeActive(String kindWord) {
    return ALL.stream()
        .map(FaultDefinition::described)
        .filter(fault -> fault.kindWord().equals(kindWord))
        .findFirst();
  }

  /**
   * The reason for the first capability that the command needs in vain.
   *
   * @param whyMissing null for a capability that is there
   */
  public static Optional<Explanation> findMissing(
      Command command, Function<FaultCapability, @Nullable Explanation> whyMissing) {
    return describe(command).stream()
        .flatMap(fault -> fault.needs().stream())
        .flatMap(capability -> Stream.ofNullable(whyMissing.apply(capability)))
        .findFirst();
  }
}
