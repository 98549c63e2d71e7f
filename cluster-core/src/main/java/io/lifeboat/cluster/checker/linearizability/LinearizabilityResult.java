package io.lifeboat.cluster.checker.linearizability;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lifeboat.cluster.checker.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * The result of a linearizability check. Without any operation the verdict is not known.
 *
 * @param operations how many operations were judged
 * @param keys how many keys they concern
 * @param conflict why the history is not linearizable, when it is not
 * @param limit the first limit that was reached, when one was
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LinearizabilityResult(
    Verdict verdict,
    long operations,
    int keys,
    @Nullable HistoryConflict conflict,
    @Nullable ReachedLimit limit) {

  /** The name of this check in scenarios and reports. */
  public static final String CHECK_NAME = "linearizable";
}
