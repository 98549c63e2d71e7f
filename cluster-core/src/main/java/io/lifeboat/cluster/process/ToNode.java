package io.lifeboat.cluster.process;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.network.Binding;
import io.lifeboat.cluster.network.NetworkMap;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.storage.keyvalue.ChangedEntry;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages from the console to a node's process. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
sealed interface ToNode {
  /**
   * The first message. The origin is the start of the run on the node's monotonic clock.
   *
   * @param seenAs the address that the binding's host has for the console
   * @param credentials they apply before the node handles any message; null without TLS
   */
  record Open(
      NodeId node,
      NodeSettings settings,
      String root,
      Binding binding,
      String seenAs,
      long originNanos,
      boolean scanFirst,
      boolean tookPart,
      NodeHandle.@Nullable WipeRequest wipe,
      @Nullable CommandId cause,
      NetworkMap map,
      @Nullable Credentials credentials)
      implements ToNode {}

  /** A better estimate of the origin. */
  record Clock(long originNanos) implements ToNode {}

  record Network(NetworkMap map) implements ToNode {}

  record Protect(@Nullable Credentials credentials) implements ToNode {}

  record Switches(Set<SwitchName> on) implements ToNode {}

  record Join(List<NodeId> members, @Nullable CommandId cause) implements ToNode {}

  record MemberIsBack(NodeId member) implements ToNode {}

  /** The answer to {@link FromNode.MayPass}. */
  record Decided(long message, boolean passes) implements ToNode {}

  /** Report the value of this key whenever it changes. */
  record Watch(String key) implements ToNode {}

  record Expect(long mark) implements ToNode {}

  record Forget(long mark) implements ToNode {}

  record Correct(long error) implements ToNode {}

  record EntryChanged(ChangedEntry change) implements ToNode {}

  record ApplyWrongly(@Nullable String key) implements ToNode {}

  record Freeze(boolean frozen) implements ToNode {}

  /** Close the files, store their checksums, and exit. */
  record Stop() implements ToNode {}

  record Ask(long id, NodeRequest request) implements ToNode {}
}
