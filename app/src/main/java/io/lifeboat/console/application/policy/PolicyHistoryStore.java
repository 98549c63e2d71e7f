package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores versions in a file, which is always replaced as a whole. An invalid file is renamed and
 * reported, so that the user can correct it.
 */
public final class PolicyHistoryStore {
  /** Fifty texts of 16 KiB, with space for the JSON syntax. */
  private static final int MAX_BYTES = 4 * 1024 * 1024;

  private static final Logger log = LoggerFactory.getLogger(PolicyHistoryStore.class);

  private final Optional<Path> kept;
  private volatile boolean unread;

  public PolicyHistoryStore(Path file) {
    this(Optional.of(file));
  }

  private PolicyHistoryStore(Optional<Path> kept) {
    this.kept = kept;
  }

  /** A store without a file, which has no versions and stores none. */
  static PolicyHistoryStore withoutFile() {
    return new PolicyHistoryStore(Optional.empty());
  }

  /** The versions, and the problem with the file, or null. */
  record LoadResult(PolicyHistory history, @Nullable Text problem) {}

  LoadResult load() {
    return kept.map(this::load).orElseGet(() -> new LoadResult(PolicyHistory.none(), null));
  }

  private LoadResult load(Path file) {
    try {
      return new LoadResult(
          PolicyHistoryJson.read(file.toString(), TextFile.read(file, MAX_BYTES)), null);
    } catch (NoSuchFileException e) {
      return new LoadResult(PolicyHistory.none(), null);
    } catch (TextTooLongException e) {
      return rejectFile(file, 1, 1, e.phrase());
    } catch (NotTextException e) {
      return rejectFile(file, e.line(), e.column(), FileError.UTF_8.of());
    } catch (BadScenarioException e) {
      return rejectFile(file, e.line(), e.column(), e.phrase());
    } catch (IOException e) {
      log.warn("The versions of policies cannot be read: {}", file, e);
      unread = true;
      return failed(Text.of(FactsMsg.SETTINGS_UNREADABLE_WHY, file.toString()));
    }
  }

  private LoadResult rejectFile(Path file, int line, int column, Phrase error) {
    Path aside = moveAside(file);
    log.warn("Versions of policies refused: {}:{}:{}: {}", file, line, column, error);
    return failed(
        Text.of(
            FactsMsg.SETTINGS_REFUSED_WHY,
            file.toString(),
            line,
            column,
            Phrases.toText(error),
            aside.toString()));
  }

  private static LoadResult failed(Text why) {
    return new LoadResult(PolicyHistory.none(), why);
  }

  /** The new path of the refused file, where the next save will not overwrite it. */
  private static Path moveAside(Path file) {
    try {
      return RejectedFile.moveAside(file);
    } catch (IOException e) {
      log.warn("A file of versions with a mistake cannot be put aside: {}", file, e);
      return file;
    }
  }

  void save(PolicyHistory history) throws IOException {
    if (kept.isPresent()) {
      if (unread && Files.exists(kept.get())) {
        log.warn("Versions that cannot be read are now {}", RejectedFile.moveAside(kept.get()));
      }
      unread = false;
      AtomicFile.write(kept.get(), PolicyHistoryJson.write(history));
    }
  }
}
