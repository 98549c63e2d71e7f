package io.lifeboat.console.application.policy;

import io.lifeboat.console.application.policy.DraftStore.UnsavedDraft;
import io.lifeboat.console.application.text.Text;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores unsaved text during pauses in typing, and restores it when the editor is opened again. For
 * the window's thread only.
 */
final class DraftAutosaver {
  private final PolicyEditor editor;
  private final DraftStore store;
  private final Executor background;
  private final Executor uiThread;
  private final LatestOnlyExecutor<Optional<UnsavedDraft>, Boolean> saves;
  private final Debouncer debouncer;
  private boolean restored;
  private Optional<UnsavedDraft> last = Optional.empty();

  DraftAutosaver(PolicyEditor editor, DraftStore store, PolicyThreads threads) {
    this.editor = editor;
    this.store = store;
    this.background = threads.background();
    this.uiThread = threads.uiThread();
    this.saves = new LatestOnlyExecutor<>(this::write, background, uiThread, (asked, done) -> {});
    this.debouncer = threads.debounce(this::saveNow);
  }

  /**
   * Restores the stored text.
   *
   * @param otherwise receives the reason if this fails
   * @param then runs afterwards in any case
   */
  void restore(Consumer<Text> otherwise, Runnable then) {
    background.execute(() -> {
      DraftStore.LoadResult loaded = store.load();
      uiThread.execute(() -> {
        restored = true;
        restoreIntoEditor(loaded.unsaved());
        if (loaded.problem() != null) {
          otherwise.accept(loaded.problem());
        }
        then.run();
      });
    });
  }

  private void restoreIntoEditor(@Nullable UnsavedDraft unsaved) {
    if (unsaved != null && !editor.isChanged()) {
      last = Optional.of(unsaved);
      editor.restore(
          new Draft(unsaved.name(), unsaved.language(), unsaved.text()),
          unsaved.kept(),
          unsaved.file().isEmpty() ? null : Path.of(unsaved.file()));
    }
  }

  /** Signals that the text may have changed. */
  void touch() {
    debouncer.touch();
  }

  /** Stores the text now. */
  void saveNow() {
    Optional<UnsavedDraft> now = unsavedDraft();
    if (restored && !now.equals(last)) {
      last = now;
      saves.submit(now);
    }
  }

  private Optional<UnsavedDraft> unsavedDraft() {
    Draft draft = editor.draft();
    Path file = editor.file();
    return editor.isChanged()
        ? Optional.of(
            new UnsavedDraft(
                draft.name(),
                draft.language(),
                draft.text(),
                editor.savedText(),
                file == null ? "" : file.toString()))
        : Optional.empty();
  }

  private boolean write(Optional<UnsavedDraft> unsaved) {
    store.save(unsaved.orElse(null));
    return true;
  }
}
