package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.text.MessageKey;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An entry of the fault form. Most commands have one. Link faults and damage to files have several,
 * each with some of the command's parameters.
 *
 * @param name the end of its message keys
 * @param fixed the arguments that the user does not choose
 */
public record FaultType(
    String name, CommandType kind, List<Parameter> parameters, Arguments fixed) {
  private static final CommandType LINKS = CommandType.of(NemesisCommand.DisturbLinks.class);

  static final FaultType CUT =
      new FaultType("CUT", LINKS, List.of(), Arguments.NONE.with("effect", LinkEffect.CUT));
  public static final FaultType DELAY =
      linkFault("DELAY", link("delayMs", 200), link("jitterMs", 50));

  /** In display order. */
  public static final List<FaultType> ALL =
      CommandType.all().stream()
          .filter(kind -> kind.description().family() != null)
          .flatMap(FaultType::entriesOf)
          .toList();

  private static Stream<FaultType> entriesOf(CommandType kind) {
    return switch (kind.word()) {
      case "disturb-links" ->
          Stream.of(
              CUT,
              DELAY,
              linkFault("LOSE", link("lossPercent", 20)),
              linkFault("DUPLICATE", link("duplicatePercent", 20)),
              linkFault("REORDER", link("reorderPercent", 20), link("reorderMs", 100)),
              linkFault("SLOW", link("bytesPerSecond", 16_000)),
              of(kind));
      case "damage-files" -> Stream.of(FileDamage.values()).map(FaultType::of);
      default -> Stream.of(of(kind));
    };
  }

  public static FaultType of(CommandType kind) {
    Arguments fixed =
        kind.description().type() == NemesisCommand.ChangeState.class
            ? Arguments.of(NemesisCommand.ChangeState.ofPrice(NodeId.of(1), false))
            : Arguments.NONE;
    return new FaultType(
        kind.word().toUpperCase(Locale.ROOT).replace('-', '_'),
        kind,
        kind.description().parameters(),
        fixed);
  }

  static FaultType of(FileDamage damage) {
    CommandType kind = CommandType.of(NemesisCommand.DamageFiles.class);
    return new FaultType(
        damage.name(),
        kind,
        damage == FileDamage.FLIP_BITS ? kind.description().parameters() : List.of(),
        Arguments.NONE.with("damage", damage).with("bits", 1));
  }

  private static FaultType linkFault(String name, Parameter... parameters) {
    return new FaultType(name, LINKS, List.of(parameters), Arguments.NONE);
  }

  private static Parameter link(String name, double usual) {
    return LINKS.description().parameter(name).withUsual(usual);
  }

  Family family() {
    return Objects.requireNonNull(kind.description().family());
  }

  /** The display name. */
  public MessageKey message() {
    return CommandKey.TYPE.of(name);
  }

  MessageKey about() {
    return CommandKey.ABOUT.of(name);
  }

  Targets targets() {
    return kind.description().targets();
  }

  /** Whether it damages data and so could destroy the last majority of intact copies. */
  boolean isDestructive() {
    return kind.description().hasEvenIfLast();
  }

  boolean addsNode() {
    return kind == CommandKind.ADD_NODE || kind == CommandKind.REPLACE_NODE;
  }

  @Override
  public String toString() {
    return name;
  }
}
