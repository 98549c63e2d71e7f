package io.lifeboat.console.ui.shell.replay;

import io.lifeboat.console.application.recording.replay.Landmark;
import io.lifeboat.console.application.recording.replay.Landmark.Kind;
import io.lifeboat.console.application.recording.replay.ReplayPlayer;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/** A menu of jumps to the next or previous mark of each kind, and to every bookmark and note. */
final class JumpMenu extends MenuButton {
  private static final int MAX_NOTES = 20;

  private final I18n i18n;
  private final ReplayController controller;
  private final Consumer<Predicate<ReplayPlayer>> onJump;

  /** A jump that can be made. */
  record Jump(ReplayMsg name, Kind kind, boolean forward) {
    static final List<Jump> ALL =
        List.of(
            new Jump(ReplayMsg.NEXT_FAULT, Kind.FAULT, true),
            new Jump(ReplayMsg.PREVIOUS_FAULT, Kind.FAULT, false),
            new Jump(ReplayMsg.NEXT_ALARM, Kind.ALARM, true),
            new Jump(ReplayMsg.PREVIOUS_ALARM, Kind.ALARM, false),
            new Jump(ReplayMsg.NEXT_LEADER, Kind.LEADER_CHANGE, true),
            new Jump(ReplayMsg.PREVIOUS_LEADER, Kind.LEADER_CHANGE, false),
            new Jump(ReplayMsg.NEXT_BOOKMARK, Kind.BOOKMARK, true),
            new Jump(ReplayMsg.PREVIOUS_BOOKMARK, Kind.BOOKMARK, false),
            new Jump(ReplayMsg.NEXT_NOTE, Kind.NOTE, true),
            new Jump(ReplayMsg.PREVIOUS_NOTE, Kind.NOTE, false));

    /** Jumps and returns whether a target existed. */
    boolean execute(ReplayPlayer player) {
      return forward ? player.next(kind) : player.previous(kind);
    }
  }

  /**
   * @param onJump makes the chosen jump
   */
  JumpMenu(I18n i18n, ReplayController controller, Consumer<Predicate<ReplayPlayer>> onJump) {
    this.i18n = i18n;
    this.controller = controller;
    this.onJump = onJump;
    setId("replay-jump");
    textProperty().bind(i18n.bind(ReplayMsg.JUMP));
    setOnShowing(e -> rebuildItems());
    rebuildItems();
  }

  private void rebuildItems() {
    List<MenuItem> items = new ArrayList<>();
    Kind before = Kind.FAULT;
    for (Jump jump : Jump.ALL) {
      if (jump.kind() != before) {
        items.add(new SeparatorMenuItem());
        before = jump.kind();
      }
      Runnable execute = () -> onJump.accept(jump::execute);
      items.add(Buttons.menuItem("jump-" + jump.name().key(), i18n.text(jump.name()), execute));
    }
    ReplayPlayer player = controller.player();
    List<Landmark> said =
        player == null
            ? List.of()
            : player.landmarks().stream()
                .filter(mark -> mark.kind() == Kind.BOOKMARK || mark.kind() == Kind.NOTE)
                .toList();
    if (!said.isEmpty()) {
      items.add(new SeparatorMenuItem());
      said.subList(Math.max(0, said.size() - MAX_NOTES), said.size())
          .forEach(mark -> items.add(item(mark)));
    }
    getItems().setAll(items);
  }

  private MenuItem item(Landmark mark) {
    MenuItem item =
        new MenuItem(ReplayTimeFormatter.format(mark.atMicros()) + "  " + i18n.text(mark.title()));
    item.setMnemonicParsing(false);
    item.setOnAction(e -> {
      ReplayPlayer player = controller.player();
      if (player != null) {
        controller.onUserInteraction();
        player.pause();
        player.seek(mark.atMicros());
      }
    });
    return item;
  }
}
