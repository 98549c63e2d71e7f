package io.lifeboat.console.application.policy;

import io.lifeboat.console.application.files.RefusedFileException;
import io.lifeboat.console.application.text.Text;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Opens and saves files for the editor on another thread, and reports errors. */
public final class PolicyFileController {
  private final PolicyEditor editor;
  private final Executor away;
  private final Executor home;
  private @Nullable Text refusal;
  private Runnable onChange = () -> {};

  PolicyFileController(PolicyEditor editor, PolicyThreads threads) {
    this.editor = editor;
    this.away = threads.away();
    this.home = threads.home();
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
    away.execute(
        () -> {
          try {
            Draft draft = PolicyFiles.read(file);
            home.execute(
                () -> {
                  showError(null);
                  editor.open(draft, file);
                });
          } catch (RefusedFileException e) {
            home.execute(() -> showError(e.refusalReason()));
          }
        });
  }

  /** Saves the text in a file that the user chose. */
  public void save(Path chosen) {
    Draft draft = editor.draft();
    away.execute(
        () -> {
          try {
            Path target = PolicyFiles.targetFile(chosen, draft.language());
            Draft written = PolicyFiles.write(draft, target);
            home.execute(
                () -> {
                  showError(null);
                  editor.markSaved(written, target);
                });
          } catch (RefusedFileException e) {
            home.execute(() -> showError(e.refusalReason()));
          }
        });
  }

  void showError(@Nullable Text words) {
    refusal = words;
    onChange.run();
  }
}
