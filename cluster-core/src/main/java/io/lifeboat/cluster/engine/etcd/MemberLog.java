package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.Maintenance;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The output of one etcd process. It is kept in a file for the user, and read for the sentences of
 * etcd's Raft library. One thread writes; any thread may ask why the process has ended.
 */
final class MemberLog {
  private static final Logger LOG = LoggerFactory.getLogger(MemberLog.class);
  private static final Pattern BECAME =
      Pattern.compile(
          "\"msg\":\"\\p{XDigit}+ became (follower|pre-candidate|candidate|leader) at term"
              + " (\\d{1,18})\"");
  private static final Pattern OPENED =
      Pattern.compile("\"msg\":\"newRaft .* lastindex: (\\d{1,18})");
  private static final long MAX_FILE_BYTES = 4 << 20;
  private static final int MAX_REASON_CHARS = 300;
  private static final int SIGNALS = 128;

  private final Path file;
  private final MemberMonitor monitor;
  private final SavedSnapshots saved;
  private final Runnable onChange;
  private volatile @Nullable String failure;

  /**
   * @param onChange called when the member's status or its list of members may have changed
   */
  MemberLog(Path file, MemberMonitor monitor, SavedSnapshots saved, Runnable onChange) {
    this.file = file;
    this.monitor = monitor;
    this.saved = saved;
    this.onChange = onChange;
  }

  void accept(String line) {
    Matcher became = BECAME.matcher(line);
    Matcher opened = OPENED.matcher(line);
    if (became.find()) {
      Role role =
          switch (became.group(1)) {
            case "leader" -> Role.LEADER;
            case "candidate" -> Role.CANDIDATE;
            default -> Role.FOLLOWER;
          };
      monitor.onLoggedRole(role, Long.parseLong(became.group(2)));
      onChange.run();
    } else if (opened.find()) {
      monitor.onLogOpened(Long.parseLong(opened.group(1)));
    } else if (line.contains("\"msg\":\"starting defragment\"")) {
      monitor.onMaintenance(Maintenance.DEFRAGMENTATION);
    } else if (line.contains("\"msg\":\"successfully sent database snapshot to client\"")) {
      monitor.onMaintenance(Maintenance.SNAPSHOT);
      saved.onSent();
    } else if (line.contains(" leader ") || line.contains(" member\"")) {
      onChange.run();
    }
    if (failure == null) {
      failure = describeFailure(line);
    }
    append(line);
  }

  /** Errors of flags and panics of Go are plain text. */
  private static @Nullable String describeFailure(String line) {
    if (!line.startsWith("{")) {
      return line.startsWith("panic:") || line.startsWith("invalid ") || line.startsWith("flag ")
          ? line
          : null;
    }
    if (!Stream.of(
            "\"level\":\"fatal\"",
            "\"level\":\"panic\"",
            "\"msg\":\"server error\"",
            "\"msg\":\"failed to verify flags\"")
        .anyMatch(line::contains)) {
      return null;
    }
    try {
      JsonNode entry = JsonMappers.ONE_LINE.readTree(line);
      return entry.path(entry.has("error") ? "error" : "msg").asString(line);
    } catch (JacksonException e) {
      LOG.debug("A line of etcd's log is not JSON", e);
      return line;
    }
  }

  private void append(String line) {
    try {
      if (Files.exists(file) && Files.size(file) > MAX_FILE_BYTES) {
        Files.move(
            file,
            file.resolveSibling(file.getFileName() + ".old"),
            StandardCopyOption.REPLACE_EXISTING);
      }
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      LOG.debug("A line of etcd's log was not kept", e);
    }
  }

  Phrase describeExit(int code) {
    String reason = failure;
    if (reason != null) {
      return Explanation.ETCD_EXITED.of(
          reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)));
    }
    return code > SIGNALS
        ? Explanation.EXIT_BY_SIGNAL.of(code - SIGNALS)
        : Explanation.EXIT_WITH_CODE.of(code, file.toString());
  }
}
