package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.ui.dock.links.LinksViewModel.Cell;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Keystrokes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tooltips;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * The link matrix, with a row for each sender and a column for each receiver. Cells are selected
 * with the mouse (several with Ctrl or Shift) or with the arrow keys and Space. A header selects
 * its row or column.
 */
final class LinkMatrixView extends GridPane {
  private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
  private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");
  private static final PseudoClass DEGRADED = PseudoClass.getPseudoClass("degraded");
  private static final PseudoClass LOSING = PseudoClass.getPseudoClass("losing");

  private final I18n i18n;
  private final Consumer<Set<Link>> onSelected;
  private final Map<Link, CellView> cells = new LinkedHashMap<>();
  private final Tooltip explanation = Tooltips.wrapping();
  private List<NodeId> endpoints = List.of();
  private Set<Link> selected = new TreeSet<>();
  private @Nullable Link current;

  LinkMatrixView(I18n i18n, Consumer<Set<Link>> onSelected) {
    this.i18n = i18n;
    this.onSelected = onSelected;
    setId("link-matrix");
    getStyleClass().add("link-matrix");
    setFocusTraversable(true);
    setMaxWidth(Region.USE_PREF_SIZE);
    accessibleHelpProperty().bind(i18n.bind(NemesisMsg.MATRIX));
    addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    focusedProperty().addListener((o, was, is) -> updateSelectionStyles());
  }

  Set<Link> selected() {
    return Collections.unmodifiableSet(selected);
  }

  void select(Set<Link> links) {
    selected = new TreeSet<>(links);
    selected.retainAll(cells.keySet());
    updateSelectionStyles();
    onSelected.accept(selected());
  }

  void show(LinksViewModel model) {
    if (!model.endpoints().equals(endpoints)) {
      endpoints = model.endpoints();
      rebuild();
    }
    model.cells().forEach((link, cell) -> Objects.requireNonNull(cells.get(link)).show(cell));
  }

  /** Rebuilds the matrix after a language change. */
  void rebuild() {
    cells.clear();
    getChildren().clear();
    Label corner = Labels.line(i18n.text(NemesisMsg.MATRIX_CORNER), "matrix-corner");
    add(corner, 0, 0);
    for (int i = 0; i < endpoints.size(); i++) {
      add(createHeader(endpoints.get(i), false), i + 1, 0);
      add(createHeader(endpoints.get(i), true), 0, i + 1);
      for (int j = 0; j < endpoints.size(); j++) {
        add(cell(endpoints.get(i), endpoints.get(j)), j + 1, i + 1);
      }
    }
    selected.retainAll(cells.keySet());
    if (current == null || !cells.containsKey(current)) {
      current = cells.keySet().stream().findFirst().orElse(null);
    }
    updateSelectionStyles();
  }

  private Label createHeader(NodeId endpoint, boolean sender) {
    Label head =
        new Label(endpoint.isClient() ? i18n.text(UiMsg.CLIENT_MARK) : i18n.nameOf(endpoint));
    head.setId((sender ? "matrix-from-" : "matrix-to-") + endpoint);
    head.getStyleClass().addAll("matrix-head", sender ? "row" : "column");
    head.setMaxWidth(Double.MAX_VALUE);
    head.setOnMouseClicked(e -> {
      Set<Link> line = new TreeSet<>();
      cells.keySet().stream()
          .filter(link -> (sender ? link.from() : link.to()).equals(endpoint))
          .forEach(line::add);
      selectByClick(line, e);
    });
    return head;
  }

  private Region cell(NodeId from, NodeId to) {
    if (from.equals(to)) {
      return Boxes.styled(new Region(), "matrix-self");
    }
    Link link = new Link(from, to);
    CellView view = new CellView(link);
    view.setOnMouseClicked(e -> {
      if (e.getButton() == MouseButton.PRIMARY
          || (e.getButton() == MouseButton.SECONDARY && !selected.contains(link))) {
        current = link;
        selectByClick(Set.of(link), e);
      }
    });
    cells.put(link, view);
    return view;
  }

  private void selectByClick(Set<Link> links, MouseEvent e) {
    requestFocus();
    Set<Link> next = new TreeSet<>();
    if (e.isShortcutDown() || e.isShiftDown()) {
      next.addAll(selected);
      if (!next.removeAll(links) || links.size() > 1) {
        next.addAll(links);
      }
    } else {
      next.addAll(links);
    }
    select(next);
  }

  private void onKeyPressed(KeyEvent e) {
    if (endpoints.isEmpty()) {
      return;
    }
    switch (e.getCode()) {
      case LEFT -> moveCursor(0, -1, e);
      case RIGHT -> moveCursor(0, 1, e);
      case UP -> moveCursor(-1, 0, e);
      case DOWN -> moveCursor(1, 0, e);
      case SPACE, ENTER -> toggle(e);
      case A -> {
        if (Keystrokes.isShortcut(e)) {
          select(cells.keySet());
          e.consume();
        }
      }
      default -> {}
    }
  }

  private void toggle(KeyEvent e) {
    Link at = current;
    if (at != null) {
      toggle(at);
      e.consume();
    }
  }

  private void toggle(Link link) {
    Set<Link> next = new TreeSet<>(selected);
    if (!next.remove(link)) {
      next.add(link);
    }
    select(next);
    Objects.requireNonNull(cells.get(link))
        .notifyAccessibleAttributeChanged(AccessibleAttribute.SELECTED);
  }

  /** Moves to the next cell in this direction, skipping the diagonal. */
  private void moveCursor(int rows, int columns, KeyEvent e) {
    Link at = current;
    if (at == null) {
      return;
    }
    int row = endpoints.indexOf(at.from()) + rows;
    int column = endpoints.indexOf(at.to()) + columns;
    if (row == column) {
      row += rows;
      column += columns;
    }
    if (row >= 0 && column >= 0 && row < endpoints.size() && column < endpoints.size()) {
      Link next = new Link(endpoints.get(row), endpoints.get(column));
      current = next;
      scrollTo(Objects.requireNonNull(cells.get(next)));
      if (e.isShiftDown()) {
        Set<Link> more = new TreeSet<>(selected);
        more.add(next);
        select(more);
      } else if (selected.size() <= 1) {
        select(Set.of(next));
      } else {
        updateSelectionStyles();
      }
    }
    e.consume();
  }

  /**
   * Scrolls as little as it takes to show the cell, because the dock may be lower than the matrix.
   */
  private void scrollTo(Node cell) {
    for (Node at = getParent(); at != null; at = at.getParent()) {
      if (at instanceof ScrollPane pane) {
        Bounds all = pane.getContent().getLayoutBounds();
        Bounds view = pane.getViewportBounds();
        Bounds wanted = pane.getContent().sceneToLocal(cell.localToScene(cell.getLayoutBounds()));
        pane.setVvalue(
            showing(
                pane.getVvalue(),
                wanted.getMinY(),
                wanted.getMaxY(),
                view.getHeight(),
                all.getHeight()));
        pane.setHvalue(
            showing(
                pane.getHvalue(),
                wanted.getMinX(),
                wanted.getMaxX(),
                view.getWidth(),
                all.getWidth()));
        pane.layout();
      }
    }
  }

  /** The scroll position nearest to the present one that shows this range of pixels. */
  private static double showing(double present, double from, double to, double view, double all) {
    double hidden = all - view;
    return hidden <= 0
        ? present
        : Math.clamp(Math.min(from, Math.max(present * hidden, to - view)) / hidden, 0, 1);
  }

  private void announceCursor() {
    CellView cursor = cells.get(current);
    setAccessibleText(cursor == null ? null : cursor.getAccessibleText());
    notifyAccessibleAttributeChanged(AccessibleAttribute.FOCUS_ITEM);
  }

  @Override
  public @Nullable Object queryAccessibleAttribute(
      AccessibleAttribute attribute, Object... parameters) {
    return attribute == AccessibleAttribute.FOCUS_ITEM
        ? cells.get(current)
        : super.queryAccessibleAttribute(attribute, parameters);
  }

  private void updateSelectionStyles() {
    announceCursor();
    cells.forEach((link, view) -> {
      view.pseudoClassStateChanged(SELECTED, selected.contains(link));
      view.pseudoClassStateChanged(CURRENT, isFocused() && link.equals(current));
    });
  }

  /**
   * A cell with icons for its faults, the round-trip time and the traffic, all named by a tooltip.
   */
  private final class CellView extends HBox {
    private final Link link;
    private final HBox marks = Boxes.row("cell-marks");
    private final Label figure = Labels.plain("cell-figure");
    private final Label counts = Labels.plain("cell-counts");
    private @Nullable Cell last;

    CellView(Link link) {
      this.link = link;
      setId("cell-" + link.from() + "-" + link.to());
      getStyleClass().add("matrix-cell");
      setAccessibleRole(AccessibleRole.TOGGLE_BUTTON);
      Boxes.stretched(figure);
      setAlignment(Pos.CENTER_LEFT);
      getChildren().addAll(marks, figure, counts);
      Tooltip.install(this, explanation);
      setOnMouseEntered(e -> explanation.setText(getAccessibleText()));
    }

    @Override
    public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
      if (action == AccessibleAction.FIRE) {
        toggle(link);
      } else {
        super.executeAccessibleAction(action, parameters);
      }
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(
        AccessibleAttribute attribute, Object... parameters) {
      if (attribute == AccessibleAttribute.SELECTED) {
        return selected.contains(link);
      }
      return super.queryAccessibleAttribute(attribute, parameters);
    }

    void show(Cell cell) {
      if (cell.equals(last)) {
        return;
      }
      boolean hasOtherMarks = last == null || !last.marks().equals(cell.marks());
      last = cell;
      if (hasOtherMarks) {
        marks
            .getChildren()
            .setAll(cell.marks().stream().sorted().map(mark -> new FontIcon(mark.icon())).toList());
      }
      figure.setText(formatRoundTrip(cell));
      counts.setText(formatCounts(cell));
      boolean loses = cell.marks().stream().anyMatch(LinkMark::isSevere);
      Labels.setTroubled(this, loses);
      pseudoClassStateChanged(DEGRADED, !loses && !cell.marks().isEmpty());
      pseudoClassStateChanged(LOSING, cell.lossPercent() > 0);
      setAccessibleText(describe(cell));
      if (isHover()) {
        explanation.setText(getAccessibleText());
      }
      // The figures change all the time, and would keep a screen reader talking.
      if (hasOtherMarks && link.equals(current)) {
        announceCursor();
      }
    }

    private String formatRoundTrip(Cell cell) {
      Double rtt = cell.rttMs();
      return rtt == null ? "–" : i18n.number(rtt, rtt < 10 ? 1 : 0);
    }

    private String formatCounts(Cell cell) {
      Double rate = cell.perSecond();
      if (rate == null) {
        return "";
      }
      return cell.lossPercent() > 0
          ? "−" + cell.lossPercent() + "%"
          : i18n.text(NemesisMsg.CELL_RATE, i18n.number(rate, 0));
    }

    private String describe(Cell cell) {
      List<String> said = new ArrayList<>();
      said.add(i18n.text(LinkDescriptions.name(link)));
      cell.marks().stream().sorted().forEach(mark -> said.add(i18n.text(mark.message())));
      said.add(
          cell.rttMs() == null
              ? i18n.text(NemesisMsg.RTT_NOT_KNOWN)
              : i18n.text(NemesisMsg.CELL_RTT, formatRoundTrip(cell)));
      Double rate = cell.perSecond();
      if (rate != null) {
        said.add(i18n.text(NemesisMsg.CELL_MESSAGES, i18n.number(rate, 0)));
      }
      if (cell.lossPercent() > 0) {
        said.add(i18n.text(NemesisMsg.CELL_LOST, cell.lossPercent()));
      }
      return String.join(", ", said);
    }
  }
}
