package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Describes the process and the identity of a node, as named values. */
public final class DeploymentRows {
  private static final int MIB = 1024 * 1024;
  private static final int FINGERPRINT_SHOWN = 12;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  private DeploymentRows() {}

  /** The node's host and process, if it has them. */
  public static Map<DeploymentMsg, Text> process(ConsoleState state, NodeId node) {
    DeploymentState around = state.run().deployment();
    Map<DeploymentMsg, Text> row = new HashMap<>();
    around
        .clockOf(node)
        .ifPresent(clock ->
            row.put(
                DeploymentMsg.HOST,
                Text.of(
                    clock.answers() ? DeploymentMsg.HOST_CLOCK : DeploymentMsg.HOST_SILENT,
                    clock.host(),
                    clock.aheadMicros() / 1_000.0,
                    clock.errorMicros() / 1_000.0)));
    Fact.ProcessFigures f = around.processes().get(node);
    if (f != null
        && !state.cluster().links().isUnresponsive(node)
        && state.node(node).filter(ObservedNode::canParticipate).isPresent()) {
      Long resident = f.residentBytes();
      row.put(DeploymentMsg.PROCESS, Text.of(DeploymentMsg.PROCESS_IS, f.pid(), f.cpuPercent()));
      row.put(
          DeploymentMsg.MEMORY,
          Text.of(
              DeploymentMsg.MEMORY_IS,
              resident == null ? "?" : Long.toString(resident / MIB),
              f.heapBytes() / MIB,
              f.heapLimitBytes() / MIB));
      row.put(
          DeploymentMsg.PAUSES,
          Text.of(DeploymentMsg.PAUSES_ARE, f.pauses(), Duration.ofMillis(f.pausedMs())));
    }
    return row;
  }

  /** The node's certificate and wall clock. */
  public static Map<DeploymentMsg, Text> identity(ConsoleState state, NodeId node) {
    DeploymentState around = state.run().deployment();
    Map<DeploymentMsg, Text> row = new HashMap<>();
    around
        .certificateOf(node)
        .ifPresent(certificate -> {
          long refused =
              around.certificates().refused().stream()
                  .filter(link -> link.from().equals(node))
                  .count();
          String fingerprint = certificate.fingerprint();
          row.put(
              DeploymentMsg.FINGERPRINT,
              Text.of(
                  DeploymentMsg.PLAIN,
                  fingerprint.substring(0, Math.min(fingerprint.length(), FINGERPRINT_SHOWN))));
          row.put(
              DeploymentMsg.EXPIRES,
              Text.of(
                  DeploymentMsg.EXPIRES_AT,
                  TIME.format(
                      Instant.ofEpochMilli(certificate.untilMillis())
                          .atZone(ZoneId.systemDefault())),
                  certificate.percentLeft()));
          row.put(
              DeploymentMsg.CONNECTIONS,
              Text.of(
                  refused == 0 ? DeploymentMsg.CONNECTIONS_FINE : DeploymentMsg.CONNECTIONS_REFUSED,
                  refused));
        });
    long ahead = around.certificates().clocksAhead().getOrDefault(node, 0L);
    if (ahead != 0 || !row.isEmpty()) {
      row.put(DeploymentMsg.CLOCK, Text.of(DeploymentMsg.CLOCK_OFF, ahead / 60.0));
    }
    return row;
  }

  /** Where the processes run, and whether the quorum depends on one host. */
  public static Text placement(ConsoleState state) {
    DeploymentState around = state.run().deployment();
    if (around.placement() != Placement.HOSTS) {
      return Text.of(DeploymentMsg.IN_PROCESSES);
    }
    Topology topology = state.topology();
    List<String> needed =
        topology.running().stream()
            .filter(node ->
                around.withoutHostOf(node, topology).availableCount(null) < topology.quorum())
            .map(node -> around.hosts().getOrDefault(node, ""))
            .distinct()
            .sorted()
            .toList();
    return needed.isEmpty() && !topology.running().isEmpty()
        ? Text.of(DeploymentMsg.ANY_HOST_MAY_FAIL)
        : Text.of(DeploymentMsg.HOST_IS_NEEDED, needed);
  }

  /** The node's name, with its host if that is another machine. */
  public static Object name(ConsoleState state, NodeId node) {
    String host = state.run().deployment().hosts().get(node);
    return host == null ? node : Text.of(DeploymentMsg.ON_HOST, node, host);
  }
}
