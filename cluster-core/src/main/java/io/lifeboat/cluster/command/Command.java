package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import java.util.Set;

/** A request to the cluster. Only the facts that follow show its effect. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "do")
public sealed interface Command
    permits OperatorCommand, NemesisCommand, SwitchCommand, ClockCommand, LogbookCommand {
  /** The lowest role that may give this command. */
  AccessRole requiredRole();

  /** The links on which it disturbs any message. */
  default Set<Link> affectedLinks(Set<NodeId> members) {
    return Set.of();
  }

  /** The links that it cuts completely, and not only for some messages. */
  default Set<Link> cutLinks(Set<NodeId> members) {
    boolean cuts = CommandType.of(this).description().effect() != Description.Effect.NONE;
    return cuts ? affectedLinks(members) : Set.of();
  }

  /** The arguments of its texts, in their order. */
  default Arguments shown() {
    return Arguments.of(this);
  }

  /** The arguments of its preview. */
  default Arguments previewed(Set<NodeId> members) {
    return shown();
  }
}
