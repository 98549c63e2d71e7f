package io.lifeboat.console.application.training.form;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillController;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves the drill that is being written. It replaces only the version that the author opened or
 * last saved; another drill is replaced on request. For the window's thread.
 */
public final class DrillSaver {
  private final DrillController drills;
  private @Nullable String stored;
  private @Nullable Runnable replacement;
  private boolean isCurrent;

  public DrillSaver(DrillController drills) {
    this.drills = drills;
  }

  /**
   * Starts on another drill.
   *
   * @param stored the text of its file; null for a new drill
   */
  public void open(@Nullable String stored) {
    this.stored = stored;
    onEdited();
  }

  /** Drops the result of the last attempt, which was about another text. */
  public void onEdited() {
    replacement = null;
    isCurrent = false;
  }

  public void save(String text) {
    save(text, stored, drill -> {});
  }

  public void saveAndStart(String text) {
    save(text, stored, this::start);
  }

  /** Starts a drill without saving it. The status says why if it cannot start. */
  public void start(Drill drill) {
    drills.start(drill);
    Text said = drills.statusMessage();
    isCurrent |= said != null && said.key() == DrillMsg.NOTE_NO_POLICY;
  }

  private void save(String text, @Nullable String replaced, Consumer<Drill> then) {
    replacement = null;
    isCurrent = true;
    drills.save(
        text,
        replaced,
        inFile -> {
          if (inFile.text().equals(text)) {
            stored = text;
            then.accept(inFile);
          } else if (isCurrent) {
            replacement = () -> save(text, inFile.text(), then);
          }
        });
  }

  /** Whether the last attempt was refused because another drill has the same file name. */
  public boolean canReplace() {
    return replacement != null;
  }

  /** Repeats the refused attempt, and replaces the other drill. */
  public void replace() {
    if (replacement != null) {
      replacement.run();
    }
  }

  /** Whether replacing this text would lose work. */
  public boolean hasUnsavedChanges(String text) {
    return !text.isBlank()
        && (stored == null || !stored.lines().toList().equals(text.lines().toList()));
  }

  /** Whether the current text has just been saved. */
  public boolean isSaved() {
    Text said = status();
    return said != null && said.key() == DrillMsg.NOTE_SAVED;
  }

  /** The result of saving the current text; null if it was not saved. */
  public @Nullable Text status() {
    return isCurrent ? drills.statusMessage() : null;
  }
}
