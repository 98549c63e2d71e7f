package io.lifeboat.cluster.security;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The identities of a cluster and their pinned fingerprints. It is kept outside the replicated log,
 * so no change needs a quorum. Not thread-safe.
 */
public final class AddressBook {
  private final IdentityFiles files;
  private final InstantSource time;
  private final Map<NodeId, Identity> used = new TreeMap<>();
  private final Map<NodeId, List<String>> pinned = new HashMap<>();
  private final Map<NodeId, Long> clocksAhead = new HashMap<>();

  public AddressBook(IdentityFiles files, InstantSource time) {
    this.files = files;
    this.time = time;
  }

  /** Gives this endpoint its stored identity, unless it has one. */
  public void enrol(NodeId node) throws IOException {
    if (!used.containsKey(node)) {
      restore(node);
    }
  }

  /** Reverts to the stored identity. */
  public void restore(NodeId node) throws IOException {
    pin(node, files.loadOrRenew(node.value(), node.number(), now(node)));
  }

  /**
   * Issues a new identity, dated by the node's own clock. The old fingerprint stays valid until the
   * next renewal.
   */
  public void renew(NodeId node) throws IOException {
    pin(node, files.renew(node.value(), node.number(), now(node)));
  }

  private void pin(NodeId node, Identity identity) {
    List<String> before = pinned.getOrDefault(node, List.of());
    pinned.put(
        node,
        Stream.concat(Stream.of(identity.fingerprint()), before.stream())
            .distinct()
            .limit(2)
            .toList());
    used.put(node, identity);
  }

  /** Injects a fault: a certificate that is about to expire. It is not stored. */
  public void expireIn(NodeId node, long seconds) {
    Instant until = time.instant().plusSeconds(seconds);
    pin(
        node,
        Identity.issue(
            node.value(), time.instant().minus(IdentityFiles.BACKDATED), until, files.keys()));
  }

  /** Injects a fault: a key that is neither pinned nor stored. */
  public void replaceKey(NodeId node) {
    used.put(node, issueUnknownIdentity(node.value()));
  }

  /** The credentials of a program that knows the address book but is not in it. */
  public Credentials unknownPeerCredentials() {
    return new Credentials(issueUnknownIdentity("stranger"), nodesByFingerprint(), 0);
  }

  private Identity issueUnknownIdentity(String name) {
    return Identity.issue(
        name,
        time.instant().minus(IdentityFiles.BACKDATED),
        time.instant().plus(Duration.ofDays(90)),
        files.keys());
  }

  public void setClockOffset(NodeId node, long seconds) {
    if (seconds == 0) {
      clocksAhead.remove(node);
    } else {
      clocksAhead.put(node, seconds);
    }
  }

  private Instant now(NodeId node) {
    return time.instant().plusSeconds(clocksAhead.getOrDefault(node, 0L));
  }

  private Map<String, NodeId> nodesByFingerprint() {
    Map<String, NodeId> book = new HashMap<>();
    pinned.forEach((node, fingerprints) -> fingerprints.forEach(each -> book.put(each, node)));
    return book;
  }

  public Credentials credentialsOf(NodeId node) {
    return new Credentials(
        Objects.requireNonNull(used.get(node)),
        nodesByFingerprint(),
        clocksAhead.getOrDefault(node, 0L));
  }

  /** The certificates of these endpoints, and the links on which they are not accepted. */
  public Fact.Certificates describe(List<NodeId> endpoints) {
    Instant now = time.instant();
    List<CertificateInfo> all = new ArrayList<>();
    Set<Link> refused = new LinkedHashSet<>();
    for (NodeId node : endpoints) {
      Credentials.PeerCertificate shown =
          Credentials.PeerCertificate.of(credentialsOf(node).identity().x509());
      all.add(describe(node, credentialsOf(node).identity().x509(), now));
      for (NodeId other : endpoints) {
        if (!other.equals(node) && credentialsOf(other).refusalReason(node, shown, now) != null) {
          refused.add(new Link(node, other));
          refused.add(new Link(other, node));
        }
      }
    }
    return new Fact.Certificates(all, List.copyOf(refused), clocksAhead);
  }

  public static CertificateInfo describe(NodeId owner, X509Certificate certificate, Instant now) {
    Credentials.PeerCertificate shown = Credentials.PeerCertificate.of(certificate);
    long life = Math.max(1, Duration.between(shown.from(), shown.until()).toMillis());
    long left = Duration.between(now, shown.until()).toMillis();
    return new CertificateInfo(
        owner,
        shown.fingerprint(),
        shown.until().toEpochMilli(),
        Math.clamp(Math.ceilDiv(100 * left, life), 0, 100));
  }

  public boolean has(NodeId node) {
    return used.containsKey(node);
  }
}
