package io.lifeboat.cluster.degradation.policy;

import java.util.List;

/**
 * Something in a policy that runs, but cannot be meant. It never stops a policy from being used.
 *
 * @param line counted from 1
 * @param column counted from 1, in characters
 * @param arguments pieces of the script for the message, as its kind describes them
 */
public record PolicyWarning(int line, int column, Kind kind, List<String> arguments) {
  /** The kinds of warnings, each with its arguments. */
  public enum Kind {
    /** A field, a value that it never has, and the nearest one that it has. */
    MISSPELT_VALUE,
    /** A field, a value that it never has, and all that it has. */
    UNKNOWN_VALUE,
    /** A numeric field, and the other value that it is compared with. */
    NOT_A_NUMBER,
    /** A boolean field, and the other value that it is compared with. */
    NOT_A_BOOLEAN,
    /** A field from 0 to 1, and the larger number that it is compared with. */
    NOT_A_RATIO,
    /** A text field that is compared by order. */
    ALPHABETICAL_ORDER,
    /** Python's {@code is} with a text or a number. */
    IDENTITY,
    /** A field, and the text that stands alone after {@code or}. */
    BARE_ALTERNATIVE,
    /** A field that must have two values at once, or differ from one of two. */
    CONSTANT_CONDITION,
    /** Lua's {@code not a == b}. */
    NEGATED_OPERAND,
    /** A numeric field as a condition in Lua. */
    NUMBER_AS_CONDITION,
    /** A returned text that is no treatment, and all treatments. */
    INVALID_VERDICT,
    /** A name that does not exist, and the nearest one that does. */
    MISSPELT_NAME,
    /** A name that does not exist. */
    UNKNOWN_NAME,
    /** A position outside a list, which Lua 5.2 would refuse. */
    POSITION_OUTSIDE_LIST,
    /** Two texts that Lua 5.2 would order differently. */
    NON_ASCII_ORDER,
    /** A division by a zero that may be negative in Lua 5.2. */
    NEGATIVE_ZERO
  }

  public PolicyWarning {
    arguments = List.copyOf(arguments);
  }
}
