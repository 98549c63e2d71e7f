package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.console.ui.dock.timeline.SymbolPainter.Box;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javafx.scene.text.TextAlignment;

/** Names the symbols that are in sight and carry no words anywhere. One for each paint pass. */
final class Legend {
  private final Set<Symbol> drawn = EnumSet.noneOf(Symbol.class);
  private final Set<Symbol> labelled = EnumSet.noneOf(Symbol.class);
  private final Pen pen;
  private final I18n i18n;

  Legend(Pen pen, I18n i18n) {
    this.pen = pen;
    this.i18n = i18n;
  }

  void add(Symbol symbol, boolean hasWords) {
    (hasWords ? labelled : drawn).add(symbol);
  }

  private List<Symbol> entries() {
    return drawn.stream().filter(symbol -> !labelled.contains(symbol)).toList();
  }

  List<String> words() {
    return entries().stream().map(symbol -> i18n.text(symbol.word())).toList();
  }

  /** Paints it in as many columns as this height requires, and returns their width. */
  double paint(double left, double height, double lineHeight) {
    List<Symbol> entries = entries();
    int lines = Math.max(1, (int) (height / lineHeight));
    double step = Math.min(lineHeight * 1.25, height / Math.clamp(entries.size(), 1, lines));
    double swatch = Math.round(lineHeight);
    SymbolPainter symbols = new SymbolPainter(pen);
    double x = left;
    double right = left;
    for (int i = 0; i < entries.size(); i++) {
      Symbol symbol = entries.get(i);
      x = i % lines == 0 ? right : x;
      double middle = Math.round((i % lines + 0.5) * step);
      double half = Math.round(lineHeight * 0.33);
      boolean isUnderline = symbol == Symbol.CUT_OFF || symbol == Symbol.PARTLY_CUT;
      symbols.draw(symbol, new Box(x, x + swatch, middle - half, isUnderline ? half : 2 * half));
      String word = i18n.text(symbol.word());
      double textX = x + swatch + 5;
      pen.drawText(word, textX, middle, pen.palette().text(), false, TextAlignment.LEFT);
      right = Math.max(right, Math.ceil(textX + pen.textWidth(word, false) + 6));
    }
    return right - left;
  }
}
