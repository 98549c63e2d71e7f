package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.pages.drills.TeamBar;
import io.lifeboat.console.ui.shell.frame.MessageLine;
import io.lifeboat.console.ui.shell.frame.OverlayLayer;
import io.lifeboat.console.ui.shell.help.HelpView;
import io.lifeboat.console.ui.shell.palette.PaletteView;
import io.lifeboat.console.ui.shell.tour.TourHost;
import io.lifeboat.console.ui.shell.tour.TourView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The window's overlays: messages, tour, palette and help. */
final class Overlays {
  private final MessageLine message;
  private final PaletteView palette;
  private final HelpView help;

  private final OverlayLayer layer;
  private final TourView tour;
  private final BlockingOverlay holdOverlay;
  private final Lazy<TeamBar> team;
  private final Label closingNotice;
  private final StackPane form = new StackPane();
  private final BooleanProperty tourSeen = new SimpleBooleanProperty();

  /**
   * Creates the overlays, all closed.
   *
   * @param entries the palette entries
   * @param panels the panels, whose buttons the palette finds
   */
  Overlays(
      Node root,
      WindowBody body,
      ViewContext context,
      MessageLine message,
      HelpView help,
      Supplier<List<PaletteEntry>> entries,
      Supplier<List<Foldable.Part>> panels,
      TourHost tourHost) {
    I18n i18n = context.i18n();
    this.message = message;
    this.help = help;
    form.setVisible(false);
    palette =
        new PaletteView(
            context,
            entries,
            () -> {
              // An open form disables everything behind it.
              if (form.isVisible()) {
                return List.of(new Foldable.Part("", form, () -> {}));
              }
              List<Foldable.Part> parts = new ArrayList<>(panels.get());
              parts.add(new Foldable.Part("", body, () -> {}));
              return parts;
            });

    layer = new OverlayLayer(message, List.of(form, palette, help));
    // The keyboard cannot leave an open form. From the speaker's view, it must not dim the stage.
    body.disableProperty().bind(form.visibleProperty().and(layer.isInView().not()));
    tour = new TourView(i18n, tourHost, () -> tourSeen.set(true));
    holdOverlay = new BlockingOverlay("held", root, i18n);
    holdOverlay.setMessage(InstructorMsg.HELD, false);
    team =
        new Lazy<>(() -> {
          TeamBar bar = new TeamBar(i18n);
          body.showAbovePage(bar);
          return bar;
        });
    closingNotice = Labels.line(i18n.bind(UiMsg.CLOSING), "overlay-words");
    closingNotice.setId("closing");
    closingNotice.setVisible(false);
  }

  /** The layers, from bottom to top. */
  List<Node> nodes() {
    return List.of(message, tour, layer.inConsole(), holdOverlay, closingNotice);
  }

  OverlayLayer layer() {
    return layer;
  }

  MessageLine message() {
    return message;
  }

  PaletteView palette() {
    return palette;
  }

  /** Closes the help first, which would cover what an entry opens. */
  void openPalette() {
    if (help.isVisible()) {
      help.close();
    }
    palette.open();
  }

  TourView tour() {
    return tour;
  }

  ObservableValue<Boolean> tourSeen() {
    return tourSeen;
  }

  void showForm(Node content) {
    form.getChildren().setAll(content);
    form.setVisible(true);
  }

  /** Shows a question as a form, below these explanations. */
  void showQuestion(Confirmation question, List<? extends Node> above) {
    question.setOnClose(this::close);
    VBox box = new VBox(10);
    box.getChildren().addAll(above);
    box.getChildren().add(question);
    box.getStyleClass().add("overlay-box");
    box.setMaxSize(560, Region.USE_PREF_SIZE);
    StackPane overlay = new StackPane(box);
    overlay.getStyleClass().add("overlay");
    showForm(overlay);
  }

  boolean isFormOpen() {
    return form.isVisible();
  }

  boolean isShown(Node content) {
    return form.isVisible() && form.getChildren().contains(content);
  }

  boolean isHelpShown() {
    return help.isVisible();
  }

  void toggleHelp(HelpView.Tab tab) {
    if (help.isShowing(tab)) {
      help.close();
    } else {
      help.open(tab);
    }
  }

  /** Closes the overlay that the user opened last; false when none is open. */
  boolean close() {
    if (help.isVisible()) {
      help.close();
    } else if (form.isVisible()) {
      form.setVisible(false);
    } else if (tour.takesEscape()) {
      tour.stop();
    } else {
      return false;
    }
    return true;
  }

  /** Covers the window with a message and blocks all keys and clicks, or uncovers it. */
  void setBlocked(boolean on) {
    holdOverlay.setVisible(on);
    if (on) {
      palette.close();
      holdOverlay.requestFocus();
    }
  }

  /**
   * Shows the status of an exercise.
   *
   * @param block covers or uncovers the window
   */
  void showExercise(ExerciseStatus status, Consumer<Boolean> block) {
    team.get().show(status);
    InstructorMsg cover =
        switch (status.phase()) {
          case HELD -> InstructorMsg.HELD;
          case SAVING_CHECKPOINT -> InstructorMsg.SAVING;
          case SWITCHING -> InstructorMsg.SWITCHING;
          case DISCONNECTED -> InstructorMsg.LOST;
          case RUNNING, DISCONNECTED_AFTER_DRILL, ENDED -> null;
        };
    if (cover != null) {
      holdOverlay.setMessage(cover, cover != InstructorMsg.HELD);
    }
    if (holdOverlay.isVisible() != (cover != null)) {
      block.accept(cover != null);
    }
  }

  /** Shows a closing message on top of everything else. */
  void showClosing() {
    closingNotice.setVisible(true);
  }

  /** Repeats a text on the cover, which would hide it. */
  void repeatOnCover(ObservableValue<String> text) {
    holdOverlay.noteProperty().bind(text);
  }
}
