package io.lifeboat.cluster.network;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * Where an endpoint listens.
 *
 * @param port 0 for any free one
 * @param secret the greeting of unprotected connections, which keeps other programs out unless they
 *     can read the traffic
 */
public record Binding(String host, int port, long secret) {
  /** A free port of the loopback interface, with the secret of this process. */
  public static final Binding LOOPBACK = new Binding("127.0.0.1", 0, new SecureRandom().nextLong());

  /** The host's IP address for this machine; its name if this machine does not know it. */
  public String resolvedHost() {
    return resolve().map(InetAddress::getHostAddress).orElse(host);
  }

  /**
   * The binding on which others reach the host. Debian resolves a machine's own name to 127.0.1.1.
   *
   * @param seenAs the host's address for another machine
   */
  public Binding reachableAt(String seenAs) {
    return resolve().filter(InetAddress::isLoopbackAddress).isPresent()
        ? new Binding(seenAs, port, secret)
        : this;
  }

  private Optional<InetAddress> resolve() {
    try {
      return Optional.of(InetAddress.getByName(host));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
