package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trainee can diagnose faults of disks and connections. Pre-vote is off, which is no fault. */
@Tag("slow")
@Timeout(300)
class DeploymentDrillTest {
  private static String drill(String kind, String fault, String moreSteps, String repair) {
    return """
    {"id": "test", "grade": "intermediate", "title": {"en": "t", "zh": "t"},
     "story": {"en": "s", "zh": "s"},
     "cluster": {"nodes": 3, "workload": {"operationsPerSecond": 40}},
     "preparation": [{"atMs": 0, "do": "switch", "name": "pre-vote", "on": false}],
     "malfunctions": [{"kind": "%1$s", "steps": [
       {"atMs": 1000, "do": "%2$s", "target": "follower"}%3$s]%4$s}],
     "tasks": [
       {"id": "diagnose", "cue": {"atMs": 6000, "en": "c", "zh": "c"}, "points": 10,
        "standard": {"do": "diagnose", "malfunction": "%1$s", "withinMs": 60000},
        "met": {"en": "m", "zh": "m"}, "notMet": {"en": "n", "zh": "n"}},
       {"id": "mend", "cue": {"after": "diagnose", "en": "c", "zh": "c"}, "points": 10,
        "standard": {"do": "nothing-broken", "heldMs": 1000, "withinMs": 60000},
        "met": {"en": "m", "zh": "m"}, "notMet": {"en": "n", "zh": "n"}}],
     "actions": [{"do": "rebuild"}],
     "limits": {"timeMs": 120000},
     "rule": {"en": "r", "zh": "r", "section": "Raft §5.2"}}
    """
        .formatted(kind, fault, moreSteps, repair);
  }

  @ParameterizedTest
  @CsvSource({
    "disk-wiped, wipe-disk, start, killed",
    "disk-slow, slow-disk, ,",
    "connections-refused, refuse-connections, restart, follower"
  })
  void modelTraineeEarnsFullScore(
      String kind, String fault, String then, String target, @TempDir Path folder)
      throws Exception {
    String second =
        then == null
            ? ""
            : ", {\"atMs\": 2500, \"do\": \"%s\", \"target\": \"%s\", \"expect\": \"any\"}"
                .formatted(then, target);
    String repair = kind.equals("disk-wiped") ? "" : ", \"repairedAfterMs\": 1000";
    Drill drill = DrillParser.parse("test.json", drill(kind, fault, second, repair));

    PlayedDrill played = PlayedDrill.play(drill, 7, folder.resolve("run.jsonl"));

    assertThat(played.live().points())
        .as("%s %s", played.live(), played.notes())
        .isEqualTo(played.live().of());
  }
}
