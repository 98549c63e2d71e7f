package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Plays the case of a drill twice more, away from the drill's thread. No method blocks. */
public interface ReferenceSource {
  /** Lets it work ahead, because the trainee's play has lasted this long. */
  void follow(long elapsedMs);

  /** The plays for a drill that has ended after this time; empty if they could not be made. */
  CompletableFuture<Optional<ReferencePlays>> finish(long elapsedMs);

  /** An estimate of how much of the work is done, from 0 to 100. */
  int percentDone();
}
