package io.lifeboat.console.application.policy;

import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.text.Text;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Opens and saves files for the editor on another thread, and reports errors. */
public final class PolicyFileController {
  private final PolicyEditor editor;
  private final Executor background;
  private final Executor uiThread;
  private @Nullable Text refusal;
  private Runnable onChange = () -> {};

  PolicyFileController(PolicyEditor editor, PolicyThreads threads) {
    this.editor = editor;
    this.background = threads.background();
    this.uiThread = threads.uiThread();
  }

  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /** Why the last file was refused, or null. */
  public @Nullable Text refusal() {
    return refusal;
  }

  /** Dismisses the refusal. */
  public void clear() {
    showError(null);
  }

  /** Opens a policy in the editor, which first asks about unsaved text. */
  public void open(Path file) {
    background.execute(() -> {
      try {
        Draft draft = PolicyFiles.read(file);
        uiThread.execute(() -> {
          showError(null);
          editor.open(draft, file);
        });
      } catch (RefusedFileException e) {
        uiThread.execute(() -> showError(e.refusalReason()));
      }
    });
  }

  /** Saves the text in a file that the user chose. */
  public void save(Path chosen) {
    Draft draft = editor.draft();
    background.execute(() -> {
      try {
        Path target = PolicyFiles.targetFile(chosen, draft.language());
        Draft written = PolicyFiles.write(draft, target);
        uiThread.execute(() -> {
          showError(null);
          editor.markSaved(written, target);
        });
      } catch (RefusedFileException e) {
        uiThread.execute(() -> showError(e.refusalReason()));
      }
    });
  }

  void showError(@Nullable Text text) {
    refusal = text;
    onChange.run();
  }
}
