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

  /** Why a step that waited in vain was left out. */
  String skipReason() {
    return "the event \"%s\"%s did not occur within %s ms"
        .formatted(event.externalName(), node == null ? "" : " of " + node, withinMs);
  }
}
