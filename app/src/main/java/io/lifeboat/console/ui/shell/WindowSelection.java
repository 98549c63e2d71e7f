package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.model.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the user has selected in a window, so that a later window on the same cluster can show it.
 *
 * @param event the sequence number of the event whose explanation is open
 * @param panels the selected panel of each deck, by the name of the deck
 * @param faultDurationMs the duration of new faults; 0 means unlimited
 */
public record WindowSelection(
    @Nullable NodeId node,
    @Nullable Long event,
    Map<String, String> panels,
    boolean isSideOpen,
    long faultDurationMs,
    boolean absoluteTime) {
  public WindowSelection {
    panels = Map.copyOf(panels);
  }
}
