package io.lifeboat.console.ui.kit.theme;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The light and dark themes, each with a high-contrast variant. They add our colour tokens to
 * AtlantaFX's Primer.
 */
public enum Theme {
  LIGHT,
  DARK,
  LIGHT_CONTRAST,
  DARK_CONTRAST;

  private static final Map<Theme, Palette> PALETTES = new ConcurrentHashMap<>();

  public boolean isDark() {
    return this == DARK || this == DARK_CONTRAST;
  }

  /** The dark theme for a light one, and vice versa. */
  public Theme opposite() {
    return switch (this) {
      case LIGHT -> DARK;
      case DARK -> LIGHT;
      case LIGHT_CONTRAST -> DARK_CONTRAST;
      case DARK_CONTRAST -> LIGHT_CONTRAST;
    };
  }

  /** This theme with or without high contrast. */
  public Theme withContrast(boolean strong) {
    return isDark() ? (strong ? DARK_CONTRAST : DARK) : (strong ? LIGHT_CONTRAST : LIGHT);
  }

  String baseStylesheet() {
    return isDark()
        ? new PrimerDark().getUserAgentStylesheet()
        : new PrimerLight().getUserAgentStylesheet();
  }

  /** The style sheets in order of increasing priority. */
  List<String> sheets() {
    return switch (this) {
      case LIGHT -> List.of("light");
      case DARK -> List.of("dark");
      case LIGHT_CONTRAST -> List.of("light", "light-contrast");
      case DARK_CONTRAST -> List.of("dark", "dark-contrast");
    };
  }

  /** The colours for canvases, which CSS cannot style. */
  public Palette palette() {
    return PALETTES.computeIfAbsent(this, theme -> Palette.read(theme.sheets()));
  }
}
