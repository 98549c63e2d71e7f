package io.lifeboat.cluster.recovery.backup;

import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Names backups by time in UTC and log index. The names alone give the order in which the backups
 * were made, so that one with a damaged manifest keeps its place.
 */
final class BackupNames {
  static final Pattern FORM = Pattern.compile("[0-9]{8}-[0-9]{6}-i[0-9]{1,19}");
  static final Comparator<String> OLDEST_FIRST =
      Comparator.comparing(BackupNames::timeOf).thenComparing(BackupNames::indexOf);

  private static final String INDEX = "-i";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private BackupNames() {}

  /** A name that sorts after all existing ones, even if the clock or the index has gone back. */
  static String next(List<String> existing, Instant now, long index) {
    String name = format(now, index);
    return existing.stream()
        .max(OLDEST_FIRST)
        .filter(newest -> OLDEST_FIRST.compare(newest, name) >= 0)
        .map(newest -> format(timeOf(newest).plusSeconds(1), index))
        .orElse(name);
  }

  private static String format(Instant time, long index) {
    return TIME.format(time) + INDEX + index;
  }

  /** A folder that was renamed to an impossible date counts as the oldest. */
  private static Instant timeOf(String name) {
    try {
      return TIME.parse(name.substring(0, name.indexOf(INDEX)), Instant::from);
    } catch (DateTimeParseException e) {
      return Instant.MIN;
    }
  }

  private static BigInteger indexOf(String name) {
    return new BigInteger(name.substring(name.indexOf(INDEX) + INDEX.length()));
  }
}
