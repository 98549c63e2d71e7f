package io.lifeboat.cluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** They must be what the collections of the JDK are, whatever is put in and taken out. */
class NodeSetAndMapTest {
  private final Random random = new Random(5);

  @Test
  void nodeSetBehavesLikeStandardSet() {
    Set<NodeId> plain = new HashSet<>();
    NodeSet nodes = NodeSet.NONE;
    for (int i = 0; i < 500; i++) {
      NodeId node = any();
      boolean isAdded = random.nextBoolean();
      boolean changes = isAdded ? plain.add(node) : plain.remove(node);
      NodeSet next = isAdded ? nodes.plus(node) : nodes.minus(node);
      assertThat(next.equals(nodes)).isEqualTo(!changes);
      nodes = next;
      assertThat(nodes).isEqualTo(plain).hasSameHashCodeAs(plain).isSubsetOf(plain);
      assertThat(plain).isEqualTo(nodes);
      assertThat(nodes.contains(node)).isEqualTo(isAdded);
      assertThat(List.copyOf(nodes)).isEqualTo(plain.stream().sorted().toList());
      assertThat(NodeSet.copyOf(plain)).isSameAs(nodes);
    }
  }

  @Test
  void nodeMapBehavesLikeStandardMap() {
    Map<NodeId, Integer> plain = new HashMap<>();
    NodeMap<Integer> nodes = NodeMap.empty();
    for (int i = 0; i < 500; i++) {
      NodeId node = any();
      if (random.nextBoolean()) {
        plain.put(node, i);
        nodes = nodes.with(node, i);
      } else {
        plain.remove(node);
        nodes = nodes.without(node);
      }
      assertThat(nodes).isEqualTo(plain).hasSameHashCodeAs(plain).hasSameSizeAs(plain);
      assertThat(plain).isEqualTo(nodes);
      assertThat(nodes.get(node)).isEqualTo(plain.get(node));
      assertThat(nodes.containsKey(node)).isEqualTo(plain.containsKey(node));
      assertThat(List.copyOf(nodes.keySet())).isEqualTo(plain.keySet().stream().sorted().toList());
      assertThat(NodeMap.copyOf(plain)).isEqualTo(nodes);
    }
  }

  @Test
  void linkMapBehavesLikeStandardMap() {
    Map<Link, Integer> plain = new HashMap<>();
    assertThat(LinkMap.empty()).isEqualTo(plain);
    for (int i = 0; i < 300; i++) {
      plain.put(new Link(any(), any()), i);
      LinkMap<Integer> links = LinkMap.copyOf(plain);
      assertThat(links).isEqualTo(plain).hasSameHashCodeAs(plain).hasSameSizeAs(plain);
      assertThat(plain).isEqualTo(links);
      Link other = new Link(any(), any());
      assertThat(links.containsKey(other)).isEqualTo(plain.containsKey(other));
      assertThat(links.links()).isEqualTo(plain.keySet().stream().sorted().toList());
    }
  }

  private NodeId any() {
    int number = random.nextInt(10);
    return number == 0 ? NodeId.CLIENT : NodeId.of(number);
  }
}
