package io.lifeboat.console.application.scenario;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.function.Function;

/** Creates runners that know the console's alarms, and explain outcomes in its words. */
public final class ScenarioRunners {
  private ScenarioRunners() {}

  public static ScenarioRunner create(
      Function<ClusterConfig, ? extends AuditedCluster> clusters, RunLimits limits) {
    return new ScenarioRunner(clusters, limits, ConsoleAlarmWatch::new, ScenarioRunners::inEnglish);
  }

  static String inEnglish(EngineKind engine, Phrase phrase) {
    Object words = Phrases.toText(phrase);
    return words instanceof Text text
        ? Messages.of(Language.ENGLISH).forEngine(engine).format(text)
        : words.toString();
  }
}
