package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.security.Identity;
import io.lifeboat.cluster.security.TlsEngines;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.console.application.files.OwnerOnly;
import io.lifeboat.console.application.recording.Recordings;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The folder of one class. It has the trainees' recordings, and a private folder with what is
 * needed to resume the class. The key exists from the opening of the class until its end.
 */
public record ClassFolder(Path path) {
  private static final Logger log = LoggerFactory.getLogger(ClassFolder.class);
  private static final int MAX_BYTES = 64 * 1024 * 1024;
  private static final JsonMapper MAPPER = JsonMappers.strict(MAX_BYTES).build();
  private static final String KEY = "key.json";
  private static final Pattern NAME =
      Pattern.compile("class_(\\d{4}-\\d\\d-\\d\\d)_(\\d\\d)-(\\d\\d)-\\d\\d(-\\d+)?");
  private static final DateTimeFormatter NEW_NAME =
      DateTimeFormatter.ofPattern("'class_'yyyy-MM-dd_HH-mm-ss").withZone(ZoneId.systemDefault());

  /** Everything that the line of a class is made from. */
  record Key(Identity identity, String secret, String host, int port) {
    JoinLine line() {
      return new JoinLine(host, port, JoinLine.shorten(identity.fingerprint()), secret);
    }

    /** Leaves the secret out, so that it cannot get into a log. */
    @Override
    public String toString() {
      return line().toString();
    }
  }

  /** A row in the list of past classes. */
  public record Summary(ClassFolder folder, int trainees, int recordings, boolean ended) {}

  /** Another console has the class open. */
  static final class InUseException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** The folder of all classes in a user's data folder. */
  public static Path parentIn(Path data) {
    return data.resolve("classes");
  }

  static ClassFolder create(Path parent) throws IOException {
    Files.createDirectories(parent);
    String name = NEW_NAME.format(Instant.now());
    for (int i = 1; ; i++) {
      try {
        ClassFolder folder =
            new ClassFolder(Files.createDirectory(parent.resolve(i == 1 ? name : name + "-" + i)));
        OwnerOnly.restrict(Files.createDirectory(folder.state()));
        return folder;
      } catch (FileAlreadyExistsException e) {
        log.debug("Another class was opened in the same second", e);
      }
    }
  }

  /** The classes in a folder, newest first. */
  public static List<ClassFolder> listIn(Path parent) {
    return names(parent)
        .filter(NAME.asMatchPredicate())
        .sorted(Comparator.reverseOrder())
        .map(name -> new ClassFolder(parent.resolve(name)))
        .toList();
  }

  private static Stream<String> names(Path folder) {
    return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of);
  }

  /** When the class was opened, to the minute. */
  public String date() {
    return NAME.matcher(String.valueOf(path.getFileName())).replaceFirst("$1 $2:$3");
  }

  public boolean hasEnded() {
    return !Files.exists(state().resolve(KEY));
  }

  /** Released versions saved no seats, but the name of each recording starts with its seat. */
  public Summary summary() {
    List<String> recordings = names(path).filter(Recordings::hasSuffix).toList();
    long seats =
        Math.max(
            names(state()).filter(name -> name.matches("seat-\\d+\\.json")).count(),
            recordings.stream().map(name -> name.replaceFirst("\\D.*", "")).distinct().count());
    return new Summary(this, (int) seats, recordings.size(), hasEnded());
  }

  /** The name starts with a dot, so that the search for recordings skips it. */
  private Path state() {
    return path.resolve(".state");
  }

  /** Keeps other consoles out until the result is closed or this process dies. */
  Closeable lock() throws IOException {
    FileChannel channel =
        FileChannel.open(
            state().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      log.debug("This process has the class open", e);
    }
    channel.close();
    throw new InUseException();
  }

  /** Empty when the class has ended. */
  Optional<Key> key() throws IOException {
    Optional<Key> key = read(KEY, Key.class);
    try {
      key.ifPresent(found -> {
        var _ = new TlsEngines(found.identity());
        var _ = new InetSocketAddress(InetAddress.ofLiteral(found.host()), found.port());
      });
    } catch (IllegalArgumentException e) {
      throw new DamagedException(state().resolve(KEY));
    }
    return key;
  }

  void saveKey(Key key) throws IOException {
    OwnerOnly.restrict(state());
    write(KEY, key);
    OwnerOnly.restrict(state().resolve(KEY));
  }

  /** Ends a class that no console has open, by deleting its key. */
  public void end() throws IOException {
    if (!hasEnded()) {
      try (var _ = lock()) {
        for (String name : names(state()).filter(each -> each.startsWith(KEY)).toList()) {
          Files.delete(state().resolve(name));
        }
      }
    }
  }

  <T> Optional<T> read(String name, Class<T> type) throws IOException {
    Path file = state().resolve(name);
    try {
      return Files.exists(file)
          ? Optional.ofNullable(MAPPER.readValue(TextFile.read(file, MAX_BYTES), type))
          : Optional.empty();
    } catch (JacksonException e) {
      // The exception's message could quote the key.
      throw new DamagedException(file);
    }
  }

  /** A file of the class's state is not what was saved. */
  static final class DamagedException extends FileSystemException {
    private static final long serialVersionUID = 1L;

    DamagedException(Path file) {
      super(file.toString());
    }
  }

  void write(String name, Object value) throws IOException {
    DurableFile.replace(state().resolve(name), MAPPER.writeValueAsBytes(value));
  }
}
