package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.Host;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

  private static final Pattern ADDRESS = Pattern.compile("[\\w:][\\w.:-]*");
  private static final Pattern DESTINATION = Pattern.compile("\\w[\\w.:@/-]*");
  private static final Pattern PROGRAM = Pattern.compile("([^'\\\\\\p{Cntrl}]*/)?[Ll]ifeboat");
  private static final Pattern PLAIN = Pattern.compile("[\\w./][\\w./:-]*");
  private static final List<String> NODES =
      IntStream.rangeClosed(1, MAX_NODES).mapToObj(number -> "n" + number).toList();

  private static final Property<Shape.Name> NAME = Property.of("name", new Shape.Name());
  private static final Property<Shape.Text> HOST_ADDRESS =
      Property.text("address", FileError.HOST_ADDRESS.of(), MAX_CHARS);
  private static final Property<Shape.Text> SSH =
      Property.text("ssh", FileError.SSH_DESTINATION.of(), MAX_CHARS).optional();
  private static final Property<Shape.Text> LIFEBOAT =
      Property.text("lifeboat", FileError.PATH_OF_LIFEBOAT.of(), MAX_CHARS).optional();
  private static final Property<Shape.ListOf> PLACED =
      Property.list(
              "nodes",
              Shape.Words.of(NODES),
              1,
              MAX_NODES,
              FileError.LIST_OF.of(FileError.NODES.of()))
          .optional();
  private static final Shape.Obj HOST =
      Shape.Obj.of(FileError.AN_OBJECT.of(), NAME, HOST_ADDRESS, SSH, LIFEBOAT, PLACED);
  private static final Property<Shape.ListOf> HOSTS =
      Property.list("hosts", HOST, 1, MAX_NODES, FileError.HOSTS);

  /**
   * Below the range from which systems choose local ports, so that a dead node's port stays free.
   */
  private static final Property<Shape.Whole> BASE_PORT =
      Property.whole("basePort", 1_024, 32_000, 27_400);

  private static final Shape.Obj DOCUMENT =
      Shape.Obj.of(FileError.AN_OBJECT.of(), HOSTS, BASE_PORT);

  private HostsFile() {}

  public static Hosting load(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      return parse(path.toString(), JsonText.read(path.toString(), in, MAX_KIB));
    }
  }

  static Hosting parse(String file, String text) throws BadScenarioException {
    Located document = Located.parse(file, text);
    return Hosting.on(
        ObjectReader.strictly(
            file, mistakes -> readHosts(ObjectReader.of(document, DOCUMENT, mistakes))));
  }

  private static List<Host> readHosts(ObjectReader document) {
    int basePort = (int) document.wholeNumber(BASE_PORT);
    List<Host> hosts = new ArrayList<>();
    Set<String> names = new HashSet<>();
    List<String> free = new ArrayList<>(NODES);
    for (Located value : document.list(HOSTS)) {
      ObjectReader host = ObjectReader.of(value, HOST, document.mistakes());
      String name = host.name(NAME);
      if (!names.add(name)) {
        host.value(NAME)
            .ifPresent(
                used -> host.reportWrong(NAME.name(), FileError.UNUSED_HOST_NAME.of(), used));
      }
      String address = readText(host, HOST_ADDRESS, ADDRESS);
      String destination = host.has(SSH) ? readText(host, SSH, DESTINATION) : address;
      String program = host.has(LIFEBOAT) ? readText(host, LIFEBOAT, PROGRAM) : "lifeboat";
      List<NodeId> nodes = readNodes(host, free);
      if (host.isValid()) {
        hosts.add(new Host(name, address, basePort, ssh(destination, program, "agent"), nodes));
      }
    }
    return hosts;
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

  private static List<NodeId> readNodes(ObjectReader host, List<String> free) {
    List<NodeId> nodes = new ArrayList<>();
    for (Located item : host.list(PLACED)) {
      String name =
          item instanceof Located.Text typed ? KeywordMatcher.normalize(typed.text()) : "";
      if (free.remove(name)) {
        nodes.add(new NodeId(name));
      } else {
        host.reportWrong(PLACED.name(), FileError.UNPLACED_NODE.of(), item);
      }
    }
    return nodes;
  }

  private static String readText(ObjectReader host, Property<Shape.Text> property, Pattern form) {
    return host.findText(
            property.name(), property.shape(), text -> form.matcher(text.strip()).matches())
        .orElse("")
        .strip();
  }
}
