package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.scenario.comparison.ComparisonRunner;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.text.ExportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.export.Slide;
import io.lifeboat.console.ui.kit.files.NativeFilePicker;
import io.lifeboat.console.ui.shell.ConsoleWindow;
import io.lifeboat.console.ui.shell.Dialogs;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import io.lifeboat.console.ui.stage.export.TalkRecorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.stage.Stage;

/**
 * Plays a talk once in a window on no screen. It has no recording and no terminal socket, and
 * neither reads nor writes the user's settings.
 */
public final class TalkExporter {
  private static final String HEADLESS = "com/sun/glass/ui/headless/HeadlessApplication.class";

  private final Demo demo;
  private final long seed;
  private final Preferences preferences;
  private final Consumer<Slide> onSlide;

  /** Completes with the reason why the talk was not played to its end, or empty. */
  private final CompletableFuture<Optional<Text>> ended = new CompletableFuture<>();

  /**
   * @param onSlide receives the slides in their order, on any thread
   */
  public TalkExporter(Demo demo, long seed, Preferences preferences, Consumer<Slide> onSlide) {
    this.demo = demo;
    this.seed = seed;
    this.preferences = preferences.withTourSeen(true);
    this.onSlide = onSlide;
  }

  /** Plays the talk. Returns why it could not be played to its end, or empty. */
  public Optional<Text> run() {
    if (ClassLoader.getSystemResource(HEADLESS) == null) {
      return Optional.of(Text.of(ExportMsg.NO_HEADLESS));
    }
    System.setProperty("glass.platform", "Headless");
    System.setProperty("prism.order", "sw");
    JavaLogging.install();
    Path folder = createFolder();
    // The cluster of an incident is meant for a trainee, who may not inject faults.
    ClusterConfig config = demo.cluster().apply(seed).withAccess(Access.FULL);
    Session session = Session.of(new EmbeddedCluster(config), null, demo);
    Runnable close =
        () -> {
          session.close();
          Session.deleteDirectory(folder);
        };
    // Handles a signal to the process. Closing twice is safe.
    Runtime.getRuntime().addShutdownHook(new Thread(close, "export-last-resort"));
    try {
      ToolkitLifecycle.startup(() -> open(session, folder));
      return ended.join();
    } finally {
      close.run();
    }
  }

  private static Path createFolder() {
    try {
      return DataDirectory.createTemporary();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void open(Session session, Path folder) {
    Dialogs errors =
        (code, headline, detail, _) ->
            ended.complete(Optional.of(Text.of(ExportMsg.FAILED, headline, code, detail)));
    ComparisonRunner noComparisons =
        (_, _, _) -> {
          throw new UnsupportedOperationException("a talk compares no scenarios");
        };
    CompositionRoot console =
        new CompositionRoot(
            new CompositionRoot.Run(
                session.visibleCluster(), session.store(), session.visibleRecording()),
            WindowSetup.of(new WindowRole.Operator(null, null)),
            new CompositionRoot.Environment(
                errors, new NativeFilePicker(), folder.resolve("policies.json"), noComparisons),
            preferences);
    Thread.setDefaultUncaughtExceptionHandler(console::onUncaughtError);
    Thread.currentThread().setUncaughtExceptionHandler(console::onUncaughtError);
    Stage stage = new Stage();
    console.open(stage, preferences, () -> {});
    ConsoleWindow window = console.window();
    new TalkRecorder(window.presentation(), stage.getScene().getRoot(), window::drawNow, onSlide)
        .record(demo, seed)
        .whenComplete((_, error) -> {
          if (error == null) {
            ended.complete(Optional.empty());
          } else {
            ended.completeExceptionally(error);
          }
        });
    shrink(stage);
  }

  /** Painting the window as well as the pictures would take the processor from the cluster. */
  private static void shrink(Stage stage) {
    stage.setFullScreen(false);
    stage.setMinWidth(1);
    stage.setMinHeight(1);
    stage.setWidth(1);
    stage.setHeight(1);
  }
}
