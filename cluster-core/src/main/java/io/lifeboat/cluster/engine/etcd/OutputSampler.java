package io.lifeboat.cluster.engine.etcd;

import com.google.common.base.Ascii;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TroubleSign;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what an operator's commands print while a member is in trouble, for a debrief. Thread-safe.
 */
final class OutputSampler {
  private static final Logger LOG = LoggerFactory.getLogger(OutputSampler.class);
  private static final long EVERY_MICROS = 6_000_000;
  private static final long ANSWER_MS = 1_000;
  private static final int MAX_LINE_CHARS = 300;
  private static final int BUSIEST_KEYS = 3;
  private static final Map<String, TroubleSign> LOG_SIGNS =
      Map.of(
          "lost TCP streaming connection",
          TroubleSign.LOST_PEER,
          "rejected connection",
          TroubleSign.REJECTED_CONNECTION,
          "\"level\":\"panic\"",
          TroubleSign.EXIT_REASON,
          "\"level\":\"fatal\"",
          TroubleSign.EXIT_REASON);

  private final FactSink facts;

  /** curl and etcdctl have the same names for them. */
  private final String tlsFlags;

  private final Map<Subject, Long> dueMicros = new ConcurrentHashMap<>();

  private record Subject(NodeId node, TroubleSign sign) {}

  interface Output {
    /** None if they show no trouble. */
    List<String> lines() throws IOException;
  }

  OutputSampler(FactSink facts, boolean hasTls) {
    this.facts = facts;
    this.tlsFlags = hasTls ? " --cacert \"$CACERT\" --cert \"$CERT\" --key \"$KEY\"" : "";
  }

  void offer(NodeId node, TroubleSign sign, String command, Output output) {
    Subject subject = new Subject(node, sign);
    try {
      List<String> lines =
          facts.nowMicros() < dueMicros.getOrDefault(subject, 0L) ? List.of() : output.lines();
      if (!lines.isEmpty()) {
        dueMicros.put(subject, facts.nowMicros() + EVERY_MICROS);
        facts.offer(
            FactRecord.CONDUCTOR,
            new Fact.OutputSampled(
                node,
                sign,
                command,
                lines.stream().map(line -> Ascii.truncate(line, MAX_LINE_CHARS, "…")).toList()));
      }
    } catch (IOException e) {
      LOG.debug("No output of {}: {}", command, e.toString());
    }
  }

  void onLogLine(NodeId node, String line) {
    LOG_SIGNS.forEach((text, sign) -> {
      if (line.contains(text)) {
        offer(
            node,
            sign,
            "grep '" + text + "' " + pathOf(node + ".log") + " | tail -1",
            () -> List.of(line));
      }
    });
  }

  /** A status lists the alarms as this command does. The log has no reliable line for them. */
  void onAlarms(NodeId node, List<String> alarms) {
    offer(node, TroubleSign.RAISED_ALARM, etcdctl(node) + "alarm list", () -> alarms);
  }

  void onMetrics(EtcdMember member, String page, Map<MemberMetric, Double> values) {
    NodeId node = member.node;
    // Quick flushes next to slow requests rule the disk out.
    if (MemberMetric.FSYNC_SECONDS.isExceededIn(values)
        || MemberMetric.REQUEST_SECONDS.isExceededIn(values)
        || member.throttle.suspends()) {
      grep(node, TroubleSign.FSYNC_TIMES, "^etcd_disk_wal_fsync.*(\"0.128\"|count)", page);
    }
    if (MemberMetric.ROUND_TRIP_SECONDS.isExceededIn(values)) {
      grep(node, TroubleSign.ROUND_TRIPS, "round_trip_time_seconds_(sum|count)", page);
    }
    if (MemberMetric.LEADERLESS.isExceededIn(values)) {
      grep(node, TroubleSign.NO_LEADER, "^etcd_server_has_leader", page);
    }
    if (MemberMetric.QUOTA_PERCENT.isExceededIn(values)
        || MemberMetric.PREDICTED_QUOTA_PERCENT.isExceededIn(values)) {
      grep(node, TroubleSign.STORE_SIZE, "^etcd_(mvcc_db_total_size|server_quota)", page);
    }
  }

  private void grep(NodeId node, TroubleSign sign, String pattern, String page) {
    offer(
        node,
        sign,
        curl(node) + " | grep -E '" + pattern + "'",
        () -> page.lines().filter(Pattern.compile(pattern).asPredicate()).toList());
  }

  void onScrapeTimedOut(NodeId node, long afterMs) {
    offer(
        node,
        TroubleSign.NO_ANSWER,
        curl(node) + " -m " + afterMs / 1_000 + " || echo no answer",
        () -> List.of("no answer"));
  }

  void sampleBusiestKeys(EtcdMember member) {
    String all = EtcdApi.toBase64("\0");
    Map<String, Object> request =
        Map.of(
            "key",
            all,
            "range_end",
            all,
            "keys_only",
            true,
            "sort_target",
            "VERSION",
            "sort_order",
            "DESCEND",
            "limit",
            BUSIEST_KEYS);
    offer(
        member.node,
        TroubleSign.BUSIEST_KEYS,
        etcdctl(member.node)
            + "get '' --prefix --keys-only --sort-by=VERSION --order=DESCEND --limit="
            + BUSIEST_KEYS,
        () ->
            member
                .api
                .post("kv/range", request, ANSWER_MS)
                .path("kvs")
                .valueStream()
                .map(pair -> EtcdApi.fromBase64(pair.path("key")))
                .toList());
  }

  void onValueRead(NodeId node, String key, String value) {
    offer(node, TroubleSign.WRONG_VALUE, etcdctl(node) + "get " + key, () -> List.of(key, value));
  }

  /** A member that runs may not have created the folder yet, but never creates it without a log. */
  void sampleFiles(NodeId node, Path directory, boolean hasEnded) {
    String typed = pathOf(directory.getFileName() + "/member/wal");
    String[] names = directory.resolve("member/wal").toFile().list();
    if (names == null && hasEnded) {
      offer(
          node,
          TroubleSign.NO_FILES,
          "test -d " + typed + " || echo no log",
          () -> List.of("no log"));
    } else if (names != null && Stream.of(names).noneMatch(name -> name.endsWith(".wal"))) {
      offer(node, TroubleSign.NO_FILES, "ls " + typed, () -> Stream.of(names).sorted().toList());
    }
  }

  void sampleProcess(EtcdMember member) {
    if (!member.throttle.suspends()) {
      return;
    }
    List<String> command = List.of("ps", "-o", "stat,comm", "-p", Long.toString(member.pid()));
    offer(
        member.node,
        TroubleSign.STOPPED_PROCESS,
        String.join(" ", command),
        () -> {
          try (BufferedReader output =
              new ProcessBuilder(command).start().inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = output.lines().toList();
            return lines.stream().anyMatch(line -> line.startsWith("T")) ? lines : List.of();
          }
        });
  }

  private String etcdctl(NodeId node) {
    return "etcdctl" + tlsFlags + " --endpoints=" + urlOf(node) + " ";
  }

  private String curl(NodeId node) {
    return "curl -s" + tlsFlags + " --noproxy " + EtcdPorts.HOST + " " + urlOf(node) + "/metrics";
  }

  /** A file of the cluster, whose directory may have a space in its name. */
  static String pathOf(String file) {
    return "\"$LIFEBOAT_DATA/" + file + "\"";
  }

  private static String urlOf(NodeId node) {
    return "$N" + node.number() + "_CLIENT";
  }
}
