package io.lifeboat.console.ui.pages.data;

import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Switch;
import io.lifeboat.console.ui.kit.control.TabGroup;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The switch of the HTTP port, and a line for curl while the port is open. */
final class HttpBar {
  private final HttpGateway gateway;
  private final I18n i18n;
  private final Switch toggle = new Switch();
  private final TextField line = new TextField();
  private final ActionButton copy = new ActionButton("http-copy", this::copyLine);
  private final HBox row = Boxes.row("http-row", line, Boxes.uncut(copy));
  private final Label warning =
      Labels.withId(Labels.wrapping("data-warning", "http-row"), "http-problem");
  private @Nullable Text problem;
  private boolean isSwitching;

  /** Adds the bar to these tabs. */
  public HttpBar(HttpGateway gateway, TabGroup tabs, I18n i18n) {
    this.gateway = gateway;
    this.i18n = i18n;
    Buttons.withText(toggle, "http-switch", i18n.bind(HttpMsg.SWITCH));
    toggle.accessibleHelpProperty().bind(i18n.bind(HttpMsg.SWITCH_MEANS));
    toggle.setTooltip(Tooltips.bound(i18n.bind(HttpMsg.SWITCH_MEANS)));
    toggle.setOnToggled(this::switchTo);
    line.setId("http-line");
    line.setEditable(false);
    line.accessibleTextProperty().bind(i18n.bind(HttpMsg.LINE));
    HBox.setHgrow(line, Priority.ALWAYS);
    tabs.addTool(Boxes.uncut(toggle), new VBox(row, warning));
    i18n.languageProperty().subscribe(_ -> show());
  }

  private void switchTo(boolean on) {
    if (!isSwitching) {
      isSwitching = true;
      Thread.ofVirtual().name("http-switch").start(() -> openOrClose(on));
    }
  }

  private void openOrClose(boolean on) {
    gateway.close();
    Text failure = on ? gateway.open().orElse(null) : null;
    FxThread.later(() -> {
      isSwitching = false;
      problem = failure;
      if (toggle.isSelected() != on) {
        switchTo(!on);
      }
      show();
    });
  }

  private void copyLine() {
    show();
    Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, line.getText()));
    line.requestFocus();
    line.selectAll();
  }

  public void show() {
    String curl = gateway.curlLine().orElse("");
    boolean isOpen = !curl.isEmpty();
    if (!isSwitching) {
      toggle.show(isOpen);
    }
    // Setting the same text would clear the user's selection.
    if (!curl.equals(line.getText())) {
      line.setText(curl);
    }
    copy.show(i18n, HttpMsg.COPY, HttpMsg.COPY_MEANS, true);
    Labels.setShown(row, isOpen);
    Labels.showOrHide(warning, i18n, isOpen ? null : problem);
  }
}
