package io.lifeboat.console.application.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** For every kind of step, the check objects exactly if a real cluster never offers it. */
@Tag("slow")
class CheckAndRunAgreeTest {
  private static final Pattern NEVER =
      Pattern.compile("NEEDS_.*|ETCD_(OWN|NO|ONLY|PRE)_.*|PAXOS_(FIXED|NO|OWN|ALWAYS)_.*");

  @ParameterizedTest
  @EnumSource
  void checkObjectsToWhatTheClusterRefuses(EngineKind engine) throws Exception {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty());
    Map<String, Command> commands = new LinkedHashMap<>();
    for (String word : SampleSteps.words()) {
      commands.put(
          word, scenario(engine, word).steps().getFirst().action().sampleCommand().orElseThrow());
    }
    // The steps that work come last, because they leave the cluster in any state.
    List<String> words = new ArrayList<>(commands.keySet());
    words.sort(Comparator.comparing(word -> !objects(FileKind.SCENARIO, engine, word)));

    try (EmbeddedCluster cluster = new EmbeddedCluster(scenario(engine, "lose-site").config(92));
        ConsoleStore store = ConsoleStore.of(cluster)) {
      cluster.start().toCompletableFuture().get(90, TimeUnit.SECONDS);
      await().atMost(Duration.ofMinutes(1)).until(() -> store.latest().service().leaderReady());
      ConsoleState healthy = store.latest();
      for (String word : words) {
        boolean isRefused = isNeverOffered(cluster, commands.get(word));
        for (FileKind kind : FileKind.values()) {
          if (kind != FileKind.DEMONSTRATION || !engine.isExternal()) {
            assertThat(objects(kind, engine, word))
                .as("%s in a %s", word, kind)
                .isEqualTo(isRefused);
          }
        }
        Text onStage = CommandService.checkWithAllRights(commands.get(word), healthy).reason();
        assertThat(onStage != null && onStage.key() == FactsMsg.CANNOT_NOT_OFFERED)
            .as("%s on the stage", word)
            .isEqualTo(isRefused);
        cluster.submit(new NemesisCommand.RearmFaults());
      }
    }
  }

  private static boolean isNeverOffered(EmbeddedCluster cluster, Command command) {
    // Such a refusal needs no node, so a command that takes long is under way.
    Outcome outcome =
        cluster
            .submit(command)
            .outcome()
            .toCompletableFuture()
            .completeOnTimeout(Outcome.Ok.PLAIN, 5, TimeUnit.SECONDS)
            .join();
    return outcome instanceof Outcome.Fail fail
        && NEVER.matcher(fail.explanation().template().name()).matches();
  }

  private static Scenario scenario(EngineKind engine, String word) throws BadScenarioException {
    return ScenarioParser.parse(
        word, SampleSteps.file(FileKind.SCENARIO, engine, SampleSteps.step(word)));
  }

  private static boolean objects(FileKind kind, EngineKind engine, String word) {
    try {
      String text = SampleSteps.file(kind, engine, SampleSteps.step(word));
      return !FileCheck.of(kind, word, text).diagnostics().isEmpty();
    } catch (BadScenarioException e) {
      throw new AssertionError(e);
    }
  }
}
