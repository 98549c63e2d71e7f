package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.MessageEnvelope;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands between the members, and applies the faults of their links to each single message. A
 * member fetches its messages from each peer as the response to a long-lived request, so the caller
 * of a stream is its receiver. Without a stream, the sender posts them.
 */
final class PeerProxy implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerProxy.class);

  /**
   * After this time on a cut link, etcd must see its connection fail. Else it takes the peer for
   * active, and accepts changes of members that are not safe.
   */
  private static final int STALL_MS = 5_000;

  /** etcd measures its round trips with this request. */
  private static final String PROBE = "/raft/probing";

  private static final int CHECK_MS = 20;
  private static final int SNAPSHOT_WAIT_SECONDS = 60;
  private static final int MAX_CONNECTIONS = 2_048;
  private static final int MAX_FRAMES = 1_024;
  private static final byte[] ACCEPTED =
      new Http.Head("HTTP/1.1 204 No Content", List.of()).toClosingBytes();

  private final EtcdPorts ports;
  private final ClusterNetwork network;
  private final MessageMonitor monitor;
  private final Supplier<Optional<NodeId>> leader;
  private final Function<NodeId, Optional<Long>> pids;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final Map<Link, Socket> latestStreams = new ConcurrentHashMap<>();

  /** The term and index of each link's last append, until that link delivers any message. */
  private final Map<Link, List<Long>> lastAppends = new ConcurrentHashMap<>();

  private interface Exchange {
    void run() throws IOException, InterruptedException;
  }

  PeerProxy(
      EtcdPorts ports,
      ClusterNetwork network,
      MessageMonitor monitor,
      Supplier<Optional<NodeId>> leader,
      Function<NodeId, Optional<Long>> pids) {
    this.ports = ports;
    this.network = network;
    this.monitor = monitor;
    this.leader = leader;
    this.pids = pids;
    ports.proxySockets().forEach((node, server) -> spawn(() -> accept(node, server)));
  }

  /** Runs an exchange on a new thread, and closes these sockets when it ends. */
  private Thread spawn(Exchange exchange, Socket... sockets) {
    return Thread.ofVirtual()
        .name("etcd-proxy")
        .start(() -> {
          try {
            exchange.run();
          } catch (IOException e) {
            LOG.trace("A connection between members has ended", e);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            for (Socket socket : sockets) {
              Http.close(socket);
              open.remove(socket);
            }
          }
        });
  }

  private void accept(NodeId node, ServerSocket server) throws IOException {
    while (!server.isClosed()) {
      Socket caller = server.accept();
      if (open.size() < MAX_CONNECTIONS) {
        open.add(caller);
        spawn(() -> serve(node, caller), caller);
      } else {
        Http.close(caller);
      }
    }
  }

  private void serve(NodeId callee, Socket socket) throws IOException, InterruptedException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(STALL_MS);
    InputStream in = new BufferedInputStream(socket.getInputStream());
    Request request = new Request(callee, socket, Http.Head.read(in), in);
    NodeId caller = ports.nodeWithPeerUrl(request.head.header("X-PeerURLs")).orElse(null);
    String path = request.head.subject();
    if (caller == null) {
      passUnnamed(request);
    } else if (path.startsWith("/raft/stream/")) {
      stream(request, caller);
    } else if (path.equals("/raft/snapshot")) {
      passSnapshot(request, caller);
    } else {
      post(request, caller);
    }
  }

  /**
   * Only Raft messages name their sender. Renewals of leases, promotions, probes and questions
   * about members, hashes and versions do not. Each needs both directions of its link.
   */
  private void passUnnamed(Request request) throws IOException, InterruptedException {
    NodeId to = request.callee;
    String path = request.head.subject();
    if (path.equals("/members") && isCutFromLeader(to)) {
      return;
    }
    NodeId from = findCallerOnFaultyLink(request).orElse(null);
    if (from != null) {
      boolean isDelayed =
          Stream.of("/leases", "/members/promote/", PROBE).anyMatch(path::startsWith);
      if (network.refuses(from, to)
          || !stallWhileCut(from, to)
          || !stallWhileCut(to, from)
          || (isDelayed && !(arrives(from, to) && arrives(to, from)))) {
        return;
      }
    }
    if (!network.refuses(to, to)) {
      pass(request, new byte[0]);
    }
  }

  private Optional<NodeId> findCallerOnFaultyLink(Request request) throws IOException {
    NodeId to = request.callee;
    List<NodeId> suspects =
        NodeId.ALL.stream()
            .filter(from ->
                !network.isFaultFree(from, to)
                    || !network.isFaultFree(to, from)
                    || network.refuses(from, to))
            .toList();
    if (suspects.isEmpty() || network.refuses(to, to)) {
      return Optional.empty();
    }
    return SocketOwners.callerOf(request.socket)
        .flatMap(socket ->
            suspects.stream()
                .filter(from ->
                    pids.apply(from).filter(pid -> SocketOwners.owns(pid, socket)).isPresent())
                .findFirst())
        .or(() -> guessProber(request, suspects));
  }

  /** Only Linux names the caller. If the links of all peers are faulty, any of them will do. */
  private Optional<NodeId> guessProber(Request request, List<NodeId> suspects) {
    List<NodeId> peers =
        NodeId.ALL.stream()
            .filter(node -> !node.equals(request.callee) && pids.apply(node).isPresent())
            .toList();
    return request.head.subject().equals(PROBE) && suspects.containsAll(peers)
        ? peers.stream().findFirst()
        : Optional.empty();
  }

  /** Waits as long as a client's message takes on this link. False if it is lost. */
  private boolean arrives(NodeId from, NodeId to) throws InterruptedException {
    CountDownLatch arrived = new CountDownLatch(1);
    MessageClassifier.Classification what =
        new MessageClassifier.Classification(MessageKind.CLIENT, null);
    network.relay(new MessageEnvelope(from, to, what, true, 0), arrived::countDown);
    return arrived.await(STALL_MS, TimeUnit.MILLISECONDS);
  }

  /**
   * A joining member exits if the first peer that answers does not list it yet. It stands on the
   * leader's side of a cut, so the other side must not answer.
   */
  private boolean isCutFromLeader(NodeId node) {
    return leader
        .get()
        .filter(from -> !from.equals(node) && network.matrix().isCut(from, node))
        .isPresent();
  }

  private record Request(NodeId callee, Socket socket, Http.Head head, InputStream in) {}

  /** Passes on a request and its response as they are. {@code read} is its body so far. */
  private void pass(Request request, byte[] read) throws IOException {
    try (Socket member = Http.connect(ports.peerPort(request.callee))) {
      request.socket.setSoTimeout(0);
      OutputStream out = member.getOutputStream();
      out.write(request.head.toClosingBytes());
      out.write(read);
      spawn(() -> request.in.transferTo(out), member);
      member.getInputStream().transferTo(request.socket.getOutputStream());
    }
  }

  /** Waits as a connection over a cut link would. Returns whether the link has healed. */
  private boolean stallWhileCut(NodeId from, NodeId to) {
    for (int waited = 0;
        waited < STALL_MS && network.matrix().isCut(from, to);
        waited += CHECK_MS) {
      Polling.pause(CHECK_MS);
    }
    return !network.matrix().isCut(from, to);
  }

  // Streams

  private void stream(Request request, NodeId receiver) throws IOException {
    NodeId sender = request.callee;
    latestStreams.put(new Link(sender, receiver), request.socket);
    if (network.refuses(receiver, sender)) {
      network.counters().countRefused(receiver, sender);
      return;
    }
    if (!stallWhileCut(sender, receiver) || network.refuses(receiver, sender)) {
      return;
    }
    try (Socket member = Http.connect(ports.peerPort(sender))) {
      request.socket.setSoTimeout(0);
      member.getOutputStream().write(request.head.toClosingBytes());
      // The sender must notice at once when the receiver has gone.
      spawn(() -> request.in.transferTo(OutputStream.nullOutputStream()), member);
      InputStream in = new BufferedInputStream(member.getInputStream());
      Http.Head response = Http.Head.read(in);
      OutputStream out = request.socket.getOutputStream();
      out.write(response.without("Transfer-Encoding").toClosingBytes());
      if (!response.subject().equals("200")) {
        response.body(in).transferTo(out);
        return;
      }
      BlockingQueue<byte[]> frames = new ArrayBlockingQueue<>(MAX_FRAMES);
      Thread writer =
          spawn(
              () -> {
                while (!member.isClosed()) {
                  out.write(frames.take());
                }
              },
              member);
      try {
        forward(
            new RaftStream(response.body(in), request.head.subject().contains("/msgapp/")),
            sender,
            receiver,
            frames);
      } finally {
        writer.interrupt();
      }
    }
  }

  /** A full queue loses messages, as etcd's own does. */
  private void forward(RaftStream stream, NodeId from, NodeId to, BlockingQueue<byte[]> frames)
      throws IOException {
    long wholeNanos = System.nanoTime();
    while (System.nanoTime() - wholeNanos < TimeUnit.MILLISECONDS.toNanos(STALL_MS)) {
      RaftMessage message = stream.read();
      boolean isCut = network.matrix().isCut(from, to);
      if (message.type() != 0) {
        relay(from, to, message, () -> frames.offer(stream.frame(message)));
      } else if (!isCut) {
        var _ = frames.offer(stream.frame(message));
      }
      wholeNanos = isCut ? wholeNanos : System.nanoTime();
    }
  }

  private void relay(NodeId from, NodeId to, RaftMessage message, Runnable deliver) {
    monitor.onSent(from, to, message);
    Link link = new Link(from, to);
    List<Long> position = List.of(message.term(), message.index());
    // A probing leader repeats its append for each answered heartbeat, which would jam a thin link.
    if (message.type() == RaftMessage.APPEND
        && message.entries() > 0
        && position.equals(lastAppends.put(link, position))) {
      return;
    }
    // A forwarded write would be applied twice. TCP never duplicates it, so no fault may.
    boolean isNeverDuplicated = message.isResponse() || message.kind() == MessageKind.CLIENT;
    MessageClassifier.Classification what =
        new MessageClassifier.Classification(
            message.kind(), message.term() == 0 ? null : (Long) message.term());
    network.relay(
        new MessageEnvelope(from, to, what, isNeverDuplicated, message.bytes().length),
        () -> {
          lastAppends.remove(link);
          monitor.onDelivered(from, to, message);
          deliver.run();
        });
  }

  // Single requests

  private void post(Request request, NodeId from) throws IOException {
    NodeId to = request.callee;
    byte[] body = request.head.body(request.in).readNBytes(RaftStream.MAX_BYTES);
    RaftMessage message = RaftMessage.parse(body);
    if (network.refuses(from, to)) {
      monitor.onRefused(from, to, message);
      Http.close(request.socket);
      // After a failed post, etcd takes the peer for inactive until a new stream opens. If the
      // peer has started in the meantime, its streams may all be open already.
      Socket stream = latestStreams.get(new Link(to, from));
      if (stream != null && !network.refuses(from, to)) {
        Http.close(stream);
      }
    } else if (network.isImmediate(from, to)) {
      relay(from, to, message, () -> {});
      pass(request, body);
    } else {
      relay(from, to, message, () -> spawn(() -> postLater(request, body)));
      if (stallWhileCut(from, to)) {
        request.socket.getOutputStream().write(ACCEPTED);
      }
    }
  }

  private void postLater(Request request, byte[] body) throws IOException {
    if (network.refuses(request.callee, request.callee)) {
      return;
    }
    try (Socket member = Http.connect(ports.peerPort(request.callee))) {
      member.setSoTimeout(STALL_MS);
      member.getOutputStream().write(request.head.toClosingBytes());
      member.getOutputStream().write(body);
      member.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
  }

  /** A snapshot may be large, so it waits at its sender while a fault delays or holds it. */
  private void passSnapshot(Request request, NodeId from) throws IOException, InterruptedException {
    NodeId to = request.callee;
    RaftMessage message =
        new RaftMessage(RaftMessage.SNAPSHOT, monitor.termOf(from), 0, 0, false, new byte[0]);
    if (network.refuses(from, to)) {
      monitor.onRefused(from, to, message);
      return;
    }
    CountDownLatch released = new CountDownLatch(1);
    relay(from, to, message, released::countDown);
    for (int waited = 0; waited < SNAPSHOT_WAIT_SECONDS; waited++) {
      if (released.await(1, TimeUnit.SECONDS)) {
        if (!network.refuses(from, to)) {
          pass(request, new byte[0]);
        }
        return;
      }
      if (network.inFlight().oldest().stream()
          .noneMatch(each -> each.kind() == MessageKind.INSTALL)) {
        return; // it was dropped
      }
    }
  }

  @Override
  public void close() {
    ports.close();
    open.forEach(Http::close);
  }
}
