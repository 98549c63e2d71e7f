package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails a test on Linux for what Windows refuses: a file is deleted or replaced while this process
 * has it open or mapped, or truncated while it is mapped, or its directory is renamed.
 */
public final class OpenFileRules implements BeforeEachCallback, AfterEachCallback {
  private static final Logger LOG = LoggerFactory.getLogger(OpenFileRules.class);
  private static final Path PROCESS = Path.of("/proc/self");
  private static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    BROKEN.clear();
    if (Files.isDirectory(PROCESS)) {
      FileCalls.listen(OpenFileRules::check);
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    FileCalls.stopListening();
    assertThat(takeBroken()).as("what Windows would refuse").isEmpty();
  }

  static List<String> takeBroken() {
    List<String> broken = List.copyOf(BROKEN);
    BROKEN.removeAll(broken);
    return broken;
  }

  private static void check(FileCalls.Change change, Object target) {
    Path path = target instanceof File file ? file.toPath() : Path.of(target.toString());
    try {
      if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS) || Files.isSymbolicLink(path)) {
        return;
      }
      String name = path.toRealPath().toString();
      Predicate<String> concerned =
          change == FileCalls.Change.RENAMED ? used -> used.startsWith(name + "/") : name::equals;
      if (mapped().stream().anyMatch(concerned)) {
        BROKEN.add(change + " while mapped: " + name + callers());
      } else if (change != FileCalls.Change.TRUNCATED
          && !(change == FileCalls.Change.DELETED && Files.isDirectory(path))
          && open().stream().anyMatch(concerned)) {
        BROKEN.add(change + " while open: " + name + callers());
      }
    } catch (IOException | UncheckedIOException goneMeanwhile) {
      LOG.trace("Another thread has removed {}", path, goneMeanwhile);
    }
  }

  private static List<String> mapped() throws IOException {
    return new String(Files.readAllBytes(PROCESS.resolve("maps")), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.contains("/"))
        .map(line -> line.substring(line.indexOf('/')))
        .toList();
  }

  private static List<String> open() throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> descriptors = Files.list(PROCESS.resolve("fd"))) {
      for (Path descriptor : descriptors.toList()) {
        try {
          names.add(Files.readSymbolicLink(descriptor).toString());
        } catch (IOException closedMeanwhile) {
          LOG.trace("{} is no longer open", descriptor, closedMeanwhile);
        }
      }
    }
    return names;
  }

  private static String callers() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(frame -> frame.getClassName().startsWith("io."))
                .skip(2)
                .limit(8)
                .map(frame -> "\n  at " + frame)
                .collect(Collectors.joining()));
  }
}
