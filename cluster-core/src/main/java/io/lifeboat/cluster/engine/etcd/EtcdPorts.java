package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports of one cluster on 127.0.0.1, for all nine possible nodes. etcd stores them in its
 * files, so they never change. They lie below the range that systems give to outgoing connections,
 * so that a port stays free while its member is down. Holding the proxy's ports claims the whole
 * block.
 */
final class EtcdPorts implements AutoCloseable {
  static final String HOST = "127.0.0.1";

  private static final Logger LOG = LoggerFactory.getLogger(EtcdPorts.class);
  private static final String FILE = "etcd-ports";
  private static final int FIRST_BASE = 20_000;
  private static final int BLOCK = 100;
  private static final int BLOCKS = 120;

  private final int basePort;
  private final boolean hasTls;
  private final Map<NodeId, ServerSocket> proxies = new TreeMap<>();

  private EtcdPorts(int basePort, boolean hasTls) throws IOException {
    this.hasTls = hasTls;
    this.basePort = basePort;
    try {
      for (NodeId node : NodeId.ALL) {
        proxies.put(node, listen(proxyPort(node)));
        requireFree(node);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Claims the ports that this data directory has had, or else free ones. */
  static EtcdPorts claim(Path root, boolean hasTls) throws IOException {
    Path file = root.resolve(FILE);
    if (Files.exists(file)) {
      String stored = TextFile.read(file, BLOCK).strip();
      if (!stored.matches("[23]\\d{4}")) {
        throw new IOException(file + " has an impossible value: " + stored);
      }
      return new EtcdPorts(Integer.parseInt(stored), hasTls);
    }
    int first = ThreadLocalRandom.current().nextInt(BLOCKS);
    for (int i = 0; i < BLOCKS; i++) {
      EtcdPorts ports;
      try {
        ports = new EtcdPorts(FIRST_BASE + (first + i) % BLOCKS * BLOCK, hasTls);
      } catch (ExplainedIOException taken) {
        LOG.debug("The next block is tried", taken);
        continue;
      }
      try {
        DurableFile.replace(file, (ports.basePort + "\n").getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        ports.close();
        throw e;
      }
      return ports;
    }
    throw new ExplainedIOException(Explanation.ETCD_NO_PORTS.of());
  }

  private static ServerSocket listen(int port) throws IOException {
    try {
      return new ServerSocket(port, 128, InetAddress.ofLiteral(HOST));
    } catch (IOException e) {
      throw new ExplainedIOException(Explanation.ETCD_PORT_TAKEN.of(Integer.toString(port)), e);
    }
  }

  /** Call this before a member starts, so that no other program is taken for it. */
  void requireFree(NodeId node) throws IOException {
    listen(clientPort(node)).close();
    listen(peerPort(node)).close();
    if (hasTls) {
      listen(plainPort(node)).close();
    }
  }

  int clientPort(NodeId node) {
    return basePort + node.number();
  }

  /** The client port without TLS, so that Lifeboat can observe a member that clients refuse. */
  int plainPort(NodeId node) {
    return clientPort(node) + (hasTls ? 30 : 0);
  }

  String listenClientUrls(NodeId node) {
    return clientUrl(node) + (hasTls ? "," + url(plainPort(node)) : "");
  }

  private int proxyPort(NodeId node) {
    return basePort + 10 + node.number();
  }

  /** Where the member itself listens for its peers. Only Lifeboat connects there. */
  int peerPort(NodeId node) {
    return basePort + 20 + node.number();
  }

  String clientUrl(NodeId node) {
    return (hasTls ? "https://" : "http://") + HOST + ":" + clientPort(node);
  }

  /** The URL that the member advertises to its peers, which is that of its proxy. */
  String peerUrl(NodeId node) {
    return url(proxyPort(node));
  }

  static String url(int port) {
    return "http://" + HOST + ":" + port;
  }

  Optional<NodeId> nodeWithPeerUrl(String url) {
    return NodeId.ALL.stream().filter(node -> peerUrl(node).equals(url)).findFirst();
  }

  Map<NodeId, ServerSocket> proxySockets() {
    return Collections.unmodifiableMap(proxies);
  }

  @Override
  public void close() {
    proxies.values().forEach(Http::close);
  }
}
