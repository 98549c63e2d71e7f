package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.settings.WindowBounds;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.shell.ConsoleWindow;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.application.ColorScheme;
import javafx.application.Platform;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

/**
 * Applies the saved preferences to the window at the start. Captures only the user's changes, so
 * that a command-line option does not persist.
 */
final class WindowPreferences {
  private static final String MAIN = "main";
  private static final String UPPER = "upper";
  private static final double WIDTH = 1440;
  private static final double HEIGHT = 900;

  private final I18n i18n;
  private final Appearance appearance;
  private final Display display;
  private final ConsoleWindow window;
  private Language language;
  private Theme theme;
  private boolean keepsPlace;

  WindowPreferences(I18n i18n, Appearance appearance, Display display, ConsoleWindow window) {
    this.i18n = i18n;
    this.appearance = appearance;
    this.display = display;
    this.window = window;
    this.language = i18n.language();
    this.theme = appearance.theme();
  }

  static Theme theme(ThemeChoice chosen) {
    return switch (chosen) {
      case LIGHT -> Theme.LIGHT;
      case DARK -> Theme.DARK;
      case SYSTEM ->
          Platform.getPreferences().getColorScheme() == ColorScheme.DARK ? Theme.DARK : Theme.LIGHT;
    };
  }

  /** Leaves the window's position and size as they are when it opens. */
  void keepPlace() {
    keepsPlace = true;
  }

  /** Restores the window's position if it is still on a screen. */
  void restorePosition(Stage stage, Preferences preferences) {
    Map<String, List<Double>> dividers = preferences.dividers();
    if (dividers.keySet().containsAll(List.of(MAIN, UPPER))) {
      window
          .layout()
          .setDividers(firstDividerPosition(dividers, MAIN), firstDividerPosition(dividers, UPPER));
    }
    window.layout().selectPanels(preferences.decks());
    if (keepsPlace || stage.isFullScreen()) {
      return; // A talk that changes its cluster stays where it is.
    }
    Rectangle2D screen = Screen.getPrimary().getVisualBounds();
    stage.setWidth(Math.min(WIDTH, screen.getWidth()));
    stage.setHeight(Math.min(HEIGHT, screen.getHeight()));
    if (!stage.isShowing()) {
      // GTK would centre it before it has a frame, with the title bar above a small screen.
      stage.setX(screen.getMinX() + (screen.getWidth() - stage.getWidth()) / 2);
      stage.setY(screen.getMinY() + (screen.getHeight() - stage.getHeight()) / 3);
    }
    WindowBounds place = preferences.window();
    if (place != null && isOnScreen(place)) {
      stage.setX(place.x());
      stage.setY(place.y());
      stage.setWidth(place.width());
      stage.setHeight(place.height());
      stage.setMaximized(place.maximized());
    }
  }

  private static double firstDividerPosition(Map<String, List<Double>> dividers, String pane) {
    List<Double> positions = dividers.getOrDefault(pane, List.of());
    return positions.isEmpty() ? 0.5 : positions.getFirst();
  }

  private static boolean isOnScreen(WindowBounds place) {
    return Screen.getScreens().stream()
        .anyMatch(screen ->
            screen.getVisualBounds().contains(place.x() + place.width() / 2, place.y() + 20));
  }

  /** Calls the listener whenever the user chooses a language, an appearance or a view. */
  void addChoiceListener(Runnable listener) {
    Stream.of(
            i18n.languageProperty(),
            appearance.themeProperty(),
            appearance.textScaleProperty(),
            display.reduceMotionProperty(),
            display.detailsChoice(),
            window.tourSeen())
        .forEach(choice -> choice.addListener((o, was, is) -> listener.run()));
    display.openedPages().subscribe(listener);
  }

  /** Adds what the user has chosen since the last call. */
  Preferences captureChoices(Preferences before) {
    Preferences after =
        before
            .withTourSeen(before.tourSeen() || window.tourSeen().getValue())
            .withTextScale(appearance.normalTextScale())
            .withReduceMotion(display.reduceMotionProperty().get())
            .withView(display.detailsChoice().get(), display.openedPages());
    if (i18n.language() != language) {
      language = i18n.language();
      after = after.withLanguage(language);
    }
    if (appearance.theme().isDark() != theme.isDark()) {
      theme = appearance.theme();
      after = after.withTheme(theme.isDark() ? ThemeChoice.DARK : ThemeChoice.LIGHT);
    }
    return after;
  }

  /** Like {@link #captureChoices}, with the window's position and layout. */
  Preferences capture(Stage stage, Preferences before) {
    Preferences after = captureChoices(before);
    if (stage.getWidth() > 0 && !stage.isFullScreen() && !stage.isIconified()) {
      after =
          after.withWindow(
              new WindowBounds(
                  stage.getX(),
                  stage.getY(),
                  stage.getWidth(),
                  stage.getHeight(),
                  stage.isMaximized()));
    }
    for (Map.Entry<String, String> chosen : window.layout().selectedPanels().entrySet()) {
      after = after.withSelectedTab(chosen.getKey(), chosen.getValue());
    }
    return after
        .withDividers(MAIN, List.of(window.layout().dockDivider()))
        .withDividers(UPPER, List.of(window.layout().sideDivider()));
  }
}
