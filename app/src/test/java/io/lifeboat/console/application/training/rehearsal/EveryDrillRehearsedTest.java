package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.BlindDrill;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shipped cures on real clusters. {@code -Ddrill.names=REGEX} selects drills. */
@Tag("slow")
@Timeout(3_600)
class EveryDrillRehearsedTest {
  private static final Logger log = LoggerFactory.getLogger(EveryDrillRehearsedTest.class);
  private static final long SEED = Long.getLong("drill.seed", 7);

  static List<Drill> shipped() {
    return Stream.of(
            BuiltInIncidents.all().stream().map(Incident::drill),
            BuiltInDrills.NAMES.reversed().stream().map(BuiltInDrills::load),
            BuiltInDrills.Chapter.PLANNED_CHANGES.drills().stream()
                .map(BuiltInDrills::load)
                .filter(drill -> !drill.needsTerminal()),
            Stream.of(BlindDrill.drill()))
        .flatMap(each -> each)
        .toList();
  }

  @Test
  void curePassesWithFullScore() throws Exception {
    Map<String, Future<Play>> plays = new TreeMap<>();
    try (ExecutorService pool =
        Executors.newFixedThreadPool(Integer.getInteger("drill.atOnce", 3))) {
      shipped().stream()
          .filter(drill -> drill.id().matches(System.getProperty("drill.names", ".*")))
          .forEach(drill -> plays.put(drill.id(), pool.submit(() -> play(drill))));
    }
    SoftAssertions softly = new SoftAssertions();
    for (Map.Entry<String, Future<Play>> each : plays.entrySet()) {
      Play play = each.getValue().get();
      String notes = each.getKey() + "\n" + describe(play);
      softly.assertThat(play.verdict(true)).as("%s", notes).isEqualTo(Verdict.HOLDS);
      if (play instanceof Play.Scored scored) {
        softly.assertThat(scored.score().percent()).as("%s", notes).isEqualTo(100);
      }
    }
    softly.assertAll();
  }

  private static Play play(Drill drill) throws Exception {
    Play play =
        new Rehearsal(
                drill,
                DrillCluster.config(drill, SEED).orElseThrow(),
                EmbeddedCluster::new,
                _ -> {})
            .apply(CureParser.parse(drill.id(), drill).orElseThrow());
    log.warn("Rehearsed {}, seed {}:\n{}", drill.id(), SEED, describe(play));
    return play;
  }

  private static String describe(Play play) {
    return String.join("\n", PlayFormatter.lines(play, Messages.strict(Language.ENGLISH)));
  }
}
