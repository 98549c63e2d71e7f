package io.lifeboat.cluster.storage.datadir;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory for the files of one cluster: a folder for each node, a lock against a second
 * instance, and a list of the members. A temporary directory is deleted when it is closed. If a
 * process was killed, the next one deletes its temporary directory.
 */
public final class DataDirectory implements AutoCloseable {
  /** The file with the records of a Paxos node. */
  public static final String PAXOS_LOG = "paxos.log";

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
  private static final String TEMPORARY_PREFIX = "lifeboat-cluster-";
  private static final String LOCK = "lifeboat.lock";
  public static final String HISTORY = "history";
  private static final int HISTORIES_KEPT = 9;
  private static final Pattern HISTORY_NAME = Pattern.compile("run-[0-9-]+\\.jsonl");
  private static final int MAX_NOTE_BYTES = 64 * 1024;
  private static final String FOLDER = "folder.";
  private static final String COPIED = "copied.";

  private static final String WRONG = "wrong-replicas";
  private static final String LOCAL = "local.";
  private static final String SCHEDULED_BACKUP = "scheduled-backup";
  static final String MEMBERS = "members";
  static final String NOTE = "lifeboat-cluster.properties";

  /**
   * The directories that this process uses. The set is checked before a lock file is opened,
   * because closing any channel to that file would release this process's lock.
   */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path root;
  private final Map<NodeId, String> folders = new ConcurrentHashMap<>();
  private volatile boolean temporary;
  private volatile boolean isLeft;
  private final @Nullable FileChannel lockChannel;

  private DataDirectory(Path root, boolean temporary, @Nullable FileChannel lockChannel) {
    this.root = root;
    this.temporary = temporary;
    this.lockChannel = lockChannel;
  }

  /** The directory as a node's process sees it. The process that started it holds the lock. */
  public static DataDirectory ofParent(Path root) {
    return new DataDirectory(root, false, null);
  }

  /**
   * Opens the directory, or a new temporary one when no name is given.
   *
   * @param nodes the number of nodes
   * @throws DataDirectoryException when another instance uses it, when it belongs to a cluster with
   *     another number of nodes, or when it cannot be used; the message explains this to the user
   */
  public static DataDirectory open(@Nullable Path named, int nodes) throws DataDirectoryException {
    return open(named, nodes, EngineKind.ATOMIX);
  }

  /** Opens the directory for this engine. Files of another engine are refused. */
  public static DataDirectory open(@Nullable Path named, int nodes, EngineKind engine)
      throws DataDirectoryException {
    Path root = named;
    try {
      if (root == null) {
        removeAbandoned();
        root = createTemporary();
      } else {
        root = root.toAbsolutePath().normalize();
        Files.createDirectories(root);
      }
      root = root.toRealPath();
      if (!HELD.add(root)) {
        throw inUseException(root);
      }
      try {
        return lock(root, named == null, nodes, engine);
      } catch (IOException | RuntimeException e) {
        HELD.remove(root);
        throw e;
      }
    } catch (DataDirectoryException e) {
      throw e;
    } catch (IOException e) {
      throw new DataDirectoryException(
          "the data directory " + root + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static DataDirectory lock(Path root, boolean temporary, int nodes, EngineKind engine)
      throws IOException {
    FileChannel channel =
        FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock == null) {
        throw inUseException(root);
      }
      checkOwner(root, nodes, engine);
      DataDirectory data = new DataDirectory(root, temporary, channel);
      data.loadFolders();
      return data;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static DataDirectoryException inUseException(Path root) {
    return new DataDirectoryException(
        "the data directory "
            + root
            + " is in use by another instance; close that one or choose another directory");
  }

  /** Whether this or another instance uses the directory at the moment. */
  public static boolean isInUse(Path root) throws IOException {
    Path lockFile = root.resolve(LOCK);
    if (!Files.isRegularFile(lockFile)) {
      return false;
    }
    if (HELD.contains(root.toRealPath())) {
      return true;
    }
    try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.READ);
        FileLock shared = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return shared == null;
    }
  }

  /** Whether the directory is removed when the program ends. */
  public boolean isTemporary() {
    return temporary || TemporaryClaims.exists(root);
  }

  public Path root() {
    return root;
  }

  public Path of(NodeId node) {
    return root.resolve(folders.getOrDefault(node, node.value()));
  }

  /**
   * Keeps a node's files in another folder from now on.
   *
   * @param name for which {@link #isFolderName} holds
   */
  public synchronized void useFolder(NodeId node, String name) throws IOException {
    Properties properties = loadProperties(root);
    properties.setProperty(FOLDER + node, name);
    store(root, properties);
    folders.put(node, name);
  }

  /** Whether this node may have such a folder. It cannot be that of anything else in here. */
  public static boolean isFolderName(NodeId node, String name) {
    return name.matches(node + "([-_][A-Za-z0-9_-]{1,60})?(\\.etcd)?");
  }

  private void loadFolders() throws IOException {
    Properties properties = loadProperties(root);
    for (NodeId node : NodeId.ALL) {
      String name = properties.getProperty(FOLDER + node, node.value()).strip();
      if (!isFolderName(node, name)) {
        throw StoredCluster.invalidValue(root, FOLDER + node, name);
      }
      folders.put(node, name);
    }
  }

  /**
   * A new file for the history of this run, in the folder {@value #HISTORY}. The last {@value
   * #HISTORIES_KEPT} files of earlier runs are kept.
   */
  public Path newHistoryFile() throws IOException {
    Path folder = Files.createDirectories(root.resolve(HISTORY));
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> all = files.sorted(Comparator.reverseOrder()).toList();
      List<Path> earlier =
          all.stream().filter(DataDirectory::isHistory).skip(HISTORIES_KEPT).toList();
      for (Path old : earlier) {
        // Keeps a history that has notes next to it, because the user still needs it.
        if (all.stream().noneMatch(other -> isCompanionFile(other, old))) {
          Files.deleteIfExists(old);
        }
      }
    }
    String name =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS")
            .format(Environment.current().timeOfDay().atZone(ZoneId.systemDefault()));
    return folder.resolve("run-" + name + ".jsonl");
  }

  static Optional<Path> lastHistoryFile(Path root) throws IOException {
    Path folder = root.resolve(HISTORY);
    try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
      return files.filter(DataDirectory::isHistory).max(Comparator.naturalOrder());
    }
  }

  private static boolean isHistory(Path file) {
    return HISTORY_NAME.matcher(String.valueOf(file.getFileName())).matches();
  }

  private static boolean isCompanionFile(Path other, Path history) {
    return String.valueOf(other.getFileName()).startsWith(history.getFileName() + ".");
  }

  /** The members of the cluster: those in the stored list, or these when there is none. */
  public List<NodeId> members(List<NodeId> atFirst) throws IOException {
    return nodes(MEMBERS).orElse(atFirst);
  }

  /** Stores the list of members. */
  public void storeMembers(List<NodeId> members) throws IOException {
    storeNodes(MEMBERS, members);
  }

  /** The replicas whose files were known to hold wrong data when the last run ended. */
  public List<NodeId> wrongReplicas() throws IOException {
    return nodes(WRONG).orElse(List.of());
  }

  public void storeWrongReplicas(Collection<NodeId> nodes) throws IOException {
    storeNodes(WRONG, nodes);
  }

  private Optional<List<NodeId>> nodes(String key) throws IOException {
    String noted = loadProperties(root).getProperty(key);
    try {
      return Optional.ofNullable(noted)
          .map(list -> Stream.of(list.split(",")).map(NodeId::new).sorted().toList());
    } catch (IllegalArgumentException e) {
      throw new DataDirectoryException(
          root.resolve(NOTE) + " names members that cannot be: " + noted, e);
    }
  }

  private synchronized void storeNodes(String key, Collection<NodeId> nodes) throws IOException {
    Properties properties = loadProperties(root);
    if (nodes.isEmpty()) {
      properties.remove(key);
    } else {
      properties.setProperty(
          key, nodes.stream().map(NodeId::value).collect(Collectors.joining(",")));
    }
    store(root, properties);
  }

  /** The settings that an operator changed without a quorum, and that the cluster lacks so far. */
  public Map<String, String> localSettings() throws IOException {
    Properties properties = loadProperties(root);
    return properties.stringPropertyNames().stream()
        .filter(key -> key.startsWith(LOCAL))
        .collect(Collectors.toMap(key -> key.substring(LOCAL.length()), properties::getProperty));
  }

  /** Replaces all {@link #localSettings}. */
  public synchronized void storeLocalSettings(Map<String, String> settings) throws IOException {
    Properties properties = loadProperties(root);
    properties.keySet().removeIf(key -> key.toString().startsWith(LOCAL));
    settings.forEach((key, value) -> properties.setProperty(LOCAL + key, value));
    store(root, properties);
  }

  /** The error for one of the {@link #localSettings} that cannot be read. */
  public DataDirectoryException invalidLocalSetting(String key, String value) {
    return StoredCluster.invalidValue(root, LOCAL + key, value);
  }

  /** For each node that has received another node's state, the index of that state. */
  public Map<NodeId, Long> copiedIndices() throws IOException {
    Properties properties = loadProperties(root);
    Map<NodeId, Long> indices = new HashMap<>();
    for (NodeId node : NodeId.ALL) {
      String key = COPIED + node;
      String index = properties.getProperty(key, "").strip();
      if (index.matches("[0-9]{1,18}")) {
        indices.put(node, Long.parseLong(index));
      } else if (!index.isEmpty()) {
        throw StoredCluster.invalidValue(root, key, index);
      }
    }
    return indices;
  }

  /** Stores one of the {@link #copiedIndices}; 0 for a node that starts empty again. */
  public synchronized void storeCopiedIndex(NodeId node, long index) throws IOException {
    Properties properties = loadProperties(root);
    String value = Long.toString(index);
    if (!properties.getProperty(COPIED + node, "0").equals(value)) {
      properties.setProperty(COPIED + node, value);
      store(root, properties);
    }
  }

  /** Whether an operator has turned scheduled backups on in an earlier run. */
  public synchronized boolean hasBackupSchedule() throws IOException {
    return Boolean.parseBoolean(loadProperties(root).getProperty(SCHEDULED_BACKUP, "").strip());
  }

  public synchronized void storeBackupSchedule(boolean on) throws IOException {
    Properties properties = loadProperties(root);
    properties.setProperty(SCHEDULED_BACKUP, Boolean.toString(on));
    store(root, properties);
  }

  /** Stores the tolerance level for the next start. */
  public synchronized void storeTolerance(ToleranceLevel level) throws IOException {
    Properties properties = loadProperties(root);
    properties.setProperty(StoredCluster.TOLERANCE, level.name().toLowerCase(Locale.ROOT));
    store(root, properties);
  }

  /**
   * Returns the system of this run, and stores it. Without a given one it is that of the last run,
   * and nodes that were added since the first start keep their sites.
   */
  public synchronized SystemDescription adoptSystem(SystemDescription given) throws IOException {
    SystemDescription stored = StoredCluster.systemOf(root, loadProperties(root));
    if (given.equals(SystemDescription.NONE)) {
      return stored;
    }
    SystemDescription system = given;
    for (NodeId node : given.sites().isEmpty() ? List.<NodeId>of() : NodeId.ALL) {
      Optional<Site> site = Optional.ofNullable(stored.placed().get(node)).flatMap(given::findSite);
      if (site.isPresent() || (given.siteOf(node).isEmpty() && Files.isDirectory(of(node)))) {
        system = system.withNodeIn(node, site.orElse(given.sites().getFirst()));
      }
    }
    storeSystem(system);
    return system;
  }

  public synchronized void storeSystem(SystemDescription system) throws IOException {
    Properties properties = loadProperties(root);
    properties.setProperty(
        StoredCluster.SYSTEM, JsonMappers.ONE_LINE.writeValueAsString(system.healed()));
    store(root, properties);
  }

  /**
   * Creates an empty folder for a server that joins.
   *
   * @throws DataDirectoryException when there are old files
   */
  public void checkUnused(NodeId node) throws IOException {
    Path folder = of(node);
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        if (files.findAny().isPresent()) {
          throw new DataDirectoryException(
              node + " has files of an earlier life in " + folder + "; remove or rename them");
        }
      }
    }
  }

  /** Deletes all files of a node. */
  public void delete(NodeId node) throws IOException {
    deleteRecursively(of(node));
  }

  static Properties loadProperties(Path root) throws IOException {
    Properties properties = new Properties();
    Path note = root.resolve(NOTE);
    if (Files.exists(note)) {
      try {
        properties.load(new StringReader(TextFile.read(note, MAX_NOTE_BYTES)));
      } catch (IllegalArgumentException e) {
        throw new DataDirectoryException(note + " has an impossible value: " + e.getMessage(), e);
      }
    }
    return properties;
  }

  /** Stores the properties so that a crash leaves the old or the new ones. */
  static void store(Path root, Properties properties) throws IOException {
    StringWriter text = new StringWriter();
    properties.store(text, "Lifeboat cluster data");
    DurableFile.replace(root.resolve(NOTE), text.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static void checkOwner(Path root, int nodes, EngineKind engine) throws IOException {
    Properties properties = loadProperties(root);
    if (!properties.isEmpty()) {
      EngineKind ran = StoredCluster.engineOf(root, properties);
      if (ran != engine) {
        throw new DataDirectoryException(
            "the data directory "
                + root
                + " belongs to another engine; start it with --engine "
                + ran.word()
                + " or choose another directory");
      }
      String noted = properties.getProperty(StoredCluster.NODES, "?").strip();
      if (!noted.equals(Integer.toString(nodes))) {
        throw new DataDirectoryException(
            ("the data directory %s belongs to a cluster of %s nodes, not %s;"
                    + " start it with --nodes %s or choose another directory")
                .formatted(root, noted, nodes, noted));
      }
      return;
    }
    properties.setProperty(StoredCluster.NODES, Integer.toString(nodes));
    // Versions that do not know an engine must not take its files for those of its algorithm.
    properties.setProperty(
        StoredCluster.ALGORITHM, engine.isImplied() ? engine.algorithm().word() : engine.word());
    if (!engine.isImplied()) {
      properties.setProperty(StoredCluster.ENGINE, engine.word());
    }
    store(root, properties);
  }

  /**
   * Removes abandoned temporary directories. Synchronized, because a process cannot request the
   * same file lock twice.
   */
  private static synchronized void removeAbandoned() throws IOException {
    Path parent = Path.of(System.getProperty("java.io.tmpdir"));
    try (Stream<Path> found = Files.list(parent)) {
      for (Path path : found.filter(DataDirectory::isTemporaryDirectory).toList()) {
        removeIfAbandoned(path);
      }
    }
  }

  private static boolean isTemporaryDirectory(Path path) {
    return path.getFileName().toString().startsWith(TEMPORARY_PREFIX) && Files.isDirectory(path);
  }

  private static void removeIfAbandoned(Path path) {
    Path lockFile = path.resolve(LOCK);
    try {
      if (!Files.getOwner(path).equals(Files.getOwner(homeDirectory()))
          || HELD.contains(path.toRealPath())) {
        return;
      }
      // In this order: a new directory gets its claim before its lock file.
      boolean hasLockFile = Files.isRegularFile(lockFile, LinkOption.NOFOLLOW_LINKS);
      if (TemporaryClaims.exists(path)) {
        TemporaryClaims.deleteIfAbandoned(path);
      } else if (hasLockFile && !isInUse(path)) {
        // Older versions made no claims.
        deleteRecursively(path);
      }
    } catch (IOException e) {
      LOG.debug("{} was left behind and cannot be removed", path, e);
    }
  }

  private static Path homeDirectory() {
    return Path.of(System.getProperty("user.home"));
  }

  /**
   * Keeps a temporary directory when it is closed. The caller removes it with {@link
   * #removeTemporary}; if this process ends first, the next start does.
   */
  public void keepOnClose() {
    isLeft = true;
    temporary = false;
  }

  /** Whether the files still exist after the directory is closed. */
  public boolean isKept() {
    return !temporary;
  }

  /** Releases the lock, and deletes a temporary directory with its content. */
  @Override
  public void close() {
    try {
      if (lockChannel != null) {
        lockChannel.close();
      }
      if (temporary) {
        removeTemporary(root);
      } else if (isLeft) {
        // Older versions would take a directory with an unlocked file for abandoned.
        Files.deleteIfExists(root.resolve(LOCK));
      }
      HELD.remove(root);
    } catch (IOException e) {
      LOG.warn("The data directory {} could not be put away", root, e);
    }
  }

  /**
   * Creates a temporary directory for files that must exist before a cluster opens it. The caller
   * removes it with {@link #removeTemporary}; if this process ends first, the next start does.
   */
  public static Path createTemporary() throws IOException {
    Path directory = Files.createTempDirectory(TEMPORARY_PREFIX);
    TemporaryClaims.claim(directory);
    return directory;
  }

  /** Removes a directory that was left or came from {@link #createTemporary}. */
  public static void removeTemporary(Path directory) throws IOException {
    deleteRecursively(directory);
    TemporaryClaims.release(directory);
  }

  /** Deletes a file or a directory with its content. */
  public static void deleteRecursively(Path path) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    Files.walkFileTree(
        path,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            try (var _ = FileLease.acquireForRemoval(file.resolveSibling("."))) {
              Files.deleteIfExists(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e)
              throws IOException {
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
