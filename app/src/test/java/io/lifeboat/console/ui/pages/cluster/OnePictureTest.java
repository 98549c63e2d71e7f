package io.lifeboat.console.ui.pages.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.MemberConfiguration;
import io.lifeboat.cluster.refusal.Refusals;
import io.lifeboat.console.application.FakeCluster;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Band, ring, palette and refusals agree with each other, and with a plain count. */
class OnePictureTest {
  private static final NodeId SPARE = NodeId.of(9);

  @Test
  void oneWayCutLeavesNoMajority() {
    Facts facts = Facts.healthy(3).isolated(3, 3).add(new Fact.LinkCut(NodeId.of(1), NodeId.of(2)));

    assertThat(PartitionSides.of(facts.state()).groups())
        .hasSize(2)
        .allMatch(side -> !side.hasQuorum() && side.running() == 1);
  }

  @Test
  void findsPlantedDisagreement() {
    Model model = new Model(1);
    model.down.addAll(model.members);

    assertThat(model.disagreements()).contains("band", "ring", "add", "recover");
  }

  @Property(tries = 100)
  void agreeAfterEveryChange(@ForAll long seed) {
    Model model = new Model(seed);
    for (int step = 1; step <= 15; step++) {
      model.change(step);
      assertThat(model.disagreements()).as("seed %s, step %s", seed, step).isEmpty();
    }
  }

  private static final class Model {
    final Random random;
    final Facts facts;
    final Set<NodeId> members = new TreeSet<>();
    final Set<NodeId> down = new HashSet<>();
    final Set<NodeId> damaged = new HashSet<>();
    final Set<Link> cut = new HashSet<>();

    Model(long seed) {
      random = new Random(seed);
      int size = random.nextInt(2, 6);
      facts = Facts.healthy(size);
      IntStream.rangeClosed(1, size).mapToObj(NodeId::of).forEach(members::add);
    }

    NodeId anyMember() {
      return List.copyOf(members).get(random.nextInt(members.size()));
    }

    Optional<NodeId> electable() {
      return members.stream()
          .filter(node ->
              2 * members.stream().filter(other -> talk(node, other)).count() > members.size())
          .findFirst();
    }

    boolean talk(NodeId a, NodeId b) {
      return !down.contains(a)
          && !down.contains(b)
          && !cut.contains(new Link(a, b))
          && !cut.contains(new Link(b, a));
    }

    void change(int step) {
      NodeId node = anyMember();
      switch (random.nextInt(7)) {
        case 0 -> {
          if (down.add(node)) {
            facts.killed(node.number());
          } else {
            start(node);
          }
        }
        case 1 -> {
          damaged.add(node);
          facts.fault(
              "f" + step,
              FaultKind.FILES,
              node.number(),
              FaultPhase.COMPLETED,
              null,
              "a bit",
              "c1");
        }
        case 2 -> changeMembers(NodeId.of(random.nextInt(1, 7)), step);
        case 3 ->
            members.forEach(other -> {
              toggle(node, other);
              toggle(other, node);
            });
        default -> toggle(node, anyMember());
      }
      electable().ifPresent(leader -> facts.ready(leader.number(), step + 1L));
    }

    void start(NodeId node) {
      down.remove(node);
      facts.add(new Fact.NodeStarting(node)).add(new Fact.NodeStarted(node, 0, 0));
    }

    void toggle(NodeId from, NodeId to) {
      if (cut.remove(new Link(from, to))) {
        facts.add(new Fact.LinkHealed(from, to));
      } else if (!from.equals(to)) {
        cut.add(new Link(from, to));
        facts.add(new Fact.LinkCut(from, to));
      }
    }

    void changeMembers(NodeId node, int index) {
      if (members.add(node)) {
        start(node);
      } else if (members.size() > 1) {
        members.remove(node);
        damaged.remove(node);
        facts.add(new Fact.NodeRemoved(node));
      }
      List<Member> voters = MemberConfiguration.initial(List.copyOf(members)).members();
      for (NodeId each : members) {
        facts
            .add(new Fact.ConfigurationChanged(each, index, index, voters))
            .levels(each.number(), index, 0, index);
      }
    }

    List<String> disagreements() {
      ConsoleState state = facts.state();
      Actions palette =
          new Actions(new CommandService(new FakeCluster(), () -> state), () -> state);
      List<PartitionSides.Group> sides = PartitionSides.of(state).groups();
      boolean hasQuorum = electable().isPresent();
      NodeId node = anyMember();
      boolean hasSpareCopy =
          2 * members.stream().filter(each -> !each.equals(node) && !damaged.contains(each)).count()
              > members.size();
      Map<String, Boolean> agrees = new HashMap<>();
      agrees.put("band", hasQuorum == (state.service().margin() >= 0));
      agrees.put(
          "ring",
          hasQuorum
              == (sides.isEmpty() || sides.stream().anyMatch(PartitionSides.Group::hasQuorum)));
      agrees.put(
          "count", sides.isEmpty() || sides.getFirst().running() == state.service().available());
      agrees.put(
          "add",
          isAllowedIf(hasQuorum, palette.item("add", new OperatorCommand.AddNode(SPARE)), state));
      agrees.put("recover", isAllowedIf(!hasQuorum, palette.recoverQuorum(node), state));
      agrees.put(
          "wipe",
          isAllowedIf(hasSpareCopy, palette.fault(NemesisCommand.WipeDisk.class, node), state));
      agrees.put("repair", damaged.contains(node) || !palette.repair(node).isPossible());
      return agrees.keySet().stream().filter(name -> !agrees.get(name)).toList();
    }

    static boolean isAllowedIf(boolean expected, ActionItem item, ConsoleState state) {
      return item.isPossible() == expected
          && Refusals.of(item.command(), state.cluster()).isEmpty() == expected;
    }
  }
}
