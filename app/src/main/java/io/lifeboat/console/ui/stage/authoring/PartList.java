package io.lifeboat.console.ui.stage.authoring;

import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The parts of a talk, each with its caption and what it does. */
final class PartList extends ListView<Demo.Part> {
  private final I18n i18n;
  private Set<Integer> failed = Set.of();

  PartList(I18n i18n) {
    this.i18n = i18n;
    setId("talk-parts");
    setAccessibleText(i18n.text(TalkMsg.PARTS));
    setCellFactory(_ -> new Cell());
  }

  /** Counted from 1; 0 if there is no part. */
  int number() {
    return getSelectionModel().getSelectedIndex() + 1;
  }

  void show(List<Demo.Part> parts, int selected) {
    boolean moves = selected != number();
    getItems().setAll(parts);
    getSelectionModel().select(Math.min(Math.max(1, selected), parts.size()) - 1);
    if (moves) {
      scrollTo(Math.max(0, number() - 3));
    }
  }

  void markFailed(Set<Integer> numbers) {
    failed = numbers;
    refresh();
  }

  private String describe(Demo.Part part) {
    List<String> details = new ArrayList<>();
    Optional.ofNullable(part.chapter())
        .ifPresent(chapter -> details.add(i18n.text(TalkMsg.PART_CHAPTER, chapter.title())));
    Optional.ofNullable(part.slide())
        .ifPresent(slide ->
            details.add(
                slide.picture() == null
                    ? i18n.text(TalkMsg.PART_SLIDE)
                    : i18n.text(TalkMsg.PART_PICTURE, slide.picture())));
    part.actions().forEach(action -> details.add(i18n.text(DeploymentMsg.PLAIN, action)));
    if (part.until() != Demo.Condition.NOTHING) {
      details.add(i18n.text(TalkMsg.PART_UNTIL, EnumNames.kebabCase(part.until())));
    }
    return String.join(" · ", details);
  }

  private final class Cell extends ListCell<Demo.Part> {
    private final Label caption = Labels.plain();
    private final Label details = Labels.plain("muted");
    private final VBox lines = new VBox(caption, details);

    Cell() {
      setPrefWidth(0);
    }

    @Override
    protected void updateItem(Demo.@Nullable Part part, boolean empty) {
      super.updateItem(part, empty);
      setGraphic(part == null ? null : lines);
      if (part != null) {
        boolean hasFailed = failed.contains(getIndex() + 1);
        caption.setText(
            (getIndex() + 1) + (hasFailed ? " ⚠  " : "  ") + part.say().in(i18n.language()));
        Labels.setTroubled(caption, hasFailed);
        details.setText(describe(part));
        setAccessibleText(caption.getText() + " " + details.getText());
      }
    }
  }
}
