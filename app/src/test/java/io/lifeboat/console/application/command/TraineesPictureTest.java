package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a trainee knows of who answers, without being shown what cuts or holds a node. */
class TraineesPictureTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  private static ConsoleState picture(Facts facts) {
    ConsoleReducer reducer = ConsoleReducer.ofTrainee();
    for (FactRecord record : facts.records()) {
      reducer = reducer.next(record);
    }
    return reducer.state();
  }

  /** Half a second later, a leader says whom it hears, and its followers say they hear it. */
  private static Facts report(Facts facts, int leader, int nodes, Set<Integer> silent, long ms) {
    List<LinkSuspicion> links = new ArrayList<>();
    for (int n = 1; n <= nodes; n++) {
      if (n != leader) {
        boolean heard = !silent.contains(n);
        links.add(
            new LinkSuspicion(NodeId.of(leader), NodeId.of(n), heard ? 50 : ms, heard ? 0.1 : 30));
        if (heard) {
          links.add(new LinkSuspicion(NodeId.of(n), NodeId.of(leader), 50, 0.1));
        }
      }
    }
    return facts.pause(499).add(new Fact.Suspicions(links));
  }

  private static Facts healthy() {
    Facts facts = Facts.healthy(5);
    report(facts, 1, 5, Set.of(), 0);
    return report(facts, 1, 5, Set.of(), 0);
  }

  private static String preview(io.lifeboat.cluster.command.Command command, ConsoleState state) {
    return ENGLISH.format(CommandPreview.preview(command, state));
  }

  @Test
  void healthyClusterToleratesTwoFailures() {
    ServiceState service = picture(healthy()).service();
    assertThat(service.margin()).isEqualTo(2);
    assertThat(service.marginKnown()).isTrue();
  }

  @Test
  void unresponsiveNodesCountAsLost() {
    Facts facts = healthy();
    report(facts, 1, 5, Set.of(4, 5), 900);
    ConsoleState picture = picture(facts);
    assertThat(picture.service().margin()).isZero();
    assertThat(picture.node(NodeId.of(4)).orElseThrow().unreachable()).isTrue();
    assertThat(preview(new OperatorCommand.StopNode(NodeId.of(3)), picture))
        .contains("quorum is lost");
    assertThat(preview(new OperatorCommand.StopNode(NodeId.of(5)), picture))
        .contains("the quorum holds, but the cluster cannot lose another node");
  }

  @Test
  void rejoinDoesNotClaimThatNodeIsIsolated() {
    ConsoleState picture = picture(report(healthy(), 1, 5, Set.of(4, 5), 900));

    assertThat(preview(new NemesisCommand.RejoinNode(NodeId.of(4)), picture))
        .startsWith("If n4 is isolated, it rejoins. A partition stays.");
  }

  /** No node hears another, and the leader has stepped down. */
  private static Facts withoutContact(List<Link> refused) {
    Facts facts = Facts.healthy(3);
    report(facts, 1, 3, Set.of(), 0);
    report(facts, 1, 3, Set.of(3), 900);
    CertificateInfo certificate = new CertificateInfo(NodeId.of(1), "ab", 1, 0);
    return facts
        .add(new Fact.Certificates(List.of(certificate), refused, Map.of()))
        .pause(500)
        .add(
            new Fact.Suspicions(
                List.of(
                    new LinkSuspicion(NodeId.of(1), NodeId.of(2), 900, 30),
                    new LinkSuspicion(NodeId.of(1), NodeId.of(3), 900, 30),
                    new LinkSuspicion(NodeId.of(2), NodeId.of(1), 900, 30))))
        .add(new Fact.SteppedDown(NodeId.of(1), 1))
        .add(new Fact.RoleChanged(NodeId.of(1), Role.FOLLOWER, 1));
  }

  private static List<Link> allLinks() {
    return List.of(
        new Link(NodeId.of(1), NodeId.of(2)),
        new Link(NodeId.of(1), NodeId.of(3)),
        new Link(NodeId.of(2), NodeId.of(3)));
  }

  @Test
  void previewOfPossibleCureIsTheSameWhateverTheFault() {
    ConsoleState expired = picture(withoutContact(allLinks()));
    ConsoleState partitioned = picture(withoutContact(List.of()));
    for (var cure :
        List.of(
            new OperatorCommand.RenewCertificates(),
            new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM),
            new NemesisCommand.RejoinNode(NodeId.of(3)),
            new NemesisCommand.UnfreezeNode(NodeId.of(3)),
            new NemesisCommand.HealAll(""))) {
      assertThat(preview(cure, expired))
          .endsWith("that depends on why it does not respond.")
          .isEqualTo(preview(cure, partitioned));
    }
  }

  @Test
  void renewalInHealthyClusterKeepsQuorum() {
    assertThat(preview(new OperatorCommand.RenewCertificates(), picture(healthy())))
        .contains("The quorum does not change: 5 of 5");
  }

  @Test
  void startWithoutLeaderDoesNotClaimThatQuorumStaysLost() {
    ConsoleState picture = picture(withoutContact(List.of()).killed(2));

    assertThat(preview(new OperatorCommand.StartNode(NodeId.of(2)), picture))
        .contains("It is not known whether a majority remains");
  }

  @Test
  void fullViewKnowsThatEndingEncryptionEndsRefusals() {
    ConsoleState state = withoutContact(allLinks()).fold().state();

    assertThat(preview(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM), state))
        .contains("3 of 3", "the quorum holds");
  }

  @Test
  void lowerLevelDoesNotEndEncryptionBetweenHosts() {
    ConsoleState state =
        withoutContact(allLinks())
            .add(new Fact.NodesHosted(Map.of(NodeId.of(1), "a")))
            .fold()
            .state();

    assertThat(preview(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM), state))
        .doesNotContain("no longer encrypted", "the quorum holds");
  }

  @Test
  void marginRecoversWhenLeaderHearsNodeAgain() {
    Facts facts = healthy();
    report(facts, 1, 5, Set.of(5), 900);
    assertThat(picture(facts).service().margin()).isEqualTo(1);
    report(facts, 1, 5, Set.of(), 0);
    assertThat(picture(facts).service().margin()).isEqualTo(2);
  }

  @Test
  void brieflySilentNodeDoesNotCountAsLost() {
    Facts facts = healthy();
    report(facts, 1, 5, Set.of(5), 400);
    assertThat(picture(facts).service().margin()).isEqualTo(2);
  }

  @Test
  void quorumMarginIsUnknownWithoutLeader() {
    Facts facts = healthy();
    facts
        .add(new Fact.SteppedDown(NodeId.of(1), 1))
        .add(new Fact.RoleChanged(NodeId.of(1), Role.FOLLOWER, 1));
    facts
        .pause(500)
        .add(new Fact.Suspicions(List.of(new LinkSuspicion(NodeId.of(2), NodeId.of(1), 600, 20))));
    ConsoleState picture = picture(facts);
    assertThat(picture.service().marginKnown()).isFalse();
    assertThat(preview(new NemesisCommand.KillNode(NodeId.of(3), 0), picture))
        .contains("It is not known whether a majority remains");
  }

  @Test
  void unreachableLeaderCountsAsLost() {
    Facts facts = healthy();
    List<LinkSuspicion> links = new ArrayList<>();
    for (int n = 2; n <= 5; n++) {
      links.add(new LinkSuspicion(NodeId.of(1), NodeId.of(n), 900, 30));
      links.add(new LinkSuspicion(NodeId.of(n), NodeId.of(1), 900, 30));
    }
    facts.pause(500).add(new Fact.Suspicions(links));
    ConsoleState isolated = picture(facts);
    assertThat(isolated.service().leader()).isNull();
    assertThat(isolated.service().marginKnown()).isFalse();

    // The next leader has only started to listen: until it hears a node, nothing is certain.
    facts.ready(2, 2);
    report(facts, 2, 5, Set.of(1), 400);
    assertThat(picture(facts).service().marginKnown()).isFalse();
    report(facts, 2, 5, Set.of(1), 900);
    ConsoleState after = picture(facts);
    assertThat(after.service().marginKnown()).isTrue();
    assertThat(after.service().margin()).isEqualTo(1);
    assertThat(after.node(NodeId.of(1)).orElseThrow().unreachable()).isTrue();
  }

  @Test
  void hungProcessesCountAsLostEvenWithoutLeader() {
    Facts facts = Facts.healthy(3);
    report(facts, 1, 3, Set.of(), 0);
    report(facts, 1, 3, Set.of(), 0);
    // n2 and n3 hang: neither says anything, and n1 hears no majority.
    for (int i = 1; i <= 6; i++) {
      facts
          .pause(500)
          .add(
              new Fact.Suspicions(
                  List.of(
                      new LinkSuspicion(NodeId.of(1), NodeId.of(2), 500L * i, 30),
                      new LinkSuspicion(NodeId.of(1), NodeId.of(3), 500L * i, 30))));
    }
    ServiceState service = picture(facts).service();
    assertThat(service.available()).isEqualTo(1);
    assertThat(service.margin()).isEqualTo(-1);
    assertThat(service.marginKnown()).isTrue();
  }

  @Test
  void restartedNodeCountsTowardsQuorumAgain() {
    Facts facts = healthy();
    report(facts, 1, 5, Set.of(5), 900);
    facts
        .killed(5)
        .add(new Fact.NodeStarting(NodeId.of(5)))
        .add(new Fact.RoleChanged(NodeId.of(5), Role.FOLLOWER, 1))
        .add(new Fact.NodeStarted(NodeId.of(5), 1, 10));
    assertThat(picture(facts).service().margin()).isEqualTo(2);
  }

  @Test
  void fullViewIgnoresSuspicionsInQuorumMargin() {
    Facts facts = healthy();
    report(facts, 1, 5, Set.of(4, 5), 900);
    assertThat(facts.fold().state().service().margin()).isEqualTo(2);
    assertThat(facts.fold().state().service().marginKnown()).isTrue();
  }
}
