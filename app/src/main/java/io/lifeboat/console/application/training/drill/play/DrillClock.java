package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes requests to stop a drill's clock, until the drill's thread records them. Thread-safe. */
public final class DrillClock {

  private @Nullable Boolean requested;
  private volatile Runnable onRequest = () -> {};
  private boolean mayPause;
  private boolean isHeld;
  private boolean isPaused;

  public DrillClock(boolean mayPause) {
    this.mayPause = mayPause;
  }

  /** No timer would make the drill's thread look for the request that ends a pause. */
  void setOnRequest(Runnable listener) {
    onRequest = listener;
  }

  private void request() {
    requested = isHeld || isPaused;
    onRequest.run();
  }

  /**
   * An instructor stops the clock, or lets it run again. Also possible before the cluster starts.
   */
  public synchronized void hold(boolean on) {
    isHeld = on;
    request();
  }

  public synchronized boolean isHeld() {
    return isHeld;
  }

  /** In a class, only the instructor stops the clock. */
  public synchronized void forbidPause() {
    mayPause = false;
  }

  synchronized boolean mayPause() {
    return mayPause;
  }

  public synchronized boolean isPaused() {
    return isPaused;
  }

  public synchronized void togglePause() {
    isPaused = mayPause && !isPaused;
    request();
  }

  /** An action ends the pause, because its time and the outage that it causes must count. */
  public synchronized void accept(Fact fact) {
    if (isPaused
        && fact instanceof Fact.CommandRequested request
        && request.actor() == Actor.OPERATOR
        && (request.command() instanceof LogbookCommand.Diagnose
            || request.command() instanceof LogbookCommand.EndDrill
            || !(request.command() instanceof LogbookCommand))) {
      togglePause();
    }
  }

  public synchronized Optional<LogbookCommand.Hold> takeRequest() {
    Optional<LogbookCommand.Hold> request =
        Optional.ofNullable(requested).map(LogbookCommand.Hold::new);
    requested = null;
    return request;
  }
}
