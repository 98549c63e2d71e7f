package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import java.util.ArrayList;
import java.util.List;

/** Replaces the routine events of a successful start with one line. Not thread-safe. */
final class StartupSummary {
  private final List<Text> held = new ArrayList<>();
  private boolean isHolding;

  StartupSummary(boolean isWanted) {
    isHolding = isWanted;
  }

  /** Returns whether the event is held back. */
  boolean hold(ClusterEvent event) {
    return isHolding && isRoutine(event) && held.add(event.title());
  }

  private static boolean isRoutine(ClusterEvent event) {
    return switch (event.category()) {
      // A new process is slow, so its first requests stall and its first votes may split.
      case CLIENT, ELECTION -> true;
      case ALARM, FAULT -> false;
      case DETECTION, COMMAND -> event.severity() == ClusterEvent.Severity.NORMAL;
      default -> event.severity() != ClusterEvent.Severity.ABNORMAL;
    };
  }

  /** The lines to print when the scenario starts; none from the second call on. */
  List<Text> summarize(ConsoleState state) {
    List<Text> events = release();
    NodeId leader = state.service().leader();
    if (events.isEmpty() || leader == null) {
      return events;
    }
    long running = state.nodes().stream().filter(ObservedNode::isAvailable).count();
    return List.of(Text.of(CliMsg.RUN_STARTED, leader, running, state.members().all().size()));
  }

  /** Returns the held events, which show how far a failed start got. */
  List<Text> release() {
    isHolding = false;
    List<Text> events = List.copyOf(held);
    held.clear();
    return events;
  }
}
