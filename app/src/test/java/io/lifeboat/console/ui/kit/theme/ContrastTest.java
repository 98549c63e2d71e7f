package io.lifeboat.console.ui.kit.theme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Text meets 4.5:1 and marks meet 3:1 in every theme (WCAG 2.2, 1.4.3 and 1.4.11). */
class ContrastTest {
  private static final Pattern TOKEN = Pattern.compile("-lb-([a-z-]+): (#\\w{6});");

  /** Each line is a colour of text, followed by the colours that it stands on. */
  private static final String TEXT =
      """
      text ground panel plot selection alarm-soft risk-soft notice-soft risk-region
      muted ground panel plot selection alarm-soft risk-soft notice-soft
      alarm-text ground panel alarm-soft risk-region
      risk-text ground panel risk-soft risk-region
      notice-text ground panel notice-soft risk-region
      on-leader leader
      on-node node ground
      on-risk risk
      on-alarm alarm
      panel line
      plot risk-line notice alarm high muted
      """;

  private static final String MARKS =
      """
      leader ground panel risk-region
      alarm ground panel risk-region
      risk-line ground panel risk-region
      notice ground panel
      edge ground panel
      """;

  private static Map<String, Color> tokens(Theme theme) throws IOException {
    Map<String, Color> tokens = new HashMap<>();
    for (String sheet : theme.sheets()) {
      try (InputStream in =
          Theme.class.getResourceAsStream("/io/lifeboat/assets/themes/" + sheet + ".css")) {
        TOKEN
            .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
            .results()
            .forEach(each -> tokens.put(each.group(1), Color.web(each.group(2))));
      }
    }
    return tokens;
  }

  private static double luminance(Color colour) {
    DoubleUnaryOperator linear =
        part -> part <= 0.04045 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4);
    return 0.2126 * linear.applyAsDouble(colour.getRed())
        + 0.7152 * linear.applyAsDouble(colour.getGreen())
        + 0.0722 * linear.applyAsDouble(colour.getBlue());
  }

  private static List<String> below(double least, String pairs, Map<String, Color> tokens) {
    List<String> weak = new ArrayList<>();
    for (String line : pairs.lines().toList()) {
      List<String> names = List.of(line.split(" "));
      for (String ground : names.subList(1, names.size())) {
        double ratio =
            (luminance(tokens.get(names.getFirst())) + 0.05)
                / (luminance(tokens.get(ground)) + 0.05);
        if (Math.max(ratio, 1 / ratio) < least) {
          weak.add(
              "%s on %s: %.2f".formatted(names.getFirst(), ground, Math.max(ratio, 1 / ratio)));
        }
      }
    }
    return weak;
  }

  @ParameterizedTest
  @EnumSource(Theme.class)
  void textAndMarksHaveEnoughContrast(Theme theme) throws IOException {
    assertThat(below(4.5, TEXT, tokens(theme))).isEmpty();
    assertThat(below(3, MARKS, tokens(theme))).isEmpty();
  }

  @Test
  void detectsLowContrastText() throws IOException {
    assertThat(below(4.5, "faint ground", tokens(Theme.LIGHT))).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(Theme.class)
  void canvasesUseStyleSheetColours(Theme theme) throws IOException {
    List<Color> css =
        Stream.of(
                "ground plot text muted line faint alarm notice leader risk-line risk-text node"
                    .split(" "))
            .map(tokens(theme)::get)
            .toList();
    Palette is = theme.palette();
    assertThat(
            List.of(
                is.ground(),
                is.plot(),
                is.text(),
                is.muted(),
                is.line(),
                is.faint(),
                is.alarm(),
                is.notice(),
                is.leader(),
                is.risk(),
                is.riskText(),
                is.node()))
        .isEqualTo(css);
  }
}
