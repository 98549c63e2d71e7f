package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.storage.keyvalue.KeyValueCodec;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A node with a disk, a state machine and the requests of its clients. A crash keeps the disk. */
final class SimulatedServer {
  final NodeId id;
  private final Simulation around;
  private final Plant plant;
  private final Random random;
  private final ReplicaProbe probe = new ReplicaProbe();
  private List<DiskRecord> disk = new ArrayList<>();
  private @Nullable PaxosNode node;
  private SessionStore store;
  private final Map<Long, Asked> waiting = new HashMap<>();
  private final Map<Long, Asked> reads = new HashMap<>();
  private long lastRead;
  private @Nullable NodeId donor;

  /** A client's request under its number. */
  private record Asked(SimulatedClient client, SimulatedClient.Request request) {}

  SimulatedServer(NodeId id, Simulation around, Plant plant, Random random) {
    this.id = id;
    this.around = around;
    this.plant = plant;
    this.random = random;
    this.store = new SessionStore(probe);
    start();
  }

  @Nullable PaxosNode node() {
    return node;
  }

  PaxosNode running() {
    PaxosNode now = node;
    if (now == null) {
      throw new IllegalStateException(id + " does not run");
    }
    return now;
  }

  boolean leads() {
    return node != null && node.role() == Role.LEADER;
  }

  List<DiskRecord> disk() {
    return disk;
  }

  void start() {
    store = new SessionStore(probe);
    node =
        new PaxosNode(
            id,
            around.members(),
            Simulation.TIMING,
            DiskRecords.replay(disk),
            random,
            plant.acceptors(),
            plant.takeovers());
    work();
  }

  /** Starts a stopped node with another disk. */
  void startWith(List<DiskRecord> records) {
    around.referee().wiped(id, DiskRecords.replay(records).pendingWipe() != null);
    disk = new ArrayList<>(records);
    start();
  }

  /** All is gone but the disk. */
  void crash() {
    PaxosNode now = node;
    if (now != null) {
      disk = plant.afterCrash(id, disk);
    }
    node = null;
    donor = null;
    waiting.clear();
    reads.clear();
  }

  void tick() {
    PaxosNode now = node;
    if (now != null) {
      now.tick();
      work();
    }
  }

  void receive(NodeId from, PaxosMessage message) {
    PaxosNode now = node;
    if (now == null) {
      return;
    }
    now.receive(from, message);
    if (message instanceof PaxosMessage.State state && from.equals(donor)) {
      donor = null;
      if (worksOn(now)) {
        StateCopy.load(state, now.memory(), store);
      }
    } else if (!around.batchesNow()) {
      work();
    }
  }

  /** Does the pending work, and returns whether the node has survived it. */
  private boolean worksOn(PaxosNode now) {
    work();
    return now.equals(node);
  }

  /** Asks another node for its state, as the rebuild of a running node does. */
  void copyStateOf(NodeId other) {
    if (node != null) {
      donor = other;
      around.send(id, other, new PaxosMessage.Fetch(-1));
    }
  }

  /** A client asks; it may never hear of it again. */
  void ask(SimulatedClient client, SimulatedClient.Request request) {
    PaxosNode now = node;
    if (now == null) {
      return;
    }
    Asked asked = new Asked(client, request);
    if (request.value() == null) {
      long read = ++lastRead;
      reads.put(read, asked);
      if (plant.readsUnconfirmed() && now.isReady()) {
        answerRead(read);
      } else {
        now.read(read);
      }
    } else if (now.propose(request.decree(client.id))) {
      waiting.put(client.id, asked);
    }
    work();
  }

  /** Rewrites the disk in fewer records, and forgets what others can only get as a state. */
  void compact(int keep) {
    PaxosNode now = node;
    if (now != null && worksOn(now)) {
      disk = new ArrayList<>(now.memory().toCompactedRecords(store.state()));
      now.memory().trimDecrees(keep, Long.MAX_VALUE);
    }
  }

  /** Does what the node's last inputs led to. */
  void work() {
    PaxosNode now = running();
    Effects step = now.step();
    if (around.crashesNow()) {
      // Before or after the records were written; in any case before a message left.
      if (plant == Plant.MESSAGES_LEAVE_FIRST) {
        step.messages().forEach(each -> around.send(id, each.to(), each.message()));
      } else if (random.nextBoolean()) {
        write(step);
      }
      crash();
      if (around.restartsAtOnce()) {
        start();
      }
      return;
    }
    write(step);
    step.messages().forEach(each -> around.send(id, each.to(), plant.sent(each.message(), now)));
    if (step.state() != null) {
      store.restore(step.state().state());
    }
    for (Effects.Slot slot : step.decrees()) {
      around.referee().applied(id, slot);
      Bytes answer = store.apply(slot);
      Asked asked = waiting.get(slot.decree().client());
      if (asked != null && asked.request().number() == slot.decree().number()) {
        waiting.remove(slot.decree().client());
        around.answer(id, asked.client(), asked.request(), answer);
      }
    }
    step.needState()
        .forEach(
            to -> around.send(id, to, new PaxosMessage.State(now.decidedSlot(), store.state())));
    step.confirmedReads().forEach(this::answerRead);
    step.refusedReads().forEach(reads::remove);
  }

  private void write(Effects step) {
    for (DiskRecord each : step.records()) {
      around.referee().wrote(id, each);
      disk.add(each);
      if (each instanceof DiskRecord.Rejoined) {
        around.rejoined(this);
      }
    }
  }

  private void answerRead(long read) {
    Asked asked = reads.remove(read);
    if (asked != null) {
      Bytes key = Bytes.of(KeyValueCodec.encodeKey(asked.request().key()));
      around.answer(id, asked.client(), asked.request(), store.read("get", key));
    }
  }

  /** What its state is, to compare replicas. */
  Bytes state() {
    return store.state();
  }
}
