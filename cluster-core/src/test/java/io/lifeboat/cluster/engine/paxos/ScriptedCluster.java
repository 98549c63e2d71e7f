package io.lifeboat.cluster.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Five nodes whose messages arrive only when a test delivers them. */
final class ScriptedCluster {
  private static final Timing TIMING = new Timing(4, 20);
  private static final List<NodeId> MEMBERS =
      IntStream.rangeClosed(1, 5).mapToObj(NodeId::of).toList();

  private final List<PaxosNode> nodes = new ArrayList<>();
  private final List<Message> network = new ArrayList<>();
  private final List<Map<Long, String>> applied = new ArrayList<>();
  private final List<Long> confirmedReads = new ArrayList<>();
  private long clients;

  record Message(int from, int to, PaxosMessage content) {}

  ScriptedCluster() {
    for (NodeId member : MEMBERS) {
      nodes.add(start(member, new PaxosDurableState()));
      applied.add(new TreeMap<>());
    }
  }

  private static PaxosNode start(NodeId member, PaxosDurableState durableState) {
    return new PaxosNode(member, MEMBERS, TIMING, durableState, new Random(member.number()));
  }

  static Predicate<Message> among(Integer... numbers) {
    List<Integer> group = List.of(numbers);
    return message -> group.contains(message.from()) && group.contains(message.to());
  }

  static Predicate<Message> ofKind(Class<? extends PaxosMessage> kind) {
    return message -> kind.isInstance(message.content());
  }

  PaxosNode node(int number) {
    return nodes.get(number - 1);
  }

  /** The operations that a node has applied, by slot. */
  Map<Long, String> applied(int number) {
    return applied.get(number - 1);
  }

  List<Long> confirmedReads() {
    return confirmedReads;
  }

  private void step(int number) {
    Effects step = node(number).step();
    step.messages()
        .forEach(each -> network.add(new Message(number, each.to().number(), each.message())));
    step.decrees().forEach(slot -> applied(number).put(slot.number(), slot.decree().operation()));
    confirmedReads.addAll(step.confirmedReads());
  }

  /** Replaces a node by one that has only this record. */
  void wipe(int number, long incarnation, Integer... stopped) {
    List<NodeId> absent = Stream.of(stopped).map(NodeId::of).toList();
    restart(number, DiskRecords.replay(List.of(new DiskRecord.Wiped(incarnation, absent))));
  }

  void restart(int number, PaxosDurableState durableState) {
    nodes.set(number - 1, start(NodeId.of(number), durableState));
    applied(number).clear();
    step(number);
  }

  void stand(int number) {
    node(number).campaign();
    step(number);
  }

  void propose(int number, String operation) {
    assertThat(node(number).propose(new Decree(++clients, 1, operation, Bytes.NONE))).isTrue();
    step(number);
  }

  void read(int number, long id) {
    node(number).read(id);
    step(number);
  }

  /** Lets the interval between two heartbeats pass on one node. */
  void beat(int number) {
    for (int i = 0; i < TIMING.heartbeat(); i++) {
      node(number).tick();
      step(number);
    }
  }

  void deliver(Message message) {
    node(message.to()).receive(NodeId.of(message.from()), message.content());
    step(message.to());
  }

  /** Delivers these messages, and those of their answers that match too. */
  void deliver(Predicate<Message> which) {
    for (Optional<Message> next = take(which); next.isPresent(); next = take(which)) {
      deliver(next.get());
    }
  }

  /** Takes a message off the network, to be delivered later. */
  Message hold(Predicate<Message> which) {
    return take(which).orElseThrow();
  }

  private Optional<Message> take(Predicate<Message> which) {
    Optional<Message> first = network.stream().filter(which).findFirst();
    first.ifPresent(network::remove);
    return first;
  }

  void loseAll() {
    network.clear();
  }

  /** Runs without faults until every node has caught up. */
  void settle() {
    for (int round = 0; round < 30; round++) {
      MEMBERS.forEach(member -> beat(member.number()));
      deliver(message -> true);
    }
  }
}
