package io.lifeboat.cluster.checker;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of client writes, determined by reading every written key back with linearizable
 * reads. It counts writes, except {@code unreadable}, which counts keys.
 *
 * <p>Writes to an unreadable key count as neither lost nor kept.
 *
 * @param acknowledged acknowledged writes of the whole run
 * @param notKnown writes that were not answered in time; they may or may not have taken effect, and
 *     never count as lost
 * @param lost acknowledged writes that are certainly lost: the value that was read belongs neither
 *     to them nor to a write of the same key that may have taken effect after them
 * @param doubled writes that certainly took effect more than once, for example because a retry was
 *     applied again
 * @param unreadable keys with acknowledged writes that could not be read in time; if there are any,
 *     it is not known whether data was lost
 * @param restoredOver acknowledged writes that a restored backup replaced; they are not checked
 * @param notKnownApplied how many of the writes without an answer took effect
 * @param details one line in English for each finding, at most {@value #MAX_DETAILS}
 */
public record WriteAudit(
    long acknowledged,
    long notKnown,
    long lost,
    long doubled,
    long unreadable,
    long restoredOver,
    long notKnownApplied,
    List<String> details) {

  public static final int MAX_DETAILS = 20;

  public WriteAudit {
    details = details.stream().limit(MAX_DETAILS).toList();
  }

  /** The lost writes; null if none was found, but not every key was read. */
  public @Nullable Long lostIfKnown() {
    return ifKnown(lost);
  }

  /** The doubled writes; null if none was found, but not every key was read. */
  public @Nullable Long doubledIfKnown() {
    return ifKnown(doubled);
  }

  private @Nullable Long ifKnown(long found) {
    return found == 0 && unreadable > 0 ? null : Long.valueOf(found);
  }
}
