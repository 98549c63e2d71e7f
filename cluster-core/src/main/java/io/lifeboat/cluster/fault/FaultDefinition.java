package io.lifeboat.cluster.fault;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The half of a fault that needs no cluster, for the layers below {@code nemesis} and for the
 * console. Every fault extends {@code nemesis.Fault}, which adds the injection.
 *
 * @param <C> its command
 */
public abstract class FaultDefinition<C extends NemesisCommand.Inject> implements CommandType {
  private final FaultDescription described;

  protected FaultDefinition(FaultDescription.Builder description) {
    this.described = description.build();
  }

  /**
   * Starts a description.
   *
   * @param record its name in JSON is also the name of the step, and the end of the message keys
   * @param kind how facts name the fault while it is active
   */
  protected static FaultDescription.Builder describe(
      Class<? extends NemesisCommand.Inject> record, Targets targets, FaultKind kind) {
    return new FaultDescription.Builder(record, targets, kind);
  }

  public final FaultDescription described() {
    return described;
  }

  @Override
  public final String word() {
    return described.word();
  }

  @Override
  public final Description description() {
    return described.command();
  }

  @Override
  public final boolean causes(Predicate<FaultKind> kind) {
    return kind.test(described.kind());
  }

  /** Why it is impossible now. The console and the cluster both ask, each with what it knows. */
  public Optional<Outcome.Fail> refusal(C command, NodeRules rules) {
    Arguments arguments = Arguments.of(command);
    boolean needsSpareCopy =
        description().requires(Precondition.INTACT_MAJORITY)
            && !arguments.isTrue(Arguments.EVEN_IF_LAST);
    return rules
        .requireStatus(command)
        .or(() -> needsSpareCopy ? rules.requireSpareCopy(arguments.node()) : Optional.empty());
  }

  /** The right answer in a drill, for a fault whose values decide it; null if it has none. */
  public @Nullable String diagnosis(C command) {
    return described.diagnosis();
  }
}
