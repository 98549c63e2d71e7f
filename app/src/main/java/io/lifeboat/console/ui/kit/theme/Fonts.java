package io.lifeboat.console.ui.kit.theme;

import java.net.URL;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bundled fonts, without which a machine that lacks Chinese fonts would show boxes. Loading a
 * font is not enough: its family must be set on the root and on every canvas.
 */
public final class Fonts {
  private static final Logger log = LoggerFactory.getLogger(Fonts.class);
  private static final String FAMILY = "Lifeboat Sans SC";
  private static final List<String> FILES =
      List.of("LifeboatSansSC-Regular.otf", "LifeboatSansSC-Bold.otf");

  private Fonts() {}

  /** Loads the shipped fonts; call once before the first scene. */
  public static void load() {
    for (String file : FILES) {
      URL url = Fonts.class.getResource("/io/lifeboat/assets/fonts/" + file);
      if (url == null || Font.loadFont(url.toExternalForm(), 13) == null) {
        log.warn("The font {} could not be loaded; the system's fonts are used", file);
      }
    }
  }

  static String family() {
    return FAMILY;
  }

  /** The font for a canvas, to which style sheets do not apply. */
  public static Font of(double size) {
    return Font.font(FAMILY, size);
  }

  public static Font bold(double size) {
    return Font.font(FAMILY, FontWeight.BOLD, size);
  }

  /** How wide this text is in this font, in pixels. */
  public static double width(String text, Font font) {
    if (text.isEmpty()) {
      return 0;
    }
    Text measure = new Text(text);
    measure.setFont(font);
    return measure.getLayoutBounds().getWidth();
  }

  /** The longest start of this text that ends at a boundary and fits the room; may be empty. */
  public static String fittingStart(String text, Pattern boundary, Font font, double room) {
    String fitting = "";
    for (String part : boundary.split(text, -1)) {
      if (width(fitting + part, font) >= room) {
        break;
      }
      fitting += part;
    }
    return fitting;
  }

  /** The width of the longest of these texts; 0 without any. */
  public static double widest(Stream<String> texts, Font font) {
    return texts.mapToDouble(text -> width(text, font)).max().orElse(0);
  }
}
