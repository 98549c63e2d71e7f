package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the numbers in the names of a node's files in ASCII digits. Atomix formats them with the
 * default locale, and cannot open a segment whose name has other digits than that locale.
 */
public final class FileDigits {
  private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");
  private static final Pattern NUMBERED = Pattern.compile("n[1-9]-[0-9]+\\.(log|snapshot)");

  private FileDigits() {}

  /**
   * Switches the JVM's default format locale to ASCII digits if it has others. Its language and
   * region stay. Atomix offers no other way to choose the names.
   */
  public static void useAsciiByDefault() {
    Locale locale = Locale.getDefault(Locale.Category.FORMAT);
    if (DecimalFormatSymbols.getInstance(locale).getZeroDigit() != '0') {
      Locale.setDefault(
          Locale.Category.FORMAT,
          new Locale.Builder()
              .setLanguageTag(locale.toLanguageTag())
              .setUnicodeLocaleKeyword("nu", "latn")
              .build());
    }
  }

  /** Renames the files of a stopped node that have other digits. It can resume after a crash. */
  public static void renameToAscii(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    List<Path> files;
    try (Stream<Path> all = Files.list(directory)) {
      files = all.filter(FileDigits::hasOtherDigits).toList();
    }
    for (Path file : files) {
      Path ascii = file.resolveSibling(asciiName(file));
      try (var _ = FileLease.acquireForRemoval(directory)) {
        // Atomix creates an empty file when it looks for a segment under the other name.
        if (Files.exists(ascii) && Files.size(ascii) == 0) {
          Files.delete(ascii);
        }
        if (Files.exists(file) && !Files.exists(ascii)) {
          Files.move(file, ascii);
        } else if (Files.exists(file) && Files.size(file) == 0) {
          Files.delete(file);
        }
      }
    }
  }

  private static boolean hasOtherDigits(Path file) {
    String ascii = asciiName(file);
    return NUMBERED.matcher(ascii).matches() && !ascii.equals(String.valueOf(file.getFileName()));
  }

  /** The name of a file, with ASCII digits in place of any others. */
  static String asciiName(Path file) {
    String name = String.valueOf(file.getFileName());
    if (name.indexOf('\uFFFD') >= 0) {
      // Under LANG=C, only the URI keeps the bytes of the name.
      String path = file.toUri().getPath();
      name = path.substring(path.lastIndexOf('/') + 1);
    }
    return DIGIT
        .matcher(name)
        .replaceAll(digit -> String.valueOf(Character.digit(digit.group().codePointAt(0), 10)));
  }
}
