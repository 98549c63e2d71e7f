package io.lifeboat.console.application.text;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A self-contained page from a Mustache template in {@code assets/pages}. Every value is translated
 * and escaped, because a recording may come from any source.
 */
public final class HtmlPage {
  private static final String FOLDER = "/io/lifeboat/assets/pages/";

  /** Control characters, including the bidirectional ones, which change how text is displayed. */
  private static final Pattern CONTROLS =
      Pattern.compile("[\\p{Cc}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  private final String template;
  private final Messages messages;
  private final Map<String, @Nullable Object> values = new HashMap<>();

  public HtmlPage(String template, Object title, Messages messages) {
    this.template = template;
    this.messages = messages;
    values.put("language", messages.language().tag());
    values.put("title", title);
  }

  /** Sets a value of the template. Null or an empty text leaves its section out. */
  public HtmlPage with(String name, @Nullable Object value) {
    values.put(name, value);
    return this;
  }

  public String render() {
    return Mustache.compiler()
        .emptyStringIsFalse(true)
        .withLoader(HtmlPage::open)
        .withFormatter(this::format)
        .withEscaper(HtmlPage::escape)
        .loadTemplate(template)
        .execute(values);
  }

  private static Reader open(String name) throws IOException {
    try (InputStream in = HtmlPage.class.getResourceAsStream(FOLDER + name)) {
      byte[] bytes = Objects.requireNonNull(in, name).readAllBytes();
      return new StringReader(new String(bytes, StandardCharsets.UTF_8));
    }
  }

  private String format(Object value) {
    return switch (value) {
      case Text text -> messages.format(text);
      case MessageKey key -> messages.get(key);
      case Translated text -> text.in(messages.language());
      case Double coordinate -> String.format(Locale.ROOT, "%.1f", coordinate);
      default -> value.toString();
    };
  }

  private static String escape(String text) {
    return Escapers.HTML.escape(CONTROLS.matcher(text).replaceAll(" "));
  }
}
