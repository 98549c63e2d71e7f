package io.lifeboat.cluster.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the model with the definitions, by trying all subsets of small clusters. */
class TopologyTest {

  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);

  private static Set<NodeId> nodes(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(NodeId::of).collect(Collectors.toSet());
  }

  private static Stream<Set<NodeId>> majorities(Set<NodeId> voters) {
    return Sets.powerSet(voters).stream().filter(some -> 2 * some.size() > voters.size());
  }

  /** One direction of each pair is enough to disconnect it. The directions alternate. */
  private static Set<Link> links(int count) {
    Set<Link> links = new HashSet<>();
    for (int a = 1; a <= count; a++) {
      for (int b = a + 1; b <= count; b++) {
        boolean forward = (a + b) % 2 == 0;
        links.add(new Link(NodeId.of(forward ? a : b), NodeId.of(forward ? b : a)));
      }
    }
    return links;
  }

  private static boolean canLead(NodeId node, Set<NodeId> voters, Set<NodeId> up, Set<Link> cut) {
    return majorities(voters)
        .filter(group -> group.contains(node) && up.containsAll(group))
        .anyMatch(group ->
            group.stream()
                .noneMatch(other ->
                    cut.contains(new Link(node, other)) || cut.contains(new Link(other, node))));
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 0", "3, 0", "4, 0", "5, 0", "1, 2", "2, 1", "3, 1"})
  void quorumMatchesDefinition(int voterCount, int learnerCount) {
    Set<NodeId> members = nodes(voterCount + learnerCount);
    Set<NodeId> voters = nodes(voterCount);
    for (Set<Link> cut : Sets.powerSet(links(members.size()))) {
      for (Set<NodeId> up : Sets.powerSet(members)) {
        Topology model = new Topology(voters, Sets.difference(members, voters), up, cut, Set.of());
        List<NodeId> leaders =
            members.stream().filter(node -> canLead(node, voters, up, cut)).toList();

        assertThat(members.stream().filter(model::canReachQuorum).toList())
            .as("%s", model)
            .isEqualTo(leaders);
        assertThat(List.of(model.hasQuorum(), model.margin(null) >= 0, model.margin(N1) >= 0))
            .as("%s", model)
            .containsOnly(!leaders.isEmpty());
        Set<NodeId> left = Sets.difference(voters, Set.of(N1));
        assertThat(model.withoutMember(N1).hasQuorum())
            .as("%s without n1", model)
            .isEqualTo(left.stream().anyMatch(node -> canLead(node, left, up, cut)));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void marginCountsToleratedFailures(int size) {
    for (Set<NodeId> up : Sets.powerSet(nodes(size))) {
      Topology model = new Topology(nodes(size), up, Set.of());
      for (Set<NodeId> failing : Sets.powerSet(up)) {
        Topology left = model;
        for (NodeId node : failing) {
          left = left.withoutRunning(node);
        }
        assertThat(left.hasQuorum()).isEqualTo(failing.size() <= model.margin(null));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4})
  void groupsAndMarginMatchDefinitionWithCutLinks(int size) {
    Set<NodeId> all = nodes(size);
    for (Set<Link> cut : Sets.powerSet(links(size))) {
      Topology model = new Topology(all, all, cut);
      for (NodeId leader : all) {
        Set<NodeId> largest =
            Sets.powerSet(all).stream()
                .filter(group ->
                    cut.stream()
                        .noneMatch(link -> group.containsAll(Set.of(link.from(), link.to()))))
                .min(
                    Comparator.<Set<NodeId>>comparingInt(group -> -group.size())
                        .thenComparing(group -> !group.contains(leader))
                        .thenComparing(group -> new TreeSet<>(group).toString()))
                .orElseThrow();
        assertThat(model.largestGroup(leader)).as("%s, %s", model, leader).isEqualTo(largest);
        for (Set<NodeId> failing : Sets.powerSet(all)) {
          assertThat(new Topology(all, Sets.difference(all, failing), cut).hasQuorum())
              .as("%s without %s", model, failing)
              .matches(survives -> survives || failing.size() > model.margin(leader));
        }
      }
    }
  }

  @Test
  void clientHasNoMarginIfItReachesOnlyMinority() {
    Topology split = new Topology(nodes(3), nodes(3), Set.of()).withIsolated(N1);

    assertThat(split.marginForClient(N2, N2::equals)).isZero();
    assertThat(split.marginForClient(N2, N1::equals)).isEqualTo(-1);
    assertThat(split.marginForClient(N2, _ -> false)).isEqualTo(-2);
  }

  @Test
  void nodeIsCutOffOnlyWithAllLinksCutBothWays() {
    Topology whole = new Topology(nodes(3), nodes(3), Set.of());
    Topology isolated = whole.withIsolated(N1);
    Topology deaf = whole.withCutLinks(Set.of(new Link(N2, N1), new Link(N3, N1)));
    Topology mute = whole.withCutLinks(Set.of(new Link(N1, N2), new Link(N1, N3)));
    Topology alone = new Topology(nodes(1), nodes(1), Set.of()).withIsolated(N1);

    assertThat(List.of(isolated, alone)).allMatch(model -> model.isCutOff(N1));
    assertThat(List.of(whole, deaf, mute)).noneMatch(model -> model.isCutOff(N1));
    assertThat(List.of(deaf, mute)).allMatch(model -> model.isPartlyCut(N1));
    assertThat(isolated.isCutOff(N2)).isFalse();
    assertThat(whole.withCutLinks(Set.of(new Link(N2, N3))).isPartlyCut(N1)).isFalse();
    assertThat(isolated.withCutLinks(Set.of(new Link(N2, N3))).withRejoined(N1).cut())
        .containsExactly(new Link(N2, N3));
  }

  @Test
  void marginCountsLossOfNodeOnWhichOthersDepend() {
    Topology three = new Topology(nodes(3), nodes(3), Set.of(new Link(N2, N3)));
    Topology five = new Topology(nodes(5), nodes(5), Set.of(new Link(N2, N3)));

    assertThat(three.availableCount(N1)).isEqualTo(3);
    assertThat(three.margin(N1)).isZero();
    assertThat(five.margin(N1)).as("of any three, one reaches both others").isEqualTo(2);
    assertThat(five.withCut(List.of(N2), List.of(NodeId.of(4))).margin(N1)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void intactMajorityMatchesDefinition(int size) {
    Set<NodeId> members = nodes(size);
    for (Set<NodeId> learners : Sets.powerSet(members)) {
      for (Set<NodeId> damaged : Sets.powerSet(members)) {
        Set<NodeId> intact = Sets.difference(members, Sets.union(learners, damaged));
        // With fixed members, as in Paxos, and with learners outside the configuration.
        for (Set<NodeId> voters : List.of(members, Sets.difference(members, learners))) {
          Topology model =
              new Topology(voters, learners, members, Set.of(), Set.of()).withSuspects(damaged);

          assertThat(model.hasIntactMajority())
              .as("%s", model)
              .isEqualTo(majorities(voters).anyMatch(intact::containsAll));
          assertThat(model.isLastCopy(N1)).isEqualTo(intact.equals(Set.of(N1)));
        }
      }
    }
  }

  @Test
  void paxosLearnerRaisesMajorityButDoesNotVote() {
    Topology model = new Topology(nodes(3), Set.of(N2), nodes(3), Set.of(), Set.of());

    assertThat(model.margin(N1)).isZero();
    assertThat(model.withoutRunning(N3).hasQuorum()).isFalse();
  }

  @Test
  void sourcesAreIntactRunningAndConnected() {
    Topology model =
        new Topology(nodes(5), nodes(5), Set.of(new Link(N2, N1)))
            .withSuspects(Set.of(N3))
            .withoutRunning(NodeId.of(4));

    assertThat(model.sourcesFor(N1)).containsExactly(NodeId.of(5));
  }
}
