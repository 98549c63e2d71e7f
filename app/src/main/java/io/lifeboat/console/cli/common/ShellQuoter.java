package io.lifeboat.console.cli.common;

import java.io.File;
import java.util.regex.Pattern;

/** Quotes a path in a printed command, so that the command can be pasted into a shell. */
public final class ShellQuoter {

  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_./:+@-]+");

  private ShellQuoter() {}

  public static String quote(String path) {
    return quote(path, File.separatorChar == '\\');
  }

  /** On Windows a path cannot contain a double quote, and cmd knows no single quotes. */
  static String quote(String path, boolean windows) {
    if (PLAIN.matcher(windows ? path.replace('\\', '/') : path).matches()) {
      return path;
    }
    return windows ? '"' + path + '"' : "'" + path.replace("'", "'\\''") + "'";
  }
}
