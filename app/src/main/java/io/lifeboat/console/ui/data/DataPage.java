package io.lifeboat.console.ui.data;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.control.Lazy;
import io.lifeboat.console.ui.control.TabGroup;
import io.lifeboat.console.ui.display.Display;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.log.LogTab;
import io.lifeboat.console.ui.replicas.ReplicasTab;
import io.lifeboat.console.ui.theme.Appearance;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;

/** The Data page. Each tab is created when it is first shown, and only the open one is drawn. */
public final class DataPage {
  private final TabGroup tabs = new TabGroup("data");
  private final List<Consumer<ConsoleState>> painters = new ArrayList<>();
  private final Display display;
  private final I18n i18n;

  public DataPage(Display display, Actions actions, I18n i18n, Appearance look) {
    this.display = display;
    this.i18n = i18n;
    add(DataTab.REPLICAS, () -> new ReplicasTab(display, actions, i18n), ReplicasTab::show);
    add(DataTab.FILES, () -> new FilesTab(display, actions, i18n), FilesTab::show);
    add(DataTab.LOG, () -> new LogTab(display, actions, i18n, look), LogTab::show);
    add(DataTab.BACKUPS, () -> new BackupsTab(display, actions, i18n), BackupsTab::show);
    add(DataTab.LAB, () -> new LabTab(display, i18n), LabTab::show);
    tabs.setMinSize(0, 0);
    display
        .presentingProperty()
        .subscribe(
            on -> {
              Labels.setShown(tabs.getTop(), !on);
              tabs.pseudoClassStateChanged(PseudoClass.getPseudoClass("presented"), on);
            });
    display.selectedProperty().addListener((o, was, is) -> show(display.shown()));
    i18n.languageProperty().addListener((o, was, is) -> show(display.shown()));
  }

  private <T extends Region> void add(
      DataTab tab, Supplier<T> create, BiConsumer<T, ConsoleState> paint) {
    Lazy<T> view = new Lazy<>(create);
    BorderPane place = new BorderPane();
    place.setMinSize(0, 0);
    painters.add(
        state -> {
          if (place.getScene() != null) {
            place.setCenter(view.get());
            paint.accept(view.get(), state);
          }
        });
    place.sceneProperty().addListener((o, was, is) -> show(display.shown()));
    tabs.add(tab.id(), i18n.bind(tab.title()), place);
  }

  public TabGroup tabs() {
    return tabs;
  }

  public void show(ConsoleState state) {
    painters.forEach(painter -> painter.accept(state));
  }

  /** How many nodes have known damage, whether the page is on the screen or not. */
  public static long countDamagedNodes(ConsoleState state) {
    return FilesModel.of(state).stream()
        .filter(
            each -> each.condition().isTrouble() || state.detection().isDamaged(each.node().node()))
        .count();
  }
}
