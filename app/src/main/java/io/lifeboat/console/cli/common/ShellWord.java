package io.lifeboat.console.cli.common;

import java.io.File;
import java.util.regex.Pattern;

/** Quotes a path in a printed command, so that the command can be pasted into a shell. */
public final class ShellWord {

  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_./:+@-]+");

  private ShellWord() {}

  public static String of(String path) {
    return of(path, File.separatorChar == '\\');
  }

  /** On Windows a path cannot contain a double quote, and cmd knows no single quotes. */
  static String of(String path, boolean windows) {
    if (PLAIN.matcher(windows ? path.replace('\\', '/') : path).matches()) {
      return path;
    }
    return windows ? '"' + path + '"' : "'" + path.replace("'", "'\\''") + "'";
  }
}
