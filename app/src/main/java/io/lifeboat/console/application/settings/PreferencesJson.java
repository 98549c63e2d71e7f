package io.lifeboat.console.application.settings;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Language;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads and writes the settings as JSON. Missing settings have their default values. */
final class PreferencesJson {
  private static final double FAR = 100_000;
  private static final double SMALLEST_WINDOW = 100;
  private static final List<String> SETTINGS =
      List.of(
          "language",
          "theme",
          "textScale",
          "reduceMotion",
          "window",
          "dividers",
          "decks",
          "tourSeen");
  private static final List<String> WINDOW = List.of("x", "y", "width", "height", "maximized");

  private PreferencesJson() {}

  static String write(Preferences p) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("language", p.language().tag());
    json.put("theme", name(p.theme()));
    json.put("textScale", p.textScale());
    json.put("reduceMotion", p.reduceMotion());
    WindowBounds w = p.window();
    if (w != null) {
      Map<String, Object> window = new LinkedHashMap<>();
      window.put("x", w.x());
      window.put("y", w.y());
      window.put("width", w.width());
      window.put("height", w.height());
      window.put("maximized", w.maximized());
      json.put("window", window);
    }
    json.put("dividers", new TreeMap<>(p.dividers()));
    json.put("decks", new TreeMap<>(p.decks()));
    json.put("tourSeen", p.tourSeen());
    return JsonMappers.INDENTED.writeValueAsString(json) + "\n";
  }

  static Preferences read(String file, String json, Preferences standard)
      throws BadScenarioException {
    Fields fields =
        new Fields(file, Located.parse(file, json), FileError.THE_SETTINGS.of(), SETTINGS);
    return new Preferences(
        fields.has("language") ? readLanguage(fields) : standard.language(),
        fields.has("theme") ? fields.constant("theme", ThemeChoice.class) : standard.theme(),
        fields.has("textScale")
            ? fields.number("textScale", Preferences.LEAST_TEXT_SCALE, Preferences.MAX_TEXT_SCALE)
            : standard.textScale(),
        fields.yesOrNo("reduceMotion", standard.reduceMotion()),
        fields.has("window")
            ? readWindow(fields.object("window", named("window"), WINDOW))
            : standard.window(),
        fields.has("dividers") ? readDividers(open(file, fields, "dividers")) : standard.dividers(),
        fields.has("decks") ? readSelectedTabs(open(file, fields, "decks")) : standard.decks(),
        fields.yesOrNo("tourSeen", standard.tourSeen()));
  }

  private static Language readLanguage(Fields fields) throws BadScenarioException {
    List<String> tags = Stream.of(Language.values()).map(Language::tag).toList();
    return Language.ofTag(fields.word("language", tags)).orElseThrow();
  }

  private static String name(ThemeChoice theme) {
    return theme.name().toLowerCase(Locale.ROOT);
  }

  private static WindowBounds readWindow(Fields window) throws BadScenarioException {
    return new WindowBounds(
        window.number("x", -FAR, FAR),
        window.number("y", -FAR, FAR),
        window.number("width", SMALLEST_WINDOW, FAR),
        window.number("height", SMALLEST_WINDOW, FAR),
        window.yesOrNo("maximized", false));
  }

  private static Map<String, List<Double>> readDividers(Fields panes) throws BadScenarioException {
    Map<String, List<Double>> dividers = new TreeMap<>();
    for (String pane : panes.names()) {
      List<Double> positions = new ArrayList<>();
      for (Located item :
          panes.list(pane, FileError.LIST_OF.of(FileError.NUMBERS.of()), 0, Integer.MAX_VALUE)) {
        positions.add(panes.number(pane, item, 0, 1));
      }
      dividers.put(pane, positions);
    }
    return dividers;
  }

  private static Map<String, String> readSelectedTabs(Fields fields) throws BadScenarioException {
    Map<String, String> decks = new TreeMap<>();
    for (String deck : fields.names()) {
      decks.put(deck, fields.text(deck));
    }
    return decks;
  }

  private static Fields open(String file, Fields fields, String name) throws BadScenarioException {
    return Fields.open(file, fields.value(name, FileError.AN_OBJECT.of()), named(name));
  }

  private static Phrase named(String field) {
    return Fields.anyOf(List.of(field));
  }
}
