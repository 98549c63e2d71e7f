package io.lifeboat.cluster.worker;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value with which a worker holds the lease. It has no time of day, so clocks need not agree.
 *
 * @param renewals makes each value differ from the one before
 */
record LeaseRecord(String holder, long token, long renewals, long leaseMs) {
  static final String KEY = "workers/lease";

  private static final Pattern FORMAT =
      Pattern.compile("holder=(\\w) token=(\\d{1,18}) renewals=(\\d{1,18}) leaseMs=(\\d{1,6})");

  /** Empty for a value that a user or a fault has written. */
  static Optional<LeaseRecord> parse(String value) {
    Matcher fields = FORMAT.matcher(value);
    return fields.matches()
        ? Optional.of(
            new LeaseRecord(
                fields.group(1),
                Long.parseLong(fields.group(2)),
                Long.parseLong(fields.group(3)),
                Long.parseLong(fields.group(4))))
        : Optional.empty();
  }

  String format() {
    return "holder=%s token=%s renewals=%s leaseMs=%s".formatted(holder, token, renewals, leaseMs);
  }
}
