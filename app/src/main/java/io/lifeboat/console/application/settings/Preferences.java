package io.lifeboat.console.application.settings;

import io.lifeboat.console.application.text.Language;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The user's settings.
 *
 * @param textScale 1 is the standard text size
 * @param window the last position of the window, or null
 * @param dividers the positions of the dividers, 0 to 1, by the name of their pane
 * @param decks the selected panel of each tab group, by the group's name; the window ignores
 *     unknown names
 * @param tourSeen whether the tour was finished or skipped
 * @param details whether the window shows what only an expert reads
 * @param openedPages the ids of the pages that stay in the rail because the user has opened them
 */
public record Preferences(
    Language language,
    ThemeChoice theme,
    double textScale,
    boolean reduceMotion,
    @Nullable WindowBounds window,
    Map<String, List<Double>> dividers,
    Map<String, String> decks,
    boolean tourSeen,
    boolean details,
    Set<String> openedPages) {

  public static final double LEAST_TEXT_SCALE = 0.75;
  public static final double MAX_TEXT_SCALE = 2.5;

  public Preferences {
    if (!(textScale >= LEAST_TEXT_SCALE && textScale <= MAX_TEXT_SCALE)) {
      throw new IllegalArgumentException("no text scale: " + textScale);
    }
    Map<String, List<Double>> copy = new TreeMap<>();
    dividers.forEach((pane, positions) -> copy.put(pane, List.copyOf(positions)));
    dividers = Map.copyOf(copy);
    decks = Map.copyOf(decks);
    openedPages = Set.copyOf(openedPages);
  }

  /** The defaults for a user with this locale. */
  public static Preferences defaults(Locale user) {
    return new Preferences(
        Language.forLocale(user),
        ThemeChoice.SYSTEM,
        1,
        false,
        null,
        Map.of(),
        Map.of(),
        false,
        false,
        Set.of());
  }

  public Preferences withTourSeen(boolean next) {
    return with(draft -> draft.tourSeen = next);
  }

  public Preferences withLanguage(Language next) {
    return with(draft -> draft.language = next);
  }

  public Preferences withTheme(ThemeChoice next) {
    return with(draft -> draft.theme = next);
  }

  /** Applies the choices for one run. Null keeps the saved choice. */
  public Preferences withOverrides(@Nullable Language runLanguage, @Nullable ThemeChoice runTheme) {
    return withLanguage(runLanguage == null ? language : runLanguage)
        .withTheme(runTheme == null ? theme : runTheme);
  }

  /** Changes the text size to the nearest allowed one. */
  public Preferences withTextScale(double next) {
    double allowed = Math.clamp(next, LEAST_TEXT_SCALE, MAX_TEXT_SCALE);
    return with(draft -> draft.textScale = allowed);
  }

  public Preferences withReduceMotion(boolean next) {
    return with(draft -> draft.reduceMotion = next);
  }

  public Preferences withView(boolean nextDetails, Set<String> nextPages) {
    return with(draft -> {
      draft.details = nextDetails;
      draft.openedPages = nextPages;
    });
  }

  public Preferences withWindow(@Nullable WindowBounds next) {
    return with(draft -> draft.window = next);
  }

  /** Changes the positions of the dividers in one pane. */
  public Preferences withDividers(String pane, List<Double> positions) {
    Map<String, List<Double>> next = new TreeMap<>(dividers);
    next.put(pane, positions);
    return with(draft -> draft.dividers = next);
  }

  /** Changes the selected panel of one tab group. */
  public Preferences withSelectedTab(String deck, String content) {
    Map<String, String> next = new TreeMap<>(decks);
    next.put(deck, content);
    return with(draft -> draft.decks = next);
  }

  private Preferences with(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return draft.toPreferences();
  }

  /** A mutable copy of the fields, used to build modified preferences. */
  private final class Draft {
    private Language language = language();
    private ThemeChoice theme = theme();
    private double textScale = textScale();
    private boolean reduceMotion = reduceMotion();
    private @Nullable WindowBounds window = window();
    private Map<String, List<Double>> dividers = dividers();
    private Map<String, String> decks = decks();
    private boolean tourSeen = tourSeen();
    private boolean details = details();
    private Set<String> openedPages = openedPages();

    Preferences toPreferences() {
      return new Preferences(
          language,
          theme,
          textScale,
          reduceMotion,
          window,
          dividers,
          decks,
          tourSeen,
          details,
          openedPages);
    }
  }
}
