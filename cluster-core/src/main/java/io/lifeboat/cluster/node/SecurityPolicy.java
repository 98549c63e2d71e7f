package io.lifeboat.cluster.node;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.network.TlsProtection;
import io.lifeboat.cluster.security.AddressBook;
import io.lifeboat.cluster.security.Credentials;
import io.lifeboat.cluster.security.IdentityFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives all endpoints their credentials while the cluster uses TLS, and reports refusals. Runs on
 * the conductor's thread.
 */
public final class SecurityPolicy {
  private static final long REPEAT_MICROS = 30_000_000;

  /**
   * How long a change takes to spread. Processes learn of it one after another, and may refuse each
   * other meanwhile.
   */
  private static final long CHANGE_MICROS = 2_000_000;

  private static final Fact.Certificates NONE =
      new Fact.Certificates(List.of(), List.of(), Map.of());
  private final ClusterContext context;
  private final AddressBook book;
  private final Map<Fact.ConnectionRefused, Long> reportedMicros = new HashMap<>();
  private final Map<NodeId, Credentials> credentialsAtStart = new ConcurrentHashMap<>();
  private Fact.Certificates reported = NONE;
  private boolean enabled;
  private long changedMicros;

  /** A change of the address book. */
  public interface Change {
    void apply(AddressBook book) throws IOException;
  }

  public SecurityPolicy(ClusterContext context) {
    this.context = context;
    this.book =
        new AddressBook(
            IdentityFiles.in(context.data.root()).withKeysFrom(context.environment.newKeySource()),
            context.environment);
  }

  public boolean isEnabled() {
    return enabled;
  }

  /** Turns the protection on or off. Nothing changes if a key cannot be read or stored. */
  public void setEnabled(boolean on) throws IOException {
    if (on) {
      enrolAll();
    }
    enabled = on;
    distribute();
  }

  private void enrolAll() throws IOException {
    for (NodeId endpoint : endpoints()) {
      book.enrol(endpoint);
    }
  }

  private List<NodeId> endpoints() {
    return Stream.concat(context.members().stream(), Stream.of(NodeId.CLIENT)).toList();
  }

  /** Enrols a node. Call this before the node starts, because a new node has no key yet. */
  public void onNodeStarting(NodeId node) throws IOException {
    if (enabled) {
      book.enrol(node);
      credentialsAtStart.put(node, book.credentialsOf(node));
    } else {
      credentialsAtStart.remove(node);
    }
  }

  /** What protects a starting node until {@link #distribute}. Callable from any thread. */
  public @Nullable Credentials credentialsAtStart(NodeId node) {
    return credentialsAtStart.get(node);
  }

  public void change(Change change) throws IOException {
    try {
      change.apply(book);
    } finally {
      distribute();
    }
  }

  /** Renews all identities, and returns their owners. */
  public List<NodeId> renew() throws IOException {
    change(each -> {
      for (NodeId endpoint : endpoints()) {
        each.renew(endpoint);
      }
    });
    return endpoints();
  }

  public Credentials strangerCredentials() {
    return book.unknownPeerCredentials();
  }

  /** Sends each endpoint its current credentials. */
  public void distribute() {
    changedMicros = context.facts.nowMicros();
    reportedMicros.clear();
    for (NodeId endpoint : endpoints()) {
      if (enabled && !book.has(endpoint)) {
        continue;
      }
      Credentials credentials = enabled ? book.credentialsOf(endpoint) : null;
      if (context.tcp.has(endpoint)) {
        context.tcp.setProtection(
            endpoint,
            credentials == null
                ? null
                : new TlsProtection(
                    endpoint, credentials, context.network::endpointAt, this::onConnectionRefused));
      } else if (context.nodeHandle(endpoint).process() instanceof ExternalNodeProcess process) {
        process.setCredentials(credentials);
      }
    }
    context.run(this::report);
  }

  /** Reports the certificates if they have changed. Called regularly, because they expire. */
  public void report() {
    Fact.Certificates now = describe();
    if (!now.equals(reported)) {
      if (!now.refused().containsAll(reported.refused())) {
        context.retryUnreachableMembers();
      }
      reported = now;
      context.publish(now, null);
    }
    if (enabled) {
      context.tcp.connectAll(context.network);
    }
  }

  /** Receives a refusal from either end of a connection. Callable from any thread. */
  public void onConnectionRefused(Fact.ConnectionRefused refusal) {
    context.run(() -> {
      long now = context.facts.nowMicros();
      Long last = reportedMicros.get(refusal);
      if (enabled && (last == null || now - last > REPEAT_MICROS) && !isTransient(refusal, now)) {
        reportedMicros.put(refusal, now);
        context.publish(refusal, null);
      }
    });
  }

  private boolean isTransient(Fact.ConnectionRefused refusal, long now) {
    NodeId peer = refusal.peer();
    return now - changedMicros < CHANGE_MICROS
        && (peer == null
            ? refusal.reason() != RefusalReason.UNKNOWN_KEY
            : !describe().refused().contains(new Link(refusal.by(), peer)));
  }

  private Fact.Certificates describe() {
    return book.describe(enabled ? endpoints().stream().filter(book::has).toList() : List.of());
  }
}
