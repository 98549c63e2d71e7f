package io.lifeboat.console.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import io.lifeboat.console.architecture.canary.application.KnowsAView;
import io.lifeboat.console.architecture.canary.application.KnowsTheEngine;
import io.lifeboat.console.architecture.canary.application.LogicWithAColour;
import io.lifeboat.console.architecture.canary.application.state.KnowsItsReducer;
import io.lifeboat.console.architecture.canary.application.state.reducer.Folds;
import io.lifeboat.console.architecture.canary.cli.CommandWithAWindow;
import io.lifeboat.console.architecture.canary.ui.dock.timeline.Ping;
import io.lifeboat.console.architecture.canary.ui.pages.data.log.ReadsShortcutKey;
import io.lifeboat.console.architecture.canary.ui.shell.KnowsTheWiring;
import io.lifeboat.console.architecture.canary.ui.side.node.LooksIntoARoom;
import io.lifeboat.console.architecture.canary.ui.side.node.QuotesEtcd;
import io.lifeboat.console.architecture.canary.ui.side.node.UsesEtcd;
import io.lifeboat.console.architecture.canary.ui.trend.Pong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Who may know whom in the console; each rule is shown to bite by a canary. */
@Tag("architecture")
final class ConsoleArchitectureTest {
  private static final String CONSOLE = "io.lifeboat.console";
  private static final String CLUSTER = "io.lifeboat.cluster";
  private static final JavaClasses CLASSES =
      House.mainCode().that(JavaClass.Predicates.resideInAPackage(CONSOLE + ".."));

  @TestFactory
  Stream<DynamicTest> noJavaFxOutsideUi() {
    return guarded(
        ConsoleRules.noJavaFxOutsideTheWindow(CONSOLE),
        ConsoleRules.noJavaFxOutsideTheWindow(Canaries.ROOT),
        Set.of(LogicWithAColour.class, CommandWithAWindow.class));
  }

  @TestFactory
  Stream<DynamicTest> onlyKeystrokesReadsShortcutKey() {
    return guarded(
        ConsoleRules.shortcutKeyIsReadInOneClass(CONSOLE),
        ConsoleRules.shortcutKeyIsReadInOneClass(Canaries.ROOT),
        Set.of(ReadsShortcutKey.class));
  }

  @TestFactory
  Stream<DynamicTest> onlyUiHasViews() {
    return guarded(
        ConsoleRules.viewsOnlyInTheWindow(CONSOLE),
        ConsoleRules.viewsOnlyInTheWindow(Canaries.ROOT),
        Set.of(KnowsAView.class));
  }

  @TestFactory
  Stream<DynamicTest> noAtomix() {
    return guarded(
        ConsoleRules.noAtomix(CONSOLE),
        ConsoleRules.noAtomix(Canaries.ROOT),
        Set.of(KnowsTheEngine.class));
  }

  @TestFactory
  Stream<DynamicTest> uiUsesOnlyClusterPortAndValues() {
    return guarded(
        ConsoleRules.windowKnowsPortAndValuesOnly(CONSOLE, CLUSTER),
        ConsoleRules.windowKnowsPortAndValuesOnly(Canaries.ROOT, Canaries.ROOT + ".cluster"),
        Set.of(LooksIntoARoom.class));
  }

  @TestFactory
  Stream<DynamicTest> applicationDoesNotDependOnOuterLayers() {
    return guarded(
        ConsoleRules.applicationKnowsNoSurface(CONSOLE),
        ConsoleRules.applicationKnowsNoSurface(Canaries.ROOT),
        Set.of(KnowsAView.class));
  }

  @TestFactory
  Stream<DynamicTest> stateDoesNotDependOnReducerOrNarration() {
    return guarded(
        ConsoleRules.stateKnowsNeitherReducerNorNarration(CONSOLE),
        ConsoleRules.stateKnowsNeitherReducerNorNarration(Canaries.ROOT),
        Set.of(KnowsItsReducer.class));
  }

  @TestFactory
  Stream<DynamicTest> uiDoesNotDependOnCliOrBootstrap() {
    return guarded(
        ConsoleRules.windowKnowsNoWiring(CONSOLE),
        ConsoleRules.windowKnowsNoWiring(Canaries.ROOT),
        Set.of(KnowsTheWiring.class));
  }

  @TestFactory
  Stream<DynamicTest> noPackageCycles() {
    return guarded(
        ConsoleRules.noCycles(CONSOLE),
        ConsoleRules.noCycles(Canaries.ROOT),
        Set.of(Ping.class, Pong.class, KnowsItsReducer.class, Folds.class));
  }

  @TestFactory
  Stream<DynamicTest> etcdIsUsedOnlyThroughItsWiring() {
    return guarded(
        ConsoleRules.etcdOnlyThroughItsWiring(CONSOLE),
        ConsoleRules.etcdOnlyThroughItsWiring(Canaries.ROOT),
        Set.of(UsesEtcd.class, QuotesEtcd.class));
  }

  /** It reads the sources of both modules, so comments and constants count too. */
  @Test
  void atMostFifteenFilesOutsideItsPackagesNameEtcd() throws IOException {
    List<String> naming = new ArrayList<>();
    for (Path file : House.allSources()) {
      String path = file.toString().replace('\\', '/');
      String name = path.replaceFirst(".*/src/main/java/", "");
      if (!name.equals(path)
          && !name.contains("/etcd/")
          && Files.readString(file).toLowerCase(Locale.ROOT).contains("etcd")) {
        naming.add(name);
      }
    }
    assertThat(naming)
        .contains("io/lifeboat/cluster/model/EngineKind.java")
        .hasSizeLessThanOrEqualTo(15);
  }

  @Test
  void scansOnlyConsoleMainClasses() {
    assertThat(CLASSES).isNotEmpty();
    assertThat(CLASSES).allMatch(each -> each.getPackageName().startsWith(CONSOLE));
    assertThat(CLASSES.contain(ConsoleArchitectureTest.class)).isFalse();
  }

  private static Stream<DynamicTest> guarded(
      ArchRule house, ArchRule canary, Set<Class<?>> offenders) {
    return Stream.of(
        dynamicTest("holds", () -> house.check(CLASSES)),
        dynamicTest(
            "finds its canary", () -> Canaries.assertFound(canary, Canaries.BARE, offenders)));
  }
}
