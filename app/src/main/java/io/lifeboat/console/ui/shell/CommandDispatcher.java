package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand.ClientWrite;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.application.training.speaker.NextClick;
import io.lifeboat.console.ui.dock.alarms.AlarmBanner;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.i18n.AlarmBoardMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.keys.WindowKeyHandler;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.shell.frame.WorkspaceLayout;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.stage.Presentation;
import io.lifeboat.console.ui.stage.StageKeys;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import io.lifeboat.console.ui.stage.speaker.StageLink;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Runs the window commands that come from keys, buttons and the palette. */
final class CommandDispatcher {
  private static final Set<ShellCommand> OVERLAYS =
      Set.of(ShellCommand.PALETTE, ShellCommand.HELP, ShellCommand.GLOSSARY);

  private final Parts parts;
  private final StageKeys stageKeys;
  private @Nullable SpeakerWindow speaker;
  private int writes;

  /** The targets of a window's commands. */
  record Parts(
      Scene scene,
      Display display,
      Actions actions,
      I18n i18n,
      Appearance appearance,
      WorkspaceLayout workspace,
      ConsolePanels panels,
      Overlays overlays,
      AlarmActions alarms,
      AlarmBanner banner,
      HealingController healing,
      ReplayCoordinator replay,
      Presentation presentation,
      StageMenu stageMenu,
      PictureSaver pictures,
      WindowRoleController roleController) {}

  /** Listens to the keys of the window. */
  CommandDispatcher(Parts parts) {
    this.parts = parts;
    stageKeys =
        new StageKeys(
            parts.presentation,
            parts.display,
            parts.actions::submit,
            text -> showToSpeaker(parts.i18n.text(text)),
            () -> run(ShellCommand.HEAL_ALL));
    WindowKeyHandler keys =
        new WindowKeyHandler(
            parts.display,
            parts.overlays.palette()::isOpen,
            parts.overlays.tour()::handleEnterKey,
            this::run,
            this::injectByKey,
            this::handleEscape,
            stageKeys);
    keys.listenTo(parts.scene);
    parts.panels.registry().setOnDetach(keys::listenTo);
  }

  /** What a speaker's window needs of this one. */
  StageLink stageLink() {
    return new StageLink(
        parts.scene,
        parts.display,
        parts.presentation,
        stageKeys,
        this::savePicture,
        this::stageCover,
        parts.i18n,
        parts.appearance);
  }

  private NextClick.Cover stageCover() {
    if (parts.stageMenu.isAskingDuringTalk()) {
      return NextClick.Cover.CHOOSER;
    }
    return parts.presentation.isBlack() ? NextClick.Cover.BLACK : NextClick.Cover.NONE;
  }

  void setSpeaker(SpeakerWindow window) {
    speaker = window;
  }

  /** Whether the palette lists this command. */
  boolean offers(ShellCommand command) {
    return switch (command) {
      case TOUR -> parts.roleController.role().canRunDemos();
      case SPEAKER_VIEW, SWAP_SCREENS -> speaker != null;
      default -> true;
    };
  }

  void run(ShellCommand command) {
    if (OVERLAYS.contains(command) && parts.scene.getWindow() instanceof Stage stage) {
      // The key may have been pressed in the window of a detached panel.
      stage.requestFocus();
    }
    switch (command) {
      case FREEZE -> {
        if (!parts.presentation.togglePause()) {
          parts.replay.togglePause();
        }
      }
      case NEXT -> step(1);
      case PREVIOUS -> step(-1);
      case WRITE -> {
        writes++;
        parts.actions.submit(new ClientWrite("console", "write " + writes));
      }
      case ACKNOWLEDGE -> acknowledge();
      case ACKNOWLEDGE_ALL -> parts.alarms.submit(new AlarmAction.AcknowledgeAll());
      case ALARM_ADVICE -> parts.banner.openAdvice();
      case FILTER -> {
        parts.panels.registry().select(ConsolePanels.EVENTS);
        parts.panels.events().focusFilter();
      }
      case HELP -> parts.overlays.toggleHelp();
      case GLOSSARY -> parts.overlays.toggleGlossary();
      case TOUR -> startTour();
      case PALETTE -> {
        if (parts.presentation.requireFreeStage()) {
          parts.overlays.palette().open();
        }
      }
      case HEAL_ALL -> {
        if (parts.presentation.requireFreeStage()) {
          parts.healing.start("");
        }
      }
      case PRESENTATION -> parts.stageMenu.toggle();
      case LASER -> parts.presentation.toggleLaser();
      case AUDIENCE -> parts.presentation.askAudience();
      case REPLAY_SLOWLY -> parts.presentation.replayInSlowMotion();
      case SPEAKER_VIEW -> withSpeaker(SpeakerWindow::toggle);
      case SWAP_SCREENS -> withSpeaker(this::swapScreens);
      case SAVE_PICTURE -> savePicture();
      case FULL_SCREEN -> {
        if (parts.scene.getWindow() instanceof Stage stage) {
          stage.setFullScreen(!stage.isFullScreen());
        }
      }
      case LARGER -> parts.appearance.increaseTextSize();
      case SMALLER -> parts.appearance.decreaseTextSize();
      case NORMAL_SIZE -> parts.appearance.resetTextSize();
      case THEME -> parts.appearance.switchTheme();
      case LANGUAGE -> parts.i18n.switchLanguage();
      case REDUCE_MOTION -> toggle(parts.display.reduceMotionProperty());
      case ABSOLUTE_TIME -> toggle(parts.display.absoluteTimeProperty());
      case RECORDINGS -> parts.roleController.openRecordings();
      case TOGGLE_SIDE -> parts.workspace.toggleSide();
      case TOGGLE_BOTTOM -> parts.workspace.toggleDock();
    }
  }

  private void withSpeaker(Consumer<SpeakerWindow> action) {
    if (speaker == null) {
      showMessage(parts.i18n.text(SpeakerMsg.ONLY_IN_TALK));
    } else {
      action.accept(speaker);
    }
  }

  private void swapScreens(SpeakerWindow window) {
    if (!window.swap()) {
      showToSpeaker(parts.i18n.text(SpeakerMsg.ONE_SCREEN));
    }
  }

  private void savePicture() {
    Optional<Window> own = Optional.ofNullable(speaker).flatMap(SpeakerWindow::shown);
    parts.pictures.save(own.orElse(parts.scene.getWindow()), this::showToSpeaker);
  }

  /** Keeps a message off the projector, if there is another place for it. */
  void showToSpeaker(String text) {
    if (speaker != null && speaker.shown().isPresent()) {
      speaker.showMessage(text);
    } else {
      showMessage(text);
    }
  }

  private static void toggle(BooleanProperty property) {
    property.set(!property.get());
  }

  /** Injects the fault bound to a single key, if the user has enabled such keys. */
  void injectByKey(Command command) {
    if (!parts.display.presentingProperty().get()) {
      showMessage(parts.i18n.text(UiMsg.SINGLE_KEY_OFF, Actions.name(command)));
    } else if (parts.presentation.requireFreeStage()) {
      parts.actions.submit(command);
    }
  }

  /** Whether another control has the keyboard, so that keys must not reach the replay bar. */
  boolean isFocusElsewhere() {
    return WindowKeyHandler.isTyping(parts.scene)
        || parts.overlays.palette().isOpen()
        || parts.overlays.isHelpShown()
        || parts.display.presentingProperty().get();
  }

  /** Closes the topmost overlay or leaves the current mode. */
  private void handleEscape() {
    if (parts.stageMenu.isAskingDuringTalk()) {
      parts.stageMenu.leaveStage();
      return;
    }
    if (parts.panels.ring().cancelDrawing()
        || parts.overlays.close()
        || parts.banner.closeAdvice()
        || parts.presentation.cancel()) {
      return;
    }
    Optional<Talk> talk = parts.presentation.talk().filter(Talk::isUnfinished);
    if (talk.isPresent()) {
      parts.stageMenu.askDuring(talk.get());
    } else if (parts.display.presentingProperty().get()) {
      parts.display.presentingProperty().set(false);
    } else if (WindowKeyHandler.isTyping(parts.scene)) {
      boolean ring = parts.panels.registry().isOnScreen(ConsolePanels.CLUSTER);
      (ring ? parts.panels.ring() : parts.workspace.pane()).requestFocus();
    } else if (!parts.panels.closeDetail()) {
      if (parts.overlays.message().isVisible()) {
        parts.overlays.message().clear();
      } else if (!Confirmation.hasFocusIn(parts.scene)) {
        parts.roleController.leaveRecording();
      }
    }
  }

  /** Starts the tour from its first step. */
  void startTour() {
    if (!parts.roleController.role().canRunDemos()) {
      showMessage(parts.i18n.text(PresentMsg.TOUR_ELSEWHERE));
      return;
    }
    parts.display.presentingProperty().set(false);
    parts.display.frozenProperty().set(false);
    parts.overlays.tour().start(parts.display.latest());
  }

  private void acknowledge() {
    if (parts.banner.alarm() == null) {
      showMessage(parts.i18n.text(AlarmBoardMsg.NOTHING_TO_ACKNOWLEDGE));
    } else {
      parts.banner.acknowledge();
    }
  }

  private void step(int by) {
    parts.panels.registry().select(ConsolePanels.EVENTS);
    if (parts.replay.canStep()) {
      parts.replay.step(by);
    } else {
      parts.panels.stepEvent(by);
    }
  }

  private void showMessage(String text) {
    parts.overlays.message().showMessage(text);
  }
}
