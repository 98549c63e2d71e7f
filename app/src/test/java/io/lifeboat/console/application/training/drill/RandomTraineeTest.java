package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.score.Checklist;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checklist's first four items agree with the {@link Oracle}, whatever the trainee does.
 * CONTRIBUTING.md lists the properties that choose the plays.
 */
@Tag("slow")
@Tag("exclusive")
@Timeout(7_200)
class RandomTraineeTest {
  private static final Logger log = LoggerFactory.getLogger(RandomTraineeTest.class);
  private static final Path RECORDINGS = Path.of("target", "random-plays");

  private final List<String> disagreements = new CopyOnWriteArrayList<>();
  private final List<String> undecided = new CopyOnWriteArrayList<>();

  @Test
  void checklistAgreesWithOracle() throws Exception {
    Files.createDirectories(RECORDINGS);
    List<Long> seeds = seeds();
    try (ExecutorService pool =
        Executors.newFixedThreadPool(Integer.getInteger("random.atOnce", 4))) {
      seeds.forEach(seed -> pool.execute(() -> play(seed)));
    }
    log.warn(
        "{} plays, {} disagreements, {} undecided items {}",
        seeds.size(),
        disagreements.size(),
        undecided.size(),
        undecided);

    assertThat(disagreements).as("recordings in %s", RECORDINGS.toAbsolutePath()).isEmpty();
    assertThat(undecided).as("undecided items").hasSizeLessThanOrEqualTo(3 + seeds.size() / 5);
  }

  private static List<Long> seeds() {
    String listed = System.getProperty("random.seeds");
    if (listed != null) {
      return Stream.of(listed.split(",", -1)).map(Long::valueOf).toList();
    }
    boolean hasEtcd = CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty();
    return Stream.iterate(Long.getLong("random.firstSeed", 1), seed -> seed + 1)
        .filter(seed -> hasEtcd || !RandomPlay.drillOf(seed).needsTerminal())
        .limit(Integer.getInteger("random.plays", 10))
        .toList();
  }

  private void play(long seed) {
    String name = "seed " + seed + ", " + RandomPlay.drillOf(seed).id();
    Path recording = RECORDINGS.resolve(seed + ".jsonl");
    long started = System.nanoTime();
    try {
      Files.deleteIfExists(recording);
      RandomPlay play = RandomPlay.play(seed, recording);
      List<String> items = new ArrayList<>();
      boolean agrees = true;
      for (Oracle.Verdict verdict : play.verdicts()) {
        Checklist.Item item = play.score().checklist().items().get(items.size());
        boolean differs = verdict.contradicts(item.state().allowsPass());
        items.add(describe(item, verdict, differs));
        agrees &= !differs;
        if (verdict.answer() == Oracle.Answer.UNDECIDED) {
          undecided.add(seed + " " + item.kind());
        }
      }
      String line =
          "%s, %d s: %s after %s"
              .formatted(
                  name,
                  TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - started),
                  items,
                  play.notes());
      log.warn("{} {}", agrees ? "agrees" : "DISAGREES", line);
      if (agrees) {
        Files.delete(recording);
      } else {
        disagreements.add(line);
      }

    } catch (Exception | AssertionError e) {
      log.warn("BROKE OFF {}", name, e);
      disagreements.add(name + ": " + e);
    }
  }

  private static String describe(Checklist.Item item, Oracle.Verdict verdict, boolean differs) {
    String state = item.kind() + " " + item.state();
    return differs || verdict.answer() == Oracle.Answer.UNDECIDED
        ? "%s (%s), but oracle %s (%s)"
            .formatted(
                state,
                Messages.of(Language.ENGLISH).format(item.detail()),
                verdict.answer(),
                verdict.evidence())
        : state;
  }
}
