package io.lifeboat.console.application.training.form;

import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.zip.CRC32;

/** Derives a drill's id, and so its file name, from its title. */
final class DrillIds {
  private static final int MAX_CHARS = 48;

  /** Windows treats a file with such a name as a device, whatever its extension. */
  private static final String DEVICES = "con|prn|aux|nul|(com|lpt)\\d";

  private DrillIds() {}

  /** The words of the title. A checksum stands for what an id cannot hold, such as 中文. */
  static String of(String title) {
    String plain =
        Normalizer.normalize(title.strip(), Normalizer.Form.NFKD)
            .replaceAll("\\p{M}|['’]", "")
            .toLowerCase(Locale.ROOT);
    String text = plain.replaceAll("[^a-z0-9]+", " ").strip().replace(' ', '-');
    boolean isComplete =
        !text.isEmpty()
            && text.length() <= MAX_CHARS
            && plain.codePoints().noneMatch(c -> c > 'z' && Character.isLetterOrDigit(c));
    // Scores are stored by id, so a built-in drill's id is taken.
    if (isComplete && !BuiltInDrills.ALL.contains(text) && !text.matches(DEVICES)) {
      return text;
    }
    CRC32 checksum = new CRC32();
    checksum.update(title.strip().getBytes(StandardCharsets.UTF_8));
    String start = text.substring(0, Math.min(text.length(), MAX_CHARS)).replaceAll("-$", "");
    return (start.isEmpty() ? "drill" : start)
        + "-"
        + HexFormat.of().toHexDigits((int) checksum.getValue());
  }
}
