package io.lifeboat.cluster.quorum;

import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The members of the cluster (Raft §6). It has no term, because nodes report different ones: a node
 * that missed the change reports the term in which it caught up.
 *
 * @param index the log index of the configuration; 0 for the initial one
 * @param members sorted by their numbers
 */
public record MemberConfiguration(long index, List<Member> members) {
  public static final MemberConfiguration NONE = new MemberConfiguration(0, List.of());

  public MemberConfiguration {
    members = members.stream().sorted().toList();
  }

  /** The initial configuration, in which all members vote. */
  public static MemberConfiguration initial(List<NodeId> voters) {
    return new MemberConfiguration(
        0, voters.stream().map(node -> new Member(node, MemberType.VOTER)).toList());
  }

  /** The members that count for the quorum. */
  public Set<NodeId> voters() {
    return ofType(MemberType.VOTER);
  }

  /** The learners, which do not vote yet. */
  public Set<NodeId> learners() {
    return ofType(MemberType.PROMOTABLE);
  }

  private Set<NodeId> ofType(MemberType type) {
    NodeSet nodes = NodeSet.NONE;
    for (Member member : members) {
      nodes = member.type() == type ? nodes.plus(member.node()) : nodes;
    }
    return nodes;
  }

  /** The type of this member; empty if the node is not a member. */
  public Optional<MemberType> typeOf(NodeId node) {
    return members.stream()
        .filter(member -> member.node().equals(node))
        .map(Member::type)
        .findFirst();
  }

  public boolean contains(NodeId node) {
    return typeOf(node).isPresent();
  }
}
