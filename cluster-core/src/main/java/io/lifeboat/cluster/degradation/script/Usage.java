package io.lifeboat.cluster.degradation.script;

/**
 * A place where a script uses a field or a constant. Each language finds these in its syntax tree,
 * and {@link WarningRules} judges them.
 *
 * @param subject the name of a field without its table, unless the kind says otherwise
 * @param value a {@code String}, a {@code Double} or a {@code Boolean}; empty text if there is none
 */
record Usage(Kind kind, String subject, Object value, int line, int column) {
  /** The search stops here, because each lookup in a table counts once for each of its keys. */
  static final int MAX_COUNT = 2_000;

  enum Kind {
    /** The field is tested for being equal or unequal to the value. */
    EQUALITY,
    /** The field is tested for being less or greater than the value. */
    ORDER,
    /** The field is searched in the text. */
    FIELD_IN_TEXT,
    /** The text is searched in the field. */
    TEXT_IN_FIELD,
    /** The field is looked up in a table that has this key. */
    KEY,
    /** Python's {@code is} with a text or a number; no field. */
    IDENTITY,
    /** The text follows a comparison of the field and {@code or}. */
    BARE_ALTERNATIVE,
    /** Two comparisons of the field with different values decide each other. */
    CONSTANT_CONDITION,
    /** Lua's {@code not a == b}; no field. */
    NEGATED_OPERAND,
    /** The field is a whole condition in Lua. */
    CONDITION,
    /** {@code decide} returns the text; no field. */
    RESULT,
    /** The subject is a name that does not exist, and the value the nearest that does. */
    UNKNOWN_NAME
  }
}
