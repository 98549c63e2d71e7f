package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.engine.ShellEnvironment;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.Text;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a terminal or Prometheus needs to reach an etcd cluster. */
public record EtcdEnvironment(Fact.MembersSetUp setUp, List<NodeId> members) {
  private static final String OF_ETCDCTL = "ETCDCTL_";

  /** The variables that etcdctl also reads, with its prefix. */
  private static final List<String> FLAGS = List.of("ENDPOINTS", "CACERT", "CERT", "KEY");

  private static final Pattern CALL =
      Pattern.compile("\\b(etcdctl(?= --endpoints)|curl -s(?= ([$<]|--noproxy)))");
  private static final String TLS_FLAGS = " --cacert \"$CACERT\" --cert \"$CERT\" --key \"$KEY\"";

  /** The shells differ in how they set a variable. */
  public enum Shell {
    SH,
    FISH,
    POWERSHELL,
    CMD;

    public static Shell usual() {
      return File.separatorChar == '/' ? SH : POWERSHELL;
    }

    String unset(String name) {
      return switch (this) {
        case SH -> "unset " + name;
        // Erasing a universal variable would change the user's other shells, so this hides it.
        case FISH -> "set -gu " + name;
        case POWERSHELL -> "$%1$s = $env:%1$s = $null".formatted(name);
        case CMD -> set(name, "");
      };
    }

    String set(String name, String value) {
      return switch (this) {
        case SH -> "export " + name + "=" + EtcdctlCommands.quote(value);
        case FISH ->
            "set -gx " + name + " '" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
        // The plain variable lets the printed commands work without "env:".
        case POWERSHELL -> "$%1$s = $env:%1$s = %2$s".formatted(name, asciiLiteral(value));
        case CMD -> "set \"" + name + "=" + value + "\"";
      };
    }

    /** Windows PowerShell reads a pipe in its code page, which keeps only ASCII intact. */
    private static String asciiLiteral(String value) {
      return value
          .replace("'", "''")
          .chars()
          .mapToObj(c -> c < 0x80 ? Character.toString(c) : "' + [char]0x%x + '".formatted(c))
          .collect(Collectors.joining("", "'", "'"))
          .replace(" + '' + ", " + ");
    }
  }

  /** Empty unless the engine is etcd. */
  public static Optional<EtcdEnvironment> of(ConsoleState state) {
    return Optional.ofNullable(state.run().deployment().external().setUp())
        .map(setUp -> new EtcdEnvironment(setUp, state.members().all().stream().sorted().toList()));
  }

  private String join(String separator, Function<MemberSettings, String> part) {
    return setUp.nodes().stream()
        .filter(each -> members.contains(each.node()))
        .map(part)
        .collect(Collectors.joining(separator));
  }

  public String endpointsLine(Shell shell) {
    return shell.set("ENDPOINTS", join(",", MemberSettings::clientUrl));
  }

  /** The endpoints, the cluster's directory, and the URLs of all nodes that can become members. */
  public List<String> lines(Shell shell) {
    Map<String, String> variables = variables();
    FLAGS.stream()
        .filter(variables::containsKey)
        .forEach(name -> variables.put(OF_ETCDCTL + name, variables.get(name)));
    return linesFor(variables, shell);
  }

  /**
   * The same without a variable that etcdctl reads, next to which it refuses {@code --endpoints}.
   */
  public List<String> plainLines(Shell shell) {
    return linesFor(variables(), shell);
  }

  /** Lets a terminal with these variables reach the members without its proxy. */
  public static String proxyLine(Shell shell, Map<String, String> inherited) {
    return shell.set("no_proxy", ShellEnvironment.noProxy(inherited));
  }

  private static List<String> linesFor(Map<String, String> variables, Shell shell) {
    List<String> lines = new ArrayList<>();
    variables.forEach((name, value) -> lines.add(shell.set(name, value)));
    staleNextTo(variables).map(shell::unset).forEach(lines::add);
    return lines;
  }

  /** What a terminal may have kept from another cluster, or from the other form of these lines. */
  private static Stream<String> staleNextTo(Map<String, String> variables) {
    return Stream.concat(
            FLAGS.stream().flatMap(name -> Stream.of(name, OF_ETCDCTL + name)),
            IntStream.rangeClosed(1, NodeId.MAX_NUMBER)
                .boxed()
                .flatMap(number -> Stream.of("N" + number + "_CLIENT", "N" + number + "_PEER")))
        .filter(name -> !variables.containsKey(name));
  }

  private Map<String, String> variables() {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("ENDPOINTS", join(",", MemberSettings::clientUrl));
    variables.put("LIFEBOAT_DATA", setUp.directory());
    variables.put("LIFEBOAT_CLUSTER", join(",", each -> each.node() + "=" + each.peerUrl()));
    for (MemberSettings each : setUp.nodes()) {
      String name = each.node().value().toUpperCase(Locale.ROOT);
      variables.put(name + "_CLIENT", each.clientUrl());
      variables.put(name + "_PEER", each.peerUrl());
    }
    variables.putAll(credentials());
    return variables;
  }

  ShellEnvironment forShell() {
    Text tools = Text.of(EtcdMsg.SHELL_TOOLS);
    Map<String, String> variables = variables();
    staleNextTo(variables())
        .filter(name -> !name.startsWith(OF_ETCDCTL))
        .forEach(name -> variables.put(name, ""));
    return new ShellEnvironment(
        variables,
        List.of(OF_ETCDCTL),
        toolFolders(
            System.getProperty(EngineKind.ETCD_PATH),
            System.getProperty(EngineKind.NEW_ETCD_PATH),
            Objects.requireNonNullElse(System.getenv("PATH"), "")),
        credentials().isEmpty()
            ? List.of(tools)
            : List.of(tools, Text.of(EtcdMsg.SHELL_TLS, TLS_FLAGS.strip())));
  }

  /**
   * The tools that fit a named etcd are in its folder. Those of the newer one must not hide the
   * older ones, which fit the cluster until it is upgraded; they add what is missing, such as
   * etcdutl.
   */
  static List<Path> toolFolders(@Nullable String old, @Nullable String newer, String searchPath) {
    Stream<String> first =
        old == null && newer != null
            ? Stream.of(searchPath.split(File.pathSeparator, -1))
                .filter(each -> new File(each).isAbsolute() && new File(each, "etcdctl").isFile())
                .limit(1)
            : Stream.ofNullable(old);
    return Stream.concat(first, Stream.ofNullable(newer))
        .map(named -> Path.of(named).toAbsolutePath())
        .map(named -> Files.isDirectory(named) ? named : named.resolveSibling(""))
        .toList();
  }

  /** The client's files by the names of their flags, in upper case; none without TLS. */
  private Map<String, String> credentials() {
    String folder = setUp.directory() + File.separator + "pki" + File.separator;
    return setUp.nodes().stream().anyMatch(each -> each.clientUrl().startsWith("https:"))
        ? new TreeMap<>(
            Map.of(
                "CACERT",
                folder + "ca.crt",
                "CERT",
                folder + "client.crt",
                "KEY",
                folder + "client.key"))
        : Map.of();
  }

  /** Adds the flags for TLS to each call of a member. */
  List<String> withCredentials(List<String> commands) {
    return credentials().isEmpty()
        ? commands
        : commands.stream()
            .map(line ->
                CALL.matcher(line)
                    .replaceAll(call -> Matcher.quoteReplacement(call.group() + TLS_FLAGS)))
            .toList();
  }

  /** The alerts that come with etcd select jobs whose name contains "etcd". */
  public String scrapeConfiguration() {
    return """
    scrape_configs:
      - job_name: lifeboat-etcd
        scrape_interval: 1s
    """
        + tlsConfiguration()
        + "    static_configs:\n"
        + join(
            "",
            each ->
                "      - targets: ['%s']\n        labels: {member: %s}\n"
                    .formatted(each.clientUrl().replaceFirst("https?://", ""), each.node()));
  }

  private String tlsConfiguration() {
    return credentials().isEmpty()
        ? ""
        : "    scheme: https\n    tls_config: {ca_file: '%s', cert_file: '%s', key_file: '%s'}\n"
            .formatted(
                credentials().values().stream().map(file -> file.replace("'", "''")).toArray());
  }
}
