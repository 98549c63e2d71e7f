package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports when a node applies a new configuration. A node does so as soon as it receives one,
 * committed or not (Raft §6). Confined to the node's Raft thread.
 */
final class ConfigurationMonitor {
  private final NodeId self;
  private final FactSink facts;
  private Fact.@Nullable ConfigurationChanged published;

  ConfigurationMonitor(NodeId self, FactSink facts) {
    this.self = self;
    this.facts = facts;
  }

  /**
   * @param configuration returns null before there is one
   */
  void sample(@Nullable Configuration configuration) {
    if (configuration == null || isReported(configuration)) {
      return;
    }
    published =
        new Fact.ConfigurationChanged(
            self, configuration.index(), configuration.term(), members(configuration.members()));
    facts.offer(self.value(), published);
  }

  /** After a rollback, another configuration can have the same index. */
  private boolean isReported(Configuration configuration) {
    return published != null
        && published.index() == configuration.index()
        && published.term() == configuration.term();
  }

  /** Whether this node votes in its configuration, and the configuration is committed. */
  boolean isVoterAt(long commitIndex) {
    return published != null
        && published.index() <= commitIndex
        && published.members().contains(new Member(self, MemberType.VOTER));
  }

  static List<Member> members(Collection<RaftMember> members) {
    return members.stream()
        .filter(member -> member.getType() != RaftMember.Type.INACTIVE)
        .map(member -> new Member(new NodeId(member.memberId().id()), type(member.getType())))
        .sorted()
        .toList();
  }

  private static MemberType type(RaftMember.Type type) {
    return switch (type) {
      case ACTIVE -> MemberType.VOTER;
      case PROMOTABLE -> MemberType.PROMOTABLE;
      case PASSIVE, INACTIVE -> MemberType.PASSIVE;
    };
  }
}
