package io.lifeboat.cluster.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a history. It contains no name of a machine, a user or a path.
 *
 * @param lifeboatHistory the version of the format; this is version {@value #VERSION}
 * @param startedAt the wall-clock time when the history was opened, or null when it is not known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HistoryHeader(int lifeboatHistory, @Nullable Instant startedAt) {
  public static final int VERSION = 2;
}
