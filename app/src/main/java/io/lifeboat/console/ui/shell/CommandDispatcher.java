package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.application.training.speaker.NextClick;
import io.lifeboat.console.ui.dock.Dock;
import io.lifeboat.console.ui.dock.alarms.AlarmBanner;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.clock.ClockControls;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.keys.WindowKeyHandler;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.recordings.RecordingsView;
import io.lifeboat.console.ui.shell.help.HelpView;
import io.lifeboat.console.ui.shell.replay.RecordingOrigin;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.stage.Presentation;
import io.lifeboat.console.ui.stage.StageKeys;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import io.lifeboat.console.ui.stage.speaker.StageLink;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/** Runs the window commands that come from keys, buttons and the palette. */
final class CommandDispatcher {
  private final ViewContext context;
  private final WindowRole role;
  private final Node root;
  private final Parts parts;
  private final StageParts stage;
  private final StageKeys stageKeys;
  private @Nullable SpeakerWindow speaker;
  private int writeCount;

  /** The parts of the console that commands act on. */
  record Parts(
      ConsolePanels panels,
      Overlays overlays,
      AlarmActions alarms,
      AlarmBanner banner,
      HealingController healing,
      ReplayCoordinator replay) {}

  /** The parts of the stage that commands act on. */
  record StageParts(Presentation presentation, StageMenu menu, PictureSaver pictures) {}

  /** Listens to the keys of the window. */
  CommandDispatcher(
      ViewContext context, WindowRole role, Node root, Parts parts, StageParts stage) {
    this.context = context;
    this.role = role;
    this.root = root;
    this.parts = parts;
    this.stage = stage;
    stageKeys =
        new StageKeys(
            stage.presentation,
            parts.overlays::isFormOpen,
            context.display(),
            context.actions()::submit,
            text -> showMessage(context.i18n().text(text)),
            () -> run(ShellCommand.HEAL_ALL));
    WindowKeyHandler keys =
        new WindowKeyHandler(
            context.display(),
            parts.overlays.palette()::isOpen,
            parts.overlays::isHelpShown,
            parts.overlays.tour()::handleEnterKey,
            this::run,
            this::injectByKey,
            this::handleEscape,
            stageKeys);
    keys.listenTo(root);
    keys.listenTo(parts.overlays.layer().inView());
    parts.panels.registry().setOnDetach(keys::listenTo);
  }

  /** What a speaker's window needs of this one. */
  StageLink stageLink() {
    return new StageLink(
        root.getScene(),
        parts.overlays.layer(),
        context.display(),
        stage.presentation,
        stageKeys,
        this::savePicture,
        () -> run(ShellCommand.EDIT_TALK),
        this::stageCover,
        context.i18n(),
        context.appearance());
  }

  private NextClick.Cover stageCover() {
    if (stage.menu.isAskingDuringTalk()) {
      return NextClick.Cover.CHOOSER;
    }
    return stage.presentation.isBlack() ? NextClick.Cover.BLACK : NextClick.Cover.NONE;
  }

  /** Called after each drawing of the window. */
  void onDrawn() {
    stageKeys.onDrawn();
  }

  void setSpeaker(SpeakerWindow window) {
    speaker = window;
  }

  /** Whether the palette lists this command. */
  boolean offers(ShellCommand command) {
    return switch (command) {
      case TOUR -> role.canRunDemos();
      case STEP -> role.canInjectFaults();
      case SPEAKER_VIEW, SWAP_SCREENS -> speaker != null;
      case EDIT_TALK -> stage.menu.ownTalks().isPresent();
      default -> true;
    };
  }

  void run(ShellCommand command) {
    switch (command) {
      case PAUSE -> togglePause();
      case STEP -> stepClock();
      case LOOK_BACK -> parts.replay.togglePause();
      case NEXT -> step(1);
      case PREVIOUS -> step(-1);
      case WRITE -> {
        writeCount++;
        context.actions().submit(new ClientWrite("console", "write " + writeCount));
      }
      case ACKNOWLEDGE -> acknowledge();
      case ACKNOWLEDGE_ALL -> parts.alarms.submit(new AlarmAction.AcknowledgeAll());
      case ALARM_ADVICE -> parts.panels.openAdvice(parts.banner.alarm());
      case FILTER -> {
        parts.panels.registry().select(Dock.EVENTS);
        parts.panels.dock().events().focusFilter();
      }
      case HELP -> parts.overlays.toggleHelp(HelpView.Tab.KEYS);
      case GLOSSARY -> parts.overlays.toggleHelp(HelpView.Tab.PRIMER);
      case TOUR -> startTour();
      case PALETTE -> {
        if (stage.presentation.requireFreeStage()) {
          parts.overlays.openPalette();
        }
      }
      case HEAL_ALL -> {
        if (stage.presentation.requireFreeStage()) {
          parts.healing.start("");
        }
      }
      case PRESENTATION -> stage.menu.toggle();
      case LASER -> stage.presentation.toggleLaser();
      case AUDIENCE -> stage.presentation.askAudience();
      case REPLAY_SLOWLY -> stage.presentation.replayInSlowMotion();
      case SPEAKER_VIEW -> withSpeaker(SpeakerWindow::toggle);
      case SWAP_SCREENS -> withSpeaker(this::swapScreens);
      case EDIT_TALK -> stage.menu.ownTalks().ifPresent(OwnTalks::editOrRecord);
      case SAVE_PICTURE -> savePicture();
      case FULL_SCREEN -> {
        if (root.getScene().getWindow() instanceof Stage window) {
          window.setFullScreen(!window.isFullScreen());
        }
      }
      case LARGER -> context.appearance().increaseTextSize();
      case SMALLER -> context.appearance().decreaseTextSize();
      case NORMAL_SIZE -> context.appearance().resetTextSize();
      case THEME -> context.appearance().switchTheme();
      case LANGUAGE -> context.i18n().switchLanguage();
      case DETAILS -> context.display().chooseDetails(!context.display().showsDetails().get());
      case REDUCE_MOTION -> toggle(context.display().reduceMotionProperty());
      case ABSOLUTE_TIME -> toggle(context.display().absoluteTimeProperty());
      case RECORDINGS -> openRecordings();
      case TOGGLE_SIDE -> parts.panels.workspace().toggleSide();
      case TOGGLE_BOTTOM -> parts.panels.workspace().toggleDock();
    }
  }

  /** Where the cluster cannot be paused, or not by this user, only the display freezes. */
  private void togglePause() {
    ConsoleState state = context.display().latest();
    Command toggle = ClockControls.toggle(state);
    if (stage.presentation.togglePause()) {
      return;
    } else if (context.display().frozenProperty().get()
        || !context.actions().isPossible(toggle, state)) {
      parts.replay.togglePause();
    } else {
      context.actions().submit(toggle);
    }
  }

  private void stepClock() {
    if (context.display().frozenProperty().get() && !context.display().presentingProperty().get()) {
      step(1);
    } else {
      stage.presentation.returnToLive();
      context.actions().submit(new ClockCommand.Step(null));
    }
  }

  private void openRecordings() {
    if (parts.panels.registry().has(RecordingsView.ID)) {
      parts.panels.registry().select(RecordingsView.ID);
    } else {
      showMessage(
          context
              .i18n()
              .text(role.isTrainee() ? DrillMsg.RECORDINGS_LATER : ReplayMsg.NOT_RECORDED));
    }
  }

  /** Does what <i>Back to live</i> does, if the window has that button. */
  private void leaveRecording() {
    if (role instanceof WindowRole.Viewer(_, RecordingOrigin origin)
        && origin.backToLive() != null) {
      origin.backToLive().run();
    }
  }

  private void withSpeaker(Consumer<SpeakerWindow> action) {
    if (speaker == null) {
      showMessage(context.i18n().text(SpeakerMsg.ONLY_IN_TALK));
    } else {
      action.accept(speaker);
    }
  }

  private void swapScreens(SpeakerWindow window) {
    if (!window.swap()) {
      showMessage(context.i18n().text(SpeakerMsg.ONE_SCREEN));
    }
  }

  private void savePicture() {
    stage.pictures.save(Objects.requireNonNull(parts.overlays.layer().window()), this::showMessage);
  }

  private static void toggle(BooleanProperty property) {
    property.set(!property.get());
  }

  /** Injects the fault bound to a single key, if the user has enabled such keys. */
  private void injectByKey(Command command) {
    if (!context.display().presentingProperty().get()) {
      showMessage(context.i18n().text(UiMsg.SINGLE_KEY_OFF, Actions.name(command)));
    } else if (stage.presentation.requireFreeStage()) {
      context.actions().submit(command);
    }
  }

  /** Whether another control has the keyboard, so that keys must not reach the replay bar. */
  boolean isFocusElsewhere() {
    return WindowKeyHandler.isTyping(root.getScene())
        || parts.overlays.palette().isOpen()
        || parts.overlays.isHelpShown()
        || context.display().presentingProperty().get();
  }

  /** Closes the topmost overlay or leaves the current mode. */
  private void handleEscape() {
    if (stage.menu.isAskingDuringTalk()) {
      stage.menu.leaveStage();
      return;
    }
    if (parts.panels.ring().cancelDrawing()
        || parts.overlays.close()
        || stage.presentation.cancel()) {
      return;
    }
    Optional<Talk> talk = stage.presentation.talk().filter(Talk::isUnfinished);
    if (talk.isPresent()) {
      stage.menu.askDuring(talk.get());
    } else if (context.display().presentingProperty().get()) {
      context.display().presentingProperty().set(false);
    } else if (WindowKeyHandler.isTyping(root.getScene())) {
      boolean ring = parts.panels.registry().isOnScreen(ClusterPage.ID);
      (ring ? parts.panels.ring() : parts.panels.workspace().pane()).requestFocus();
    } else if (!parts.panels.dock().closeDetail()) {
      if (parts.overlays.message().isVisible()) {
        parts.overlays.message().clear();
      } else if (!Confirmation.hasFocusIn(root.getScene()) && !parts.panels.closeSide()) {
        leaveRecording();
      }
    }
  }

  /** Starts the tour from its first step. */
  void startTour() {
    if (!role.canRunDemos()) {
      showMessage(context.i18n().text(PresentMsg.TOUR_ELSEWHERE));
      return;
    }
    context.display().presentingProperty().set(false);
    context.display().frozenProperty().set(false);
    parts.overlays.tour().start(context.display().latest());
  }

  private void acknowledge() {
    if (parts.banner.alarm() == null) {
      showMessage(context.i18n().text(AlarmBoardMsg.NOTHING_TO_ACKNOWLEDGE));
    } else {
      parts.banner.acknowledge();
    }
  }

  private void step(int by) {
    parts.panels.registry().select(Dock.EVENTS);
    if (parts.replay.canStep()) {
      parts.replay.step(by);
    } else {
      parts.panels.dock().stepEvent(by);
    }
  }

  private void showMessage(String text) {
    parts.overlays.layer().showMessage(text);
  }
}
