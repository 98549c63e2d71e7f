package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands in a terminal that do the same as a command of the console. */
public final class EtcdctlCommands {
  private static final String ETCDCTL = "etcdctl --endpoints=$ENDPOINTS ";
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:=,+-]+");

  private static final Pattern OFFLINE_COMMAND =
      Pattern.compile("\\betcd[cu]tl(?= snapshot (restore|status)\\b)");

  private EtcdctlCommands() {}

  /** The lines for a POSIX shell; none if there are none, or the engine is not etcd. */
  public static List<String> of(Command command, ConsoleState state) {
    ExternalState etcd = state.run().deployment().external();
    if (etcd.setUp() == null) {
      return List.of();
    }
    return switch (command) {
      case OperatorCommand.StartNode c -> List.of(member("start", c.node()));
      case OperatorCommand.StartWithFlags c ->
          List.of(
              Stream.concat(
                      Stream.of(member("start", c.node())),
                      c.flags().stream().map(EtcdctlCommands::quote))
                  .collect(Collectors.joining(" ")));
      case OperatorCommand.StopNode c -> List.of(member("stop", c.node()));
      case NemesisCommand.KillNode c -> List.of(member("kill", c.node()));
      case OperatorCommand.RestartNode c ->
          List.of(member("stop", c.node()), member("start", c.node()));
      case OperatorCommand.TransferLeadership c ->
          List.of(ETCDCTL + "move-leader " + id(c.node(), etcd));
      case OperatorCommand.AddNode c -> add(c.node(), etcd);
      case OperatorCommand.RemoveNode c -> List.of(remove(c.node(), etcd));
      case OperatorCommand.ReplaceNode c ->
          Stream.concat(add(c.with(), etcd).stream(), Stream.of(remove(c.node(), etcd))).toList();
      case OperatorCommand.RebuildNode c ->
          Stream.concat(
                  Stream.of(remove(c.node(), etcd), "rm -r " + folder(c.node(), etcd)),
                  add(c.node(), etcd).stream())
              .toList();
      case OperatorCommand.CompareReplicas _ -> List.of(ETCDCTL + "endpoint hashkv --rev REVISION");
      case OperatorCommand.ClientWrite c ->
          List.of(
              ETCDCTL
                  + "put -- "
                  + quote(c.key())
                  + " "
                  + (RecordedValue.mayBeShortened(c.value()) ? "VALUE" : quote(c.value())));
      case OperatorCommand.ClientRead c -> List.of(ETCDCTL + "get -- " + quote(c.key()));
      case OperatorCommand.LocalRead c ->
          List.of(
              "etcdctl --endpoints="
                  + etcd.settingsOf(c.node()).map(MemberSettings::clientUrl).orElse("URL")
                  + " get --consistency=s -- "
                  + quote(c.key()));
      default -> List.of();
    };
  }

  /** The others' files are set aside, because they would keep them from joining again. */
  static List<String> toRecover(NodeId survivor, ConsoleState state) {
    ExternalState etcd = state.run().deployment().external();
    ClusterState cluster = state.cluster();
    List<String> lines = new ArrayList<>();
    for (NodeId node : cluster.presentNodes()) {
      if (cluster.node(node).isAlive()) {
        lines.add(member("stop", node));
      }
      if (!node.equals(survivor) && !cluster.damage().filesOf(node).isDiskEmpty()) {
        lines.add("mv " + folder(node, etcd) + " " + folder(node, etcd) + ".old");
      }
    }
    lines.add(member("start", survivor) + " --force-new-cluster");
    return lines;
  }

  private static String folder(NodeId node, ExternalState etcd) {
    return "$LIFEBOAT_DATA/"
        + etcd.settingsOf(node).map(MemberSettings::folder).orElse(node.value());
  }

  /** The lines that end one of etcd's own alarms. */
  static List<String> of(AlarmKind alarm) {
    return switch (alarm) {
      case NO_SPACE ->
          List.of(ETCDCTL + "compact REVISION", ETCDCTL + "defrag", ETCDCTL + "alarm disarm");
      case STORE_CORRUPT ->
          List.of(ETCDCTL + "endpoint hashkv --rev REVISION", ETCDCTL + "alarm disarm");
      default -> List.of();
    };
  }

  /** Version 3.5 moved the commands that work on files to etcdutl, and 3.6 has them only there. */
  static List<String> forVersion(List<String> lines, String version) {
    String program = version.startsWith("3.4.") ? "etcdctl" : "etcdutl";
    return lines.stream().map(line -> OFFLINE_COMMAND.matcher(line).replaceAll(program)).toList();
  }

  private static String member(String action, NodeId node) {
    return "lifeboat member " + action + " " + node;
  }

  private static String id(NodeId node, ExternalState etcd) {
    return etcd.settingsOf(node).map(MemberSettings::id).orElse("ID");
  }

  private static String remove(NodeId node, ExternalState etcd) {
    return ETCDCTL + "member remove " + id(node, etcd);
  }

  private static List<String> add(NodeId node, ExternalState etcd) {
    return List.of(
        ETCDCTL
            + "member add "
            + node
            + " --learner --peer-urls="
            + etcd.settingsOf(node).map(MemberSettings::peerUrl).orElse("URL"),
        member("start", node),
        ETCDCTL + "member promote ID");
  }

  static String quote(String word) {
    return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
