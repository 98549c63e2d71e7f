package io.lifeboat.console.ui.stage.speaker;

import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.training.speaker.SpeakerSheet;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.side.faults.QuickFault;
import io.lifeboat.console.ui.stage.Presentation;
import io.lifeboat.console.ui.stage.StageKeys;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The speaker's faults, tools and chapters. Each has a key, and none takes the focus. */
final class SpeakerButtons extends VBox {
  private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");

  private final Supplier<StageLink> link;
  private final Map<QuickFault, Button> faults = new EnumMap<>(QuickFault.class);
  private final Button heal;
  private final Button black;
  private final Button save;
  private final Button edit;
  private final HBox chapters = Boxes.row("speaker-buttons");
  private List<SpeakerSheet.Section> sections = List.of();

  SpeakerButtons(Supplier<StageLink> link) {
    this.link = link;
    getStyleClass().add("speaker-side");
    HBox tools = Boxes.row("speaker-buttons");
    for (QuickFault fault : QuickFault.values()) {
      Button button = button(fault.label().key(), () -> link.get().keys().inject(fault));
      faults.put(fault, Boxes.styled(button, "speaker-fault"));
    }
    heal = button("heal", () -> link.get().keys().heal());
    black = button("black", () -> link.get().presentation().toggleBlack());
    save = button("save", () -> link.get().savePicture().run());
    edit = button("edit", () -> link.get().editTalk().run());
    tools.getChildren().addAll(faults.values());
    tools.getChildren().addAll(heal, Boxes.stretched(new Region()), black, save, edit);
    chapters.setId("speaker-chapters");
    getChildren().addAll(tools, chapters);
    setMinHeight(USE_PREF_SIZE);
  }

  private static Button button(String name, Runnable action) {
    Button button = Buttons.of("speaker-" + name, action);
    button.setFocusTraversable(false);
    return button;
  }

  void show(SpeakerSheet sheet) {
    I18n i18n = link.get().i18n();
    faults.forEach((fault, button) -> {
      button.setText(i18n.text(SpeakerMsg.WITH_KEY, fault.label(), StageKeys.keyOf(fault)));
      button.setDisable(!sheet.canImprovise());
    });
    heal.setText(i18n.text(SpeakerMsg.WITH_KEY, ShellCommand.HEAL_ALL.message(), "H"));
    heal.setDisable(!sheet.canImprovise());
    black.setText(i18n.text(SpeakerMsg.WITH_KEY, SpeakerMsg.BLACK, "B"));
    black.pseudoClassStateChanged(CURRENT, link.get().presentation().isBlack());
    save.setText(i18n.text(SpeakerMsg.SAVE_PICTURE));
    edit.setText(i18n.text(SpeakerMsg.WITH_KEY, TalkMsg.EDIT, "E"));
    Labels.setShown(
        edit, link.get().presentation().talk().map(talk -> talk.demo().file()).isPresent());
    showSections(sheet.sections());
  }

  /** Keeps the buttons, so that a click survives a change between its press and its release. */
  private void showSections(List<SpeakerSheet.Section> next) {
    if (next.size() != sections.size()) {
      chapters.getChildren().setAll(IntStream.range(0, next.size()).mapToObj(this::jump).toList());
    }
    sections = next;
    for (int i = 0; i < next.size(); i++) {
      Button button = (Button) chapters.getChildren().get(i);
      button.setText(next.get(i).name());
      button.setDisable(!next.get(i).isReachable());
      button.pseudoClassStateChanged(CURRENT, next.get(i).isCurrent());
    }
  }

  private Button jump(int index) {
    Button button =
        button(
            "section-" + index,
            () -> {
              Presentation presentation = link.get().presentation();
              presentation.returnToLive();
              presentation.talk().ifPresent(sections.get(index)::jumpIn);
            });
    button.setMaxHeight(Double.MAX_VALUE);
    return Boxes.stretched(button);
  }
}
