package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Host;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Three hosts in network namespaces, on a bridge. The addresses are from the range for benchmarks
 * (RFC 2544).
 */
final class Namespaces implements AutoCloseable {
  private static final int HOSTS = 3;
  private final String prefix = "lb" + ProcessHandle.current().pid();
  private final String network = "198.18." + ProcessHandle.current().pid() % 256 + ".";

  /** Skips the test where namespaces cannot be made. */
  Namespaces() {
    boolean made =
        ip("link add %s type bridge", prefix)
            && ip("addr add %s254/24 dev %s", network, prefix)
            && ip("link set %s up", prefix);
    for (int i = 1; i <= HOSTS; i++) {
      String host = name(i);
      made =
          made
              && ip("netns add %s", host)
              && ip("link add %s type veth peer name eth0 netns %s", host, host)
              && ip("link set %s master %s up", host, prefix)
              && ip("-n %s addr add %s%d/24 dev eth0", host, network, i)
              && ip("-n %s link set eth0 up", host)
              && ip("-n %s link set lo up", host);
    }
    if (!made) {
      close();
      Assumptions.abort("network namespaces need Linux, root and iproute2");
    }
  }

  private String name(int host) {
    return prefix + "h" + host;
  }

  Hosting hosting() {
    return Hosting.on(
        IntStream.rangeClosed(1, HOSTS)
            .mapToObj(i ->
                new Host(
                    "h" + i,
                    network + i,
                    27_400,
                    Stream.concat(
                            Stream.of("ip", "netns", "exec", name(i)),
                            JavaCommand.of(Agent.class, "agent", 160 << 20).stream())
                        .toList(),
                    List.of()))
            .toList());
  }

  /** Without its cable a host loses all packets silently. */
  void cable(NodeId node, boolean in) {
    assertThat(ip("link set %s %s", name(node.number()), in ? "master " + prefix : "nomaster"))
        .isTrue();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private static boolean ip(String arguments, Object... values) {
    try {
      return new ProcessBuilder(("ip " + arguments.formatted(values)).split(" ", -1))
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException noSuchProgram) {
      return false;
    }
  }

  @Override
  public void close() {
    IntStream.rangeClosed(1, HOSTS)
        .forEach(i -> {
          ip("link del %s", name(i));
          ip("netns del %s", name(i));
        });
    ip("link del %s", prefix);
  }
}
