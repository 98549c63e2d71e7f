package io.lifeboat.cluster.engine.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The cases in which the University of Washington's lab on Paxos (DSLabs, lab 3) tests an
 * implementation, on our simulated cluster. Those with a rate also run with lost messages, as
 * there.
 */
class NamedCasesTest {
  private static final int LONG = 400;

  /** Everybody is answered, and what they were answered has a legal order. */
  private static void finish(Simulation cluster) {
    assertTrue(cluster.calmUntilAnswered(LONG), "a client waits");
    cluster.lose(0);
    cluster.heal();
    cluster.calm(20);
    cluster.compareReplicas();
    cluster.judge();
  }

  private static Versioned last(SimulatedClient client) {
    return client.answers().getLast();
  }

  @Test
  void clientCanAbandonUnansweredRequest() {
    Simulation cluster = new Simulation(3, 1, 1);
    cluster.partition();
    cluster.client(1).write("k", "v", cluster.now());
    cluster.partition(1, 2, 3);
    assertFalse(cluster.client(1).isIdle());
    cluster.client(1).giveUp();
    assertTrue(cluster.client(1).isIdle());
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.2})
  void singleClientRunsSequentialOperations(double loss) {
    Simulation cluster = new Simulation(3, 1, 2);
    cluster.lose(loss);
    SimulatedClient client = cluster.client(1);
    client.write("k", "one", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
    client.compareAndSet("k", "one", "two", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
    client.read("k", cluster.now());
    finish(cluster);
    assertEquals("two", last(client).value());
    assertEquals(2, last(client).revision());
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.2})
  void clientReadsLatestWriteOfOtherClients(double loss) {
    Simulation cluster = new Simulation(5, 3, 3);
    cluster.lose(loss);
    cluster.client(1).write("k", "one", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
    cluster.client(2).write("k", "two", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
    cluster.client(3).read("k", cluster.now());
    finish(cluster);
    assertEquals("two", last(cluster.client(3)).value());
  }

  @Test
  void majorityPartitionMakesProgress() {
    Simulation cluster = new Simulation(5, 1, 4);
    cluster.partition(1, 2, 3);
    cluster.client(1).write("k", "v", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
  }

  @Test
  void minorityDecidesNothingUntilHealed() {
    Simulation cluster = new Simulation(5, 2, 5);
    cluster.partition(1, 2);
    cluster.client(1).write("k", "v", cluster.now());
    assertFalse(cluster.calmUntilAnswered(LONG));
    assertEquals(0, cluster.referee().decided());

    cluster.heal();
    assertTrue(cluster.calmUntilAnswered(LONG));
    cluster.client(2).read("k", cluster.now());
    finish(cluster);
    assertEquals("v", last(cluster.client(2)).value());
  }

  @Test
  void nodeCarriesDecreesIntoNewMajority() {
    Simulation cluster = new Simulation(5, 2, 6);
    cluster.partition(1, 2, 3);
    cluster.client(1).write("k", "v", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
    cluster.partition(3, 4, 5);
    cluster.client(2).read("k", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
    assertEquals("v", last(cluster.client(2)).value());
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.2})
  void clientsReadSameValueAfterConcurrentWrites(double loss) {
    Simulation cluster = new Simulation(3, 15, 7);
    cluster.lose(loss);
    for (int round = 0; round < 5; round++) {
      for (SimulatedClient each : cluster.clients()) {
        each.write("k", "r" + round + "c" + each.id, cluster.now());
      }
      assertTrue(cluster.calmUntilAnswered(LONG));
      cluster.clients().forEach(each -> each.read("k", cluster.now()));
      assertTrue(cluster.calmUntilAnswered(LONG));
      assertEquals(
          1, cluster.clients().stream().map(NamedCasesTest::last).distinct().count(), "round");
    }
    finish(cluster);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.2})
  void concurrentWritesToOneKeyApplyExactlyOnce(double loss) {
    Simulation cluster = new Simulation(3, 25, 8);
    cluster.lose(loss);
    for (int round = 0; round < 5; round++) {
      for (SimulatedClient each : cluster.clients()) {
        each.write("k", "r" + round + "c" + each.id, cluster.now());
      }
      assertTrue(cluster.calmUntilAnswered(LONG));
    }
    List<Long> revisions =
        cluster.clients().stream()
            .flatMap(each -> each.answers().stream())
            .map(Versioned::revision)
            .sorted()
            .toList();
    assertEquals(LongStream.rangeClosed(1, 125).boxed().toList(), revisions);
    finish(cluster);
  }

  @Test
  void decreeTakesOneRoundTrip() {
    Simulation cluster = new Simulation(5, 1, 9);
    cluster.calm(30);
    long before = cluster.sent();
    for (int i = 0; i < 100; i++) {
      cluster.client(1).write("k", "v" + i, cluster.now());
      assertTrue(cluster.calmUntilAnswered(LONG));
    }
    // Four are asked and answer; half of the ticks have a heartbeat as well.
    assertEquals(12, (cluster.sent() - before) / 100.0, 1);
  }

  @Test
  void nodeMissingCompactedDecreesReceivesSnapshot() {
    Simulation cluster = new Simulation(3, 1, 10);
    cluster.partition(1, 2);
    for (int i = 0; i < 40; i++) {
      cluster.client(1).write("k" + i % 3, "v" + i, cluster.now());
      assertTrue(cluster.calmUntilAnswered(LONG));
    }
    cluster.server(1).compact(5);
    cluster.server(2).compact(5);
    assertTrue(cluster.server(1).disk().size() < 5, "the disk holds old decrees");
    assertNull(cluster.server(1).running().memory().decree(30));
    finish(cluster);
    assertEquals(40, cluster.server(3).running().decidedSlot());
    assertNull(cluster.server(3).running().memory().decree(30), "it was sent all decrees");
  }

  @Test
  void partitionWithMajorityBarelyDelaysClients() {
    assertTrue(longestWait(16, 0, 1) <= 60);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.2})
  void clientsMakeProgressUnderShiftingPartitions(double loss) {
    assertTrue(longestWait(17, loss, 6) <= 150);
  }

  /** How many ticks a client waited at most while a majority was always on its side. */
  private static int longestWait(long seed, double loss, int partitions) {
    Simulation cluster = new Simulation(5, 5, seed);
    cluster.lose(loss);
    cluster.calm(30);
    int longest = 0;
    int[] waits = new int[cluster.clients().size()];
    for (int tick = 0; tick < partitions * 100; tick++) {
      if (tick % 100 == 0) {
        List<Integer> nodes = new ArrayList<>(IntStream.rangeClosed(1, 5).boxed().toList());
        Collections.shuffle(nodes, cluster.random());
        cluster.partition(nodes.subList(0, 3).toArray(Integer[]::new));
      } else if (tick % 100 == 70) {
        cluster.heal();
      }
      for (int i = 0; i < waits.length; i++) {
        SimulatedClient client = cluster.clients().get(i);
        waits[i] = client.isIdle() ? 0 : waits[i] + 1;
        longest = Math.max(longest, waits[i]);
        if (client.isIdle()) {
          client.write("k" + i, "v" + tick, cluster.now());
        }
      }
      cluster.calmTick();
    }
    finish(cluster);
    cluster.clients().forEach(each -> each.read("k1", cluster.now()));
    finish(cluster);
    return longest;
  }

  @Test
  void secondWriteSeesFirstInEveryOtherMajority() {
    for (int other = 1; other <= 2; other++) {
      Simulation cluster = new Simulation(3, 2, 20 + other);
      cluster.partition(1, 2);
      cluster.client(1).write("k", "first", cluster.now());
      assertTrue(cluster.calmUntilAnswered(LONG));
      cluster.partition(other, 3);
      cluster.client(2).write("k", "second", cluster.now());
      assertTrue(cluster.calmUntilAnswered(LONG));
      assertEquals(2, last(cluster.client(2)).revision());
    }
  }

  /**
   * Three leaders in turn. The last one finds votes for the first one's decree and for the second
   * one's, and must take that of the higher ballot over: it is decided.
   */
  @Test
  void newLeaderPreservesEarlierDecisions() {
    Simulation cluster = new Simulation(5, 2, 23);
    lead(cluster, 4);
    cluster.partition(3, 4);
    cluster.client(1).write("k", "X", cluster.now());
    cluster.calm(4);
    assertFalse(cluster.client(1).isIdle());

    cluster.partition(1, 2, 5);
    cluster.client(1).giveUp();
    cluster.client(2).write("k", "Y", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));

    cluster.partition(1, 3, 4);
    cluster.client(1).read("k", cluster.now());
    finish(cluster);
    Decree first = cluster.server(4).running().memory().decree(1);
    assertEquals(cluster.client(2).id, first == null ? 0 : first.client());
  }

  private static void lead(Simulation cluster, int node) {
    cluster.server(node).running().campaign();
    cluster.server(node).work();
    cluster.calm(1);
    assertEquals(cluster.server(node), cluster.leader());
  }

  @Test
  void singleNodeDecidesWithoutMessages() {
    Simulation cluster = new Simulation(1, 10, 26);
    for (int round = 0; round < 30; round++) {
      cluster.clients().forEach(each -> each.write("k", "v" + each.id, cluster.now()));
      assertTrue(cluster.calmUntilAnswered(LONG));
    }
    assertEquals(0, cluster.sent());
    finish(cluster);
    cluster.client(1).read("k", cluster.now());
    finish(cluster);
    assertEquals(300, last(cluster.client(1)).revision());
  }

  // Ours

  @Test
  void isolatedNodeDoesNotDeposeLeaderAfterHeal() {
    Simulation cluster = new Simulation(5, 1, 30);
    lead(cluster, 1);
    cluster.partition(1, 2, 3, 4);
    cluster.calm(200);
    cluster.heal();
    cluster.calm(50);
    assertEquals(cluster.server(1), cluster.leader());
  }

  @Test
  void leaderWithoutMajorityStepsDown() {
    Simulation cluster = new Simulation(5, 1, 31);
    lead(cluster, 1);
    cluster.partition(1, 2);
    cluster.calm(60);
    assertEquals(Role.FOLLOWER, cluster.server(1).running().role());
    assertNotEquals(cluster.server(1), cluster.leader());
  }

  @Test
  void duelingProposersEventuallyDecide() {
    Simulation cluster = new Simulation(5, 1, 32);
    for (int round = 0; round < 20; round++) {
      cluster.server(1).running().campaign();
      cluster.server(2).running().campaign();
      cluster.server(1).work();
      cluster.server(2).work();
    }
    cluster.client(1).write("k", "v", cluster.now());
    finish(cluster);
  }

  @Test
  void fillsLogGapWithNoOp() {
    Simulation cluster = new Simulation(3, 2, 33);
    lead(cluster, 1);
    PaxosNode second = cluster.server(2).running();
    // Of the old leader's two proposals the second reached one other node, and the first none.
    Ballot ballot = cluster.server(1).running().ballot();
    Decree decree = new Decree(9, 1, "delete", Bytes.of(new byte[] {0, 0, 0, 0}));
    second.receive(cluster.server(1).id, new PaxosMessage.Accept(ballot, 2, decree, 0));
    cluster.server(2).work();
    cluster.partition(2, 3);
    cluster.client(1).write("k", "v", cluster.now());
    assertTrue(cluster.calmUntilAnswered(LONG));
    assertEquals(Decree.NOTHING, second.memory().decree(1));
    assertEquals(decree, second.memory().decree(2));
  }
}
