package io.lifeboat.console.application.text;

import java.util.Locale;

/** The names of constants in files, ids and style sheets. */
public final class EnumNames {
  private EnumNames() {}

  /** "stale-leader" for {@code STALE_LEADER}. */
  public static String kebabCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
