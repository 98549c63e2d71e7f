package io.lifeboat.console.ui.data;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.narration.SwitchFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.action.Actions;
import io.lifeboat.console.ui.control.Switch;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The detection and recovery switches, each with an explanation of its current setting. */
final class SwitchList {
  static final List<SwitchName> NAMES =
      List.of(
          SwitchName.SCAN_BEFORE_START,
          SwitchName.SCRUBBING,
          SwitchName.AUTO_REPAIR,
          SwitchName.SCHEDULED_BACKUP);

  private final Actions actions;
  private final I18n i18n;
  private final Map<SwitchName, Item> items = new EnumMap<>(SwitchName.class);
  private boolean updating;

  SwitchList(Actions actions, I18n i18n) {
    this.actions = actions;
    this.i18n = i18n;
    NAMES.forEach(name -> items.put(name, new Item(name)));
  }

  /** One box for each switch. */
  VBox[] boxes() {
    return items.values().toArray(VBox[]::new);
  }

  void show(Set<SwitchName> on, EngineKind engine) {
    updating = true;
    try {
      items.forEach((name, item) -> item.show(on.contains(name), engine));
    } finally {
      updating = false;
    }
  }

  private final class Item extends VBox {
    private final SwitchName name;
    private final Switch toggle = new Switch();
    private final Label words = new Label();

    Item(SwitchName name) {
      this.name = name;
      String id = name.name().toLowerCase(Locale.ROOT).replace('_', '-');
      getStyleClass().add("detection-switch");
      toggle.setId("switch-" + id);
      toggle.textProperty().bind(i18n.bind(Wording.of(name).capitalised().key()));
      toggle
          .selectedProperty()
          .addListener(
              (o, was, is) -> {
                if (!updating) {
                  actions.submit(new SetSwitch(name, is));
                }
              });
      words.setId("words-" + id);
      words.setWrapText(true);
      words.setMinHeight(USE_PREF_SIZE);
      words.getStyleClass().add("switch-words");
      getChildren().addAll(toggle, words);
    }

    void show(boolean on, EngineKind engine) {
      Optional<Explanation> missing = NotOffered.by(engine, new SetSwitch(name, true));
      toggle.setDisable(missing.isPresent());
      toggle.setSelected(on);
      words.setText(
          i18n.text(
              missing
                  .map(why -> Text.of(FactsMsg.CANNOT_NOT_OFFERED, new Phrases.Key(why)))
                  .orElse(Text.of(SwitchFormatter.effect(name, on)))));
    }
  }
}
