package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines for a terminal that do the same as a command of the console. They can be pasted as they
 * are, once {@code lifeboat env --plain} has set its variables.
 */
record EtcdctlCommands(ConsoleState state) {
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:,+-][\\w./:=,+-]*");

  private static final Pattern OFFLINE_COMMAND =
      Pattern.compile("\\betcd[cu]tl(?= snapshot (restore|status)\\b)");

  private static final String REVISION_FLAGS = " --bump-revision[ =]\\d+| --mark-compacted";

  /** Without it, etcdctl gives up after five seconds, while the member goes on working. */
  private static final String PATIENTLY = " --command-timeout=5m";

  static final String QUOTA_FLAG = "--quota-backend-bytes=";
  private static final boolean IS_POSIX = EtcdEnvironment.Shell.usual() == EtcdEnvironment.Shell.SH;

  /** None if there are none, or the engine is not etcd. */
  static List<String> of(Command command, ConsoleState state) {
    return state.run().deployment().external().setUp() == null
        ? List.of()
        : new EtcdctlCommands(state).linesOf(command);
  }

  private List<String> linesOf(Command command) {
    return switch (command) {
      case OperatorCommand.StartNode c -> List.of(member("start", c.node()));
      case OperatorCommand.StartWithFlags c -> List.of(start(c.node(), c.flags().stream()));
      case OperatorCommand.StopNode c -> List.of(member("stop", c.node()));
      case NemesisCommand.KillNode c -> List.of(member("kill", c.node()));
      case OperatorCommand.RestartNode c ->
          List.of(member("stop", c.node()), member("start", c.node()));
      // etcdctl looks for the leader among its endpoints, and gives up at one that is down.
      case OperatorCommand.TransferLeadership c ->
          List.of(
              at(Stream.ofNullable(state.service().leader()).toList())
                  + "move-leader "
                  + id(c.node()));
      case OperatorCommand.AddNode c -> add(c.node());
      case OperatorCommand.RemoveNode c -> List.of(remove(c.node()));
      case OperatorCommand.ReplaceNode c -> concat(add(c.with()), List.of(remove(c.node())));
      case OperatorCommand.RebuildNode c ->
          concat(List.of(remove(c.node())), awaitExit(c.node()), add(c.node()));
      case OperatorCommand.CompareReplicas _ -> List.of(compare());
      case OperatorCommand.ClientWrite c ->
          List.of(
              atAll()
                  + "put -- "
                  + quote(c.key())
                  + " "
                  + (RecordedValue.mayBeShortened(c.value()) ? "VALUE" : quote(c.value())));
      case OperatorCommand.ClientRead c -> List.of(atAll() + "get -- " + quote(c.key()));
      case OperatorCommand.LocalRead c ->
          List.of(at(List.of(c.node())) + "get --consistency=s -- " + quote(c.key()));
      default -> List.of();
    };
  }

  // Members

  /**
   * The others' files are set aside, because they would keep them from joining again. The
   * survivor's are copied, because the flag rewrites them.
   */
  List<String> recoverFrom(NodeId survivor) {
    List<String> lines = new ArrayList<>();
    for (NodeId node : state.cluster().presentNodes()) {
      if (state.cluster().node(node).isAlive()) {
        lines.add(member("stop", node));
      }
      if (!node.equals(survivor)) {
        lines.add(moveAside(node));
      }
    }
    lines.add(copyAside(survivor));
    lines.add(member("start", survivor) + " --force-new-cluster");
    return lines;
  }

  String promote(NodeId learner) {
    return atOtherThan(learner) + "member promote " + id(learner);
  }

  private String remove(NodeId node) {
    return atOtherThan(node) + "member remove " + id(node);
  }

  /** A start ends when the member has caught up, so it can then be promoted under its new ID. */
  private List<String> add(NodeId node) {
    String etcdctl = atOtherThan(node);
    String newId =
        IS_POSIX
            ? "\"$(%smember list | grep ', %s, ' | cut -d, -f1)\""
            : "(%smember list | Select-String ', %s, ').Line.Split(',')[0]";
    String add =
        etcdctl + "member add " + node + " --learner --peer-urls=" + variable(node, "PEER");
    // etcd refuses to add a member twice, so a second paste does not touch the new member's files.
    String ifAdded = IS_POSIX ? "%s && { %s; }" : "%s; if ($?) { %s }";
    return List.of(
        state.node(node).isPresent() ? ifAdded.formatted(add, moveAside(node)) : add,
        member("start", node),
        etcdctl + "member promote " + newId.formatted(etcdctl, node));
  }

  /** A removed member exits by itself. To stop it first could cost the quorum for its removal. */
  private List<String> awaitExit(NodeId node) {
    return state.cluster().node(node).isAlive() ? List.of("sleep 2") : List.of();
  }

  /** Nothing is deleted, and an earlier folder is not in the way. */
  private String moveAside(NodeId node) {
    String line =
        IS_POSIX
            ? "[ ! -d \"%1$s%2$s\" ] || mv \"%1$s%2$s\" \"%1$sold-%2$s-$(date +%%s)\""
            : "if (Test-Path -LiteralPath \"%1$s%2$s\") { Move-Item -LiteralPath \"%1$s%2$s\""
                + " \"%1$sold-%2$s-$(Get-Date -Format FileDateTime)\" }";
    return withFolderOf(node, line);
  }

  private String copyAside(NodeId node) {
    return withFolderOf(
        node,
        IS_POSIX
            ? "cp -R \"%1$s%2$s\" \"%1$sold-%2$s-$(date +%%s)\""
            : "Copy-Item -Recurse -LiteralPath \"%1$s%2$s\""
                + " \"%1$sold-%2$s-$(Get-Date -Format FileDateTime)\"");
  }

  private String withFolderOf(NodeId node, String line) {
    return line.formatted(
        "$LIFEBOAT_DATA/", settingsOf(node).map(MemberSettings::folder).orElse(node.value()));
  }

  private static String start(NodeId node, Stream<String> flags) {
    return Stream.concat(Stream.of(member("start", node)), flags.map(EtcdctlCommands::quote))
        .collect(Collectors.joining(" "));
  }

  private static String member(String action, NodeId node) {
    return "lifeboat member " + action + " " + node;
  }

  // The store

  /** The revision at which the members' hashes were last sampled. */
  long revision() {
    return state.nodes().stream().mapToLong(ObservedNode::digestIndex).max().orElse(0);
  }

  String compare() {
    return atAllWorking() + "endpoint hashkv" + PATIENTLY + " --rev " + revision();
  }

  String disarm() {
    return atAll() + "alarm disarm";
  }

  /** A member serves nothing while it defragments, so they take turns, and the leader is last. */
  List<String> freeSpace(boolean compacts) {
    return concat(
        compacts
            ? List.of(atAllWorking() + "compact --physical" + PATIENTLY + " " + revision())
            : List.of(),
        workingVoters().stream()
            .sorted(Comparator.comparing(node -> node.equals(state.service().leader())))
            .map(node -> at(List.of(node)) + "defrag" + PATIENTLY)
            .toList());
  }

  /** The member keeps its other flags. */
  List<String> raiseQuota(NodeId node, long bytes) {
    Stream<String> others =
        settingsOf(node).stream()
            .flatMap(settings -> settings.flags().stream())
            .filter(flag -> !flag.startsWith(QUOTA_FLAG));
    return List.of(
        member("stop", node), start(node, Stream.concat(others, Stream.of(QUOTA_FLAG + bytes))));
  }

  // Endpoints

  /** etcdctl picks any of its endpoints, and a learner refuses almost every call. */
  private String atAll() {
    return state.members().learners().isEmpty() ? etcdctl("$ENDPOINTS") : at(workingVoters());
  }

  /** A command that waits for minutes must not wait for a member that is down. */
  private String atAllWorking() {
    return workingVoters().containsAll(state.members().voters()) ? atAll() : at(workingVoters());
  }

  private String atOtherThan(NodeId node) {
    return at(workingVoters().stream().filter(other -> !other.equals(node)).limit(1).toList());
  }

  private List<NodeId> workingVoters() {
    return state.topology().workingGroup(state.service().leader()).stream().sorted().toList();
  }

  /** Without quotes, PowerShell would read a list as several arguments. */
  private static String at(List<NodeId> nodes) {
    String urls =
        nodes.stream().map(node -> variable(node, "CLIENT")).collect(Collectors.joining(","));
    return etcdctl(nodes.isEmpty() ? "$ENDPOINTS" : nodes.size() == 1 ? urls : '"' + urls + '"');
  }

  private static String etcdctl(String endpoints) {
    return "etcdctl --endpoints=" + endpoints + " ";
  }

  private static String variable(NodeId node, String url) {
    return "$" + node.value().toUpperCase(Locale.ROOT) + "_" + url;
  }

  private String id(NodeId node) {
    return settingsOf(node).map(MemberSettings::id).orElse("ID");
  }

  private Optional<MemberSettings> settingsOf(NodeId node) {
    return state.run().deployment().external().settingsOf(node);
  }

  @SafeVarargs
  private static List<String> concat(List<String>... parts) {
    List<String> lines = new ArrayList<>();
    for (List<String> part : parts) {
      lines.addAll(part);
    }
    return lines;
  }

  /** Version 3.5 moved the commands that work on files to etcdutl, and 3.6 has them only there. */
  static List<String> forVersion(List<String> lines, EtcdVersion version) {
    String program = version.hasEtcdutl() ? "etcdutl" : "etcdctl";
    return lines.stream()
        .map(line -> OFFLINE_COMMAND.matcher(line).replaceAll(program))
        .map(line -> version.canBumpRevision() ? line : line.replaceAll(REVISION_FLAGS, ""))
        .toList();
  }

  /** zsh replaces a word that starts with an equals sign by the path of that program. */
  static String quote(String word) {
    return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
