package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.stage.StageChooser;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The ways onto the stage: the chooser, and the demonstrations in the palette. */
final class StageMenu {
  private final Display display;
  private final Overlays overlays;
  private final I18n i18n;
  private final FilePicker files;
  private @Nullable Consumer<Demo> demonstrate;
  private final @Nullable Demo interrupted;
  private @Nullable StageChooser chooser;
  private @Nullable OwnTalks ownTalks;

  /** Offers demonstrations if the window can open other clusters. */
  StageMenu(
      ViewContext context,
      Overlays overlays,
      FilePicker files,
      WindowRole.@Nullable OtherClusters otherClusters) {
    display = context.display();
    i18n = context.i18n();
    this.overlays = overlays;
    this.files = files;
    demonstrate = otherClusters == null ? null : otherClusters.demonstrate();
    interrupted = otherClusters == null ? null : otherClusters.interrupted();
  }

  /** Sets how a running talk opens another demonstration. */
  void setOnDemonstrate(Consumer<Demo> open) {
    demonstrate = open;
  }

  /** Lets the user make talks, which are opened as the other demonstrations are. */
  void offerOwnTalks(Function<Consumer<Demo>, OwnTalks> create) {
    ownTalks = create.apply(demo -> Objects.requireNonNull(demonstrate).accept(demo));
  }

  Optional<OwnTalks> ownTalks() {
    return demonstrate == null ? Optional.empty() : Optional.ofNullable(ownTalks);
  }

  /** Leaves the stage, or asks what to show on it if there is a choice. */
  void toggle() {
    Consumer<Demo> open = demonstrate;
    if (display.presentingProperty().get() || open == null) {
      display.presentingProperty().set(!display.presentingProperty().get());
      return;
    }
    overlays.tour().stop();
    Demo left = interrupted;
    StageChooser.Resume resume =
        left == null ? null : new StageChooser.Resume(left, () -> open.accept(left));
    show(
        new StageChooser(
            i18n, files, ownTalks, this::openFreeStage, resume, open, overlays::close));
  }

  /** Asks over the stage whether to go on, so that one stray key does not end a talk. */
  void askDuring(Talk talk) {
    StageChooser.Resume resume = new StageChooser.Resume(talk.bookmark(), overlays::close);
    Consumer<Demo> open = Objects.requireNonNull(demonstrate);
    show(new StageChooser(i18n, files, ownTalks, null, resume, open, this::leaveStage));
  }

  /** Whether the chooser is open over a talk. */
  boolean isAskingDuringTalk() {
    return display.presentingProperty().get() && chooser != null && overlays.isShown(chooser);
  }

  void leaveStage() {
    overlays.close();
    display.presentingProperty().set(false);
  }

  private void show(StageChooser next) {
    chooser = next;
    overlays.showForm(next);
    next.focus();
  }

  private void openFreeStage() {
    overlays.close();
    display.presentingProperty().set(true);
  }

  List<PaletteEntry> entries() {
    Consumer<Demo> open = demonstrate;
    return open == null
        ? List.of()
        : BuiltInDemos.all().stream()
            .map(demo ->
                PaletteEntry.of(
                    i18n.text(
                        PresentMsg.DEMO_BEGIN, demo.title().in(i18n.language()), demo.minutes()),
                    "",
                    () -> open.accept(demo)))
            .toList();
  }
}
