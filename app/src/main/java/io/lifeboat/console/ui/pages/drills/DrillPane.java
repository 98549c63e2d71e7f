package io.lifeboat.console.ui.pages.drills;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.form.DrillDraft;
import io.lifeboat.console.application.training.form.DrillSaver;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.drills.course.DrillCatalogue;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;
import org.jspecify.annotations.Nullable;

/** The Drills panel: catalogue, current drill, debrief, and the editor or its form. */
public final class DrillPane extends BorderPane implements Foldable {
  private static final KeysByName<Page> PAGE_NAMES =
      KeysByName.of(Page.class, DrillMsg.class, "page-*");

  private final DrillController drills;
  private final DrillCatalogue catalogue;
  private final DrillPanel drill;
  private final DebriefView debrief;
  private final DrillEditor editor;
  private final DrillSaver saver;
  private final Confirmation discard;
  private final I18n i18n;
  private final HBox head;
  private final Map<Page, ToggleButton> buttons = new EnumMap<>(Page.class);
  private @Nullable DrillForm form;
  private Page page = Page.CATALOGUE;
  private boolean wasRunning;
  private boolean hadDebrief;
  private boolean hasOpenedEditor;
  private boolean isInstructorLed;

  public enum Page {
    CATALOGUE,
    DRILL,
    DEBRIEF,
    EDITOR
  }

  /** The text of the drill that is being written, in the editor or in the form. */
  private Supplier<String> writtenText;

  /** Creates the pane, showing the catalogue. */
  public DrillPane(DrillController drills, I18n i18n, Appearance appearance) {
    this.drills = drills;
    setId("drill-pane");
    setMinSize(280, 150);
    catalogue =
        new DrillCatalogue(
            drills, i18n, appearance, () -> openPage(Page.EDITOR), this::showEarlier);
    drill = new DrillPanel(drills, i18n);
    debrief = new DebriefView(drills, i18n, appearance);
    this.i18n = i18n;
    saver = new DrillSaver(drills);
    editor = new DrillEditor(drills, saver, i18n, this::openForm, this::confirmDiscard);
    writtenText = editor::text;
    discard = new Confirmation("drill-discard", i18n);
    SegmentedButton pages = new SegmentedButton();
    pages.getStyleClass().add("pages");
    for (Page each : Page.values()) {
      ToggleButton button =
          Buttons.withText(
              new ToggleButton(), "drill-page-" + kebabCase(each), i18n.bind(PAGE_NAMES.key(each)));
      button.setOnAction(e -> openPage(each));
      buttons.put(each, button);
      pages.getButtons().add(button);
    }
    head = Boxes.row("deck-header", pages);
    setTop(new VBox(head, discard));
    drills.setOnChange(this::show);
    openPage(Page.CATALOGUE);
  }

  /**
   * Hides the catalogue and the editor from the trainee of an exercise.
   *
   * @param waiting the placeholder shown until a drill starts
   */
  public void setInstructorLed(MessageKey waiting) {
    isInstructorLed = true;
    drill.setPlaceholder(waiting);
    debrief.setInstructorLed();
    openPage(Page.DRILL);
  }

  /** Makes the drill read-only in the instructor's window. */
  public void makeReadOnly() {
    drill.makeReadOnly();
  }

  public DrillCatalogue catalogue() {
    return catalogue;
  }

  private void showEarlier(DrillHistory.Attempt attempt, Debrief found) {
    // The user may have moved on while the recording was read.
    if (page == Page.CATALOGUE) {
      debrief.showEarlier(found, attempt.date());
      openPage(Page.DEBRIEF);
      Objects.requireNonNull(buttons.get(Page.CATALOGUE)).requestFocus();
    }
  }

  public void openPage(Page wanted) {
    page = wanted;
    discard.close();
    if (wanted == Page.EDITOR && !hasOpenedEditor) {
      hasOpenedEditor = true;
      editor.edit(drills.unsaved().handTo(this::unsavedText));
    }
    buttons.forEach((each, button) -> button.setSelected(each == wanted));
    setCenter(content(wanted));
    show();
  }

  /** Opens the form with a drill that has not been saved yet. */
  public void editDraft(String text) {
    openPage(Page.EDITOR);
    confirmDiscard(() -> {
      saver.open(null);
      openForm(new DrillDraft(text));
    });
  }

  /** Empty if there are no unsaved changes. */
  private String unsavedText() {
    String text = writtenText.get();
    return saver.hasUnsavedChanges(text) ? text : "";
  }

  private void confirmDiscard(Runnable replace) {
    if (unsavedText().isEmpty()) {
      replace.run();
    } else {
      discard.ask(Text.of(DrillMsg.EDIT_DISCARD_ASK), DrillMsg.EDIT_DISCARD, replace);
    }
  }

  private void openForm(DrillDraft draft) {
    DrillForm opened = new DrillForm(draft, saver, i18n, this::openJson);
    form = opened;
    writtenText = draft::text;
    openPage(Page.EDITOR);
    opened.focusTitle();
  }

  private void openJson(DrillDraft draft) {
    form = null;
    writtenText = editor::text;
    openPage(Page.EDITOR);
    editor.edit(draft);
  }

  public DrillEditor editor() {
    return editor;
  }

  private Node content(Page wanted) {
    return switch (wanted) {
      case CATALOGUE -> catalogue;
      case DRILL -> drill;
      case DEBRIEF -> debrief;
      case EDITOR -> form == null ? editor : form;
    };
  }

  /**
   * Updates the pane while it is visible. Switches to a drill when it starts and to its debrief
   * when it finishes.
   */
  public void show() {
    DrillStatus status = drills.status();
    boolean running =
        status != null
            && status.phase() != DrillStatus.Phase.OVER
            && status.phase() != DrillStatus.Phase.FAILED;
    boolean hasDebrief = drills.debrief() != null;
    boolean begins = running && !wasRunning;
    boolean ends = hasDebrief && !hadDebrief;
    wasRunning = running;
    hadDebrief = hasDebrief;
    if (discard.isVisible() && unsavedText().isEmpty()) {
      discard.close();
    }
    if (begins || ends) {
      debrief.forgetEarlier();
    }
    buttons.forEach((each, button) -> Labels.setShown(button, hasTab(each)));
    Labels.setShown(head, buttons.keySet().stream().filter(this::hasTab).count() > 1);
    if (begins && page != Page.DRILL) {
      openPage(Page.DRILL);
    } else if (ends && page == Page.DRILL) {
      openPage(Page.DEBRIEF);
    } else {
      showPage(page);
    }
  }

  private boolean hasTab(Page wanted) {
    return wanted == page
        || switch (wanted) {
          case CATALOGUE -> !isInstructorLed;
          case DRILL -> isInstructorLed || drills.status() != null;
          case DEBRIEF -> debrief.hasDebrief();
          case EDITOR -> hasOpenedEditor;
        };
  }

  @Override
  public List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    buttons.forEach((each, button) -> {
      if (hasTab(each) || (each == Page.EDITOR && !isInstructorLed)) {
        showPage(each);
        parts.add(new Part(button.getText(), content(each), () -> openPage(each)));
      }
    });
    return parts;
  }

  private void showPage(Page wanted) {
    switch (wanted) {
      case CATALOGUE -> catalogue.show();
      case DRILL -> drill.show();
      case DEBRIEF -> debrief.show();
      case EDITOR -> {
        if (form == null) {
          editor.show();
        } else {
          form.show();
        }
      }
    }
  }
}
