package io.lifeboat.console.application.policy;

import io.lifeboat.console.application.files.UserFile;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The versions that were active according to the facts, and the selected one. For the window's
 * thread only; files are read and written on another one.
 */
public final class PolicyVersions {
  private static final Logger log = LoggerFactory.getLogger(PolicyVersions.class);

  private final PolicyHistoryStore store;
  private final Executor background;
  private final Executor uiThread;
  private final LatestOnlyExecutor<PolicyHistory, Boolean> saves;
  private PolicyHistory history = PolicyHistory.none();
  private boolean loaded;
  private @Nullable Text problem;
  private @Nullable PolicyVersion chosen;
  private @Nullable Draft active;
  private Runnable onChange = () -> {};

  PolicyVersions(PolicyHistoryStore store, PolicyThreads threads) {
    this.store = store;
    this.background = threads.background();
    this.uiThread = threads.uiThread();
    this.saves = new LatestOnlyExecutor<>(this::save, background, uiThread, this::onSaved);
  }

  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /** Reads the stored versions. */
  void load() {
    background.execute(() -> {
      UserFile.Loaded<PolicyHistory> read = store.load();
      uiThread.execute(() -> {
        loaded = true;
        history = read.content();
        problem = read.problem();
        onChange.run();
      });
    });
  }

  /** Reports the active policy, which is stored if it is new. */
  void recordActive(PolicyVersion active) {
    if (!loaded) {
      return;
    }
    this.active = active.draft();
    PolicyHistory next = history.with(active);
    if (!next.equals(history)) {
      history = next;
      saves.submit(next);
      onChange.run();
    }
  }

  private boolean save(PolicyHistory next) {
    try {
      store.save(next);
      return true;
    } catch (IOException e) {
      log.warn("The versions of policies could not be kept", e);
      return false;
    }
  }

  private void onSaved(PolicyHistory next, boolean done) {
    if (!done) {
      problem = Text.of(PolicyMsg.VERSIONS_NOT_KEPT);
      onChange.run();
    }
  }

  /** All versions, newest first. */
  public List<PolicyVersion> versions() {
    return history.versions();
  }

  /** An earlier activation of the same text is not the active version. */
  public boolean isActive(PolicyVersion version) {
    return version.draft().equals(active) && versions().indexOf(version) == 0;
  }

  /** Whether the file has been read. */
  public boolean isLoaded() {
    return loaded;
  }

  /** The problem with the file, or null. */
  public @Nullable Text problem() {
    return problem;
  }

  public @Nullable PolicyVersion selected() {
    return chosen;
  }

  public void select(@Nullable PolicyVersion version) {
    chosen = version;
    onChange.run();
  }
}
