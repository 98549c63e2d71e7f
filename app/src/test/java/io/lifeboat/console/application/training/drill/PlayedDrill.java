package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.Poller;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A drill played to its end by the model trainee.
 *
 * @param live the score the trainee is shown
 * @param recorded the score of the recording of the same run
 */
record PlayedDrill(
    DrillScore live,
    RecordedScore recorded,
    DrillReducer reducer,
    DrillStatus status,
    List<String> notes) {
  private static final Duration TICK = Duration.ofMillis(150);

  /** Those for which the debrief cannot say how one could tell. */
  List<MalfunctionKind> malfunctionsWithoutClue() {
    DrillProgress progress = reducer.progress();
    return IntStream.range(0, progress.malfunctions().size())
        .filter(i -> !progress.evidence().clues().containsKey(i))
        .filter(i ->
            progress.evidence().outputs().transcriptOf(progress.malfunctions().get(i)).isEmpty())
        .mapToObj(i -> progress.malfunctions().get(i).kind())
        .toList();
  }

  static PlayedDrill play(Drill drill, long seed, Path recording) throws Exception {
    return play(drill, seed, recording, ModelTrainee.Order.AS_ASKED);
  }

  static PlayedDrill play(Drill drill, long seed, Path recording, ModelTrainee.Order order)
      throws Exception {
    return play(drill, TrainingClusters.config(drill, seed), recording, order);
  }

  static PlayedDrill play(
      Drill drill, ClusterConfig config, Path recording, ModelTrainee.Order order)
      throws Exception {
    HistoryWriter writer =
        HistoryWriter.open(recording, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity());
    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      cluster.subscribe(writer);
      try (DrillSession session = DrillSession.of(cluster, drill, config.seed())) {
        ModelTrainee trainee = new ModelTrainee(cluster, session, order);
        IncidentTrainee onCall = new IncidentTrainee(session);
        HarmfulShortcuts harm = new HarmfulShortcuts(cluster, session);
        cluster.subscribe(trainee);
        cluster.subscribe(onCall);
        TrainingClusters.start(cluster);

        Duration limit = Duration.ofMillis(drill.limits().timeMs() + 150_000);
        new Poller(cluster.environment(), limit, TICK)
            .until(
                "the end of the drill",
                () -> {
                  if (drill.isIncident()
                      && order != ModelTrainee.Order.IDLE
                      && order != ModelTrainee.Order.NEVER_DIAGNOSES) {
                    onCall.act();
                  }
                  if (order == ModelTrainee.Order.HARMFUL) {
                    harm.act();
                  }
                  if (!onCall.isAwaitingVerdict()) {
                    trainee.act();
                  }
                  DrillStatus.Phase phase = session.status().phase();
                  return phase == DrillStatus.Phase.OVER || phase == DrillStatus.Phase.FAILED;
                });
        DrillStatus status = session.status();
        DrillReducer reducer = session.reducer();
        writer.close();
        return new PlayedDrill(
            session.status().score(),
            RecordedScore.of(recording),
            reducer,
            status,
            trainee.notes());
      }
    } finally {
      writer.close();
    }
  }
}
