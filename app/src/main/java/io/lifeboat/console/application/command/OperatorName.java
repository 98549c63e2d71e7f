package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand;

/**
 * The name of the operator, as shown next to switches and stored in recordings. By default it is a
 * pseudonym, because recordings may be passed on.
 */
public final class OperatorName {
  private static final int LONGEST = 64;
  private static final String UNNAMED = "operator";

  private static volatile String chosen = UNNAMED;

  private OperatorName() {}

  public static String current() {
    return chosen;
  }

  /** Sets the name. A blank name restores the pseudonym. */
  public static void set(String name) {
    chosen = sanitize(name);
  }

  /** These commands name their author, who could otherwise claim to be someone else. */
  public static Command sign(Command command, String name) {
    return switch (command) {
      case SwitchCommand.ForceSwitch c ->
          new SwitchCommand.ForceSwitch(
              c.name(), c.position(), name, c.reason(), c.durationMs(), c.local());
      case SwitchCommand.ChooseLevel c ->
          new SwitchCommand.ChooseLevel(c.level(), name, c.reason(), c.durationMs(), c.local());
      case SwitchCommand.ActivatePolicy c -> new SwitchCommand.ActivatePolicy(c.policy(), name);
      default -> command;
    };
  }

  static String sanitize(String requested) {
    String name = requested.replaceAll("\\p{Cntrl}+", " ").strip();
    if (name.isEmpty()) {
      return UNNAMED;
    }
    return name.length() <= LONGEST ? name : name.substring(0, LONGEST);
  }
}
