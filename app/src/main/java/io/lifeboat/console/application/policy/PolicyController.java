package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.script.PythonRuntime;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.PolicyLanguage;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The policy editor with its dry run, activation and versions. It starts no engine before the panel
 * is opened.
 */
public final class PolicyController {
  private static final Logger log = LoggerFactory.getLogger(PolicyController.class);
  private static final int MAX_UNDER_WAY = 16;
  private static final long MAX_ENDING_SECONDS = 5;

  private final Supplier<Optional<PolicyVersion>> active;
  private final PolicyEditor editor;
  private final PolicyFileController files;
  private final DryRunController dryRun;
  private final ActivationController activation;
  private final PolicyVersions versions;
  private final DraftAutosaver autosaver;
  private final Runnable whenClosed;
  private boolean following;
  private boolean opened;

  /** The text that the editor shows although the user has not chosen it. */
  private Draft offered = Draft.builtIn(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA);

  /**
   * Creates the controller before its panel is opened.
   *
   * @param warmUp starts Python, and reports when it is ready
   * @param active the active policy according to the facts
   * @param target activates policies; null where that is not possible
   * @param whenClosed ends the thread of the engines
   */
  PolicyController(
      PolicyEngine engine,
      Supplier<CompletableFuture<Boolean>> warmUp,
      PolicyThreads threads,
      PolicyHistoryStore store,
      DraftStore drafts,
      Measurements measurements,
      Supplier<Optional<PolicyVersion>> active,
      @Nullable PolicyActivation target,
      Consumer<PolicyEvaluator> whenClosed) {
    this.active = active;
    PolicyEvaluator evaluator = new PolicyEvaluator(engine, threads.nanoTime());
    Supplier<Optional<Draft>> activeDraft = () -> active.get().map(PolicyVersion::draft);
    editor =
        new PolicyEditor(
            offered, evaluator, threads, new PythonStarter(warmUp, threads.uiThread()));
    files = new PolicyFileController(editor, threads);
    dryRun = new DryRunController(editor, evaluator, threads, measurements, activeDraft);
    activation = new ActivationController(evaluator, threads, measurements, activeDraft, target);
    versions = new PolicyVersions(store, threads);
    autosaver = new DraftAutosaver(editor, drafts, threads);
    editor.setOnChecked(this::onTextChanged);
    this.whenClosed = () -> whenClosed.accept(evaluator);
  }

  /**
   * A controller with the engines of this process, on a separate thread.
   *
   * @param uiThread runs tasks on the window's thread
   * @param file the file for versions; unsaved text is stored next to it
   */
  public static PolicyController of(
      Executor uiThread,
      Path file,
      Measurements measurements,
      Supplier<Optional<PolicyVersion>> active,
      @Nullable PolicyActivation target) {
    // Only one request of each kind is in progress, so the queue is never full.
    ExecutorService away =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(MAX_UNDER_WAY),
            Thread.ofPlatform().daemon().name("policy-controller").factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    return new PolicyController(
        new ScriptEngines(),
        PythonRuntime.shared()::warmUp,
        PolicyThreads.of(away, uiThread),
        new PolicyHistoryStore(file),
        new DraftStore(draftFile(file)),
        measurements,
        active,
        target,
        evaluator -> {
          away.execute(evaluator::close);
          away.shutdown();
          awaitTermination(away);
        });
  }

  /**
   * Each file of versions has its own file for unsaved text: "policies.json",
   * "policy-unsaved.json".
   */
  private static Path draftFile(Path file) {
    String name = String.valueOf(file.getFileName()).replaceFirst("^policies", "policy");
    return file.resolveSibling(name.replaceFirst("\\.json$", "-unsaved.json"));
  }

  private static void awaitTermination(ExecutorService away) {
    try {
      if (!away.awaitTermination(MAX_ENDING_SECONDS, TimeUnit.SECONDS)) {
        log.warn("A policy was still being tried when the console ended");
      }
    } catch (InterruptedException e) {
      log.debug("Not waited for", e);
      Thread.currentThread().interrupt();
    }
  }

  public PolicyEditor editor() {
    return editor;
  }

  public PolicyFileController files() {
    return files;
  }

  public DryRunController dryRun() {
    return dryRun;
  }

  public ActivationController activation() {
    return activation;
  }

  public PolicyVersions versions() {
    return versions;
  }

  /**
   * Stores the active policy according to the facts. Called a few times a second, whether the panel
   * is open or not.
   */
  public void recordActivePolicy() {
    if (!following) {
      following = true;
      versions.load();
    }
    active.get().ifPresent(versions::recordActive);
  }

  /** Updates the results. Called a few times a second while the panel is open. */
  public void refresh() {
    if (!opened) {
      opened = true;
      autosaver.restore(files::showError, editor::checkNow);
    }
    active
        .get()
        .map(PolicyVersion::draft)
        .filter(draft -> !BuiltInPolicies.NAMES.contains(draft.name()))
        .ifPresent(this::offer);
    dryRun.refresh();
  }

  /**
   * The editor shows an active policy that is no example, until the user types or opens another.
   */
  private void offer(Draft activeDraft) {
    if (!activeDraft.equals(offered)
        && editor.draft().equals(offered)
        && editor.file() == null
        && !editor.isChanged()) {
      offered = activeDraft;
      editor.open(activeDraft, null);
    }
  }

  private void onTextChanged() {
    autosaver.touch();
    dryRun.refresh();
  }

  /** Stores unsaved text. This must be the last call on the window's thread. */
  public void saveDraft() {
    autosaver.saveNow();
  }

  /** Stops the engines' thread after the current task. */
  public void close() {
    whenClosed.run();
  }
}
