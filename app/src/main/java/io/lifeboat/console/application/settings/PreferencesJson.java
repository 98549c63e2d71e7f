package io.lifeboat.console.application.settings;

import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Language;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the settings as JSON. Missing settings have their default values. */
final class PreferencesJson {
  private static final double FAR = 100_000;
  private static final double SMALLEST_WINDOW = 100;
  private static final Shape.Decimal DIVIDER = new Shape.Decimal(0, 1, null);

  private static final Property<Shape.Decimal> X = Property.decimal("x", -FAR, FAR);
  private static final Property<Shape.Decimal> Y = Property.decimal("y", -FAR, FAR);
  private static final Property<Shape.Decimal> WIDTH =
      Property.decimal("width", SMALLEST_WINDOW, FAR);
  private static final Property<Shape.Decimal> HEIGHT =
      Property.decimal("height", SMALLEST_WINDOW, FAR);
  private static final Property<Shape.Flag> MAXIMIZED = Property.flag("maximized", false);

  private static final Property<Shape.Words<String>> LANGUAGE =
      Property.word("language", Stream.of(Language.values()).map(Language::tag).toList());
  private static final Property<Shape.Words<ThemeChoice>> THEME =
      Property.constant("theme", ThemeChoice.class);
  private static final Property<Shape.Decimal> TEXT_SCALE =
      Property.decimal("textScale", Preferences.LEAST_TEXT_SCALE, Preferences.MAX_TEXT_SCALE);
  private static final Property<Shape.Flag> REDUCE_MOTION = Property.flag("reduceMotion");
  private static final Property<Shape.Obj> WINDOW =
      object("window", X, Y, WIDTH, HEIGHT, MAXIMIZED);
  private static final Property<Shape.Obj> DIVIDERS = object("dividers");
  private static final Property<Shape.Obj> DECKS = object("decks");
  private static final Property<Shape.Flag> TOUR_SEEN = Property.flag("tourSeen");
  private static final Property<Shape.Flag> DETAILS = Property.flag("details");
  private static final Property<Shape.Obj> PAGES = object("openedPages");

  /** Up to 1.1.0, the rail always listed these pages, and the window showed all details. */
  private static final Set<String> FORMER_PAGES = Set.of("class", "recordings", "comparison");

  private static final Shape.Obj SETTINGS =
      Shape.Obj.of(
          FileError.THE_SETTINGS.of(),
          LANGUAGE,
          THEME,
          TEXT_SCALE,
          REDUCE_MOTION,
          WINDOW,
          DIVIDERS,
          DECKS,
          TOUR_SEEN,
          DETAILS,
          PAGES);

  private PreferencesJson() {}

  static String write(Preferences p) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(LANGUAGE.name(), p.language().tag());
    json.put(THEME.name(), name(p.theme()));
    json.put(TEXT_SCALE.name(), p.textScale());
    json.put(REDUCE_MOTION.name(), p.reduceMotion());
    WindowBounds w = p.window();
    if (w != null) {
      Map<String, Object> window = new LinkedHashMap<>();
      window.put(X.name(), w.x());
      window.put(Y.name(), w.y());
      window.put(WIDTH.name(), w.width());
      window.put(HEIGHT.name(), w.height());
      window.put(MAXIMIZED.name(), w.maximized());
      json.put(WINDOW.name(), window);
    }
    json.put(DIVIDERS.name(), new TreeMap<>(p.dividers()));
    json.put(DECKS.name(), new TreeMap<>(p.decks()));
    json.put(TOUR_SEEN.name(), p.tourSeen());
    json.put(DETAILS.name(), p.details());
    Map<String, Boolean> pages = new TreeMap<>();
    p.openedPages().forEach(page -> pages.put(page, true));
    json.put(PAGES.name(), pages);
    return JsonMappers.INDENTED.writeValueAsString(json) + "\n";
  }

  static Preferences read(String file, String json, Preferences standard)
      throws BadScenarioException {
    Located document = Located.parse(file, json);
    return ObjectReader.strictly(
        file, mistakes -> read(ObjectReader.of(document, SETTINGS, mistakes), standard));
  }

  private static Preferences read(ObjectReader it, Preferences standard) {
    // Every version has saved the dividers.
    boolean isFormer = it.has(DIVIDERS) && !it.has(DETAILS);
    return new Preferences(
        it.has(LANGUAGE) ? Language.ofTag(it.word(LANGUAGE)).orElseThrow() : standard.language(),
        it.has(THEME) ? it.word(THEME) : standard.theme(),
        it.has(TEXT_SCALE) ? it.number(TEXT_SCALE) : standard.textScale(),
        it.has(REDUCE_MOTION) ? it.yesOrNo(REDUCE_MOTION) : standard.reduceMotion(),
        it.has(WINDOW) ? readWindow(it.object(WINDOW)) : standard.window(),
        open(it, DIVIDERS).map(PreferencesJson::readDividers).orElse(standard.dividers()),
        open(it, DECKS).map(PreferencesJson::readSelectedTabs).orElse(standard.decks()),
        it.has(TOUR_SEEN) ? it.yesOrNo(TOUR_SEEN) : standard.tourSeen(),
        it.has(DETAILS) ? it.yesOrNo(DETAILS) : isFormer,
        open(it, PAGES).map(PreferencesJson::readPages).orElse(isFormer ? FORMER_PAGES : Set.of()));
  }

  private static Set<String> readPages(ObjectReader pages) {
    return pages.shape().names().stream()
        .filter(page -> pages.yesOrNo(Property.flag(page)))
        .collect(Collectors.toSet());
  }

  private static String name(ThemeChoice theme) {
    return theme.name().toLowerCase(Locale.ROOT);
  }

  private static WindowBounds readWindow(ObjectReader window) {
    return new WindowBounds(
        window.number(X),
        window.number(Y),
        window.number(WIDTH),
        window.number(HEIGHT),
        window.yesOrNo(MAXIMIZED));
  }

  private static Map<String, List<Double>> readDividers(ObjectReader panes) {
    Phrase numbers = FileError.LIST_OF.of(FileError.NUMBERS.of());
    Map<String, List<Double>> dividers = new TreeMap<>();
    for (String pane : panes.shape().names()) {
      dividers.put(
          pane,
          panes.list(Property.list(pane, DIVIDER, 0, Integer.MAX_VALUE, numbers)).stream()
              .map(item -> panes.number(pane, item, DIVIDER))
              .toList());
    }
    return dividers;
  }

  private static Map<String, String> readSelectedTabs(ObjectReader tabs) {
    Map<String, String> decks = new TreeMap<>();
    tabs.shape().names().forEach(deck -> decks.put(deck, tabs.anyText(Property.anyText(deck))));
    return FormerTabs.upgrade(decks);
  }

  /** An object whose fields are named after the parts of the window. */
  private static Optional<ObjectReader> open(ObjectReader settings, Property<Shape.Obj> property) {
    return settings
        .value(property)
        .map(value -> ObjectReader.open(value, property.shape().what(), settings.mistakes()));
  }

  private static Property<Shape.Obj> object(String name, Property<?>... fields) {
    return Property.of(name, Shape.Obj.of(Alternatives.anyOf(List.of(name)), fields));
  }
}
