package io.lifeboat.cluster.network;

import com.google.common.collect.ImmutableSet;
import io.atomix.cluster.ClusterMembershipEventListener;
import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.model.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The members as the engine sees them: the address book of the network. The engine's own membership
 * protocol would be a second failure detector in addition to Raft's, with different timeouts.
 */
final class StaticMembership implements ClusterMembershipService {
  private final Member local;
  private final ClusterNetwork network;
  private final Map<NodeId, Member> known = new ConcurrentHashMap<>();

  StaticMembership(NodeId self, ClusterNetwork network) {
    this.network = network;
    this.local = member(self);
  }

  private Member member(NodeId endpoint) {
    return Member.member(ClusterNetwork.memberId(endpoint), network.address(endpoint));
  }

  @Override
  public Member getLocalMember() {
    return local;
  }

  @Override
  public Set<Member> getMembers() {
    return network.endpoints().stream().map(this::member).collect(ImmutableSet.toImmutableSet());
  }

  @Override
  public @Nullable Member getMember(MemberId memberId) {
    NodeId endpoint = ClusterNetwork.nodeId(memberId);
    Address address = endpoint == null ? null : network.knownAddress(endpoint);
    if (endpoint == null || address == null) {
      return null;
    }
    // The engine calls this for each message that it sends.
    Member member = known.get(endpoint);
    if (member == null || !address.equals(member.address())) {
      member = member(endpoint);
      known.put(endpoint, member);
    }
    return member;
  }

  @Override
  public void addListener(ClusterMembershipEventListener listener) {}

  @Override
  public void removeListener(ClusterMembershipEventListener listener) {}
}
