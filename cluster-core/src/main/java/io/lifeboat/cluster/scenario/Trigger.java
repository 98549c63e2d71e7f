package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The event that a step waits for.
 *
 * @param node the node that the event must concern, or null for any
 * @param withinMs how long the step waits; after that it is left out
 */
public record Trigger(EventKind event, @Nullable NodeId node, long withinMs) {
  static final long DEFAULT_WITHIN_MS = 5_000;

  /**
   * What a step without a time waits for. Unlike a trigger in the file, it keeps the nodes of the
   * last event. No file can state this limit, and each runner has its own.
   */
  static final Trigger PREVIOUS_STEPS =
      new Trigger(EventKind.STEPS_ENDED, null, 2 * ScenarioParser.MAX_DURATION_MS);

  /** Why a step that waited in vain was left out. */
  String skipReason() {
    return "the event \"%s\"%s did not occur within %s ms"
        .formatted(event.externalName(), node == null ? "" : " of " + node, withinMs);
  }
}
