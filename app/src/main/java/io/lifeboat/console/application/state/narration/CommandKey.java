package io.lifeboat.console.application.state.narration;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.console.application.text.CommandMsg;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The prefixes of the keys in {@code commands.properties} that are found by name, so that a new
 * command needs texts but no code. For example, {@code do-slow-disk} belongs to {@code slow-disk}.
 */
public enum CommandKey {
  /** A command in a sentence: "kill n2". */
  DO,
  /** A command on a button. Optional: the default is {@link #DO} with a capital letter. */
  ACTION,
  /** What a command would do. */
  PREVIEW,
  /** A fault's name in the form. */
  TYPE,
  /** The form's explanation of a fault. */
  ABOUT,
  FAMILY,
  /** A kind of fault in a sentence: "kill of n2". */
  FAULT,
  /** A kind of fault in the list of active faults. Optional: the default is {@link #FAULT}. */
  ACTIVE,
  /** A fault with its values in that list. Optional: the default is {@link #ACTIVE}. */
  LISTED,
  PARAMETER,
  UNIT;

  private static final Map<String, CommandMsg> MESSAGES =
      Stream.of(CommandMsg.values()).collect(ImmutableMap.toImmutableMap(Enum::name, key -> key));

  public CommandMsg of(Enum<?> constant) {
    return of(constant.name());
  }

  public CommandMsg of(Parameter parameter) {
    return of(parameter.name().replaceAll("[A-Z]", "_$0"));
  }

  /** The key for a word such as "slow-disk", or for the name of a constant. */
  public CommandMsg of(String word) {
    return find(word)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "commands.properties lacks the key "
                    + constantOf(word).toLowerCase(Locale.ROOT).replace('_', '-')));
  }

  public Optional<CommandMsg> find(String word) {
    return Optional.ofNullable(MESSAGES.get(constantOf(word)));
  }

  private String constantOf(String word) {
    return name() + "_" + word.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
