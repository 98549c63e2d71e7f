package io.lifeboat.console.ui.shell.help;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.i18n.HelpMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.side.faults.QuickFault;
import io.lifeboat.console.ui.stage.StageKeys;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keys that belong together, under a title. */
record KeyGroup(HelpMsg title, List<Key> keys) {
  /** One line. Its keys are separated by two spaces. */
  record Key(String keys, MessageKey effect) {
    List<String> each() {
      return List.of(keys.split("  "));
    }
  }

  private static final KeyGroup GENERAL =
      of(
          HelpMsg.GROUP_GENERAL,
          key(HelpMsg.KEY_HELP, ShellCommand.GLOSSARY),
          key(ShellCommand.HELP),
          key(HelpMsg.KEY_SEARCH, ShellCommand.PALETTE),
          key(HelpMsg.KEY_HEAL, ShellCommand.HEAL_ALL),
          new Key("1 … 9", HelpMsg.KEY_SELECT),
          key(ShellCommand.WRITE),
          key(HelpMsg.KEY_ACKNOWLEDGE, ShellCommand.ACKNOWLEDGE),
          new Key(ShellCommand.PAUSE.keys() + "  .", ShellCommand.PAUSE.message()),
          key(ShellCommand.STEP),
          key(HelpMsg.KEY_LOOK_BACK, ShellCommand.LOOK_BACK),
          key(HelpMsg.KEY_REPLAY, ShellCommand.REPLAY_SLOWLY),
          new Key("Esc", HelpMsg.KEY_BACK));

  private static final KeyGroup EVENTS =
      of(
          HelpMsg.GROUP_EVENTS,
          key(HelpMsg.KEY_EVENTS, ShellCommand.NEXT, ShellCommand.PREVIOUS),
          key(ShellCommand.FILTER),
          new Key("← → ↑ ↓", HelpMsg.KEY_ARROWS),
          new Key("+  −", HelpMsg.KEY_ZOOM),
          new Key("End", HelpMsg.KEY_FOLLOW));

  private static final KeyGroup WINDOW =
      of(
          HelpMsg.GROUP_WINDOW,
          key(HelpMsg.KEY_PRESENT, ShellCommand.PRESENTATION),
          key(HelpMsg.KEY_RECORDINGS, ShellCommand.RECORDINGS),
          key(ShellCommand.TOGGLE_SIDE),
          key(ShellCommand.TOGGLE_BOTTOM),
          key(ShellCommand.FULL_SCREEN),
          key(HelpMsg.KEY_TEXT_SIZE, ShellCommand.LARGER, ShellCommand.SMALLER),
          key(ShellCommand.NORMAL_SIZE),
          key(ShellCommand.SAVE_PICTURE));

  private static final KeyGroup RECORDING =
      of(
          HelpMsg.GROUP_RECORDING,
          new Key("←  →", HelpMsg.KEY_STEP),
          new Key("Shift+←  Shift+→", HelpMsg.KEY_FIVE),
          new Key("Home  End", HelpMsg.KEY_ENDS),
          new Key("[  ]", HelpMsg.KEY_SPEED),
          new Key("B", HelpMsg.KEY_BOOKMARK));

  private static final KeyGroup STAGE =
      of(
          HelpMsg.GROUP_STAGE,
          new Key("←  →", HelpMsg.KEY_CLICKER),
          new Key("PgUp  PgDn", HelpMsg.KEY_PAGE),
          new Key("Tab", HelpMsg.KEY_PICTURE),
          new Key("1 … 9", HelpMsg.KEY_SWITCH),
          new Key("B  .", HelpMsg.KEY_BLACK),
          key(HelpMsg.KEY_LASER, ShellCommand.LASER),
          key(HelpMsg.KEY_AUDIENCE, ShellCommand.AUDIENCE),
          key(ShellCommand.EDIT_TALK));

  private static final KeyGroup FAULTS =
      new KeyGroup(
          HelpMsg.GROUP_FAULTS,
          Stream.concat(
                  Stream.of(QuickFault.values())
                      .map(fault -> new Key(StageKeys.keyOf(fault), fault.label())),
                  Stream.of(
                      new Key("H", ShellCommand.HEAL_ALL.message()),
                      new Key("K", HelpMsg.KEY_KILL),
                      new Key("I", HelpMsg.KEY_ISOLATE),
                      new Key("T", HelpMsg.KEY_TRANSFER)))
              .toList());

  private static final KeyGroup DEMONSTRATION =
      of(
          HelpMsg.GROUP_DEMONSTRATION,
          new Key("N  P", HelpMsg.KEY_CHAPTER),
          key(HelpMsg.KEY_SPEAKER, ShellCommand.SPEAKER_VIEW),
          key(HelpMsg.KEY_SWAP, ShellCommand.SWAP_SCREENS),
          new Key("Home  End", HelpMsg.KEY_NOTES));

  /** The groups by column. The stage has larger text, and lists only what is used on it. */
  static List<List<KeyGroup>> columns(boolean isOnStage) {
    return isOnStage
        ? List.of(List.of(STAGE, DEMONSTRATION), List.of(FAULTS), List.of(GENERAL))
        : List.of(
            List.of(GENERAL, EVENTS),
            List.of(WINDOW, RECORDING, DEMONSTRATION),
            List.of(STAGE, FAULTS));
  }

  private static KeyGroup of(HelpMsg title, Key... keys) {
    return new KeyGroup(title, List.of(keys));
  }

  private static Key key(ShellCommand command) {
    return key(command.message(), command);
  }

  private static Key key(MessageKey effect, ShellCommand... commands) {
    return new Key(
        Stream.of(commands).map(ShellCommand::keys).collect(Collectors.joining("  ")), effect);
  }
}
