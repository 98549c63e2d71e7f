package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.MembersView;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Names for the things in a cluster, as parts of sentences without a full stop. */
public final class Wording {
  private static final Comparator<NodeId> CLIENT_LAST =
      (a, b) -> Integer.compare(place(a), place(b));

  private Wording() {}

  /** Names of nodes are the same in every language, but "client" is translated. */
  public static Object of(NodeId node) {
    return node.isClient() ? Text.of(FactsMsg.CLIENT) : node;
  }

  /** Several sentences in a row. */
  public static Text sentences(Text first, Text... more) {
    Text all = first;
    for (Text next : more) {
      all = Text.of(FactsMsg.SENTENCES, all, next);
    }
    return all;
  }

  /** A member of the configuration, with its type unless it votes. */
  public static Text of(Member member) {
    return Text.of(
        switch (member.type()) {
          case VOTER -> FactsMsg.MEMBER_VOTER;
          case PROMOTABLE -> FactsMsg.MEMBER_PROMOTABLE;
          case PASSIVE -> FactsMsg.MEMBER_PASSIVE;
        },
        member.node());
  }

  /** A requested change of members. */
  public static Text of(MembersView.Change change) {
    NodeId with = change.with();
    return switch (change.kind()) {
      case ADD -> Text.of(CommandMsg.DO_ADD, change.node());
      case REMOVE -> Text.of(CommandMsg.DO_REMOVE, change.node());
      case REPLACE ->
          Text.of(CommandMsg.DO_REPLACE, change.node(), with == null ? change.node() : with);
    };
  }

  /** Ordered by number, the client last. */
  public static List<Object> of(Collection<NodeId> nodes) {
    List<NodeId> sorted = new ArrayList<>(nodes);
    sorted.sort(CLIENT_LAST);
    List<Object> names = new ArrayList<>(sorted.size());
    for (NodeId node : sorted) {
      names.add(of(node));
    }
    return List.copyOf(names);
  }

  private static int place(NodeId node) {
    return node.isClient() ? Integer.MAX_VALUE : node.number();
  }

  public static Text of(Role role) {
    return Text.of(
        switch (role) {
          case LEADER -> FactsMsg.ROLE_LEADER;
          case CANDIDATE -> FactsMsg.ROLE_CANDIDATE;
          case FOLLOWER -> FactsMsg.ROLE_FOLLOWER;
          case PROMOTABLE -> FactsMsg.ROLE_PROMOTABLE;
          case PASSIVE -> FactsMsg.ROLE_PASSIVE;
          case INACTIVE -> FactsMsg.ROLE_INACTIVE;
        });
  }

  public static Text of(MessageKind kind) {
    return Text.of(
        switch (kind) {
          case POLL -> FactsMsg.REQUEST_POLL;
          case VOTE -> FactsMsg.REQUEST_VOTE;
          case APPEND -> FactsMsg.REQUEST_APPEND;
          case HEARTBEAT -> FactsMsg.REQUEST_HEARTBEAT;
          case INSTALL -> FactsMsg.REQUEST_INSTALL;
          case CONFIGURE -> FactsMsg.REQUEST_CONFIGURE;
          case MEMBERSHIP -> FactsMsg.REQUEST_MEMBERSHIP;
          case TRANSFER -> FactsMsg.REQUEST_TRANSFER;
          case CLIENT -> FactsMsg.REQUEST_CLIENT;
        });
  }

  public static Text of(SwitchName name) {
    return Text.of(SwitchWords.of(name));
  }

  public static Text of(FaultKind kind, Collection<NodeId> targets) {
    MessageKey key =
        switch (kind) {
          case KILL -> FactsMsg.FAULT_KILL;
          case FREEZE -> FactsMsg.FAULT_FREEZE;
          case ISOLATE -> FactsMsg.FAULT_ISOLATE;
          case PARTITION -> FactsMsg.FAULT_PARTITION;
          case BRIDGE -> FactsMsg.FAULT_BRIDGE;
          case MAJORITIES_RING -> FactsMsg.FAULT_RING;
          case LINKS -> FactsMsg.FAULT_LINKS;
          case HOLD -> FactsMsg.FAULT_HOLD;
          case MESSAGE -> FactsMsg.FAULT_MESSAGE;
          case STEP_DOWN -> FactsMsg.FAULT_STEP_DOWN;
          case FORCE_ELECTION -> FactsMsg.FAULT_FORCE_ELECTION;
          case SPLIT_VOTE -> FactsMsg.FAULT_SPLIT_VOTE;
          case FLAP_LEADER -> FactsMsg.FAULT_FLAP;
          case LOAD_BURST -> FactsMsg.FAULT_BURST;
          case SLOW_CLIENT -> FactsMsg.FAULT_SLOW_CLIENT;
          case HOT_KEY -> FactsMsg.FAULT_HOT_KEY;
          case FILES -> DetectionMsg.FAULT_FILES;
          case STATE -> DetectionMsg.FAULT_STATE;
          case WRONG_APPLY -> DetectionMsg.FAULT_WRONG_APPLY;
          case MEMORY -> SurroundingsMsg.FAULT_MEMORY;
          case DISK -> SurroundingsMsg.FAULT_DISK;
          case CLOCK -> SurroundingsMsg.FAULT_CLOCK;
          case CERTIFICATE -> SurroundingsMsg.FAULT_CERTIFICATE;
          case KEY -> SurroundingsMsg.FAULT_KEY;
          case STRANGER -> SurroundingsMsg.FAULT_STRANGER;
        };
    return Text.of(key, of(targets));
  }

  public static Text of(FailReason reason) {
    return Text.of(
        switch (reason) {
          case NO_SUCH_NODE -> FactsMsg.FAIL_NO_SUCH_NODE;
          case WRONG_STATE -> FactsMsg.FAIL_WRONG_STATE;
          case FAULTS_BLOCKED -> FactsMsg.FAIL_FAULTS_BLOCKED;
          case BAD_ARGUMENT -> FactsMsg.FAIL_BAD_ARGUMENT;
          case NO_LEADER -> FactsMsg.FAIL_NO_LEADER;
          case READ_ONLY -> FactsMsg.FAIL_READ_ONLY;
          case SHED -> FactsMsg.FAIL_SHED;
          case NOTHING_TO_DO -> FactsMsg.FAIL_NOTHING_TO_DO;
          case UNSAFE -> FactsMsg.FAIL_UNSAFE;
          case BEHIND -> FactsMsg.FAIL_BEHIND;
          case ENGINE -> FactsMsg.FAIL_ENGINE;
          case CLOSED -> FactsMsg.FAIL_CLOSED;
          case RECORDING -> ReplayMsg.CANNOT_COMMAND;
          case NOT_ALLOWED -> SurroundingsMsg.NOT_ALLOWED;
        });
  }
}
