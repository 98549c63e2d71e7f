package io.lifeboat.cluster.node;

import io.lifeboat.cluster.engine.ObservedNodeProcess;
import io.lifeboat.cluster.fact.Fact;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Notices node processes that have stopped without a command, as after {@code kill -STOP}. Such a
 * node counts as frozen until it answers again. Runs on the conductor's thread.
 */
public final class SilentProcessMonitor {
  /** A process reports ten times a second, and is checked twice a second. */
  private static final int SILENT_CHECKS = 4;

  /** After a pause of the console, overdue checks come at once, and only one may count. */
  private static final long CHECKS_APART_MICROS = 400_000;

  private final ClusterContext context;
  private final Map<ObservedNodeProcess, ProcessState> watches = new HashMap<>();
  private long checkedMicros;

  private static final class ProcessState {
    long messages = -1;
    int silentChecks;
    boolean reported;
  }

  public SilentProcessMonitor(ClusterContext context) {
    this.context = context;
  }

  /** Call it twice a second. */
  public void check() {
    long now = context.facts.nowMicros();
    if (now - checkedMicros < CHECKS_APART_MICROS) {
      return;
    }
    checkedMicros = now;
    watches
        .keySet()
        .removeIf(
            process -> context.nodeHandles().stream().noneMatch(s -> process.equals(s.process())));
    for (NodeHandle handle : context.nodeHandles()) {
      if (handle.process() instanceof ObservedNodeProcess process) {
        check(
            handle,
            process.sentMessageCount(),
            watches.computeIfAbsent(process, _ -> new ProcessState()));
      }
    }
  }

  private void check(NodeHandle handle, OptionalLong messages, ProcessState watch) {
    boolean heard = messages.isPresent() && messages.getAsLong() != watch.messages;
    watch.messages = messages.orElse(watch.messages);
    boolean counts = !heard && messages.isPresent() && handle.isRunning();
    watch.silentChecks = counts ? watch.silentChecks + 1 : 0;
    if (heard && watch.reported) {
      watch.reported = false;
      handle.setFrozen(false);
      context.publish(new Fact.NodeAnswering(handle.node(), true), null);
      context.retryUnreachableMembers();
    } else if (watch.silentChecks == SILENT_CHECKS) {
      watch.reported = true;
      handle.setFrozen(true);
      context.publish(new Fact.NodeAnswering(handle.node(), false), null);
    }
  }

  /** Continues the silent processes. A later check shows whether that has helped. */
  public void resumeAll() {
    watches.forEach((process, watch) -> {
      if (watch.reported) {
        process.unfreeze();
      }
    });
  }
}
