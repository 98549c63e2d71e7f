package io.lifeboat.console.ui.theme;

import javafx.scene.paint.Color;

/**
 * The theme's colours for canvases, with the same values and meanings as the tokens of its style
 * sheet.
 *
 * @param alarm down or destructive
 * @param notice caused by the user
 * @param leader the leader and its term
 * @param risk at risk, for lines and marks
 * @param riskText at risk, for text
 * @param node a follower, and earlier terms
 */
public record Palette(
    Color ground,
    Color plot,
    Color text,
    Color muted,
    Color line,
    Color faint,
    Color alarm,
    Color notice,
    Color leader,
    Color risk,
    Color riskText,
    Color node) {

  static final Palette LIGHT =
      new Palette(
          Color.web("#eef1f4"),
          Color.web("#ffffff"),
          Color.web("#161b22"),
          Color.web("#4b5563"),
          Color.web("#27303b"),
          Color.web("#d3d9e0"),
          Color.web("#c9302c"),
          Color.web("#1668c4"),
          Color.web("#00756a"),
          Color.web("#a36600"),
          Color.web("#7d4e00"),
          Color.web("#ccd4de"));

  static final Palette DARK =
      new Palette(
          Color.web("#12161c"),
          Color.web("#0e1116"),
          Color.web("#edf0f4"),
          Color.web("#a5afbc"),
          Color.web("#d5dbe3"),
          Color.web("#2f3844"),
          Color.web("#ff6b5e"),
          Color.web("#5eaaff"),
          Color.web("#2fc7a9"),
          Color.web("#f2b233"),
          Color.web("#f5bf52"),
          Color.web("#48566b"));

  static final Palette LIGHT_CONTRAST =
      new Palette(
          Color.web("#ffffff"),
          Color.web("#ffffff"),
          Color.web("#000000"),
          Color.web("#262626"),
          Color.web("#000000"),
          Color.web("#8c8c8c"),
          Color.web("#c9302c"),
          Color.web("#0f55a5"),
          Color.web("#005f56"),
          Color.web("#7d4e00"),
          Color.web("#7d4e00"),
          Color.web("#ccd4de"));

  static final Palette DARK_CONTRAST =
      new Palette(
          Color.web("#000000"),
          Color.web("#000000"),
          Color.web("#ffffff"),
          Color.web("#e2e2e2"),
          Color.web("#ffffff"),
          Color.web("#7a7a7a"),
          Color.web("#ff7d71"),
          Color.web("#7cbaff"),
          Color.web("#3fe0c0"),
          Color.web("#f2b233"),
          Color.web("#f5bf52"),
          Color.web("#48566b"));
}
