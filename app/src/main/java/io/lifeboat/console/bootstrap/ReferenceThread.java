package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.rehearsal.ReferencePlayer;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Makes the reference plays of one drill, while the trainee reads and works. */
final class ReferenceThread implements AutoCloseable {
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("reference-plays").factory());
  private final Optional<ReferencePlayer> player;

  ReferenceThread(DrillSession drill) {
    player =
        ReferencePlayer.start(drill.drill(), drill.seed(), EmbeddedCluster::unrecorded, thread);
    player.ifPresent(drill::compareWith);
  }

  /** Waits until the plays have removed their files. The drill must be closed first. */
  @Override
  public void close() {
    player.ifPresent(ReferencePlayer::close);
    thread.close();
  }
}
