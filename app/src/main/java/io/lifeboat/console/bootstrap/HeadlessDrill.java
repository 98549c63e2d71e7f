package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.task.OpenDrill;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs one drill without a window, with the session and the controller that a window has.
 *
 * @param data the user's data folder
 * @param problems receives errors and warnings, on any thread
 */
public record HeadlessDrill(
    ConsoleApplication.StartupOptions options,
    @Nullable Recordings recordings,
    Path data,
    Consumer<Text> problems) {
  /** Returns the player's exit code; empty if the drill has not started. */
  public OptionalInt run(ToIntFunction<OpenDrill> player) {
    FailureReporter failures = new FailureReporter(problems);
    Session session = new SessionManager(options, recordings).createInitial();
    DrillSession drill = Objects.requireNonNull(session.drill());
    // Closing the thread last waits until the score is in the history.
    try (ExecutorService thread =
            Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("drill-controller").factory());
        session) {
      failures.watchRecording(session);
      session.serveTerminal(data);
      if (!session.servesTerminal()) {
        problems.accept(Text.of(ShellMsg.NO_SOCKET, data.toString()));
        return OptionalInt.empty();
      }
      CompletableFuture<Debrief> debrief = new CompletableFuture<>();
      thread.submit(() -> attach(drill, thread, debrief)).get();
      session.visibleCluster().start().toCompletableFuture().get();
      return OptionalInt.of(
          player.applyAsInt(
              new OpenDrill(
                  drill,
                  Objects.requireNonNull(session.tasks()),
                  session.store()::latest,
                  debrief,
                  session.recording().file())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      failures.reportStart(session, e);
    }
    return OptionalInt.empty();
  }

  /** Runs on the controller's thread, which draws nothing and may therefore use files. */
  private void attach(DrillSession drill, Executor executor, CompletableFuture<Debrief> debrief) {
    Thread own = Thread.currentThread();
    // A closing executor would refuse the tasks that follow from the last one.
    Executor confined =
        task -> {
          if (Thread.currentThread().equals(own)) {
            task.run();
          } else {
            executor.execute(task);
          }
        };
    DrillHistory history = DrillHistory.in(data);
    TraineeName names = TraineeName.in(data);
    DrillController controller =
        new DrillController(
            (_, _) -> {},
            new DrillFiles(data.resolve(ConsoleApplication.OWN_DRILLS)),
            history,
            confined,
            confined);
    Set<Text> reported = new HashSet<>();
    controller.setOnChange(() -> {
      Optional.ofNullable(controller.debrief()).ifPresent(debrief::complete);
      Optional.ofNullable(controller.statusMessage()).filter(reported::add).ifPresent(problems);
    });
    controller.useName(history.nameAtStart(names, options.config().access().name()), names::save);
    controller.attach(drill);
    controller.begin();
  }
}
