package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts, adds and repairs members with the commands of etcd's manual. */
@Tag("slow")
@Timeout(600)
class EtcdMembersTest {
  private static final NodeId N4 = NodeId.of(4);
  private static final NodeId N5 = NodeId.of(5);

  @TempDir Path home;

  private static void assertFails(EtcdTerminal etcd, String script, int code, String... words)
      throws Exception {
    EtcdTerminal.Result result = etcd.attempt(script);
    assertThat(result.output()).contains(words).doesNotContain("is running");
    assertThat(result.code()).as(result.output()).isEqualTo(code);
  }

  @Test
  void memberThatDiesAtOnceFailsAndJoinsWithTheLinesOfMemberAdd() throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3)) {
      var _ = etcd.run(new OperatorCommand.TransferLeadership(NodeId.of(1)));
      etcd.awaitWrites(20);
      etcd.carryOut(new NemesisCommand.WipeDisk(NodeId.of(2), false));
      assertFails(
          etcd, "lifeboat member start n2 --initial-cluster-state=existing", 1, "tocommit(");
      assertThat(etcd.state().faults()).anyMatch(fault -> fault.kind() == FaultKind.WIPED_DISK);

      String addAgain =
          """
          export ETCDCTL_ENDPOINTS=$N1_CLIENT
          until etcdctl member remove $(etcdctl member list | grep ', n2,' | cut -d, -f1); do sleep 1; done
          until etcdctl member add n2 --peer-urls=$N2_PEER > added; do sleep 1; done
          """;
      etcd.type(addAgain);
      etcd.type("rm -r $LIFEBOAT_DATA/n2; lifeboat member start $(grep ETCD_ added)");

      String export = "set -a; eval \"$(grep ETCD_ added)\"; ";
      assertThat(etcd.type(export + "lifeboat member stop n3; lifeboat member start n3"))
          .contains("are for n2, so n3 starts without them", "n3 is running");

      etcd.type("lifeboat member stop n2\n" + addAgain);
      assertFails(
          etcd,
          export + "ETCD_INITIAL_ADVERTISE_PEER_URLS=$N3_PEER; lifeboat member start n2",
          1,
          "--initial-advertise-peer-urls of n2 must be",
          "unset ETCD_");
      assertThat(
              etcd.type(
                  export
                      + "lifeboat member start --data-dir n2.etcd --listen-client-urls $N2_CLIENT"))
          .contains("Using the exported variables", "n2 is running");
      etcd.type("ETCDCTL_ENDPOINTS=$N2_CLIENT etcdctl put joined yes");
    }
  }

  @Test
  void memberWithMistypedUrlIsExplainedAndOneThatExitsIsNotCalledKilled() throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3)) {
      NodeId n4 = NodeId.of(4);
      NodeId n9 = NodeId.of(9);
      String endpoint = "export ETCDCTL_ENDPOINTS=$N1_CLIENT\n";
      etcd.type(
          endpoint
              + "until etcdctl member add n4 --learner --peer-urls=$N4_CLIENT; do sleep 1; done");
      etcd.awaitState(state -> reasonOf(state, n9).contains("etcdctl member update"));
      assertFails(etcd, "lifeboat member start n9", 1, "where no node listens");

      etcd.type(
          endpoint
              + "etcdctl member update $(etcdctl member list | grep unstarted | cut -d, -f1)"
              + " --peer-urls=$N4_PEER");
      etcd.awaitState(state -> reasonOf(state, n4).contains("start it now"));
      etcd.type("lifeboat member start n4");

      ProcessHandle.current()
          .descendants()
          .filter(process -> process.info().commandLine().orElse("").contains("--name=n4"))
          .forEach(ProcessHandle::destroy);
      etcd.awaitState(state -> !reasonOf(state, n4).isEmpty());
      assertThat(etcd.state().node(n4).orElseThrow().status()).isEqualTo(NodeStatus.STOPPED);
    }
  }

  private static String reasonOf(ConsoleState state, NodeId node) {
    return state.node(node).map(ObservedNode::statusReason).map(Object::toString).orElse("");
  }

  @Test
  void restoreOfTheManualWorksInTheWorkingDirectory() throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3)) {
      etcd.type(
          """
          export ETCDCTL_ENDPOINTS=$N1_CLIENT
          etcdctl put price 7; etcdctl snapshot save s.db; etcdctl put price 0
          $etcdutl snapshot restore s.db --name n1 --data-dir wrong --initial-cluster n1=$N9_PEER --initial-advertise-peer-urls $N9_PEER
          for n in 1 2 3; do
            eval peer=\\$N${n}_PEER
            $etcdutl snapshot restore s.db --name n$n --data-dir n$n.etcd --initial-cluster $LIFEBOAT_CLUSTER \\
              --initial-cluster-token etcd-cluster-1 --initial-advertise-peer-urls $peer
          done
          """);
      IntStream.of(1, 2, 3).forEach(n -> etcd.carryOut(new OperatorCommand.StopNode(NodeId.of(n))));
      assertFails(etcd, "lifeboat member start n1 --name n2", 1, "--name of n1 must be n1");
      assertFails(
          etcd,
          "lifeboat member start n1 --listen-client-urls=$N2_CLIENT",
          1,
          "--listen-client-urls of n1 must be");
      assertFails(
          etcd,
          "lifeboat member start n1 --data-dir wrong",
          1,
          "--initial-advertise-peer-urls $N1_PEER");
      assertFails(
          etcd,
          "cp -r $LIFEBOAT_DATA/n1 .; lifeboat member start n1 --data-dir n1",
          2,
          "--data-dir \"./n1\"");
      assertFails(etcd, "lifeboat member start n1 --data-dir ./n1", 2, "is not the result of");
      List<String> outside = List.of("--data-dir", home.resolve("n1.etcd").toString());
      assertThat(
              etcd.run(new OperatorCommand.StartWithFlags(NodeId.of(1), outside))
                  .explanation()
                  .is(Explanation.ETCD_BAD_DIRECTORY))
          .isTrue();

      String output =
          etcd.type(
              """
              before=$(find n?.etcd -type f | sort | xargs cksum)
              lifeboat member start --name n1 --data-dir n1.etcd --listen-client-urls $N1_CLIENT \\
                --advertise-client-urls $N1_CLIENT --listen-peer-urls $N1_PEER
              lifeboat member start n2 --name n2
              mv n3.etcd $LIFEBOAT_DATA; lifeboat member start n3 --data-dir n3.etcd
              export ETCDCTL_ENDPOINTS=$N1_CLIENT
              until etcdctl put later kept; do sleep 1; done
              lifeboat member stop n1; lifeboat member start n1 --data-dir n1.etcd
              until etcdctl get price; do sleep 1; done; etcdctl get later
              test "$(echo "$before" | grep -v n3.etcd)" = "$(find n?.etcd -type f | sort | xargs cksum)"
              """);
      assertThat(output).contains("a copy of", "price\n7", "later\nkept");
    }
  }

  @Test
  void etcdDecidesOnAddingAndRepairRemovesOnlyWhatCanReturn() throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 5)) {
      var _ = etcd.run(new OperatorCommand.TransferLeadership(NodeId.of(1)));
      etcd.awaitWrites(20);
      etcd.carryOut(new NemesisCommand.KillNode(N5, 0));
      etcd.awaitWrites(20);
      Outcome repaired = etcd.run(new OperatorCommand.RebuildNode(N4));
      assertThat(etcd.type("ETCDCTL_ENDPOINTS=$N1_CLIENT etcdctl member list")).contains("n4");
      Outcome added = etcd.run(new OperatorCommand.AddNode(NodeId.of(6)));

      // Both are possible since 3.5.30, and neither was before.
      if (added instanceof Outcome.Ok) {
        assertThat(repaired).isInstanceOf(Outcome.Ok.class);
        etcd.carryOut(new NemesisCommand.KillNode(NodeId.of(6), 0));
        repaired = etcd.run(new OperatorCommand.RebuildNode(N4));
      } else {
        assertThat(added.explanation().toString()).contains("unhealthy cluster");
      }
      assertThat(repaired.explanation().is(Explanation.ETCD_REPAIR_NEEDS_VOTERS))
          .as(repaired.toString())
          .isTrue();
      assertThat(etcd.type("ETCDCTL_ENDPOINTS=$N1_CLIENT etcdctl member list")).contains("n4");
    }
  }

  @Test
  void healAllSucceedsAfterKillOfNodeThatIsBeingAdded() throws Exception {
    try (EtcdTerminal etcd = new EtcdTerminal(home, 3)) {
      var _ = etcd.run(new OperatorCommand.TransferLeadership(NodeId.of(1)));
      etcd.awaitWrites(20);
      etcd.carryOut(new NemesisCommand.KillNode(NodeId.of(2), 0));
      etcd.awaitWrites(20);

      var added = etcd.cluster.submit(new OperatorCommand.AddNode(N4));
      etcd.carryOut(new NemesisCommand.KillNode(N4, 0));
      assertThat(added.outcome()).succeedsWithin(Duration.ofMinutes(1));

      assertThat(etcd.run(new NemesisCommand.HealAll("test"))).isInstanceOf(Outcome.Ok.class);
    }
  }
}
