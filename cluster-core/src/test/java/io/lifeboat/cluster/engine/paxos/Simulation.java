package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.CheckLimits;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityChecker;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A cluster in one thread, with messages in a list and time as a number: what happens next is
 * chosen by a test, or by a seed.
 */
final class Simulation {
  static final Timing TIMING = new Timing(2, 8);

  /** While there are faults, at most this many messages are on their way, and as many held. */
  private static final int ROOM = 100;

  private static final CheckLimits LIMITS = CheckLimits.STANDARD;

  private final List<NodeId> members;
  private final Map<NodeId, SimulatedServer> servers = new HashMap<>();
  private final List<SimulatedServer> order = new ArrayList<>();
  private final List<ClientOperation> history = new ArrayList<>();
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final Referee referee;
  private final Random random;
  private final Plant plant;
  private List<Message> network = new ArrayList<>();
  private final int[] side = new int[10];
  private final List<Message> held = new ArrayList<>();
  private final boolean[][] cut = new boolean[10][10];
  private FaultMix faults = FaultMix.NONE;
  private long now;
  private long sent;

  private record Message(NodeId from, NodeId to, PaxosMessage content) {}

  Simulation(int nodes, int clients, long seed) {
    this(nodes, clients, seed, Plant.NONE);
  }

  Simulation(int nodes, int clients, long seed, Plant plant) {
    // Neighbouring seeds of Random start with almost the same numbers.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.plant = plant;
    this.members = IntStream.rangeClosed(1, nodes).mapToObj(NodeId::of).toList();
    this.referee = new Referee(nodes);
    for (NodeId member : members) {
      SimulatedServer server = new SimulatedServer(member, this, plant, random);
      servers.put(member, server);
      order.add(server);
    }
    for (int i = 1; i <= clients; i++) {
      this.clients.add(new SimulatedClient(i, history));
    }
  }

  // Seen by servers

  List<NodeId> members() {
    return members;
  }

  Referee referee() {
    return referee;
  }

  void send(NodeId from, NodeId to, PaxosMessage message) {
    sent++;
    referee.sent(from, message);
    if (happens(faults.loss())) {
      return;
    }
    List<Message> queue = happens(faults.delayOf(message)) ? held : network;
    if (queue.size() < ROOM || faults.equals(FaultMix.NONE)) {
      queue.add(new Message(from, to, message));
    }
  }

  private boolean happens(double chance) {
    return chance > 0 && random.nextDouble() < chance;
  }

  void rejoined(SimulatedServer server) {
    order.stream()
        .filter(other -> other.node() != null)
        .forEach(other -> referee.rejoined(server.id, server.running(), other.running()));
  }

  boolean batchesNow() {
    return happens(faults.batches());
  }

  /** A crashed node comes back at once, or later. */
  boolean restartsAtOnce() {
    return random.nextInt(3) > 0;
  }

  boolean crashesNow() {
    return happens(faults.crashes());
  }

  void answer(NodeId from, SimulatedClient client, SimulatedClient.Request request, Bytes answer) {
    if (side[from.number()] == side[0] && !happens(faults.loss())) {
      client.answered(request.number(), answer, now);
    }
  }

  // For tests

  Random random() {
    return random;
  }

  long now() {
    return now;
  }

  long sent() {
    return sent;
  }

  SimulatedClient client(int number) {
    return clients.get(number - 1);
  }

  List<SimulatedClient> clients() {
    return clients;
  }

  SimulatedServer server(int number) {
    return order.get(number - 1);
  }

  /** The share of messages that are lost. */
  void lose(double rate) {
    faults = FaultMix.ofLoss(rate);
  }

  /** These nodes and the clients hear each other, and so do the others among themselves. */
  void partition(Integer... withClients) {
    Arrays.fill(side, 1);
    side[0] = 0;
    for (int number : withClients) {
      side[number] = 0;
    }
  }

  void heal() {
    Arrays.fill(side, 0);
    for (boolean[] links : cut) {
      Arrays.fill(links, false);
    }
  }

  SimulatedServer leader() {
    return order.stream()
        .filter(SimulatedServer::leads)
        .max(java.util.Comparator.comparing(each -> each.running().ballot()))
        .orElseThrow(() -> new IllegalStateException("no node leads"));
  }

  /** One tick of every node, and all messages that it leads to arrive in order. */
  void calmTick() {
    now++;
    order.forEach(SimulatedServer::tick);
    deliverAll();
    clients.forEach(this::askAgain);
    deliverAll();
  }

  void calm(int ticks) {
    for (int i = 0; i < ticks; i++) {
      calmTick();
    }
  }

  /** Lets time go by until no client waits; false when that takes too long. */
  boolean calmUntilAnswered(int ticks) {
    for (int i = 0; i < ticks && !clients.stream().allMatch(SimulatedClient::isIdle); i++) {
      calmTick();
    }
    return clients.stream().allMatch(SimulatedClient::isIdle);
  }

  private void deliverAll() {
    while (!network.isEmpty()) {
      List<Message> arriving = network;
      network = new ArrayList<>();
      arriving.forEach(this::deliver);
      now++;
    }
  }

  private void deliver(Message message) {
    int from = message.from().number();
    int to = message.to().number();
    if ((side[from] == side[to] && !cut[from][to])
        || faults.passingKinds().contains(message.content().getClass())) {
      Objects.requireNonNull(servers.get(message.to())).receive(message.from(), message.content());
    }
  }

  /** A client asks the node that leads, if it can reach one, else any. */
  private void askAgain(SimulatedClient client) {
    if (plant.renumbersRetries()) {
      client.renumber();
    }
    SimulatedClient.Request request = client.request();
    if (request == null) {
      return;
    }
    List<SimulatedServer> reachable =
        order.stream().filter(each -> side[each.id.number()] == side[0]).toList();
    if (reachable.isEmpty()) {
      return;
    }
    reachable.stream()
        .filter(SimulatedServer::leads)
        .findAny()
        .orElse(reachable.get(random.nextInt(reachable.size())))
        .ask(client, request);
  }

  // Random schedules

  /**
   * A schedule with everything that can go wrong, and an end without faults.
   *
   * @throws BrokenRuleException when something happened that must not
   */
  void run(int actions) {
    faults = FaultMix.draw(random);
    for (int i = 0; i < actions; i++) {
      now++;
      act();
    }
    faults = FaultMix.NONE;
    network.addAll(held);
    heal();
    order.stream().filter(each -> each.node() == null).forEach(SimulatedServer::start);
    if (!calmUntilAnswered(200)) {
      throw new BrokenRuleException("clients wait though nothing is wrong any more");
    }
    calm(60);
    compareReplicas();
    judge();
  }

  private void act() {
    int chance = random.nextInt(1_000);
    if (chance < 25) {
      order.forEach(SimulatedServer::tick);
    } else if (chance < 40) {
      anyServer().tick();
    } else if (chance < 51) {
      SimulatedServer any = anyServer();
      if (any.node() == null) {
        any.start();
      } else if (chance < 44) {
        any.compact(random.nextInt(20));
      }
    } else if (chance < 130) {
      useClient(clients.get(random.nextInt(clients.size())));
    } else if (chance < 160) {
      deliverHeld();
    } else if (chance < 180) {
      copyState();
    } else if (chance < 190) {
      deposeLeader();
    } else if (chance < 190 + 25 * faults.pace()) {
      disturb();
    } else if (chance >= 1_000 - 15 * faults.wipes()) {
      rebuild(anyServer());
    } else {
      deliverAny();
    }
  }

  private void disturb() {
    switch (random.nextInt(5)) {
      case 0 -> repartition();
      case 1 -> heal();
      case 2 -> cutLink();
      default -> stand(anyServer());
    }
  }

  /** It may always want to lead, whatever it hears: that must never do harm. */
  private static void stand(SimulatedServer server) {
    PaxosNode node = server.node();
    if (node != null) {
      node.campaign();
      server.work();
    }
  }

  private void repartition() {
    if (faults.partitions()) {
      Arrays.setAll(side, each -> random.nextInt(2));
    }
  }

  /**
   * Cuts a leader off with a proposal that at most a minority can accept, and lets a node on the
   * other side stand. Random partitions rarely leave two leaders at work.
   */
  private void deposeLeader() {
    SimulatedServer leader = anyLeader().orElse(null);
    if (!faults.partitions()
        || leader == null
        || side[leader.id.number()] != side[0]
        || order.stream().filter(SimulatedServer::leads).count() > 1) {
      return;
    }
    SimulatedClient client = clients.get(random.nextInt(clients.size()));
    heal();
    side[leader.id.number()] = 1;
    if (order.size() > 3) {
      side[anyServer().id.number()] = 1;
    }
    client.giveUp();
    client.write("k0", "v" + now, now);
    leader.ask(client, Objects.requireNonNull(client.request()));
    client.giveUp();
    List<SimulatedServer> others =
        order.stream().filter(each -> side[each.id.number()] == 0).toList();
    stand(others.get(random.nextInt(others.size())));
  }

  /** Wipes a node, unless a majority would then be without its votes. */
  private void rebuild(SimulatedServer server) {
    List<SimulatedServer> voters =
        order.stream().filter(each -> each != server && !referee.isRejoining(each.id)).toList();
    if (voters.size() > order.size() / 2) {
      if (faults.partitions() && random.nextInt(3) == 0) {
        promiseAlone(server, voters.get(random.nextInt(voters.size())));
      }
      server.crash();
      List<NodeId> stopped =
          order.stream().filter(each -> each.node() == null).map(each -> each.id).toList();
      List<DiskRecord> donor = voters.get(random.nextInt(voters.size())).disk();
      server.startWith(plant.afterWipe(random.nextLong(), stopped, members, donor));
    }
  }

  /** Cuts a candidate off when only this acceptor has got its request. */
  private void promiseAlone(SimulatedServer acceptor, SimulatedServer candidate) {
    heal();
    side[candidate.id.number()] = 1;
    stand(candidate);
    List.copyOf(network).stream()
        .filter(each -> each.from().equals(candidate.id) && each.to().equals(acceptor.id))
        .forEach(each -> acceptor.receive(each.from(), each.content()));
  }

  private Optional<SimulatedServer> anyLeader() {
    List<SimulatedServer> leaders = order.stream().filter(SimulatedServer::leads).toList();
    return leaders.isEmpty()
        ? Optional.empty()
        : Optional.of(leaders.get(random.nextInt(leaders.size())));
  }

  private SimulatedServer anyServer() {
    return order.get(random.nextInt(order.size()));
  }

  private void cutLink() {
    if (faults.cutLinks()) {
      cut[anyServer().id.number()][anyServer().id.number()] = true;
    }
  }

  private void copyState() {
    // A leader that copies a state may learn more than its own ballot has decided.
    SimulatedServer server = anyLeader().orElseGet(this::anyServer);
    NodeId donor = anyServer().id;
    if (faults.stateCopies() && !donor.equals(server.id)) {
      server.copyStateOf(donor);
    }
  }

  /** A held message can outlast elections and restarts, and it arrives across any partition. */
  private void deliverHeld() {
    if (!held.isEmpty()) {
      Message message = held.remove(random.nextInt(held.size()));
      server(message.to().number()).receive(message.from(), message.content());
    }
  }

  /** Any message may be the next to arrive, and may arrive again. */
  private void deliverAny() {
    if (network.isEmpty()) {
      return;
    }
    int chosen = random.nextInt(Math.min(network.size(), 40));
    Message message = network.get(chosen);
    if (random.nextInt(20) > 0) {
      network.remove(chosen);
    }
    deliver(message);
  }

  private void useClient(SimulatedClient client) {
    if (!client.isIdle()) {
      if (random.nextInt(40) == 0) {
        client.giveUp();
      } else {
        askAgain(client);
      }
      return;
    }
    String key = "k" + random.nextInt(2);
    String value = "v" + now;
    switch (random.nextInt(4)) {
      case 0 -> client.read(key, now);
      case 1 -> client.compareAndSet(key, lastSeen(client), value, now);
      default -> client.write(key, value, now);
    }
    askAgain(client);
  }

  private static @org.jspecify.annotations.Nullable String lastSeen(SimulatedClient client) {
    return client.answers().isEmpty() ? null : client.answers().getLast().value();
  }

  /** Replicas that applied the same decrees hold the same. */
  void compareReplicas() {
    SimulatedServer first = order.getFirst();
    for (SimulatedServer each : order) {
      if (referee.isRejoining(each.id)) {
        throw new BrokenRuleException(each.id + " does not rejoin");
      }
      if (each.running().decidedSlot() != first.running().decidedSlot()) {
        throw new BrokenRuleException(each.id + " does not catch up");
      }
      if (!each.state().equals(first.state())) {
        throw new BrokenRuleException(each.id + " holds something else than " + first.id);
      }
    }
  }

  void judge() {
    LinearizabilityResult result =
        LinearizabilityChecker.check(history, LIMITS, StartingValue.ABSENT);
    if (result.verdict() == Verdict.BROKEN) {
      throw new BrokenRuleException(Objects.requireNonNull(result.conflict()).describe());
    }
  }
}
