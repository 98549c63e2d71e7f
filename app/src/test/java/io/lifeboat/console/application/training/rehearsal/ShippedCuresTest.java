package io.lifeboat.console.application.training.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.file.BlindDrill;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cure of every shipped drill earns all points. {@code -Ddrill.names=REGEX} selects drills. */
@Tag("slow")
@Timeout(300)
class ShippedCuresTest {
  private static final Logger log = LoggerFactory.getLogger(ShippedCuresTest.class);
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

  static Stream<Named<Drill>> selected() {
    return shipped().stream()
        .filter(drill -> drill.id().matches(System.getProperty("drill.names", ".*")))
        .map(drill -> Named.of(drill.id() + ", seed " + SEED, drill));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("selected")
  void curePassesWithFullScore(Drill drill) throws Exception {
    Play play =
        new Rehearsal(drill, TrainingClusters.config(drill, SEED), EmbeddedCluster::new, _ -> {})
            .apply(CureParser.parse(drill.id(), drill).orElseThrow());

    String notes = String.join("\n", PlayFormatter.lines(play, Messages.strict(Language.ENGLISH)));
    log.warn("Rehearsed {}, seed {}:\n{}", drill.id(), SEED, notes);
    assertThat(play.verdict(true)).as("%s", notes).isEqualTo(Verdict.HOLDS);
    assertThat(((Play.Scored) play).score().percent()).as("%s", notes).isEqualTo(100);
  }
}
