package io.lifeboat.console.ui.kit.theme;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javafx.application.Application;
import javafx.scene.Scene;

/** Applies a theme and a text size to a scene, without a restart. */
public final class Themes {
  private static final double BASE_PX = 13;

  /** The sheets that are the same in every theme. */
  private static final List<String> STRUCTURE =
      List.of(
          "lifeboat",
          "kit",
          "data",
          "replicas",
          "frame",
          "picture",
          "degradation",
          "drills",
          "course",
          "classroom",
          "stage",
          "speaker");

  private Themes() {}

  /**
   * Applies a theme and a text size, replacing any earlier ones.
   *
   * @param scale 1 is normal text
   */
  public static void apply(Scene scene, Theme theme, double scale) {
    Application.setUserAgentStylesheet(theme.baseStylesheet());
    List<String> sheets = new ArrayList<>();
    sheets.add(sheet("bridge"));
    theme.sheets().forEach(name -> sheets.add(sheet(name)));
    STRUCTURE.forEach(name -> sheets.add(sheet(name)));
    sheets.add(rootSheet(scale));
    scene.getStylesheets().setAll(sheets);
  }

  /** The size of normal text on a canvas. */
  public static double textPx(double scale) {
    return Math.round(BASE_PX * scale);
  }

  private static String sheet(String name) {
    String live = StyleSheetReloader.sheet(name);
    return live != null ? live : builtInSheet(name);
  }

  private static String builtInSheet(String name) {
    return Objects.requireNonNull(
            Themes.class.getResource("/io/lifeboat/assets/themes/" + name + ".css"),
            "theme sheet " + name)
        .toExternalForm();
  }

  /**
   * The text size and font family are known only at run time, so their style sheet is generated
   * here.
   */
  private static String rootSheet(double scale) {
    int px = (int) textPx(scale);
    String css =
        String.format(
            Locale.ROOT,
            """
            .root { -fx-font-size: %dpx; -fx-font-family: "%s"; }
            .ikonli-font-icon { -fx-icon-size: %dpx; }
            """,
            px,
            Fonts.family(),
            Math.round(px * 1.35));
    return "data:text/css;base64,"
        + Base64.getEncoder().encodeToString(css.getBytes(StandardCharsets.UTF_8));
  }
}
