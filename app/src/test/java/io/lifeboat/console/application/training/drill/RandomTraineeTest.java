package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.ConcurrentPlays;
import io.lifeboat.console.application.training.drill.score.Checklist;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checklist's first four items agree with the {@link Oracle}, whatever the trainee does.
 * CONTRIBUTING.md lists the properties that choose the plays.
 */
@Tag("slow")
class RandomTraineeTest {
  private static final Logger log = LoggerFactory.getLogger(RandomTraineeTest.class);
  private static final Path RECORDINGS = Path.of("target", "random-plays");

  private static final AtomicInteger plays = new AtomicInteger();
  private static final List<String> undecided = new CopyOnWriteArrayList<>();

  static Stream<Named<Long>> simulatedSeeds() {
    return seeds().stream()
        .filter(seed -> !isOnEtcd(seed))
        .map(seed -> Named.of(nameOf(seed), seed));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("simulatedSeeds")
  @Timeout(300)
  void checklistAgreesWithOracle(long seed) throws Exception {
    playAndCompare(seed);
  }

  @TestFactory
  @Tag("exclusive")
  @Timeout(7_200)
  List<DynamicTest> checklistAgreesWithOracleOnEtcd() {
    try (ConcurrentPlays onEtcd = new ConcurrentPlays(Integer.getInteger("random.atOnce", 4))) {
      seeds().stream()
          .filter(RandomTraineeTest::isOnEtcd)
          .forEach(seed -> onEtcd.start(nameOf(seed), () -> playAndCompare(seed)));
      return onEtcd.tests();
    }
  }

  @AfterAll
  static void oracleDecidesMostItems() {
    log.warn("{} plays, {} undecided items {}", plays, undecided.size(), undecided);
    assertThat(undecided).as("undecided items").hasSizeLessThanOrEqualTo(3 + plays.get() / 5);
  }

  private static List<Long> seeds() {
    String listed = System.getProperty("random.seeds");
    if (listed != null) {
      return Stream.of(listed.split(",", -1)).map(Long::valueOf).toList();
    }
    boolean hasEtcd = CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty();
    return Stream.iterate(Long.getLong("random.firstSeed", 1), seed -> seed + 1)
        .filter(seed -> hasEtcd || !isOnEtcd(seed))
        .limit(Integer.getInteger("random.plays", 10))
        .toList();
  }

  private static boolean isOnEtcd(long seed) {
    return RandomPlay.drillOf(seed).needsTerminal();
  }

  private static String nameOf(long seed) {
    return "seed " + seed + ", " + RandomPlay.drillOf(seed).id();
  }

  /** Keeps the recording if the checklist and the oracle disagree. */
  private static void playAndCompare(long seed) throws Exception {
    Path recording = Files.createDirectories(RECORDINGS).resolve(seed + ".jsonl");
    Files.deleteIfExists(recording);
    plays.incrementAndGet();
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
    String line = "%s: %s after %s".formatted(nameOf(seed), items, play.notes());
    log.warn("{} {}", agrees ? "agrees" : "DISAGREES", line);
    assertThat(agrees).as("%s, recorded in %s", line, recording.toAbsolutePath()).isTrue();
    Files.delete(recording);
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
