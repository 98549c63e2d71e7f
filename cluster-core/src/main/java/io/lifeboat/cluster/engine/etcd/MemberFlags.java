package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.ExternalSetup;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command lines of the members. Flags may come from files and from other people, so only those
 * are accepted that name no other file, port or host. Thread-safe.
 */
final class MemberFlags {
  /** Lifeboat's own flag, which etcd never sees. */
  static final String PROGRAM = "program";

  private static final String DATA_DIR = "data-dir";
  private static final String FORCE_NEW_CLUSTER = "force-new-cluster";
  private static final String INITIAL_CLUSTER = "initial-cluster";
  private static final String STATE = "initial-cluster-state";
  private static final String NAME = "name";
  private static final String LISTEN_CLIENT = "listen-client-urls";
  private static final String ADVERTISE_CLIENT = "advertise-client-urls";
  private static final String LISTEN_PEER = "listen-peer-urls";
  private static final String ADVERTISE_PEER = "initial-advertise-peer-urls";
  private static final String STRICT = "strict-reconfig-check";
  private static final String QUOTA = "quota-backend-bytes";
  private static final List<String> SWITCHES =
      List.of(FORCE_NEW_CLUSTER, "pre-vote", STRICT, "initial-election-tick-advance");
  private static final List<String> WITH_VALUE =
      List.of(
          DATA_DIR,
          INITIAL_CLUSTER,
          STATE,
          "initial-cluster-token",
          QUOTA,
          "auto-compaction-mode",
          "auto-compaction-retention",
          "election-timeout",
          "heartbeat-interval",
          "snapshot-count",
          "max-request-bytes",
          "log-level",
          "metrics");

  /** Lifeboat sets these itself, and accepts them if they say the same. */
  private static final List<String> FIXED =
      List.of(NAME, LISTEN_CLIENT, ADVERTISE_CLIENT, LISTEN_PEER, ADVERTISE_PEER);

  private static final Pattern VARIABLE = Pattern.compile("ETCD_([A-Z_]+)=(\"?)(.*)\\2");
  private static final Pattern FLAG = Pattern.compile("--?([a-z-]+)(?:=(.*))?");
  private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w.-]{1,64}");
  private static final long DEFAULT_QUOTA_BYTES = 2L << 30;
  private static final long SMALL_QUOTA_BYTES = 4_000_000;

  private final ExternalSetup setup;
  private final EtcdPorts ports;
  private final MemberList list;
  private final Map<NodeId, Map<String, String>> chosen = new HashMap<>();
  private final Set<NodeId> smallQuota = new HashSet<>();
  private final Set<NodeId> startedSmall = new HashSet<>();

  /** The command line of one start. */
  record Start(Map<String, String> flags) {
    boolean forcesNewCluster() {
      return flags.getOrDefault(FORCE_NEW_CLUSTER, "").equals("true");
    }

    boolean joins() {
      return flags.getOrDefault(STATE, "").equals("existing");
    }

    boolean checksReconfiguration() {
      return !flags.getOrDefault(STRICT, "").equals("false");
    }

    List<String> arguments() {
      return flags.entrySet().stream()
          .map(flag -> "--" + flag.getKey() + "=" + flag.getValue())
          .toList();
    }
  }

  MemberFlags(ExternalSetup setup, EtcdPorts ports, MemberList list) {
    this.setup = setup;
    this.ports = ports;
    this.list = list;
  }

  synchronized void choose(NodeId node, Map<String, String> parsed) throws IOException {
    Map<String, String> flags = new LinkedHashMap<>(parsed);
    for (Map.Entry<String, String> own : ownValues(node).entrySet()) {
      String given = flags.remove(own.getKey());
      if (given != null && !given.equals(own.getValue())) {
        throw new ExplainedIOException(
            Explanation.ETCD_NOT_OWN_VALUE.of(own.getKey(), node, own.getValue(), given));
      }
    }
    String members = flags.get(INITIAL_CLUSTER);
    if (members != null) {
      for (String member : members.split(",", -1)) {
        requireOwnUrl(member.substring(member.indexOf('=') + 1));
      }
    }
    String directory = flags.remove(DATA_DIR);
    if (directory != null) {
      String folder = folderName(node, directory);
      requireRestoredForHere(node, setup.data().root().resolve(folder));
      setup.data().useFolder(node, folder);
    }
    if (flags.containsKey(QUOTA)) {
      smallQuota.remove(node);
    }
    chosen.put(node, flags);
  }

  /** The values of {@link #FIXED} as users know them. The peer URL is that of the proxy. */
  private Map<String, String> ownValues(NodeId node) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(NAME, node.value());
    values.put(LISTEN_CLIENT, ports.clientUrl(node));
    values.put(ADVERTISE_CLIENT, ports.clientUrl(node));
    values.put(LISTEN_PEER, ports.peerUrl(node));
    values.put(ADVERTISE_PEER, ports.peerUrl(node));
    return values;
  }

  /** Call this when Lifeboat adds the node, because the members may have changed since. */
  synchronized void forgetInitialCluster(NodeId node) {
    chosen.getOrDefault(node, new HashMap<>()).keySet().removeAll(Set.of(INITIAL_CLUSTER, STATE));
  }

  /**
   * Reads flags as etcd does: a value follows an equals sign, or is the next argument. A variable
   * such as {@code member add} prints counts as its flag.
   */
  static Map<String, String> parse(List<String> arguments) throws IOException {
    Map<String, String> flags = new LinkedHashMap<>();
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      Matcher flag = FLAG.matcher(asFlag(argument));
      String name = flag.matches() ? flag.group(1) : "";
      String value = name.isEmpty() ? null : flag.group(2);
      boolean isValid;
      if (SWITCHES.contains(name)) {
        value = value == null ? "true" : value;
        isValid = value.equals("true") || value.equals("false");
      } else {
        value = value != null ? value : rest.hasNext() ? rest.next() : "";
        isValid =
            name.equals(DATA_DIR)
                || name.equals(PROGRAM)
                || name.equals(INITIAL_CLUSTER)
                || FIXED.contains(name)
                || (WITH_VALUE.contains(name) && PLAIN_VALUE.matcher(value).matches());
      }
      if (!isValid) {
        throw new ExplainedIOException(
            Explanation.ETCD_BAD_FLAG.of(
                argument,
                Stream.of(FIXED, WITH_VALUE, SWITCHES, List.of(PROGRAM))
                    .flatMap(List::stream)
                    .map(each -> "--" + each)
                    .toList()));
      }
      flags.put(name, value);
    }
    return flags;
  }

  private static String asFlag(String argument) {
    Matcher variable = VARIABLE.matcher(argument);
    return variable.matches()
        ? "--"
            + variable.group(1).toLowerCase(Locale.ROOT).replace('_', '-')
            + "="
            + variable.group(3)
        : argument;
  }

  /** A member would call the peers in its files, wherever they are. */
  private void requireRestoredForHere(NodeId node, Path directory) throws IOException {
    List<String> urls = EtcdFiles.restoredPeerUrls(directory);
    if (!urls.isEmpty()
        && (!urls.contains(ports.peerUrl(node))
            || urls.stream().anyMatch(url -> ports.nodeWithPeerUrl(url).isEmpty()))) {
      throw new ExplainedIOException(
          Explanation.ETCD_RESTORED_FOR_OTHERS.of(
              urls, node, node.value().toUpperCase(Locale.ROOT)));
    }
  }

  private String folderName(NodeId node, String given) throws IOException {
    Path root = setup.data().root();
    File file = new File(given);
    File parent = file.getParentFile();
    if (!DataDirectory.isFolderName(node, file.getName())
        || (parent != null
            && !parent.getCanonicalFile().equals(root.toFile().getCanonicalFile()))) {
      throw new ExplainedIOException(
          Explanation.ETCD_BAD_DIRECTORY.of(node, root.toString(), node, node));
    }
    return file.getName();
  }

  private void requireOwnUrl(String url) throws IOException {
    if (ports.nodeWithPeerUrl(url).isEmpty()) {
      throw new ExplainedIOException(Explanation.ETCD_FOREIGN_URL.of(url));
    }
  }

  /** The quota of a member with this command line. A negative one turns the check off. */
  static long quotaBytes(List<String> command) {
    String flag = "--" + QUOTA + "=";
    long given =
        command.stream()
            .filter(word -> word.matches(flag + "-?\\d{1,18}"))
            .mapToLong(word -> Long.parseLong(word.substring(flag.length())))
            .findFirst()
            .orElse(0);
    return given == 0 ? DEFAULT_QUOTA_BYTES : given < 0 ? Long.MAX_VALUE : given;
  }

  synchronized void setSmallQuota(NodeId node, boolean small) {
    if (small) {
      smallQuota.add(node);
    } else {
      smallQuota.remove(node);
    }
  }

  synchronized boolean wasStartedWithSmallQuota(NodeId node) {
    return startedSmall.contains(node);
  }

  /** The flags that this node has in addition to the usual ones. */
  synchronized Start additionalFlags(NodeId node) {
    Map<String, String> flags = new LinkedHashMap<>(chosen.getOrDefault(node, Map.of()));
    if (smallQuota.contains(node)) {
      flags.put(QUOTA, Long.toString(SMALL_QUOTA_BYTES));
    }
    return new Start(flags);
  }

  /** The flags for the next start. A second forced start would remove all other members again. */
  synchronized Start takeStart(NodeId node) throws IOException {
    ClusterConfig config = setup.config();
    Map<String, String> flags = ownValues(node);
    flags.put(DATA_DIR, setup.data().of(node).toString());
    flags.put(LISTEN_CLIENT, ports.listenClientUrls(node));
    flags.put(LISTEN_PEER, EtcdPorts.url(ports.peerPort(node)));
    flags.put(STATE, list.wasAddedLater(node) ? "existing" : "new");
    flags.put("election-timeout", Integer.toString(config.electionTimeoutMs()));
    flags.put("heartbeat-interval", Integer.toString(config.heartbeatMs()));
    flags.put("pre-vote", "true");
    // Without these, the load would fill the store and the members' memory within hours.
    flags.put("auto-compaction-retention", "5m");
    flags.put("snapshot-count", "10000");
    flags.put("metrics", "extensive"); // adds the durations of requests
    flags.put("logger", "zap");
    flags.put("log-outputs", "stderr");
    flags.putAll(additionalFlags(node).flags);
    chosen.getOrDefault(node, new HashMap<>()).remove(FORCE_NEW_CLUSTER);
    if (smallQuota.contains(node)) {
      startedSmall.add(node);
    } else {
      startedSmall.remove(node);
    }
    Start start = new Start(flags);
    flags.putIfAbsent(INITIAL_CLUSTER, initialCluster(node, start.joins()));
    return start;
  }

  private String initialCluster(NodeId node, boolean joins) throws IOException {
    Set<NodeId> members =
        new TreeSet<>(joins && list.entries().isPresent() ? list.nodes() : setup.members());
    members.add(node);
    if (joins && !new EtcdFiles().hasLog(setup.data().of(node))) {
      for (MemberList.Entry member : list.entries().orElse(List.of())) {
        requireOwnUrl(member.peerUrl());
      }
    }
    return members.stream()
        .map(member -> member + "=" + ports.peerUrl(member))
        .collect(Collectors.joining(","));
  }
}
