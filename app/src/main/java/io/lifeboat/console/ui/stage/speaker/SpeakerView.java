package io.lifeboat.console.ui.stage.speaker;

import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.training.speaker.SpeakerSheet;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.shell.frame.MessageLine;
import io.lifeboat.console.ui.shell.frame.OverlayLayer;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Lays out what the speaker sees. It binds to nothing, because it outlives each stage. */
final class SpeakerView extends StackPane {
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
  private static final PseudoClass EMPTY = PseudoClass.getPseudoClass("empty");

  /** Texts with more characters get smaller type. */
  private static final int LONG_CAPTION = 90;

  private static final int LONG_NOTES = 200;

  /** The index of the child that holds the overlays. */
  private static final int OVERLAYS = 1;

  private final Supplier<StageLink> link;
  private final Label title = Labels.withId(Labels.plain(), "speaker-title");
  private final Label place = Labels.withId(Labels.plain("muted"), "speaker-place");
  private final Label remaining = Labels.withId(Labels.plain(), "speaker-remaining");
  private final Label clock = Labels.withId(Labels.plain(), "speaker-clock");
  private final Label stageHeading = Labels.plain("speaker-heading");
  private final Label keys = Labels.withId(Labels.plain("muted"), "speaker-keys");
  private final Label problem = Labels.withId(Labels.wrapping(), "speaker-problem");
  private final Label nextHeading = Labels.plain("speaker-heading");
  private final Label next = Labels.withId(Labels.wrapping(), "speaker-next");
  private final Label detail = Labels.withId(Labels.wrapping("muted"), "speaker-next-detail");
  private final Label notesHeading = Labels.plain("speaker-heading");
  private final Label notes = Labels.withId(Labels.wrapping(), "speaker-notes");
  private final ScrollPane notesPane = LiveScrollPane.vertical(notes);
  private final StagePreview preview = new StagePreview();
  private final MessageLine message = new MessageLine();
  private final SpeakerButtons buttons;

  SpeakerView(Supplier<StageLink> link) {
    this.link = link;
    setId("speaker-view");
    message.setId("speaker-message");
    buttons = new SpeakerButtons(link);
    HBox head =
        Boxes.row(
            "speaker-head",
            title,
            Boxes.uncut(place),
            Boxes.stretched(Boxes.uncut(remaining)),
            Boxes.uncut(clock));
    VBox body = Boxes.column("speaker-body", head, growing(middle()), buttons);
    body.setMinSize(0, 0);
    getChildren().addAll(body, link.get().overlays().inView(), message);
    message.keepAbove(buttons::getHeight);
  }

  private GridPane middle() {
    HBox heading = new HBox(stageHeading, Boxes.stretched(keys));
    VBox stage = Boxes.column("kit-card", heading, growing(preview), problem);
    stage.setId("speaker-stage-card");
    VBox click = Boxes.column("kit-card", nextHeading, next, detail);
    click.setId("speaker-next-card");
    VBox paper = Boxes.column("kit-card", notesHeading, growing(notesPane));
    VBox side = Boxes.column("speaker-side", click, growing(paper));
    side.setMinHeight(0);
    GridPane middle = Boxes.grid("speaker-middle", 2);
    middle.getColumnConstraints().getFirst().setPercentWidth(60);
    middle.getColumnConstraints().getLast().setPercentWidth(40);
    middle.addRow(0, stage, side);
    GridPane.setVgrow(stage, Priority.ALWAYS);
    return middle;
  }

  private static <T extends Region> T growing(T child) {
    child.setMinHeight(0);
    child.setPrefHeight(0);
    VBox.setVgrow(child, Priority.ALWAYS);
    return child;
  }

  void show(SpeakerSheet sheet, long nowNanos) {
    I18n i18n = link.get().i18n();
    title.setText(sheet.title());
    place.setText(sheet.place());
    remaining.setText(sheet.remaining());
    clock.setText(sheet.clock());
    stageHeading.setText(i18n.text(SpeakerMsg.ON_STAGE));
    keys.setText(i18n.text(SpeakerMsg.KEYS));
    Labels.showOrHide(problem, sheet.problem());
    nextHeading.setText(i18n.text(SpeakerMsg.NEXT_CLICK));
    next.setText(sheet.next().headline());
    next.pseudoClassStateChanged(LONG, next.getText().length() > LONG_CAPTION);
    Labels.showOrHide(detail, sheet.next().detail());
    notesHeading.setText(i18n.text(SpeakerMsg.NOTES));
    showNotes(sheet.notes().isEmpty() ? i18n.text(SpeakerMsg.NO_NOTES) : sheet.notes());
    notes.pseudoClassStateChanged(EMPTY, sheet.notes().isEmpty());
    buttons.show(sheet);
    message.tick(nowNanos);
  }

  private void showNotes(String text) {
    if (!text.equals(notes.getText())) {
      notes.setText(text);
      notes.pseudoClassStateChanged(LONG, text.length() > LONG_NOTES);
      scrollNotes(false);
    }
  }

  void scrollNotes(boolean toEnd) {
    notesPane.setVvalue(toEnd ? notesPane.getVmax() : 0);
  }

  void showStage() {
    preview.show(link.get().scene());
  }

  /** Shows the overlays and the messages of the current stage. */
  void takeOverlays() {
    OverlayLayer overlays = link.get().overlays();
    if (!getChildren().contains(overlays.inView())) {
      getChildren().set(OVERLAYS, overlays.inView());
    }
    overlays.moveToView(message::showMessage);
  }
}
