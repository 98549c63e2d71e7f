package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An event in the event log. Facts that belong together, such as the ten cut links of an isolated
 * node or repeated requests without an answer, are one event, which is updated in place.
 *
 * @param sequence the sequence number of its first fact
 * @param atMicros when the first fact was observed
 * @param untilMicros when the last fact was observed
 * @param count the number of facts
 * @param title one sentence in the present tense
 * @param explanation the rule behind it and its meaning, with a source
 * @param nodes the affected nodes, for the filter
 * @param evidence the facts that led to it, oldest first, at most {@value #EVIDENCE}
 */
public record ClusterEvent(
    long sequence,
    long atMicros,
    long untilMicros,
    int count,
    Category category,
    Severity severity,
    Text title,
    Text explanation,
    Set<NodeId> nodes,
    @Nullable CommandId cause,
    List<Evidence> evidence) {

  /** The maximum number of facts listed as evidence. */
  public static final int EVIDENCE = 12;

  public ClusterEvent {
    nodes = NodeSet.copyOf(nodes);
    evidence = List.copyOf(evidence);
  }

  /** An event with a single fact and no evidence. */
  public ClusterEvent(
      long sequence,
      long atMicros,
      Category category,
      Severity severity,
      Text title,
      Text explanation,
      Set<NodeId> nodes,
      @Nullable CommandId cause) {
    this(
        sequence,
        atMicros,
        atMicros,
        1,
        category,
        severity,
        title,
        explanation,
        nodes,
        cause,
        List.of());
  }

  /** How long this machine paused, if the event reports that; else 0. */
  public long pausedMs() {
    return title.key() == FactsMsg.MACHINE_PAUSED
            && title.arguments().getFirst() instanceof Number seconds
        ? Math.round(seconds.doubleValue() * 1_000)
        : 0;
  }

  /** The categories for the filter. */
  public enum Category {
    PROCESS,
    ELECTION,
    LINK,
    COMMAND,
    FAULT,
    CLIENT,
    STATE,
    /** Damage, its detection, its repair, and backups. */
    DETECTION,
    /** The service level and the switches. */
    DEGRADATION,
    ALARM,
    /** Notes and the events of drills. */
    NOTE
  }

  /** The marks of events. Grey is normal, and a colour means abnormal. */
  public enum Severity {
    NORMAL,
    NOTICE,
    ABNORMAL
  }
}
