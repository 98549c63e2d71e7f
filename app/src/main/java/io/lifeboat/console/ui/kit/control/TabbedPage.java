package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;

/** The tabs of a page. Each is created when it is first shown, and only the open one is drawn. */
public final class TabbedPage {
  private final TabGroup tabs;
  private final List<Consumer<ConsoleState>> painters = new ArrayList<>();
  private final Map<String, Runnable> places = new LinkedHashMap<>();
  private final Display display;
  private final I18n i18n;

  /** The name and the title of a tab. */
  public interface Tab {
    /** Its name in preferences. */
    String id();

    MessageKey title();
  }

  public TabbedPage(String id, Display display, I18n i18n) {
    this.display = display;
    this.i18n = i18n;
    tabs = new TabGroup(id);
    tabs.setMinSize(0, 0);
    display.selectedProperty().addListener((o, was, is) -> show(display.shown()));
    i18n.languageProperty().addListener((o, was, is) -> show(display.shown()));
  }

  public <T extends Region> void add(
      Tab tab, Supplier<T> create, BiConsumer<T, ConsoleState> paint) {
    Lazy<T> view = new Lazy<>(create);
    class Place extends BorderPane implements Foldable {
      void show(ConsoleState state) {
        setCenter(view.get());
        paint.accept(view.get(), state);
      }

      @Override
      public List<Part> parts() {
        show(display.shown());
        return List.of(new Part("", view.get(), () -> {}));
      }
    }
    Place place = new Place();
    place.setMinSize(0, 0);
    painters.add(state -> {
      if (place.getScene() != null) {
        place.show(state);
      }
    });
    place.sceneProperty().addListener((o, was, is) -> show(display.shown()));
    tabs.add(tab.id(), i18n.bind(tab.title()), place);
    places.put(tab.id(), () -> tabs.select(tab.id()));
  }

  /** What opens each tab, by its id. */
  public Map<String, Runnable> places() {
    return Map.copyOf(places);
  }

  public TabGroup tabs() {
    return tabs;
  }

  public void show(ConsoleState state) {
    painters.forEach(painter -> painter.accept(state));
  }
}
