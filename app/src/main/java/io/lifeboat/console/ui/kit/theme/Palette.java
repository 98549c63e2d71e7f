package io.lifeboat.console.ui.kit.theme;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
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
 * @param riskFill at risk, for areas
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
    Color riskFill,
    Color node) {

  private static final Pattern TOKEN = Pattern.compile("-lb-([a-z-]+): (#\\w{6});");

  /** Reads the tokens of these style sheets. A later sheet overrides an earlier one. */
  static Palette read(List<String> sheets) {
    Map<String, String> tokens = new HashMap<>();
    for (String sheet : sheets) {
      TOKEN
          .matcher(textOf(sheet))
          .results()
          .forEach(each -> tokens.put(each.group(1), each.group(2)));
    }
    Function<String, Color> token =
        name -> Color.web(Objects.requireNonNull(tokens.get(name), name));
    return new Palette(
        token.apply("ground"),
        token.apply("plot"),
        token.apply("text"),
        token.apply("muted"),
        token.apply("line"),
        token.apply("faint"),
        token.apply("alarm"),
        token.apply("notice"),
        token.apply("leader"),
        token.apply("risk-line"),
        token.apply("risk-text"),
        token.apply("risk"),
        token.apply("node"));
  }

  private static String textOf(String sheet) {
    try (InputStream in =
        Palette.class.getResourceAsStream("/io/lifeboat/assets/themes/" + sheet + ".css")) {
      return new String(Objects.requireNonNull(in, sheet).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
