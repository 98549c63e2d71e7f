package io.lifeboat.console.ui.pages.data;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.lab.Laboratory;
import io.lifeboat.console.application.training.lab.Laboratory.Comparison;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Card;
import io.lifeboat.console.ui.kit.control.Figure;
import io.lifeboat.console.ui.kit.control.LabelledField;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Sheet;
import io.lifeboat.console.ui.kit.control.Tiles;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows which checksums detect the difference between two texts. It opens on an example. */
final class LabTab extends Sheet {
  private static final String EXAMPLE = "price=190";
  private static final String SWAPPED = "price=910";
  private static final int DIGITS = 8;

  private final I18n i18n;
  private final TextField written = new TextField(EXAMPLE);
  private final TextField read = new TextField(SWAPPED);
  private final Tiles tiles = new Tiles();

  LabTab(Display display, I18n i18n) {
    super("lab");
    this.i18n = i18n;
    written.setId("lab-written");
    read.setId("lab-read");
    FlowPane form =
        new FlowPane(
            new LabelledField(i18n.bind(DetectionPanelMsg.LAB_WRITTEN), written),
            new LabelledField(i18n.bind(DetectionPanelMsg.LAB_READ), read),
            new LabelledField(
                i18n.bind(DetectionPanelMsg.LAB_EXAMPLES),
                new HBox(
                    6,
                    example(DetectionPanelMsg.LAB_FLIP_ONE, "price=990"),
                    example(DetectionPanelMsg.LAB_FLIP_TWO, "price=290"),
                    example(DetectionPanelMsg.LAB_SWAP, SWAPPED))));
    form.getStyleClass().addAll("data-form", "lab-texts");
    addPicture(form, tiles);
    LabTrials trials = new LabTrials(display, i18n, written::getText);
    addDetail("trials", i18n.bind(DetectionPanelMsg.DETAIL_TRIALS), trials, _ -> trials.show())
        .selectedProperty()
        .subscribe(open -> {
          if (open) {
            trials.run();
          }
        });
    // The results arrive later, and make the detail higher.
    trials.heightProperty().addListener((o, was, is) -> FxThread.later(this::scrollToDetails));
    written.textProperty().subscribe(text -> compare());
    read.textProperty().subscribe(text -> compare());
    i18n.languageProperty().subscribe(language -> compare());
  }

  /** A button that is selected while the two fields show its example. */
  private ToggleButton example(DetectionPanelMsg name, String damaged) {
    ToggleButton button = Buttons.withText(new ToggleButton(), name.key(), i18n.bind(name));
    Runnable mark =
        () ->
            button.setSelected(written.getText().equals(EXAMPLE) && read.getText().equals(damaged));
    written.textProperty().subscribe(text -> mark.run());
    read.textProperty().subscribe(text -> mark.run());
    button.setOnAction(e -> {
      written.setText(EXAMPLE);
      read.setText(damaged);
      mark.run();
    });
    return button;
  }

  private void compare() {
    boolean changed = !written.getText().equals(read.getText());
    List<Comparison> all = Laboratory.compare(written.getText(), read.getText());
    tiles.setTiles(all.stream().map(each -> card(each, changed)).toList());
    long found = all.stream().filter(Comparison::differs).count();
    showSentence(
        changed
            ? i18n.text(DetectionPanelMsg.LAB_CHANGED, found, all.size())
            : i18n.text(DetectionPanelMsg.LAB_EQUAL),
        false);
  }

  private Card card(Comparison result, boolean changed) {
    boolean missed = changed && !result.differs();
    Figure verdict = new Figure("lab-verdict-" + result.bits());
    verdict.show(
        i18n.text(
            missed
                ? DetectionPanelMsg.LAB_MISSES
                : changed ? DetectionPanelMsg.LAB_DETECTS : DetectionPanelMsg.FILES_INTACT),
        i18n.text(result.differs() ? DetectionPanelMsg.LAB_DIFFERENT : DetectionPanelMsg.LAB_SAME));
    verdict.setTroubled(missed);
    VBox pair =
        Boxes.column(
            "checksum-pair",
            checksum(
                "lab-stored-" + result.bits(), result.stored(), DetectionPanelMsg.CHECKSUM_STORED),
            checksum(
                "lab-computed-" + result.bits(),
                result.computed(),
                DetectionPanelMsg.CHECKSUM_COMPUTED));
    Card card =
        new Card(
            Labels.of(i18n.text(result.name()), "data-name"),
            Labels.of(i18n.text(DetectionPanelMsg.LAB_SIZE, result.bits()), "muted"),
            pair,
            verdict);
    card.getStyleClass().add("data-card");
    Labels.setTroubled(card, missed);
    return card;
  }

  private Figure checksum(String id, String digits, DetectionPanelMsg name) {
    Figure figure = new Figure(id);
    figure.show(
        digits.length() > DIGITS ? digits.substring(0, DIGITS) + "…" : digits, i18n.text(name));
    return figure;
  }

  void show(ConsoleState state) {
    showDetail(state);
  }
}
