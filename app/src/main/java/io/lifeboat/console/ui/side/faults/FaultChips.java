package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * The active faults as chips, each with a button that ends it. While the pointer is on them, a
 * fault that ends keeps its place, so that no other one moves under the pointer.
 */
public final class FaultChips extends Region {
  private static final double GAP = 6;

  private final Actions actions;
  private final I18n i18n;
  private final Map<String, Chip> chips = new LinkedHashMap<>();
  private final Button more;

  /**
   * What a chip shows.
   *
   * @param secondsLeft null if it has no end
   */
  private record Entry(String id, Text name, @Nullable Long secondsLeft, Command end) {}

  /**
   * Creates an empty row.
   *
   * @param openList opens the list of active faults, for those that do not fit
   */
  public FaultChips(Actions actions, I18n i18n, Runnable openList) {
    this.actions = actions;
    this.i18n = i18n;
    setId("fault-chips");
    more = Buttons.of("chips-more", openList, "flat", "small");
    more.accessibleTextProperty().bind(i18n.bind(NemesisMsg.CMD_SHOW_LEDGER));
    more.setVisible(false);
    getChildren().add(more);
    setMinWidth(0);
    setPrefSize(0, 0);
  }

  private static List<Entry> entries(ConsoleState state) {
    List<Entry> all = new ArrayList<>();
    for (InjectedFault fault : state.faults()) {
      Long ends = fault.expiresAtMicros();
      if (fault.phase().isActive()) {
        all.add(
            new Entry(
                fault.id(),
                FaultNames.brief(fault, state),
                ends == null ? null : (Long) LedgerViewModel.secondsLeft(ends, state.nowMicros()),
                new RevertFault(fault.id())));
      }
    }
    state.ledger().damage().stream()
        .map(InjectedDamage::node)
        .distinct()
        .forEach(node ->
            all.add(
                new Entry(
                    "damage-" + node,
                    Text.of(FrameMsg.CHIP_DAMAGE, node),
                    null,
                    new RebuildNode(node))));
    return all;
  }

  public void show(ConsoleState state) {
    Set<String> ended = new HashSet<>(chips.keySet());
    for (Entry entry : state.ledger().hidden() ? List.<Entry>of() : entries(state)) {
      ended.remove(entry.id);
      chips.computeIfAbsent(entry.id, id -> add(entry)).show(entry);
    }
    for (String id : ended) {
      Objects.requireNonNull(chips.get(id)).markEnded();
      if (!isHover()) {
        getChildren().remove(chips.remove(id));
      }
    }
  }

  private Chip add(Entry entry) {
    Chip chip = new Chip(entry);
    getChildren().add(chip);
    return chip;
  }

  @Override
  protected void layoutChildren() {
    double x = 0;
    int hidden = 0;
    double room = getWidth() - more.prefWidth(-1);
    for (Chip chip : chips.values()) {
      double width = x == 0 ? Math.min(room, chip.prefWidth(-1)) : chip.prefWidth(-1);
      chip.setVisible(hidden == 0 && x + width <= room);
      hidden += chip.isVisible() ? 0 : 1;
      chip.resizeRelocate(x, 0, width, getHeight());
      x += chip.isVisible() ? width + GAP : 0;
    }
    more.setVisible(hidden > 0);
    more.setText(i18n.text(FrameMsg.CHIPS_MORE, Math.max(1, hidden)));
    more.resizeRelocate(x, 0, more.prefWidth(-1), getHeight());
  }

  private final class Chip extends HBox {
    private final Label name = new Label();
    private final Label left = Labels.plain("chip-left");
    private final ActionButton end;

    Chip(Entry entry) {
      setId("chip-" + entry.id);
      getStyleClass().add("fault-chip");
      left.setManaged(entry.secondsLeft != null);
      end = new ActionButton("chip-end-" + entry.id, () -> actions.submit(entry.end));
      end.setMinWidth(USE_PREF_SIZE);
      getChildren().addAll(name, left, end);
    }

    void show(Entry entry) {
      setOpacity(1);
      name.setText(i18n.text(entry.name));
      left.setText(
          entry.secondsLeft == null ? "" : i18n.text(FrameMsg.CHIP_SECONDS, entry.secondsLeft));
      ActionItem item = actions.item(entry.id, entry.end);
      end.show("×", i18n.text(item.statusText()), item.isPossible());
      end.button().setAccessibleText(i18n.text(FrameMsg.CHIP_END, entry.name));
    }

    void markEnded() {
      setOpacity(0.4);
      end.show("×", "", false);
    }
  }
}
