package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.text.SurroundingsMsg;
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
public final class SurroundingsRows {
  private static final int MIB = 1024 * 1024;
  private static final int FINGERPRINT_SHOWN = 12;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  private SurroundingsRows() {}

  /** The node's host and process, if it has them. */
  public static Map<SurroundingsMsg, Text> process(ConsoleState state, NodeId node) {
    SurroundingsView around = state.run().surroundings();
    Map<SurroundingsMsg, Text> row = new HashMap<>();
    around
        .clockOf(node)
        .ifPresent(
            clock ->
                row.put(
                    SurroundingsMsg.HOST,
                    Text.of(
                        clock.answers() ? SurroundingsMsg.HOST_CLOCK : SurroundingsMsg.HOST_SILENT,
                        clock.host(),
                        clock.aheadMicros() / 1_000.0,
                        clock.errorMicros() / 1_000.0)));
    Fact.ProcessFigures f = around.processes().get(node);
    if (f != null
        && !state.cluster().links().isUnresponsive(node)
        && state.node(node).filter(NodeView::canParticipate).isPresent()) {
      Long resident = f.residentBytes();
      row.put(
          SurroundingsMsg.PROCESS, Text.of(SurroundingsMsg.PROCESS_IS, f.pid(), f.cpuPercent()));
      row.put(
          SurroundingsMsg.MEMORY,
          Text.of(
              SurroundingsMsg.MEMORY_IS,
              resident == null ? "?" : Long.toString(resident / MIB),
              f.heapBytes() / MIB,
              f.heapLimitBytes() / MIB));
      row.put(
          SurroundingsMsg.PAUSES,
          Text.of(SurroundingsMsg.PAUSES_ARE, f.pauses(), Duration.ofMillis(f.pausedMs())));
    }
    return row;
  }

  /** The node's certificate and wall clock. */
  public static Map<SurroundingsMsg, Text> identity(ConsoleState state, NodeId node) {
    SurroundingsView around = state.run().surroundings();
    Map<SurroundingsMsg, Text> row = new HashMap<>();
    around
        .certificateOf(node)
        .ifPresent(
            certificate -> {
              long refused =
                  around.certificates().refused().stream()
                      .filter(link -> link.from().equals(node))
                      .count();
              String fingerprint = certificate.fingerprint();
              row.put(
                  SurroundingsMsg.FINGERPRINT,
                  Text.of(
                      SurroundingsMsg.PLAIN,
                      fingerprint.substring(0, Math.min(fingerprint.length(), FINGERPRINT_SHOWN))));
              row.put(
                  SurroundingsMsg.EXPIRES,
                  Text.of(
                      SurroundingsMsg.EXPIRES_AT,
                      TIME.format(
                          Instant.ofEpochMilli(certificate.untilMillis())
                              .atZone(ZoneId.systemDefault())),
                      certificate.percentLeft()));
              row.put(
                  SurroundingsMsg.CONNECTIONS,
                  Text.of(
                      refused == 0
                          ? SurroundingsMsg.CONNECTIONS_FINE
                          : SurroundingsMsg.CONNECTIONS_REFUSED,
                      refused));
            });
    long ahead = around.certificates().clocksAhead().getOrDefault(node, 0L);
    if (ahead != 0 || !row.isEmpty()) {
      row.put(SurroundingsMsg.CLOCK, Text.of(SurroundingsMsg.CLOCK_OFF, ahead / 60.0));
    }
    return row;
  }

  /** Where the processes run, and whether the quorum depends on one host. */
  public static Text placement(ConsoleState state) {
    SurroundingsView around = state.run().surroundings();
    if (around.placement() != Placement.HOSTS) {
      return Text.of(SurroundingsMsg.IN_PROCESSES);
    }
    Topology now = state.topology();
    List<String> needed =
        now.running().stream()
            .filter(node -> around.withoutHostOf(node, now).availableCount(null) < now.quorum())
            .map(node -> around.hosts().getOrDefault(node, ""))
            .distinct()
            .sorted()
            .toList();
    return needed.isEmpty() && !now.running().isEmpty()
        ? Text.of(SurroundingsMsg.ANY_HOST_MAY_FAIL)
        : Text.of(SurroundingsMsg.HOST_IS_NEEDED, needed);
  }

  /** The node's name, with its host if that is another machine. */
  public static Object name(ConsoleState state, NodeId node) {
    String host = state.run().surroundings().hosts().get(node);
    return host == null ? node : Text.of(SurroundingsMsg.ON_HOST, node, host);
  }
}
