package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.etcd.EtcdTerminal;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Change;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays each planned change once, through {@code drill --shell}. {@code -Dchange.cases=REGEX} plays
 * every weakness instead, and none, as far as they match names such as "etcd-patch node-behind".
 * The upgrade needs {@code -Detcd.new=PATH}.
 */
@Tag("slow")
@Tag("exclusive")
@EnabledOnOs(OS.LINUX)
@Timeout(1_800)
class PlannedChangesPlayedTest {
  private static final String CASES = "change.cases";
  private static final String NEW_ETCD = System.getProperty("etcd.new");
  private static final String NO_WEAKNESS = "none";

  @TempDir Path folder;

  private record Case(Drill drill, long seed, String weakness) {
    boolean isWeak() {
      return !weakness.equals(NO_WEAKNESS);
    }

    @Override
    public String toString() {
      return drill.id() + " " + weakness;
    }
  }

  @BeforeAll
  static void requirePrograms() {
    Stream.of("etcd", "etcdctl", "openssl", "bash").forEach(Programs::assumeInstalled);
  }

  @TestFactory
  List<DynamicTest> documentedProcedureEarnsFullPoints() throws IOException {
    return playAll(
        _ -> true,
        "follow_procedure",
        result ->
            assertThat(result.output())
                .contains("Passed, 100 of 100", "nothing is lost or changed")
                .doesNotContain("PAGE", "recorded no sign"));
  }

  @TestFactory
  @EnabledIfSystemProperty(named = CASES, matches = ".+")
  List<DynamicTest> changingWithoutLookingFailsWithEveryWeakness() throws IOException {
    return playAll(Case::isWeak, "change_blindly", ShellPlay::assertNotPassed);
  }

  @TestFactory
  @EnabledIfSystemProperty(named = CASES, matches = ".+")
  List<DynamicTest> postponingPassesWithWeaknessThatCanWait() throws IOException {
    return playAll(
        each -> each.isWeak() && !each.drill.plans(Change.RENEW),
        "postpone",
        result -> assertThat(result.output()).contains("Passed, 100 of 100"));
  }

  private List<DynamicTest> playAll(
      Predicate<Case> isMeant, String play, Consumer<EtcdTerminal.Result> check)
      throws IOException {
    return ShellPlay.playAll(
        BuiltInDrills.Chapter.PLANNED_CHANGES.drills().stream()
            .map(BuiltInDrills::load)
            .filter(drill -> NEW_ETCD != null || !drill.plans(Change.UPGRADE))
            .flatMap(PlannedChangesPlayedTest::cases)
            .filter(isMeant)
            .map(each -> new ShellPlay(each.toString(), arguments(each), script(each, play), check))
            .toList(),
        folder);
  }

  /** The first seed for each weakness, and for none. */
  private static Stream<Case> cases(Drill drill) {
    Map<String, Case> cases = new LinkedHashMap<>();
    long first = Long.getLong("tests.seed", 1);
    for (long seed = first; seed < first + 100; seed++) {
      String weakness =
          drill.selectMalfunctions(seed).stream()
              .map(Malfunction::kind)
              .filter(drill::isWeakness)
              .map(kind -> kind.word())
              .findFirst()
              .orElse(NO_WEAKNESS);
      cases.putIfAbsent(weakness, new Case(drill, seed, weakness));
    }
    String selected = System.getProperty(CASES);
    return selected == null
        ? cases.values().stream().limit(1)
        : cases.values().stream().filter(each -> each.toString().matches(selected));
  }

  private static String arguments(Case played) {
    return "%s --seed %d%s"
        .formatted(
            played.drill.id(), played.seed, NEW_ETCD == null ? "" : " --new-etcd " + NEW_ETCD);
  }

  private static String script(Case played, String play) {
    try {
      String functions =
          played.drill.needsTerminal()
              ? ShellPlay.runbookFunctions() + ShellPlay.script("change-etcd.sh")
              : ShellPlay.script("change-atomix.sh");
      return String.join("\n", List.of("drill=" + played.drill.id(), functions, play, ""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
