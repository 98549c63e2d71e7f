package io.lifeboat.cluster.network;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.atomix.cluster.MemberId;
import io.atomix.utils.net.Address;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The network that all nodes and the client share: the address book, the links with their faults,
 * the messages in flight, which processes accept connections, and the counters. There is no
 * membership protocol. The address book only grows when a server is added, so Raft's own messages
 * are the only failure detector.
 */
public final class ClusterNetwork {
  /** The time limit of a client's request. */
  public static final long CLIENT_TIMEOUT_MS = 5_000;

  private static final int SHOWN = 200;

  /** With this loss in both directions, every second request fails. */
  private static final double UNRELIABLE_LOSS_PERCENT = 30;

  private final Map<NodeId, Address> addresses = new ConcurrentHashMap<>();
  private final Map<Integer, NodeId> endpointsByPort = new ConcurrentHashMap<>();
  private final Set<NodeId> refusing = ConcurrentHashMap.newKeySet();
  private final Map<Link, LinkQueue> lanes = new ConcurrentHashMap<>();
  private final List<MessageInterceptor> traps = new CopyOnWriteArrayList<>();
  private final AtomicLong messageNumber = new AtomicLong();
  private final MessageCounters counters = new MessageCounters();
  private final SerialExecutor timer;
  private final MessageGate gate;
  private final MessageClassifier classifier;
  private final LongSupplier clockMicros;
  private final long requestTimeoutMs;
  private final long seed;
  private volatile LinkMatrix matrix = LinkMatrix.WHOLE;
  private volatile SystemDescription system = SystemDescription.NONE;

  /** The time from one site to another, for the links that connect two. */
  private volatile Map<Link, Long> distanceNanos = Map.of();

  private volatile Runnable onChange = () -> {};
  private volatile @Nullable RemoteFaults remote;
  private volatile Set<Link> disturbed = Set.of();
  private volatile Set<Link> refusedLinks = Set.of();

  /**
   * @param timer delivers delayed messages and ends requests without an answer
   * @param classifier recognises the kinds of messages
   * @param clockMicros the clock of the facts
   * @param requestTimeoutMs the time limit for an answer
   * @param seed for all random effects on links
   */
  public ClusterNetwork(
      Map<NodeId, Address> addresses,
      SerialExecutor timer,
      MessageClassifier classifier,
      LongSupplier clockMicros,
      long requestTimeoutMs,
      long seed) {
    this.timer = timer;
    this.classifier = classifier;
    this.gate = new MessageGate(lanes, classifier);
    this.clockMicros = clockMicros;
    this.requestTimeoutMs = requestTimeoutMs;
    this.seed = seed;
    addresses.forEach(this::add);
  }

  /** Adds a node or the client. A node refuses connections until {@link #acceptConnections}. */
  public void add(NodeId endpoint, Address address) {
    addresses.put(endpoint, address);
    endpointsByPort.put(address.port(), endpoint);
    if (!endpoint.isClient()) {
      refusing.add(endpoint);
    }
  }

  /** Changes the address of an endpoint, because each process has its own port. */
  public void updateAddress(NodeId endpoint, String host, int port) {
    Address old = addresses.put(endpoint, Address.from(host, port));
    if (old != null && old.port() != port) {
      endpointsByPort.remove(old.port(), endpoint);
    }
    endpointsByPort.put(port, endpoint);
  }

  /** Adds a node whose process has no port yet. */
  public void reserve(NodeId node) {
    addresses.put(node, Address.from(Binding.LOOPBACK.host(), node.number()));
    refusing.add(node);
  }

  public Address address(NodeId endpoint) {
    Address address = addresses.get(endpoint);
    if (address == null) {
      throw new IllegalArgumentException("no endpoint " + endpoint);
    }
    return address;
  }

  /** The address, or null when there is no such node. */
  @Nullable Address knownAddress(NodeId endpoint) {
    return addresses.get(endpoint);
  }

  public Set<NodeId> endpoints() {
    return ImmutableSet.copyOf(addresses.keySet());
  }

  /** The node or client at an address. Each has a separate port, even on another host. */
  @Nullable NodeId endpointAt(Address address) {
    return endpointAt(address.port());
  }

  public @Nullable NodeId endpointAt(int port) {
    return endpointsByPort.get(port);
  }

  public SystemDescription system() {
    return system;
  }

  /** Gives the links their normal delays. Messages in flight keep theirs. */
  public void setSystem(SystemDescription next) {
    List<NodeId> all = Stream.concat(Stream.of(NodeId.CLIENT), NodeId.ALL.stream()).toList();
    system = next;
    distanceNanos =
        LinkShapes.between(all, all).stream()
            .filter(link -> next.roundTripMs(link.from(), link.to()) > 0)
            .collect(
                ImmutableMap.toImmutableMap(
                    link -> link,
                    link ->
                        TimeUnit.MILLISECONDS.toNanos(next.roundTripMs(link.from(), link.to()))
                            / 2));
    onChange.run();
  }

  private long distanceNanos(NodeId from, NodeId to) {
    return distanceNanos.isEmpty() ? 0 : distanceNanos.getOrDefault(new Link(from, to), 0L);
  }

  public LinkMatrix matrix() {
    return matrix;
  }

  /** Replaces the link matrix. The effects of reverted faults on messages in flight are undone. */
  public synchronized void updateMatrix(UnaryOperator<LinkMatrix> change) {
    matrix = change.apply(matrix);
    applyFaultRules();
  }

  private void applyFaultRules() {
    Set<String> faults = new HashSet<>(Set.of(DelayedMessage.BY_DISTANCE));
    matrix.rules().forEach(rule -> faults.add(rule.fault()));
    traps.forEach(trap -> faults.add(trap.fault()));
    lanes.values().forEach(lane -> lane.retainFaults(faults));
    onChange.run();
  }

  // Messages

  /**
   * Whether a message can be delivered directly, because neither a fault nor a distance affects
   * this direction of the link.
   */
  public boolean isImmediate(NodeId from, NodeId to) {
    return distanceNanos(from, to) == 0 && isFaultFree(from, to);
  }

  /** Whether no fault affects this direction of the link. */
  public boolean isFaultFree(NodeId from, NodeId to) {
    if (!disturbed.isEmpty() && disturbed.contains(new Link(from, to))) {
      return false;
    }
    if (matrix.faultsOn(from, to) != null
        || traps.stream().anyMatch(trap -> trap.isOnLink(from, to))) {
      return false;
    }
    LinkQueue lane = lanes.isEmpty() ? null : lanes.get(new Link(from, to));
    return lane == null || lane.isIdle() || distanceNanos(from, to) > 0;
  }

  /** Whether a message needs no queue, because neither a fault nor the clock delays it. */
  boolean isDirect(NodeId from, NodeId to) {
    return gate.isOpen() && isImmediate(from, to);
  }

  /**
   * Whether only the clock or the distance makes messages between these two take the way through a
   * queue.
   */
  boolean isOnlyPaced(NodeId one, NodeId other) {
    return (!gate.isOpen() || distanceNanos(one, other) > 0)
        && matrix.faultsOn(one, other) == null
        && matrix.faultsOn(other, one) == null;
  }

  public MessageGate gate() {
    return gate;
  }

  /**
   * Sends one message, subject to the faults on its link. In a node's process, the console first
   * decides what happens to it.
   *
   * @param deliver delivers the message, on the caller's thread or the network timer's; may run
   *     twice
   * @param lostLater runs when the console drops it
   * @return false when it was lost
   */
  public boolean transmit(MessageEnvelope message, Runnable deliver, Runnable lostLater) {
    return transmit(message, MessageGate.Request.UNKNOWN, deliver, lostLater);
  }

  boolean transmit(
      MessageEnvelope message, MessageGate.Request request, Runnable deliver, Runnable lostLater) {
    RemoteFaults console = remote;
    if (console != null) {
      console.transmit(message, deliver, lostLater);
      return true;
    }
    NodeId from = message.from();
    NodeId to = message.to();
    LinkQueue lane =
        lanes.computeIfAbsent(
            new Link(from, to),
            link -> new LinkQueue(seed * 1_000_003 + from.number() * 31L + to.number(), timer));
    long id = messageNumber.incrementAndGet();
    DelayedMessage delayed =
        new DelayedMessage(
            id, message, request, environment().nanoTime(), clockMicros.getAsLong(), deliver);
    delayed.delay(DelayedMessage.BY_DISTANCE, distanceNanos(from, to));
    return lane.send(delayed, () -> rules(from, to), this::interceptorFor, gate::admit);
  }

  /**
   * Counts a message of an external engine, and sends it subject to the faults on its link.
   *
   * @param deliver must not block; it may run later, twice or never
   */
  public void relay(MessageEnvelope message, Runnable deliver) {
    if (!message.answer()) {
      counters.countSent(message.from(), message.to(), message.what().kind());
    }
    if (isImmediate(message.from(), message.to())) {
      deliver.run();
    } else if (!transmit(message, deliver, () -> {})) {
      counters.countCut(message.from(), message.to());
    }
  }

  /** Whether a connection on this link is refused, by a fault or because no process accepts it. */
  public boolean refuses(NodeId from, NodeId to) {
    return isRefusing(to) || isLinkRefused(from, to);
  }

  /** Whether the link between the clients and this node is neither cut nor refused. */
  public boolean isLinkedToClient(NodeId node) {
    return !isCut(NodeId.CLIENT, node)
        && !isCut(node, NodeId.CLIENT)
        && !isLinkRefused(NodeId.CLIENT, node);
  }

  private boolean isCut(NodeId from, NodeId to) {
    LinkMatrix.State state = matrix.faultsOn(from, to);
    return state != null && state.cut();
  }

  private List<LinkFaultRule> rules(NodeId from, NodeId to) {
    LinkMatrix.State state = matrix.faultsOn(from, to);
    return state == null ? List.of() : state.rules();
  }

  private @Nullable MessageInterceptor interceptorFor(DelayedMessage delayed) {
    for (MessageInterceptor trap : traps) {
      if (trap.matches(delayed)) {
        return trap;
      }
    }
    return null;
  }

  /** Adds an interceptor for the next message of a kind. */
  public void addInterceptor(MessageInterceptor trap) {
    traps.add(trap);
    onChange.run();
  }

  /** Removes the interceptor of a fault and releases the message that it holds. */
  public synchronized void removeInterceptor(String fault) {
    traps.removeIf(trap -> trap.fault().equals(fault));
    applyFaultRules();
  }

  /** The messages in flight, the oldest first. */
  public Fact.MessagesInFlight inFlight() {
    List<InFlightMessage> seen = new ArrayList<>();
    lanes.values().forEach(lane -> lane.collectInFlight(seen));
    seen.sort(Comparator.comparingLong(InFlightMessage::id));
    return new Fact.MessagesInFlight(
        seen.size(), seen.size() > SHOWN ? seen.subList(0, SHOWN) : seen);
  }

  /** One of these messages, if it is still in flight. */
  public Optional<InFlightMessage> find(long message) {
    return findInQueues(lane -> lane.updateMessage(message, delayed -> {}));
  }

  /** Drops a message; empty when it is no longer in flight. */
  public Optional<InFlightMessage> drop(long message) {
    Optional<InFlightMessage> dropped = findInQueues(lane -> lane.drop(message));
    dropped.ifPresent(seen -> counters.countCut(seen.from(), seen.to()));
    return dropped;
  }

  /** Holds a message until it is released. */
  public Optional<InFlightMessage> hold(long message) {
    return findInQueues(
        lane -> lane.updateMessage(message, delayed -> delayed.hold(DelayedMessage.BY_HAND)));
  }

  /** Delivers a message now, whatever delays or holds it. */
  public Optional<InFlightMessage> release(long message) {
    return findInQueues(lane -> lane.updateMessage(message, DelayedMessage::release));
  }

  /** Releases a message that was held by hand. Other faults still apply. */
  public Optional<InFlightMessage> releaseManualHold(long message) {
    return findInQueues(
        lane -> lane.updateMessage(message, delayed -> delayed.removeHold(DelayedMessage.BY_HAND)));
  }

  /** Delivers a message twice. */
  public Optional<InFlightMessage> duplicate(long message) {
    return findInQueues(lane -> lane.updateMessage(message, DelayedMessage::duplicate));
  }

  private Optional<InFlightMessage> findInQueues(
      Function<LinkQueue, Optional<InFlightMessage>> look) {
    for (LinkQueue lane : lanes.values()) {
      Optional<InFlightMessage> found = look.apply(lane);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** The environment of this process's part of the cluster. */
  public Environment environment() {
    return timer.environment();
  }

  MessageClassifier classifier() {
    return classifier;
  }

  // Processes

  /**
   * Sets the listener for changes of the {@link #map}. A queue that has drained is not reported.
   */
  public void onChange(Runnable listener) {
    onChange = listener;
  }

  public NetworkMap map() {
    Set<NetworkMap.Entry> entries = new HashSet<>();
    Set<Link> faulty = new HashSet<>();
    addresses.forEach((from, address) -> {
      entries.add(new NetworkMap.Entry(from, address.host(), address.port(), isRefusing(from)));
      addresses.keySet().stream()
          .filter(to -> !to.equals(from) && !isImmediate(from, to))
          .forEach(to -> faulty.add(new Link(from, to)));
    });
    return new NetworkMap(entries, matrix.cutLinks(), faulty, refusedLinks);
  }

  /** Configures this network for a node's process, from the console's description. */
  public void applyNetworkMap(NodeId self, NetworkMap map, RemoteFaults console) {
    remote = console;
    disturbed = map.disturbed();
    refusedLinks = map.refused();
    matrix = map.cut().isEmpty() ? LinkMatrix.WHOLE : LinkMatrix.WHOLE.with("console", map.cut());
    for (NetworkMap.Entry each : map.endpoints()) {
      if (!each.endpoint().equals(self)) {
        updateAddress(each.endpoint(), each.host(), each.port());
      }
      if (each.refusing()) {
        refusing.add(each.endpoint());
      } else {
        refusing.remove(each.endpoint());
      }
    }
  }

  /** Adds the message counts reported by a node's process. */
  public void addCounts(MessageCounters.LinkCount count) {
    counters.add(count);
    LinkMatrix.State link = matrix.faultsOn(count.from(), count.to());
    for (long i = 0; link != null && i < count.cut(); i++) {
      link.countCut();
    }
  }

  /** Refuses connections to this node from now on, as if its process had ended. */
  public void refuseConnections(NodeId endpoint) {
    refusing.add(endpoint);
    gate.onProcessEnded(endpoint);
    onChange.run();
  }

  /** Accepts connections to this node from now on. */
  public void acceptConnections(NodeId endpoint) {
    refusing.remove(endpoint);
    onChange.run();
  }

  /** Refuses connections on exactly these links, although both ends may run. */
  public void setRefusedLinks(Set<Link> links) {
    refusedLinks = ImmutableSet.copyOf(links);
    onChange.run();
  }

  /** The links that are not cut, but refuse connections or block messages between members. */
  public Set<Link> unreliableLinks() {
    Set<Link> links = new HashSet<>(refusedLinks);
    matrix
        .disturbances()
        .forEach((link, faults) -> {
          if (faults.stream()
              .anyMatch(fault ->
                  fault.hold()
                      || fault.effect().cut()
                      || fault.effect().lossPercent() >= UNRELIABLE_LOSS_PERCENT)) {
            links.add(link);
          }
        });
    return links;
  }

  boolean isLinkRefused(NodeId from, NodeId to) {
    return !refusedLinks.isEmpty() && refusedLinks.contains(new Link(from, to));
  }

  boolean isRefusing(NodeId endpoint) {
    return refusing.contains(endpoint);
  }

  public MessageCounters counters() {
    return counters;
  }

  /** How long this sender accepts an answer. A client's limit does not shrink with the nodes'. */
  long answerTimeoutMs(NodeId sender) {
    return sender.equals(NodeId.CLIENT)
        ? Math.max(CLIENT_TIMEOUT_MS, requestTimeoutMs)
        : requestTimeoutMs;
  }

  public long requestTimeoutMs() {
    return requestTimeoutMs;
  }

  /** A future that fails with a timeout, as for a request that was lost. */
  <T> CompletableFuture<T> timeoutFuture(long timeoutMs) {
    CompletableFuture<T> future = new CompletableFuture<>();
    scheduleTimeout(future, timeoutMs);
    return future;
  }

  /** Ends a request when its time limit is reached. */
  void scheduleTimeout(CompletableFuture<?> future, long timeoutMs) {
    var patience =
        timer.schedule(
            () ->
                future.completeExceptionally(
                    new TimeoutException("no answer in " + timeoutMs + " ms")),
            timeoutMs,
            TimeUnit.MILLISECONDS);
    future.whenComplete((answer, error) -> patience.cancel(false));
  }

  /** The engine's name for a node or the client. */
  public static MemberId memberId(NodeId endpoint) {
    return MemberId.from(endpoint.value());
  }

  /** The node or client with this name in the engine, or null. */
  public static @Nullable NodeId nodeId(@Nullable MemberId member) {
    return member == null ? null : new NodeId(member.id());
  }
}
