package io.lifeboat.console.application.recording.linearizability;

import org.jspecify.annotations.Nullable;

/**
 * What a history of another tool does not say about itself. Lifeboat's recordings need none of it.
 *
 * @param initial what every key holds at first, as an EDN value; null when keys are empty
 * @param strictCas whether a compare-and-set that failed without an error proves that the key held
 *     another value, as in Porcupine's model. In Jepsen it only did not take place
 */
public record HistoryOptions(@Nullable String initial, boolean strictCas) {}
