package io.lifeboat.console.application.text;

import java.util.regex.Pattern;

/**
 * Our texts call the key of shortcuts "Ctrl". On macOS it is Cmd, except for Ctrl+C in a terminal.
 */
public final class ShortcutKey {
  private static final Pattern CTRL = Pattern.compile("Ctrl(?!\\+C)");

  private ShortcutKey() {}

  /** The text with the key's name on this system. */
  public static String adaptToPlatform(String text) {
    return adaptToPlatform(text, System.getProperty("os.name"));
  }

  static String adaptToPlatform(String text, String operatingSystem) {
    return operatingSystem.startsWith("Mac") ? CTRL.matcher(text).replaceAll("Cmd") : text;
  }
}
