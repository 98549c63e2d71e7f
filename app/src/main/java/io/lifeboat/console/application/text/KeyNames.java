package io.lifeboat.console.application.text;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * The names of keys on a system. Messages name the keys of a PC. They write "Control+C" for a key
 * that is Ctrl on a Mac too, as in a terminal.
 */
public enum KeyNames {
  PC,
  MAC;

  private static final Pattern KEY = Pattern.compile("\\b(?:Ctrl|F1|F11)\\b");

  /** On a Mac, F1 alone dims the screen and F11 shows the desktop. */
  private static final Map<String, String> ON_MAC =
      Map.of("Ctrl", "Cmd", "F1", "Fn+F1", "F11", "Ctrl+Cmd+F");

  public static KeyNames ofThisSystem() {
    return System.getProperty("os.name").startsWith("Mac") ? MAC : PC;
  }

  /** The text with the keys that a user of this system presses. */
  public String adapt(String text) {
    String adapted =
        this == MAC
            ? KEY.matcher(text).replaceAll(key -> ON_MAC.getOrDefault(key.group(), key.group()))
            : text;
    return adapted.replace("Control+", "Ctrl+");
  }
}
