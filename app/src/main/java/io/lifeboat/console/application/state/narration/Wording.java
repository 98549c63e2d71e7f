package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.SafetyMsg;
import io.lifeboat.console.application.state.SafetyState.Property;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Names for the things in a cluster, as parts of sentences without a full stop. */
public final class Wording {
  private static final Comparator<NodeId> CLIENT_LAST =
      (a, b) -> Integer.compare(sortKey(a), sortKey(b));
  private static final KeysByName<Role> ROLES = KeysByName.of(Role.class, FactsMsg.class, "role-*");
  private static final KeysByName<Property> PROPERTIES =
      KeysByName.of(Property.class, SafetyMsg.class, "*");
  private static final KeysByName<MemberType> MEMBERS =
      KeysByName.of(MemberType.class, FactsMsg.class, "member-*");
  private static final KeysByName<FailoverCause> CAUSES =
      KeysByName.of(FailoverCause.class, FactsMsg.class, "lost-by-*");

  private Wording() {}

  /** Names of nodes are the same in every language, but "client" is translated. */
  public static Object of(NodeId node) {
    return node.isClient() ? Text.of(FactsMsg.CLIENT) : node;
  }

  /** Several sentences in a row. */
  public static Text joinSentences(Text first, Text... more) {
    Text all = first;
    for (Text next : more) {
      all = Text.of(FactsMsg.SENTENCES, all, next);
    }
    return all;
  }

  /** A member of the configuration, with its type unless it votes. */
  public static Text of(Member member) {
    return MEMBERS.text(member.type(), member.node());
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

  private static int sortKey(NodeId node) {
    return node.isClient() ? Integer.MAX_VALUE : node.number();
  }

  public static Text of(Role role) {
    return ROLES.text(role);
  }

  public static Text of(Property property) {
    return PROPERTIES.text(property);
  }

  /** Why the leader was lost, in a few words. */
  public static Text of(FailoverCause cause) {
    return CAUSES.text(cause);
  }

  public static Text of(MessageKind kind) {
    return Text.of(KindNames.of(kind).singular());
  }

  public static Text of(SwitchName name) {
    return Text.of(SwitchFormatter.of(name));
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
          case NOT_ALLOWED -> DeploymentMsg.NOT_ALLOWED;
        });
  }

  /** The nodes in order, without "and" before the last. */
  public static Object inRow(Collection<NodeId> nodes, MessageKey joint) {
    return nodes.stream()
        .sorted()
        .map(Object.class::cast)
        .reduce((said, next) -> Text.of(joint, said, next))
        .orElse("");
  }
}
