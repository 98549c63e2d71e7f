package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.model.PolicyLanguage;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The text in the editor: its origin, whether it is saved, and its faults. For the window's thread
 * only; the engine runs on another thread.
 */
public final class PolicyEditor {
  private final Debouncer debouncer;
  private final LatestOnlyExecutor<Draft, PolicyReview> checks;
  private final PythonStarter python;
  private Document document;
  private @Nullable Document pending;
  private CheckState state = CheckState.WAITING;
  private List<DraftFault> faults = List.of();
  private List<DraftProblem> problems = List.of();
  private Runnable onChange = () -> {};
  private Runnable onJudged = () -> {};
  private Consumer<Draft> onReplaced = draft -> {};

  /** The progress of the check. */
  public enum CheckState {
    /** The text was just changed, or is being checked. */
    WAITING,
    /** Python is starting. */
    PYTHON_STARTS,
    VALID,
    FAULTY,
    /** The engine could not check the text. */
    NOT_KNOWN
  }

  /**
   * A text with its last opened or saved version.
   *
   * @param file the file in which it is saved, or null
   */
  record Document(Draft draft, String kept, @Nullable Path file) {
    static Document opened(Draft draft, @Nullable Path file) {
      return new Document(draft, draft.text(), file);
    }

    boolean isChanged() {
      return !draft.text().equals(kept);
    }
  }

  PolicyEditor(
      Draft first, PolicyEvaluator evaluator, PolicyThreads threads, PythonStarter python) {
    this.document = Document.opened(first, null);
    this.python = python;
    this.debouncer = threads.debounce(this::check);
    this.checks =
        new LatestOnlyExecutor<>(
            evaluator::review, threads.background(), threads.uiThread(), this::onChecked);
  }

  /** Sets a listener for all changes except those of the text itself. */
  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /** Sets a listener that is called when the text is replaced. */
  public void setOnReplaced(Consumer<Draft> listener) {
    onReplaced = listener;
  }

  /**
   * Sets a listener that is called when the check has a new result, or an edit invalidates the old
   * one.
   */
  void setOnChecked(Runnable listener) {
    onJudged = listener;
  }

  public Draft draft() {
    return document.draft();
  }

  public @Nullable Path file() {
    return document.file();
  }

  /** Whether there is unsaved text. */
  public boolean isChanged() {
    return document.isChanged();
  }

  // The text

  /** Called when the user changes the text. */
  public void onTextEdited(String text) {
    if (text.equals(draft().text())) {
      return;
    }
    document = new Document(draft().withText(text), document.kept(), document.file());
    invalidateCheck();
    debouncer.touch();
  }

  /** Changes the language. An unchanged example is replaced by the same one in the new language. */
  public void setLanguage(PolicyLanguage language) {
    if (language == draft().language()) {
      return;
    }
    boolean example =
        document.file() == null && !isChanged() && BuiltInPolicies.NAMES.contains(draft().name());
    if (example && draft().equals(Draft.builtIn(draft().name(), draft().language()))) {
      replace(Document.opened(Draft.builtIn(draft().name(), language), null));
      return;
    }
    document = new Document(draft().withLanguage(language), document.kept(), null);
    onReplaced.accept(draft());
    checkNow();
  }

  /** Opens another text, and first asks about unsaved text. */
  public void open(Draft draft, @Nullable Path file) {
    Document next = Document.opened(draft, file);
    if (isChanged()) {
      pending = next;
      onChange.run();
    } else {
      replace(next);
    }
  }

  /** The text that waits for this decision, or null. */
  public @Nullable Draft pending() {
    return pending == null ? null : pending.draft();
  }

  /** Discards the current text at the user's request. */
  public void discard() {
    Document next = Objects.requireNonNull(pending, "nothing waits");
    pending = null;
    replace(next);
  }

  /** Keeps the current text at the user's request. */
  public void keepCurrent() {
    pending = null;
    onChange.run();
  }

  /** Records that the text was saved. */
  public void markSaved(Draft as, Path file) {
    document = new Document(as.withText(draft().text()), as.text(), file);
    Document next = pending;
    pending = null;
    if (next != null && !isChanged()) {
      replace(next);
    } else {
      onJudged.run();
      onChange.run();
    }
  }

  /** Restores unsaved text from an earlier session. */
  void restore(Draft draft, String kept, @Nullable Path file) {
    replace(new Document(draft, kept, file));
  }

  String savedText() {
    return document.kept();
  }

  private void replace(Document next) {
    document = next;
    onReplaced.accept(draft());
    checkNow();
  }

  // The check

  public CheckState state() {
    return state;
  }

  /** The faults of the last checked text, by line. */
  public List<DraftFault> faults() {
    return faults;
  }

  /** The errors and warnings of the last checked text. */
  public List<DraftProblem> problems() {
    return problems;
  }

  /** Checks the text at once. */
  public void checkNow() {
    invalidateCheck();
    check();
  }

  private void invalidateCheck() {
    state = CheckState.WAITING;
    checks.cancelPending();
    onJudged.run();
    onChange.run();
  }

  private void check() {
    if (python.isReadyFor(draft().language())) {
      checks.submit(draft());
    } else {
      state = CheckState.PYTHON_STARTS;
      faults = List.of();
      problems = List.of();
      python.whenReady(this::checkNow);
      onChange.run();
    }
  }

  private void onChecked(Draft asked, PolicyReview review) {
    if (!asked.equals(draft())) {
      return;
    }
    faults = review.faults().stream().map(DraftFault::of).toList();
    problems = DraftProblem.allOf(review);
    if (faults.isEmpty()) {
      state = CheckState.VALID;
    } else {
      boolean own = faults.stream().anyMatch(DraftFault::isOwn);
      state = own ? CheckState.FAULTY : CheckState.NOT_KNOWN;
    }
    onJudged.run();
    onChange.run();
  }
}
