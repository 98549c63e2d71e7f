package io.lifeboat.console.cli.etcd;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of {@code member start} that depends on the user's shell: exported variables, and
 * directories outside the cluster's. The console itself accepts neither, because its flags may also
 * come from other people's files.
 */
final class MemberStart {
  private static final String NAME = "ETCD_NAME";

  /** What {@code etcdctl member add} prints. */
  private static final List<String> VARIABLES =
      List.of(
          NAME,
          "ETCD_INITIAL_CLUSTER",
          "ETCD_INITIAL_ADVERTISE_PEER_URLS",
          "ETCD_INITIAL_CLUSTER_STATE");

  private final List<String> flags;
  private final Map<String, String> environment;
  private final Consumer<Text> notes;

  MemberStart(List<String> flags, Map<String, String> environment, Consumer<Text> notes) {
    this.flags = List.copyOf(flags);
    this.environment = environment;
    this.notes = notes;
  }

  /** The member that the flags name, or else the exported variable. */
  Optional<String> name() {
    return valueOf(flags, "name").or(() -> Optional.ofNullable(environment.get(NAME)));
  }

  /** The last value of a flag, in any of its three forms. */
  private static Optional<String> valueOf(List<String> words, String flag) {
    String variable = "ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    String value = null;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.matches("--?" + flag) && i + 1 < words.size()) {
        value = words.get(i + 1);
      } else if (word.matches("(--?" + flag + "|" + variable + ")=.*")) {
        value = word.substring(word.indexOf('=') + 1).replaceAll("^\"(.*)\"$", "$1");
      }
    }
    return Optional.ofNullable(value);
  }

  /**
   * The flags for the console. The typed ones come last, so that they override the variables.
   *
   * @param here the working directory
   * @param root the cluster's directory
   */
  List<String> flagsFor(NodeId node, Path here, Path root) throws UserErrorException {
    List<String> all = new ArrayList<>(exportedFor(node));
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      if (word.matches("--?data-dir") && rest.hasNext()) {
        rest.next();
      } else if (!word.matches("(--?data-dir|ETCD_DATA_DIR)=.*")) {
        all.add(word);
      }
    }
    String given = valueOf(flags, "data-dir").orElse(null);
    // Like etcd, it looks for NAME.etcd. A member that joins has to start empty.
    if (given == null
        && valueOf(flags, "name").filter(node.value()::equals).isPresent()
        && valueOf(all, "initial-cluster-state").filter("existing"::equals).isEmpty()
        && Files.isDirectory(here.resolve(node + ".etcd/member"))) {
      given = "./" + node + ".etcd";
    }
    if (given != null) {
      try {
        all.add("--data-dir=" + folderFor(node, given, here, root));
      } catch (IOException e) {
        throw UserErrorException.unreadable(given, e);
      }
    }
    return all;
  }

  private List<String> exportedFor(NodeId node) {
    List<String> used = node.value().equals(environment.get(NAME)) ? VARIABLES : List.of();
    Map<Boolean, List<String>> byUse =
        environment.keySet().stream()
            .filter(name -> name.startsWith("ETCD_") && !name.equals("ETCD_UNSUPPORTED_ARCH"))
            .sorted()
            .collect(Collectors.partitioningBy(used::contains));
    List<String> taken = byUse.getOrDefault(true, List.of());
    String ignored = String.join(" ", byUse.getOrDefault(false, List.of()));
    if (!taken.isEmpty()) {
      notes.accept(Text.of(EtcdMsg.VARIABLES_USED, String.join(" ", taken)));
    }
    if (!ignored.isEmpty()) {
      notes.accept(
          used.isEmpty() && environment.containsKey(NAME)
              ? Text.of(EtcdMsg.VARIABLES_OF_OTHER, ignored, environment.get(NAME), node)
              : Text.of(EtcdMsg.VARIABLES_IGNORED, ignored, node));
    }
    return taken.stream().map(name -> name + "=" + environment.get(name)).toList();
  }

  /** A plain name means a folder of the cluster, unless only the working directory has it. */
  private String folderFor(NodeId node, String given, Path here, Path root)
      throws IOException, UserErrorException {
    File typed = new File(given);
    File source = (typed.isAbsolute() ? typed : new File(here.toFile(), given)).getCanonicalFile();
    boolean isPlain = typed.getParent() == null;
    if (root.toFile().getCanonicalFile().equals(source.getParentFile())) {
      return source.getName();
    }
    if (!new File(source, "member").isDirectory()) {
      if (!isPlain || !Files.exists(root.resolve(given))) {
        notes.accept(Text.of(EtcdMsg.DIRECTORY_EMPTY, given));
      }
      return isPlain ? given : source.getPath();
    }
    if (isPlain && Files.exists(root.resolve(given))) {
      throw new UserErrorException(EtcdMsg.DIRECTORY_TWICE, typed.getName());
    }
    return copy(node, source.toPath(), root);
  }

  /**
   * The copy is named after the restore, so that the same command later starts the same member with
   * its newer data, and another restore gets another copy.
   */
  private String copy(NodeId node, Path source, Path root) throws IOException, UserErrorException {
    Path member = source.resolve("member");
    List<Path> files;
    try (Stream<Path> all = Files.walk(member)) {
      files = all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).toList();
    }
    // A restore writes one snapshot of the term 1. Other files may be a member of a real cluster.
    List<Path> snapshots =
        files.stream().filter(file -> file.toString().endsWith(".snap")).toList();
    if (snapshots.size() != 1
        || !String.valueOf(snapshots.getFirst().getFileName()).startsWith("0000000000000001-")) {
      throw new UserErrorException(EtcdMsg.DIRECTORY_NOT_RESTORED, source.toString(), node);
    }
    String origin = source + " " + Files.getLastModifiedTime(snapshots.getFirst());
    String name = node + "-" + HexFormat.of().toHexDigits(origin.hashCode());
    Path copy = root.resolve(name);
    if (!Files.exists(copy)) {
      Path partial = Files.createTempDirectory(root, "copy");
      try {
        for (Path file : files) {
          Path target = partial.resolve(source.relativize(file));
          Files.createDirectories(target.getParent());
          Files.copy(file, target);
        }
        Files.move(partial, copy);
      } finally {
        DataDirectory.deleteRecursively(partial);
      }
    }
    notes.accept(Text.of(EtcdMsg.DIRECTORY_COPIED, source.toString(), copy.toString()));
    return name;
  }
}
