package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.control.HoverCard;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.kit.theme.Themes;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/** What clients got in the last minutes. */
public final class ClientsChart extends Region {
  private final long longestMicros;
  private final I18n i18n;
  private final Appearance appearance;
  private final Canvas canvas = new Canvas();
  private final HoverCard card = new HoverCard();
  private @Nullable ServiceHistory history;
  private @Nullable ServicePlot plot;

  /** Creates a chart that shows a minute at first, and grows to this time. */
  public ClientsChart(String id, long longestMicros, I18n i18n, Appearance appearance) {
    this.longestMicros = longestMicros;
    this.i18n = i18n;
    this.appearance = appearance;
    setId(id);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setMinSize(0, 0);
    setPrefSize(0, 0);
    getChildren().add(canvas);
    canvas.setOnMouseMoved(this::explain);
    canvas.setOnMouseExited(e -> card.hide());
    sceneProperty().addListener((o, was, is) -> card.hide());
    i18n.languageProperty().addListener((o, was, is) -> paint());
    appearance.themeProperty().addListener((o, was, is) -> paint());
    appearance.textScaleProperty().addListener((o, was, is) -> paint());
  }

  /** Paints only if a bar or a mark has changed, which in a calm cluster is once a second. */
  public void show(ConsoleState state) {
    ServiceHistory next = ServiceHistory.recent(state, longestMicros);
    if (!next.equals(history)) {
      history = next;
      paint();
    }
  }

  @Override
  protected void layoutChildren() {
    if (Canvases.resize(canvas, getWidth(), getHeight())) {
      paint();
    }
  }

  private void explain(MouseEvent e) {
    String text = plot == null ? "" : plot.describeAt(e.getX());
    setAccessibleHelp(text);
    if (text.isEmpty()) {
      card.hide();
    } else {
      card.show(this, e.getScreenX() + 14, e.getScreenY() + 16, text);
    }
  }

  private void paint() {
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    double em = 0.86 * Themes.textPx(appearance.textScale());
    double left = Math.rint(5 * em);
    double right = Math.floor(canvas.getWidth());
    double bottom = canvas.getHeight() - 1.7 * em;
    ServiceHistory shown = history;
    if (shown == null || right < 2 * left || bottom < 2 * em) {
      return;
    }
    long span = shown.toMicros() - shown.fromMicros();
    Palette palette = appearance.theme().palette();
    Font font = Fonts.of(em);
    ServicePlot next =
        new ServicePlot(
            shown,
            at -> left + (right - left) * (at - shown.fromMicros()) / span,
            i18n,
            palette,
            font);
    next.draw(g, 0, bottom);
    next.drawLegend(g, left + 2 * em, right - 2.5 * em, bottom + em);
    Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.CENTER, VPos.CENTER);
    g.fillText(i18n.text(ClientsMsg.AGO, span / 1_000_000), left, bottom + em);
    g.setTextAlign(TextAlignment.RIGHT);
    g.fillText(i18n.text(ClientsMsg.NOW), right, bottom + em);
    setAccessibleText(next.describeAll());
    plot = next;
  }
}
