package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.console.application.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the editor's unsaved text when its window is replaced or closed. For the window's thread.
 */
public final class UnsavedDrill {
  private static final Logger log = LoggerFactory.getLogger(UnsavedDrill.class);
  private static final long MAX_BYTES = 4 << 20;

  private final Path file;
  private @Nullable Supplier<String> text;
  private volatile boolean isUnreadable;

  public UnsavedDrill(Path file) {
    this.file = file;
  }

  /** Returns the kept text, which may be empty, and takes the next one from this editor. */
  public String handTo(Supplier<String> editor) {
    String kept = text == null ? read() : text.get();
    text = editor;
    return kept;
  }

  /** Takes the text from the editor. The returned task stores it, on any thread. */
  public Runnable takeBack() {
    if (text == null) {
      return () -> {};
    }
    String kept = text.get();
    text = () -> kept;
    return () -> write(kept);
  }

  private String read() {
    try {
      if (Files.exists(file) && Files.size(file) > MAX_BYTES) {
        throw new IOException("larger than " + MAX_BYTES + " bytes");
      }
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      log.warn("The unsaved drill cannot be read: {}", file, e);
      isUnreadable = true;
      return "";
    }
  }

  private void write(String kept) {
    try {
      if (isUnreadable && Files.exists(file)) {
        RejectedFile.moveAside(file);
      }
      isUnreadable = false;
      if (kept.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        AtomicFile.write(file, kept);
      }
    } catch (IOException e) {
      log.warn("The unsaved drill cannot be stored: {}", file, e);
    }
  }
}
