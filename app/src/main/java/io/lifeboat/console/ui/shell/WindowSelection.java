package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.model.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the user has selected in a window, so that a later window on the same cluster can show it.
 *
 * @param event the sequence number of the event whose explanation is open
 * @param panels the selected panel of each tab group, by the name of the group
 * @param sideTab the id of the selected tab at the side
 * @param faultDurationMs the duration of new faults; 0 means unlimited
 */
public record WindowSelection(
    @Nullable NodeId node,
    @Nullable Long event,
    Map<String, String> panels,
    String sideTab,
    long faultDurationMs,
    boolean absoluteTime) {
  public WindowSelection {
    panels = Map.copyOf(panels);
  }
}
