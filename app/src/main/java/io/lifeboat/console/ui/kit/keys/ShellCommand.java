package io.lifeboat.console.ui.kit.keys;

import io.lifeboat.console.application.text.Capitalised;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.KeyNames;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SpeakerMsg;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** The window's commands with their names and shortcuts. */
public enum ShellCommand {
  PAUSE(UiMsg.CMD_PAUSE, "Space"),
  STEP(ClockMsg.STEP, "G"),
  LOOK_BACK(UiMsg.CMD_FREEZE, "Z"),
  NEXT(UiMsg.CMD_NEXT, "N"),
  PREVIOUS(UiMsg.CMD_PREVIOUS, "P"),
  WRITE(UiMsg.CMD_WRITE, "C"),
  ACKNOWLEDGE(UiMsg.CMD_ACKNOWLEDGE, "A"),
  ACKNOWLEDGE_ALL(UiMsg.CMD_ACKNOWLEDGE_ALL, ""),
  ALARM_ADVICE(UiMsg.CMD_ALARM_ADVICE, ""),
  FILTER(UiMsg.CMD_FILTER, "/"),
  HELP(UiMsg.CMD_HELP, "?"),
  GLOSSARY(UiMsg.CMD_GLOSSARY, "F1", "F1"),
  TOUR(UiMsg.CMD_TOUR, ""),
  PALETTE(UiMsg.CMD_PALETTE, "Ctrl+K", "Shortcut+K"),
  HEAL_ALL(new Capitalised(CommandMsg.DO_HEAL_ALL), "Ctrl+Shift+H", "Shortcut+Shift+H"),
  PRESENTATION(UiMsg.CMD_PRESENTATION, "Ctrl+P", "Shortcut+P"),
  LASER(UiMsg.CMD_LASER, "L"),
  AUDIENCE(UiMsg.CMD_AUDIENCE, "V"),
  REPLAY_SLOWLY(UiMsg.CMD_REPLAY_SLOWLY, "R"),
  SPEAKER_VIEW(SpeakerMsg.CMD_VIEW, "M"),
  SWAP_SCREENS(SpeakerMsg.CMD_SWAP, "F"),
  EDIT_TALK(TalkMsg.CMD_EDIT, "E"),
  SAVE_PICTURE(SpeakerMsg.SAVE_PICTURE, "Ctrl+Shift+S", "Shortcut+Shift+S"),
  FULL_SCREEN(UiMsg.CMD_FULL_SCREEN, "F11", "F11", "Ctrl+Meta+F"),
  LARGER(UiMsg.CMD_LARGER, "Ctrl++"),
  SMALLER(UiMsg.CMD_SMALLER, "Ctrl+-"),
  NORMAL_SIZE(UiMsg.CMD_NORMAL_SIZE, "Ctrl+0"),
  THEME(UiMsg.CMD_THEME, ""),
  LANGUAGE(UiMsg.CMD_LANGUAGE, ""),
  DETAILS(UiMsg.CMD_DETAILS, ""),
  REDUCE_MOTION(UiMsg.CMD_REDUCE_MOTION, ""),
  ABSOLUTE_TIME(UiMsg.CMD_ABSOLUTE_TIME, ""),
  RECORDINGS(UiMsg.CMD_RECORDINGS, "Ctrl+O", "Shortcut+O"),
  TOGGLE_SIDE(UiMsg.CMD_TOGGLE_SIDE, "Ctrl+B", "Shortcut+B"),
  TOGGLE_BOTTOM(UiMsg.CMD_TOGGLE_BOTTOM, "Ctrl+J", "Shortcut+J");

  @SuppressWarnings("ImmutableEnumChecker") // every key is a constant of an enum
  private final MessageKey message;

  private final String keys;

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<KeyCombination> accelerators;

  ShellCommand(MessageKey message, String keys, String... accelerators) {
    this.message = message;
    this.keys = keys;
    this.accelerators = Stream.of(accelerators).map(KeyCombination::valueOf).toList();
  }

  public MessageKey message() {
    return message;
  }

  /** The shortcut as text; empty if there is none. */
  public String keys() {
    return KeyNames.ofThisSystem().adapt(keys);
  }

  /** Whether the key runs this command wherever the focus is. */
  boolean matches(KeyEvent pressed) {
    return accelerators.stream().anyMatch(each -> each.match(pressed));
  }
}
