package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A shortened drill that a random trainee has played. The seed fixes the whole play; on etcd, only
 * the drill and the trainee's choices.
 *
 * @param verdicts the oracle's, on service, data, margin and protections
 */
record RandomPlay(DrillScore score, List<Oracle.Verdict> verdicts, List<String> notes) {
  /** The oracle judges repairs. Planned changes and the drills on degradation have other tests. */
  private static final List<String> DRILLS =
      Stream.of(
              BuiltInDrills.NAMES,
              BuiltInDrills.Chapter.IN_TERMINAL.drills(),
              BuiltInIncidents.NAMES)
          .flatMap(List::stream)
          .filter(name -> !BuiltInDrills.Chapter.DEGRADATION.drills().contains(name))
          .toList();

  /** Is never due. It keeps the drill from ending in the middle of a mistake. */
  private static final String LAST_TASK =
      """
      {"id": "hand-over", "cue": {"atMs": 500000, "text": "Hand over."}, "points": 1,
       "standard": {"do": "restore-service", "withinMs": 10000}, "met": "Yes.", "notMet": "No."}
      """;

  private static final long UNSHORTENED_MS = 12_000;

  /** Other faults show under a light load too, which leaves room for several etcd clusters. */
  private static final String NEEDS_FULL_LOAD = ".*(overload|link-lossy|link-slow|-flapping).*";

  /** What a trainee works with. */
  record Stage(
      Cluster cluster,
      DrillSession session,
      OracleWitness witness,
      OracleSuspicions suspicions,
      OracleInspection inspection,
      SplittableRandom random) {

    /** False if the command is refused. The trainee goes on if it takes long. */
    boolean give(Command command) {
      CompletableFuture<Outcome> outcome = cluster.submit(command).outcome().toCompletableFuture();
      witness.await(10, outcome::isDone);
      return !(outcome.getNow(Outcome.Ok.PLAIN) instanceof Outcome.Fail);
    }

    boolean areTasksOver() {
      return Objects.requireNonNull(session.reducer().progress()).tasks().stream()
          .filter(each -> !each.task().id().equals("hand-over"))
          .allMatch(each ->
              each.stage().isOver()
                  || each.task().standard() instanceof Standard.Standing
                  || each.task().standard() instanceof Standard.Acknowledge);
    }

    /** Whether every command is answered, and nothing has changed for these seconds. */
    boolean isQuietFor(int seconds) {
      List<Long> changes =
          witness.timesOf(fact ->
              fact instanceof Fact.CommandCompleted
                  || fact instanceof Fact.ServiceAvailable
                  || fact instanceof Fact.ConfigurationChanged);
      return witness.now() - changes.getLast() > seconds * Oracle.SECOND
          && witness.all(Fact.CommandRequested.class).size()
              == witness.all(Fact.CommandCompleted.class).size();
    }
  }

  /** Seeds in a row go through all drills, in an order that mixes their kinds. */
  static Drill drillOf(long seed) {
    List<String> names = new ArrayList<>(DRILLS);
    Collections.shuffle(names, new Random(1));
    String name = names.get(Math.floorMod(seed, names.size()));
    return BuiltInDrills.ALL.contains(name)
        ? BuiltInDrills.load(name)
        : BuiltInIncidents.load(name).drill();
  }

  static RandomPlay play(long seed, Path recording) throws Exception {
    return play(
        drillOf(seed),
        seed,
        recording,
        stage ->
            stage.session.drill().needsTerminal()
                ? new RandomEtcdTrainee(stage)::play
                : new RandomTrainee(stage)::play);
  }

  /**
   * @param hire is called before the cluster starts; its result plays, and returns its notes
   */
  static RandomPlay play(
      Drill original, long seed, Path recording, Function<Stage, Supplier<List<String>>> hire)
      throws Exception {
    Drill drill = shorten(original);
    try (HistoryWriter writer =
            HistoryWriter.open(
                recording, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity());
        EmbeddedCluster cluster = new EmbeddedCluster(TrainingClusters.config(drill, seed));
        DrillSession session = DrillSession.of(cluster, drill, seed)) {
      OracleWitness witness = new OracleWitness(cluster.environment());
      OracleSuspicions suspicions = new OracleSuspicions(cluster, witness);
      OracleInspection inspection =
          new OracleInspection(cluster, witness, suspicions, drill.text());
      cluster.subscribe(writer);
      cluster.subscribe(record -> {
        witness.onFact(record);
        suspicions.onFact(record);
      });
      Stage stage =
          new Stage(cluster, session, witness, suspicions, inspection, new SplittableRandom(seed));
      Supplier<List<String>> trainee = hire.apply(stage);
      TrainingClusters.start(cluster);
      witness.await(100, () -> session.status().phase() == DrillStatus.Phase.RUNNING);
      assertThat(session.status().phase())
          .as("%s", session.status().obstacle())
          .isEqualTo(DrillStatus.Phase.RUNNING);
      inspection.noteSettings();
      List<String> notes = trainee.get();
      long played = witness.now();
      witness.await(15, () -> witness.now() > played + 4 * Oracle.SECOND && stage.isQuietFor(4));
      session.giveUp();
      witness.await(60, () -> session.status().end() != null);

      return new RandomPlay(
          Objects.requireNonNull(session.status().score(), "the drill has no score"),
          inspection.judge(),
          notes);
    }
  }

  private static Drill shorten(Drill drill) throws BadScenarioException {
    ObjectNode file = (ObjectNode) JsonMappers.ONE_LINE.readTree(drill.text());
    for (JsonNode malfunction : file.get("malfunctions").findParents("steps")) {
      long first = malfunction.at("/steps/0/atMs").asLong(0);
      for (JsonNode step : malfunction.get("steps")) {
        ((ObjectNode) step).put("atMs", step.path("atMs").asLong(0) - first + shorten(first));
        if (!malfunction.has("repairedAfterMs")) {
          shorten(step, "durationMs");
        }
      }
      shorten(malfunction, "repairedAfterMs");
    }
    for (JsonNode task : file.get("tasks")) {
      shorten(task.get("cue"), "atMs");
      shorten(task.get("cue"), "brokenMs");
    }
    if (drill.needsTerminal() && !file.get("malfunctions").toString().matches(NEEDS_FULL_LOAD)) {
      ObjectNode cluster = file.withObjectProperty("cluster");
      cluster.put("electionTimeoutMs", 1_000).put("heartbeatMs", 200);
      cluster.withObjectProperty("workload").put("operationsPerSecond", 12).put("writePercent", 75);
    }
    ((ArrayNode) file.get("tasks")).add(JsonMappers.ONE_LINE.readTree(LAST_TASK));
    file.putObject("limits").put("timeMs", 900_000).put("abortWhenDataAtRisk", false);
    return DrillParser.parse(drill.id(), file.toString());
  }

  private static void shorten(JsonNode parent, String field) {
    if (parent.has(field)) {
      ((ObjectNode) parent).put(field, shorten(parent.get(field).asLong()));
    }
  }

  private static long shorten(long ms) {
    return Math.min(ms, UNSHORTENED_MS + (ms - UNSHORTENED_MS) / 10);
  }
}
