package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.model.Host;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads a hosts file. It names destinations for ssh, never commands or options, because files may
 * be untrusted.
 */
public final class HostsFile {
  private static final int MAX_KIB = 64;
  private static final int MAX_CHARS = 255;
  private static final int MAX_NODES = NodeId.MAX_NUMBER;

  /**
   * Below the range from which systems choose local ports, so that a dead node's port stays free.
   */
  private static final int BASE_PORT = 27_400;

  private static final Pattern ADDRESS = Pattern.compile("[\\w:][\\w.:-]*");
  private static final Pattern DESTINATION = Pattern.compile("\\w[\\w.:@/-]*");
  private static final Pattern PROGRAM = Pattern.compile("([^'\\\\\\p{Cntrl}]*/)?[Ll]ifeboat");
  private static final Pattern PLAIN = Pattern.compile("[\\w./][\\w./:-]*");
  private static final List<String> NODES =
      IntStream.rangeClosed(1, MAX_NODES).mapToObj(number -> "n" + number).toList();

  private HostsFile() {}

  public static Hosting load(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      return parse(path.toString(), JsonText.read(path.toString(), in, MAX_KIB));
    }
  }

  static Hosting parse(String file, String text) throws BadScenarioException {
    Fields document =
        new Fields(
            file,
            Located.parse(file, text),
            FileError.AN_OBJECT.of(),
            List.of("hosts", "basePort"));
    int basePort = (int) document.wholeNumber("basePort", 1_024, 32_000, BASE_PORT);
    List<Host> hosts = new ArrayList<>();
    List<String> free = new ArrayList<>(NODES);
    for (Located value :
        document.list(
            "hosts", FileError.LIST_FROM_TO.of(1, MAX_NODES, FileError.HOSTS.of()), 1, MAX_NODES)) {
      Fields host =
          new Fields(
              file,
              value,
              FileError.AN_OBJECT.of(),
              List.of("name", "address", "ssh", "lifeboat", "nodes"));
      String name = host.name("name");
      if (hosts.stream().anyMatch(other -> other.name().equals(name))) {
        throw invalidField(host, "name", FileError.UNUSED_HOST_NAME.of());
      }
      String address = text(host, "address", FileError.HOST_ADDRESS.of(), ADDRESS);
      String destination =
          host.has("ssh")
              ? text(host, "ssh", FileError.SSH_DESTINATION.of(), DESTINATION)
              : address;
      String program =
          host.has("lifeboat")
              ? text(host, "lifeboat", FileError.PATH_OF_LIFEBOAT.of(), PROGRAM)
              : "lifeboat";
      hosts.add(
          new Host(
              name, address, basePort, ssh(destination, program, "agent"), parseNodes(host, free)));
    }
    return Hosting.on(hosts);
  }

  /**
   * The ssh command line that runs a Lifeboat command on another machine, without prompting for a
   * password.
   */
  public static List<String> ssh(String destination, String program, String command) {
    // The remote shell starts in the home directory, and would not expand a quoted tilde.
    String path = program.replaceFirst("^~/", "./");
    // Only where it is necessary, because the default shell of Windows keeps single quotes.
    String quoted = PLAIN.matcher(path).matches() ? path : "'" + path.replace("'", "'\\''") + "'";
    return List.of(
        "ssh",
        "-T",
        "-o",
        "BatchMode=yes",
        "-o",
        "ConnectTimeout=10",
        "-o",
        "RemoteCommand=none",
        "--",
        destination,
        quoted + " " + command);
  }

  private static List<NodeId> parseNodes(Fields host, List<String> free)
      throws BadScenarioException {
    List<NodeId> nodes = new ArrayList<>();
    if (host.has("nodes")) {
      for (Located item :
          host.list("nodes", FileError.LIST_OF.of(FileError.NODES.of()), 1, MAX_NODES)) {
        String name =
            item instanceof Located.Text(Located.Place _, String typed)
                ? KeywordMatcher.normalize(typed)
                : "";
        if (!free.remove(name)) {
          throw host.wrong("nodes", FileError.UNPLACED_NODE.of(), item, item.place());
        }
        nodes.add(new NodeId(name));
      }
    }
    return nodes;
  }

  private static String text(Fields host, String name, Phrase expected, Pattern form)
      throws BadScenarioException {
    String text = host.text(name, expected, MAX_CHARS).strip();
    if (!form.matcher(text).matches()) {
      throw invalidField(host, name, expected);
    }
    return text;
  }

  private static BadScenarioException invalidField(Fields host, String name, Phrase expected)
      throws BadScenarioException {
    return host.wrong(name, expected, host.value(name, expected), host.place(name));
  }
}
