package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.security.Identity;
import io.lifeboat.cluster.security.TlsEngines;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The instructor's end of a class. It listens on one address until it is closed, and can be resumed
 * until it is ended. Everything that arrives is untrusted, and bounded by {@link ClassLimits}.
 */
public final class ClassServer implements AutoCloseable {
  /** Used when it is free, so that a firewall needs only one rule. */
  public static final int USUAL_PORT = 7420;

  public static final int MAX_TRAINEES = 60;

  private static final Logger log = LoggerFactory.getLogger(ClassServer.class);
  private static final int MAX_HELLO_BYTES = 1024;
  private static final int MAX_REPORT_BYTES = 2 * ClassMessage.Chunk.MAX_BYTES;
  private static final Duration FAREWELL = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(20);

  private final ServerSocket listener;
  private final ClassLimits limits;
  private final TlsEngines tls;
  private final JoinLine line;
  private final Closeable lock;
  private final Thread acceptor;
  private final Roster roster;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final Set<Socket> strangers = ConcurrentHashMap.newKeySet();
  private final AtomicInteger wrongSecrets = new AtomicInteger();

  private volatile boolean ended;

  private ClassServer(
      ServerSocket listener,
      Closeable lock,
      ClassFolder.Key key,
      Roster roster,
      ClassLimits limits) {
    this.listener = listener;
    this.lock = lock;
    this.roster = roster;
    this.limits = limits;
    tls = new TlsEngines(key.identity());
    line = key.line();
    acceptor = Thread.ofPlatform().daemon().name("class-server").unstarted(this::accept);
  }

  /**
   * Opens a class with a new key and a new secret.
   *
   * @param port null for the usual one, or a free one if that is taken
   * @param parent gets a new folder for the trainees' recordings
   * @throws BindException when the address or port cannot be used
   */
  public static ClassServer open(InetAddress address, @Nullable Integer port, Path parent)
      throws IOException {
    return open(address, port, parent, ClassLimits.DEFAULT);
  }

  static ClassServer open(
      InetAddress address, @Nullable Integer port, Path parent, ClassLimits limits)
      throws IOException {
    ServerSocket listener = listen(address, port, USUAL_PORT);
    ClassFolder folder;
    try {
      folder = ClassFolder.create(parent);
    } catch (IOException e) {
      listener.close();
      throw e;
    }
    return start(listener, folder, ClassChannel.newIdentity(), JoinLine.randomSecret(), limits);
  }

  /**
   * Continues a class that has not ended, with its key, secret, seats and results.
   *
   * @param address null for the class's last one
   * @param port null for the class's last one, or a free one if that is taken
   */
  public static ClassServer resume(
      ClassFolder folder, @Nullable InetAddress address, @Nullable Integer port)
      throws IOException {
    ClassFolder.Key key =
        folder.key().orElseThrow(() -> new NoSuchFileException(folder.path().toString()));
    InetAddress chosen = address == null ? InetAddress.ofLiteral(key.host()) : address;
    ServerSocket listener = listen(chosen, port, key.port());
    return start(listener, folder, key.identity(), key.secret(), ClassLimits.DEFAULT);
  }

  /** Closes the listener if it fails. */
  private static ClassServer start(
      ServerSocket listener,
      ClassFolder folder,
      Identity identity,
      String secret,
      ClassLimits limits)
      throws IOException {
    ClassFolder.Key key =
        new ClassFolder.Key(
            identity, secret, listener.getInetAddress().getHostAddress(), listener.getLocalPort());
    Closeable lock = () -> {};
    try {
      lock = folder.lock();
      ClassServer server = new ClassServer(listener, lock, key, new Roster(folder, limits), limits);
      folder.saveKey(key);
      server.acceptor.start();
      return server;
    } catch (IOException e) {
      listener.close();
      lock.close();
      throw e;
    }
  }

  private static ServerSocket listen(InetAddress address, @Nullable Integer port, int preferred)
      throws IOException {
    try {
      return new ServerSocket(port == null ? preferred : port, 0, address);
    } catch (BindException e) {
      if (port != null) {
        throw e;
      }
      return new ServerSocket(0, 0, address);
    }
  }

  /** The IPv4 addresses of this machine, starting with loopback. */
  public static List<InetAddress> localAddresses() {
    List<InetAddress> found = new ArrayList<>(List.of(InetAddress.ofLiteral("127.0.0.1")));
    try {
      for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
        if (each.isUp() && !each.isLoopback()) {
          each.inetAddresses().filter(Inet4Address.class::isInstance).forEach(found::add);
        }
      }
    } catch (SocketException e) {
      log.warn("The addresses of this machine are not known", e);
    }
    return found;
  }

  public JoinLine line() {
    return line;
  }

  public Roster roster() {
    return roster;
  }

  /** The folder with the trainees' recordings. */
  public Path folder() {
    return roster.folder().path();
  }

  /** How many connections were refused because of their secret. */
  public int wrongSecrets() {
    return wrongSecrets.get();
  }

  public InetAddress address() {
    return listener.getInetAddress();
  }

  /** Whether only this machine can reach the class. */
  public boolean isLocal() {
    return address().isLoopbackAddress();
  }

  public boolean isOpen() {
    return !listener.isClosed();
  }

  private void accept() {
    while (isOpen()) {
      try {
        Socket socket = listener.accept();
        if (hasRoomFor(socket)) {
          connections.add(socket);
          strangers.add(socket);
          Thread.ofVirtual().name("class-trainee").start(() -> serve(socket));
        } else {
          socket.close();
        }
      } catch (IOException e) {
        log.debug("No connection was accepted: {}", e.toString());
        LockSupport.parkNanos(POLL.toNanos());
      }
    }
  }

  /** A seat may have a second connection, which was replaced and has not noticed it yet. */
  private boolean hasRoomFor(Socket socket) {
    long neighbours =
        strangers.stream()
            .filter(other -> other.getInetAddress().equals(socket.getInetAddress()))
            .count();
    return neighbours < limits.strangersPerAddress()
        && strangers.size() < limits.strangers()
        && connections.size() < 2 * limits.trainees() + limits.strangers();
  }

  private void serve(Socket socket) {
    try (ClassChannel channel = new ClassChannel(socket, tls, false, limits.timeout());
        Roster.Visit visit = admit(channel)) {
      if (visit != null) {
        strangers.remove(socket);
        channel.send(visit.welcome());
        answerReports(channel, visit);
      }
    } catch (IOException e) {
      log.debug("The connection of {} has ended: {}", socket.getInetAddress(), e.toString());
    } finally {
      ClassChannel.close(socket);
      strangers.remove(socket);
      connections.remove(socket);
    }
  }

  /** Null when the connection is refused. */
  private Roster.@Nullable Visit admit(ClassChannel channel) throws IOException {
    if (!(channel.receive(MAX_HELLO_BYTES) instanceof ClassMessage.Hello hello)) {
      throw new ProtocolException("no greeting");
    }
    ClassStatus refusal = ClassStatus.FULL;
    if (!MessageDigest.isEqual(bytes(hello.secret()), bytes(line.secret()))) {
      wrongSecrets.incrementAndGet();
      waitUntil(System.nanoTime() + limits.penalty().toNanos());
      refusal = ClassStatus.WRONG_SECRET;
    } else if (hello.version() != ClassMessage.VERSION) {
      refusal = ClassStatus.OTHER_VERSION;
    } else {
      // Connecting again must not be a way around the pace.
      waitUntil(System.nanoTime() + limits.pace().toNanos());
      Roster.Visit visit = roster.admit(hello.ticket(), hello.name());
      if (visit != null) {
        return visit;
      }
    }
    channel.send(new ClassMessage.Refused(refusal));
    return null;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void answerReports(ClassChannel channel, Roster.Visit visit) throws IOException {
    ClassMessage answer;
    do {
      long next = System.nanoTime() + limits.pace().toNanos();
      if (!(channel.receive(MAX_REPORT_BYTES) instanceof ClassMessage.Report report)) {
        throw new ProtocolException("no report");
      }
      answer = visit.answer(report);
      answer = ended ? new ClassMessage.Refused(ClassStatus.ENDED) : answer;
      waitUntil(next);
      channel.send(answer);
    } while (answer instanceof ClassMessage.Orders);
  }

  private static void waitUntil(long nanos) {
    for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /** Ends the class for good, and gives the trainees two seconds to hear of it. */
  public void end() throws IOException {
    ended = true;
    ClassChannel.close(listener);
    strangers.forEach(ClassChannel::close);
    waitFor(connections::isEmpty);
    close();
    roster.folder().end();
  }

  /** Stops listening. The trainees keep trying to connect until the class resumes. Idempotent. */
  @Override
  public void close() {
    ClassChannel.close(listener);
    // The port is free only when the thread has left its call of accept.
    waitFor(() -> !acceptor.isAlive());
    connections.forEach(ClassChannel::close);
    waitFor(connections::isEmpty);
    ClassChannel.close(lock);
  }

  private static void waitFor(BooleanSupplier condition) {
    long until = System.nanoTime() + FAREWELL.toNanos();
    while (!condition.getAsBoolean() && until - System.nanoTime() > 0) {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }
}
