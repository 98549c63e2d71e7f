package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.TargetRole;
import io.lifeboat.console.application.command.RoleTargets.Targets;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RoleTargetsTest {
  private static final NodeId N1 = NodeId.of(1);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5 | 0 | LEADER    | n1
          5 | 0 | FOLLOWERS | n2 n3 n4 n5
          5 | 0 | ALL       | n1 n2 n3 n4 n5
          5 | 3 | ALL       | n1 n2 n4 n5
          5 | 3 | FOLLOWERS | n2 n4 n5
          5 | 1 | LEADER    | There is no leader at the moment.
          5 | 1 | FOLLOWERS | There is no leader at the moment.
          1 | 0 | FOLLOWERS | No other node is running.
          2 | 0 | MINORITY  | A cluster of 2 voters has no minority.
          1 | 1 | ONE       | No node matches.
          1 | 1 | ALL       | No node matches.
          2 | 2 | MAJORITY  | 2 voters are needed, but only 1 matches.
          """)
  void resolvesNodesOrExplainsEmptyResult(int size, int killed, TargetRole role, String expected) {
    Facts facts = Facts.healthy(size);
    if (killed > 0) {
      facts.killed(killed);
    }
    Targets targets = RoleTargets.resolve(role, facts.state(), ObservedNode::canParticipate, 1);
    Text reason = targets.reason();
    String told =
        reason == null
            ? targets.nodes().stream().map(NodeId::value).collect(Collectors.joining(" "))
            : Messages.strict(Language.ENGLISH).format(reason);
    assertThat(told).isEqualTo(expected);
    assertThat(targets.isEmpty()).isEqualTo(reason != null);
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 2", "4, 1, 3", "5, 2, 3", "9, 4, 5"})
  void sizesMinorityAndMajorityByVoterCount(int size, int minority, int majority) {
    ConsoleState state = Facts.healthy(size).state();
    for (long seed = 0; seed < 20; seed++) {
      assertThat(
              RoleTargets.resolve(TargetRole.MINORITY, state, ObservedNode::canParticipate, seed)
                  .nodes())
          .hasSize(minority);
      assertThat(
              RoleTargets.resolve(TargetRole.MAJORITY, state, ObservedNode::canParticipate, seed)
                  .nodes())
          .hasSize(majority)
          .isSorted()
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void selectionDependsOnlyOnSeed() {
    ConsoleState state = Facts.healthy(5).state();
    Set<List<NodeId>> seen = new HashSet<>();
    for (long seed = 0; seed < 50; seed++) {
      Targets one = RoleTargets.resolve(TargetRole.ONE, state, ObservedNode::canParticipate, seed);
      assertThat(RoleTargets.resolve(TargetRole.ONE, state, ObservedNode::canParticipate, seed))
          .isEqualTo(one);
      seen.add(one.nodes());
    }
    assertThat(seen).as("every node is chosen by some seed").hasSize(5);
  }

  @Test
  void selectsStartTargetsAmongKilledNodes() {
    ConsoleState state = Facts.healthy(5).killed(2).killed(4).state();
    Targets targets =
        RoleTargets.resolve(TargetRole.ALL, state, node -> node.status() == NodeStatus.KILLED, 1);
    assertThat(targets.nodes()).containsExactly(NodeId.of(2), NodeId.of(4));
  }

  @Test
  void ignoresFrozenLeader() {
    ConsoleState state = Facts.healthy(3).add(new Fact.NodeFrozen(N1)).state();
    assertThat(
            RoleTargets.resolve(TargetRole.LEADER, state, ObservedNode::canParticipate, 1)
                .isEmpty())
        .isTrue();
  }

  @ParameterizedTest
  @EnumSource(TargetRole.class)
  void everyRoleHasLocalizedName(TargetRole role) {
    for (Language language : Language.values()) {
      assertThat(Messages.strict(language).format(RoleTargets.name(role))).isNotBlank();
    }
  }
}
