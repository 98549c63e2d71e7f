package io.lifeboat.cluster.fault;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.FaultKind;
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
      CommandType.all().stream()
          .filter(FaultDefinition.class::isInstance)
          .<FaultDefinition<?>>map(FaultDefinition.class::cast)
          .toList();

  private static final Map<String, FaultDefinition<?>> BY_WORD =
      Maps.uniqueIndex(ALL, FaultDefinition::word);

  private Faults() {}

  public static Optional<FaultDefinition<?>> named(String word) {
    return Optional.ofNullable(BY_WORD.get(word));
  }

  /** Empty for a command that is no fault. */
  @SuppressWarnings("unchecked") // the command's record is the one that this fault describes
  public static Optional<FaultDefinition<NemesisCommand.Inject>> of(Command command) {
    return named(CommandType.of(command).word())
        .map(fault -> (FaultDefinition<NemesisCommand.Inject>) fault);
  }

  public static Optional<FaultDescription> describe(Command command) {
    return of(command).map(FaultDefinition::described);
  }

  /** The first fault of this kind. All of them have the same remedy. */
  public static FaultDescription describeActive(FaultKind kind) {
    return ALL.stream()
        .map(FaultDefinition::described)
        .filter(fault -> fault.kind() == kind)
        .findFirst()
        .orElseThrow();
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
