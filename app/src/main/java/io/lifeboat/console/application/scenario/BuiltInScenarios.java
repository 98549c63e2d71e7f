package io.lifeboat.console.application.scenario;

import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.console.application.files.BuiltInFile;
import java.util.List;

/** The built-in scenarios. */
public final class BuiltInScenarios {
  /** Their names, in the recommended order. */
  public static final List<String> NAMES =
      List.of(
          "steady",
          "leader-loss",
          "leader-isolated",
          "leader-frozen",
          "leader-stopped",
          "leader-transfer",
          "minority-partition",
          "rolling-restart",
          "bridge",
          "majorities-ring",
          "one-way-cut",
          "slow-links",
          "lossy-links",
          "reorder-and-duplicate",
          "narrow-link",
          "held-message",
          "forced-election",
          "split-vote",
          "lagging-candidate",
          "paxos-holes",
          "paxos-duel",
          "etcd-stale-read",
          "out-of-memory",
          "certificates-expire",
          "stranger",
          "flapping-leader",
          "relentless",
          "membership-change",
          "slow-client",
          "burst-on-a-hot-key",
          "overload",
          "retry-storm",
          "reads-without-leader",
          "two-leaders",
          "two-leaders-guarded",
          "unfinished-removals",
          "unfinished-removals-guarded",
          "unknown-candidate",
          "unknown-candidate-guarded",
          "copied-damage",
          "copied-damage-guarded",
          "bit-flip-and-crash",
          "bit-flip-and-crash-bare",
          "paxos-bit-flip",
          "paxos-bit-flip-bare",
          "silent-change",
          "software-bug",
          "paused-holder",
          "paused-holder-fenced");

  /** The extension of their file names. */
  public static final String SUFFIX = ".json";

  private BuiltInScenarios() {}

  /** Loads a built-in scenario. */
  public static Scenario load(String name) {
    return BuiltInFile.read("scenarios", name + SUFFIX, ScenarioParser::read);
  }
}
