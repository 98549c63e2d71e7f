package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkerTarget;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Faults, and the commands that revert them. Each fault is a class in {@code nemesis}. A fault with
 * a {@code durationMs} of 0 stays until it is reverted; with any other duration it reverts itself
 * afterwards.
 */
public sealed interface NemesisCommand extends Command {
  @Override
  default AccessRole requiredRole() {
    return AccessRole.INSTRUCTOR;
  }

  /** A command that adds a fault. It is refused while faults are locked. */
  sealed interface Inject extends NemesisCommand {
    default long durationMs() {
      return 0;
    }
  }

  /**
   * Takes a node off the network and discards it at once, without a graceful stop. Starting the
   * node reverts it.
   */
  @JsonTypeName("kill")
  record KillNode(NodeId node, long durationMs) implements Inject {
    /** An operator must be able to kill a process that hangs. */
    @Override
    public AccessRole requiredRole() {
      return AccessRole.OPERATOR;
    }
  }

  /** Kills every node on this node's host. */
  @JsonTypeName("lose-host")
  record LoseHost(NodeId node, long durationMs) implements Inject {}

  /** Kills every node in a site. Its clients move to another one. */
  @JsonTypeName("lose-site")
  record LoseSite(String site, long durationMs) implements Inject {}

  /** Cuts every link between a site and the others. Its clients stay. */
  @JsonTypeName("cut-site")
  record CutSite(String site, long durationMs) implements Inject {}

  /** Makes a node's process leak memory until the heap is full. */
  @JsonTypeName("exhaust-memory")
  record ExhaustMemory(NodeId node, long durationMs) implements Inject {}

  /** Makes the operating system refuse a node's writes to files. */
  @JsonTypeName("fill-disk")
  record FillDisk(NodeId node, long durationMs) implements Inject {}

  /** Sets a node's wall clock wrong by these seconds. */
  @JsonTypeName("skew-clock")
  record SkewClock(NodeId node, long seconds, long durationMs) implements Inject {}

  /** Lets a node's certificate expire in these seconds. */
  @JsonTypeName("expire-certificate")
  record ExpireCertificate(NodeId node, long seconds, long durationMs) implements Inject {
    public static final long USUAL_SECONDS = 30;
  }

  /** Gives a node a key that is not in the address book. */
  @JsonTypeName("replace-key")
  record ReplaceKey(NodeId node, long durationMs) implements Inject {}

  /** Lets a program with an unknown key connect to a node. */
  @JsonTypeName("stranger")
  record Stranger(NodeId node, long durationMs) implements Inject {}

  /** Refuses new connections to and from a node, while established ones keep working. */
  @JsonTypeName("refuse-connections")
  record RefuseConnections(NodeId node, long durationMs) implements Inject {}

  /** Restarts a member with a small quota, and then writes until it is full. */
  @JsonTypeName("small-quota")
  record SmallQuota(NodeId node, long durationMs) implements Inject {}

  /** Changes one value in the database file of an external engine's member. */
  @JsonTypeName("corrupt-store")
  record CorruptStore(NodeId node, long durationMs) implements Inject {}

  /** Makes each write of a node's log, term and vote take this much longer, across restarts. */
  @JsonTypeName("slow-disk")
  record SlowDisk(NodeId node, int delayMs, long durationMs) implements Inject {
    public static final int USUAL_DELAY_MS = 1_000;
    public static final int LONGEST_DELAY_MS = 60_000;
  }

  /** Stops the process of an external engine's member for this long, again and again. */
  @JsonTypeName("starve-host")
  record StarveHost(NodeId node, int pauseMs, long durationMs) implements Inject {}

  /**
   * Kills a member of an external engine, and cuts its database file short.
   *
   * @param evenIfLast whether fewer than a majority of intact copies may remain
   */
  @JsonTypeName("tear-store")
  record TearStore(NodeId node, boolean evenIfLast) implements Inject {}

  /**
   * Deletes the log files of a running member of an external engine. It goes on with the files that
   * it has open, so the loss shows only at its next start.
   */
  @JsonTypeName("delete-wal")
  record DeleteWal(NodeId node) implements Inject {}

  /**
   * Starts a client that overwrites its keys in an external engine's store, whose history then
   * grows.
   *
   * @param megabytes what it writes at once, before it keeps to its rate
   * @param bytesPerSecond 0 for an import, whose command and fault end with its last write
   */
  @JsonTypeName("grow-store")
  record GrowStore(int megabytes, int bytesPerSecond, long durationMs) implements Inject {
    /** Several applications have their prefixes below this one. */
    public static final String PREFIX = "apps/";

    /** The client stops when this key holds its prefix. */
    public static final String STOP_KEY = "drill/stop";
  }

  /** Freezes a node: no message goes in or out, its threads wait, and its memory is kept. */
  @JsonTypeName("freeze")
  record FreezeNode(NodeId node, long durationMs) implements Inject {}

  @JsonTypeName("unfreeze")
  record UnfreezeNode(NodeId node) implements NemesisCommand {
    /** An operator must be able to resume a process that hangs. */
    @Override
    public AccessRole requiredRole() {
      return AccessRole.OPERATOR;
    }
  }

  /** Cuts every link of a node in both directions, including the client's. */
  @JsonTypeName("isolate")
  record IsolateNode(NodeId node, long durationMs) implements Inject {
    @Override
    public Set<Link> affectedLinks(Set<NodeId> members) {
      return LinkShapes.between(Set.of(node), Sets.union(members, Set.of(NodeId.CLIENT)));
    }
  }

  /** Heals every link of a node that {@link IsolateNode} cut. */
  @JsonTypeName("rejoin")
  record RejoinNode(NodeId node) implements NemesisCommand {}

  /**
   * Cuts every link between two groups in both directions. A node in neither group keeps all its
   * links. A group may contain the client.
   */
  @JsonTypeName("partition")
  record PartitionNodes(Set<NodeId> groupA, Set<NodeId> groupB, long durationMs) implements Inject {
    public PartitionNodes {
      groupA = ImmutableSet.copyOf(groupA);
      groupB = ImmutableSet.copyOf(groupB);
    }

    @Override
    public Set<Link> affectedLinks(Set<NodeId> members) {
      return LinkShapes.between(groupA, groupB);
    }
  }

  /**
   * Splits the nodes into two halves that are connected only through one node. The client reaches
   * all nodes. This is Jepsen's bridge.
   */
  @JsonTypeName("bridge")
  record BridgeNodes(NodeId bridge, long durationMs) implements Inject {
    @Override
    public Set<Link> affectedLinks(Set<NodeId> members) {
      return LinkShapes.bridge(members, bridge);
    }

    @Override
    public Arguments previewed(Set<NodeId> members) {
      return Arguments.NONE
          .with("groupA", LinkShapes.lowerHalf(members, bridge))
          .with("groupB", LinkShapes.upperHalf(members, bridge))
          .with(shown());
    }
  }

  /**
   * Lets every node reach a different majority, itself included. The client reaches all nodes. This
   * is Jepsen's majorities ring. It needs at least 4 nodes.
   */
  @JsonTypeName("majorities-ring")
  record MajoritiesRing(long durationMs) implements Inject {
    @Override
    public Set<Link> affectedLinks(Set<NodeId> members) {
      return LinkShapes.majoritiesRing(members);
    }

    @Override
    public Arguments previewed(Set<NodeId> members) {
      return Arguments.NONE
          .with("seen", LinkShapes.seenInRing(members.size()))
          .with("members", members.size());
    }
  }

  /** A fault on the messages of some kinds on some links. */
  sealed interface OnLinks extends Inject {
    /** Directions; list both for a pair of nodes. */
    Set<Link> links();

    /** Empty for all kinds. */
    Set<MessageKind> kinds();

    /** What happens to the messages while it lasts. */
    LinkEffect effect();

    @Override
    default Set<Link> affectedLinks(Set<NodeId> members) {
      return links();
    }

    @Override
    default Set<Link> cutLinks(Set<NodeId> members) {
      return kinds().isEmpty() && effect().losesAll() ? links() : Set.of();
    }
  }

  /** Disturbs all messages of these kinds on these links. */
  @JsonTypeName("disturb-links")
  record DisturbLinks(Set<Link> links, Set<MessageKind> kinds, LinkEffect effect, long durationMs)
      implements OnLinks {
    public DisturbLinks {
      links = Collections.unmodifiableSet(new TreeSet<>(links));
      kinds = Collections.unmodifiableSet(new TreeSet<>(kinds));
    }
  }

  /** Holds all messages of these kinds on these links until they are released by hand. */
  @JsonTypeName("hold-messages")
  record HoldMessages(Set<Link> links, Set<MessageKind> kinds, long durationMs) implements OnLinks {
    public HoldMessages {
      links = Collections.unmodifiableSet(new TreeSet<>(links));
      kinds = Collections.unmodifiableSet(new TreeSet<>(kinds));
    }

    @Override
    public LinkEffect effect() {
      return LinkEffect.CUT;
    }
  }

  /**
   * Drops, holds or duplicates the next request of a kind on a link. A held message is released
   * when the fault is reverted.
   */
  @JsonTypeName("catch-message")
  record CatchMessage(
      NodeId from, NodeId to, MessageKind kind, MessageAction action, long durationMs)
      implements Inject {
    /** A message that has not been held cannot be released. */
    public static final List<MessageAction> ACTIONS =
        List.of(MessageAction.DROP, MessageAction.HOLD, MessageAction.DUPLICATE);

    @Override
    public Set<Link> affectedLinks(Set<NodeId> members) {
      return Set.of(new Link(from, to));
    }
  }

  /**
   * Drops, holds, releases or duplicates one message that is in flight.
   *
   * @param message its id in the fact {@code messages-in-flight}
   */
  @JsonTypeName("act-on-message")
  record ActOnMessage(long message, MessageAction action) implements Inject {}

  /** Makes a leader a follower of the same term, as if it had discovered another leader. */
  @JsonTypeName("step-down")
  record StepDown(NodeId node) implements Inject {}

  /** Makes a node start an election now, without pre-votes (§5.2). */
  @JsonTypeName("force-election")
  record ForceElection(NodeId node) implements Inject {}

  /**
   * Makes the leader step down and two nodes start elections together, while votes between their
   * groups are lost. No group is a majority, so no node can win until the fault is reverted (§5.2,
   * split vote).
   */
  @JsonTypeName("split-vote")
  record SplitVote(long durationMs) implements Inject {}

  /** Makes every new leader step down again. */
  @JsonTypeName("flap-leader")
  record FlapLeader(long periodMs, long durationMs) implements Inject {

    @Override
    public Arguments shown() {
      return Arguments.NONE.with("period", Duration.ofMillis(periodMs));
    }
  }

  /** Adds load to the workload at this rate. */
  @JsonTypeName("load-burst")
  record LoadBurst(int operationsPerSecond, long durationMs) implements Inject {
    /** Also the limit of overlapping bursts together. */
    public static final int MAX_RATE = 5_000;
  }

  /**
   * Limits the cluster to {@value #CAPACITY} requests a second, and offers this multiple of it in
   * place of the workload. It replaces an earlier overload.
   *
   * @param retries makes the clients give up an attempt after a second; null for patient clients
   * @param searchPercent makes the requests a shop's, with this share of searches; null for the
   *     usual ones
   */
  @JsonTypeName("overload")
  record Overload(
      double factor,
      long durationMs,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RetryMode retries,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer searchPercent)
      implements Inject {
    public static final int CAPACITY = 300;
    public static final double MIN_FACTOR = 0.5;
    public static final double DEFAULT_FACTOR = 2;
    public static final double MAX_FACTOR = 4;

    /** An overload by patient clients. */
    public Overload(double factor, long durationMs) {
      this(factor, durationMs, null, null);
    }

    /** In simple requests. A shop sends fewer, because a search counts as several. */
    public int requestsPerSecond() {
      return (int) Math.round(factor * CAPACITY);
    }
  }

  /** Delays all messages to and from the client. */
  @JsonTypeName("slow-client")
  record SlowClient(int delayMs, int jitterMs, long durationMs) implements Inject {
    public LinkEffect effect() {
      return LinkEffect.NONE.withDelay(delayMs, jitterMs, DelayShape.UNIFORM);
    }

    @Override
    public Set<Link> affectedLinks(Set<NodeId> members) {
      return LinkShapes.between(Set.of(NodeId.CLIENT), members);
    }

    @Override
    public Arguments shown() {
      return Arguments.NONE.with("effect", effect());
    }
  }

  /**
   * Kills the next node that is added, as soon as it votes. The kill is a fault like {@link
   * KillNode}, and its duration counts from then.
   */
  @JsonTypeName("kill-new-member")
  record KillNewMember(long durationMs) implements Inject {}

  /** Sends this share of the workload's operations, in percent, to one key. */
  @JsonTypeName("hot-key")
  record HotKey(int percent, long durationMs) implements Inject {}

  /**
   * Changes bytes in the files of a node, whether it runs or not. Only a repair reverts it.
   *
   * @param index the index of the damaged record, where one record is damaged; 0 lets the seed
   *     choose, and {@link #NEWEST} is the record that was written last
   * @param bits how many bits are flipped, where bits are flipped; 0 counts as 1
   * @param evenIfLast whether fewer than a majority of intact copies may remain
   */
  @JsonTypeName("damage-files")
  record DamageFiles(NodeId node, FileDamage damage, long index, int bits, boolean evenIfLast)
      implements Inject {
    public static final long NEWEST = -1;
  }

  /**
   * Kills a node if it runs, and deletes all its files. Reverting it starts the node without them;
   * only a rebuild brings the data back.
   *
   * @param evenIfLast whether fewer than a majority of intact copies may remain
   */
  @JsonTypeName("wipe-disk")
  record WipeDisk(NodeId node, boolean evenIfLast) implements Inject {}

  /**
   * Changes a value in the memory of one replica, without a log entry.
   *
   * @param key the key; empty lets the seed choose
   * @param evenIfLast whether fewer than a majority of intact copies may remain
   * @param initial the value to write first if no replica has the key, or null
   * @param value the wrong value; null flips a bit
   */
  @JsonTypeName("change-state")
  record ChangeState(
      NodeId node,
      String key,
      boolean evenIfLast,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String initial,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String value)
      implements Inject {

    public ChangeState(NodeId node, String key, boolean evenIfLast, @Nullable String initial) {
      this(node, key, evenIfLast, initial, null);
    }

    /** Damages the system's first key, or else the price. */
    public static ChangeState ofSample(SystemDescription system, NodeId node, boolean evenIfLast) {
      return system.keys().entrySet().stream()
          .findFirst()
          .map(key -> new ChangeState(node, key.getKey(), evenIfLast, key.getValue()))
          .orElseGet(() -> ofPrice(node, evenIfLast));
    }

    /** Turns a price of 100 into 900. The load never overwrites that key. */
    public static ChangeState ofPrice(NodeId node, boolean evenIfLast) {
      return new ChangeState(node, "price", evenIfLast, "100");
    }
  }

  /**
   * Makes one replica apply the next write incorrectly, as with a software bug.
   *
   * @param key the key whose next write is meant; null for the next write of any key
   */
  @JsonTypeName("apply-wrongly")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ApplyWrongly(NodeId node, boolean evenIfLast, @Nullable String key) implements Inject {}

  /** A fault of one worker. */
  sealed interface OnWorker extends Inject {
    WorkerTarget worker();
  }

  /** Pauses a worker. An active one has just checked its lease, and has not written yet. */
  @JsonTypeName("freeze-worker")
  record FreezeWorker(WorkerTarget worker, long durationMs) implements OnWorker {}

  /** Ends a worker at once. It does not release its lease. */
  @JsonTypeName("kill-worker")
  record KillWorker(WorkerTarget worker, long durationMs) implements OnWorker {
    /** An operator must be able to kill a process that hangs. */
    @Override
    public AccessRole requiredRole() {
      return AccessRole.OPERATOR;
    }
  }

  /** Keeps a worker's requests from the cluster. It still reaches the ledger. */
  @JsonTypeName("cut-worker")
  record CutWorker(WorkerTarget worker, long durationMs) implements OnWorker {}

  /** Reverts one active fault by its id in the ledger ("f3"). */
  @JsonTypeName("revert")
  record RevertFault(String fault) implements NemesisCommand {}

  /**
   * Reverts every active fault, starts killed nodes, and locks faults until {@link RearmFaults}.
   */
  @JsonTypeName("heal-all")
  record HealAll(String reason) implements NemesisCommand {}

  /** Unlocks the faults that {@link HealAll} locked. */
  @JsonTypeName("rearm")
  record RearmFaults() implements NemesisCommand {}
}
