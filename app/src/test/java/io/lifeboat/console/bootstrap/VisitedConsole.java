package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.ui.kit.fx.FxThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/** The whole console as a user has it, on real clusters, in the toolkit that tests share. */
public final class VisitedConsole {
  private final Path folder;
  private final CompletableFuture<Integer> ended;
  private final CompletableFuture<Stage> stage = new CompletableFuture<>();
  private final CompletableFuture<Runnable> quit = new CompletableFuture<>();

  private VisitedConsole(Path folder, ConsoleApplication application) {
    this.folder = folder;
    this.ended =
        CompletableFuture.supplyAsync(
            () ->
                application.run(
                    (console, window, quitting) -> {
                      quit.complete(quitting);
                      stage.complete(window);
                    },
                    FxThread::later,
                    () -> {}),
            task -> Thread.ofPlatform().daemon().name("visited-console").start(task));
  }

  /**
   * Opens it, in English, with all its files in this folder.
   *
   * @param config of the cluster it begins with
   */
  public static VisitedConsole open(ClusterConfig config, Path folder) throws IOException {
    return open(EmbeddedCluster::new, config, folder);
  }

  /** Opens it with a separate source of clusters. */
  public static VisitedConsole open(
      Function<ClusterConfig, Cluster> clusters, ClusterConfig config, Path folder)
      throws IOException {
    return open(clusters, config, folder, null);
  }

  /** Opens it on a demonstration, if one is given. */
  public static VisitedConsole open(
      Function<ClusterConfig, Cluster> clusters,
      ClusterConfig config,
      Path folder,
      @Nullable Demo demo)
      throws IOException {
    return open(clusters, config, folder, demo, seasoned(Language.ENGLISH));
  }

  /** Opens it with the tour. */
  public static VisitedConsole openFirstTime(Function<ClusterConfig, Cluster> clusters, Path folder)
      throws IOException {
    Preferences none = Preferences.defaults(Language.ENGLISH.locale());
    return open(clusters, ClusterConfig.defaults(7), folder, null, none);
  }

  private static Preferences seasoned(Language language) {
    return Preferences.defaults(language.locale()).withTourSeen(true);
  }

  /** Opens it in this language. */
  public static VisitedConsole open(ClusterConfig config, Path folder, Language language)
      throws IOException {
    return open(EmbeddedCluster::new, config, folder, null, seasoned(language));
  }

  private static VisitedConsole open(
      Function<ClusterConfig, Cluster> clusters,
      ClusterConfig config,
      Path folder,
      @Nullable Demo demo,
      Preferences preferences)
      throws IOException {
    PreferencesStore preferencesStore = new PreferencesStore(folder.resolve("preferences.json"));
    preferencesStore.save(preferences);
    return new VisitedConsole(
        folder,
        new ConsoleApplication(
            new ConsoleApplication.StartupOptions(clusters, config, null, 0, false, demo),
            preferencesStore,
            (scenario, run, variant) -> {
              throw new IllegalStateException("nothing is compared here");
            },
            new Recordings(folder.resolve("recordings")),
            folder.resolve("data"),
            preferences.language(),
            null));
  }

  /** Its window. */
  public Stage stage() throws ExecutionException, InterruptedException, TimeoutException {
    return stage.get(60, TimeUnit.SECONDS);
  }

  /** Closes it as its user would, and waits until its cluster has ended. */
  public int quit() throws ExecutionException, InterruptedException, TimeoutException {
    FxThread.later(quit.get(60, TimeUnit.SECONDS));
    return ended.get(60, TimeUnit.SECONDS);
  }

  /** What was recorded, the oldest first. */
  public List<Path> recordings() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("recordings"))) {
      return files.filter(file -> file.toString().endsWith(Recordings.SUFFIX)).sorted().toList();
    }
  }
}
