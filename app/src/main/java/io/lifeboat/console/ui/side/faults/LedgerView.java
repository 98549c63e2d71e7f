package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.NemesisCommand.HealAll;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.side.faults.LedgerViewModel.Entry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Lists the active faults, with buttons to revert one or all. */
final class LedgerView extends BorderPane {
  private static final PseudoClass VERIFIED = PseudoClass.getPseudoClass("verified");

  private final Actions actions;
  private final HealingController healing;
  private final I18n i18n;
  private final VBox list = Boxes.column("ledger");
  private final TextField reason = new TextField();
  private final ActionButton heal;

  private final ActionButton lock;

  private final Map<String, Row> rows = new LinkedHashMap<>();
  private @Nullable LedgerViewModel last;

  LedgerView(ViewContext context, HealingController healing) {
    this.actions = context.actions();
    this.healing = healing;
    this.i18n = context.i18n();
    setId("ledger-page");
    list.setId("ledger");
    setCenter(LiveScrollPane.vertical(list, "fault-scroll"));
    heal = new ActionButton("ledger-heal-all", () -> healing.start(takeReason()));
    heal.button().getStyleClass().add("heal-all");
    lock = new ActionButton("ledger-lock", () -> healing.startAndLock(takeReason()));
    setBottom(createFooter(new LockNotice("ledger", context)));
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          last = null;
          rows.clear();
        });
  }

  private Node createFooter(LockNotice notice) {
    reason.setId("heal-reason");
    Inputs.setPrompt(reason, i18n.bind(NemesisMsg.HEAL_REASON));
    reason.setMinWidth(0);
    reason.setOnAction(e -> healing.start(takeReason()));
    HBox.setHgrow(reason, Priority.ALWAYS);
    heal.setMinWidth(Region.USE_PREF_SIZE);
    lock.setMinWidth(Region.USE_PREF_SIZE);
    HBox locking = new HBox(lock);
    locking.setAlignment(Pos.CENTER_RIGHT);
    locking.visibleProperty().bind(lock.visibleProperty());
    locking.managedProperty().bind(lock.visibleProperty());
    return Boxes.column("fault-foot", notice, Boxes.centredRow(6, reason, heal), locking);
  }

  private String takeReason() {
    String text = reason.getText().strip();
    reason.clear();
    return text;
  }

  void show(ConsoleState state) {
    show(heal, actions.healAll());
    lock.setVisible(healing.canLock());
    lock.show(
        i18n, HealingMsg.LOCK, HealingMsg.LOCK_LINE, actions.isPossible(new HealAll(""), state));
    LedgerViewModel model = LedgerViewModel.of(state);
    if (!model.equals(last)) {
      last = model;
      render(model);
    }
  }

  private void show(ActionButton button, ActionItem item) {
    button.show(i18n.text(item.name()), i18n.text(item.statusText()), item.isPossible());
  }

  private void render(LedgerViewModel model) {
    List<String> ids = model.entries().stream().map(Entry::id).toList();
    if (!ids.equals(List.copyOf(rows.keySet())) || ids.isEmpty()) {
      rows.clear();
      list.getChildren().clear();
      if (ids.isEmpty()) {
        list.getChildren().add(Labels.line(i18n.text(UiMsg.LEDGER_EMPTY), "empty-words"));
      }
      for (Entry entry : model.entries()) {
        Row row = new Row(entry);
        rows.put(entry.id(), row);
        list.getChildren().add(row);
      }
    }
    for (Entry entry : model.entries()) {
      Row row = rows.get(entry.id());
      if (row != null) {
        row.show(entry);
      }
    }
  }

  /** One fault. It stays the same control while the fault is active, so that it keeps the focus. */
  private final class Row extends HBox {
    private final Label name = Labels.wrapping("ledger-name");
    private final Label detail = Labels.wrapping("muted");
    private final Label evidence = Labels.wrapping("muted", "ledger-evidence");
    private final ActionButton revert;

    Row(Entry entry) {
      super(8);
      setId("fault-" + entry.id());
      getStyleClass().add("ledger-row");
      setAlignment(Pos.CENTER_LEFT);
      VBox words = new VBox(name, detail, evidence);
      words.setMinWidth(0);
      HBox.setHgrow(words, Priority.ALWAYS);
      revert = new ActionButton("revert-" + entry.id(), () -> actions.submit(entry.revert()));
      revert.setMinWidth(Region.USE_PREF_SIZE);
      getChildren().addAll(words, revert);
    }

    void show(Entry entry) {
      name.setText(i18n.text(entry.name()));
      detail.setText(i18n.text(UiMsg.LEDGER_DETAIL, entry.phase(), entry.timeLeft()));
      Labels.showOrHide(evidence, i18n, entry.evidence());
      ActionItem item = actions.item("revert", entry.revert());
      Text label = entry.revert() instanceof RevertFault ? Text.of(UiMsg.REVERT) : item.name();
      revert.show(i18n.text(label), i18n.text(item.statusText()), item.isPossible());
      pseudoClassStateChanged(VERIFIED, entry.verified());
    }
  }
}
