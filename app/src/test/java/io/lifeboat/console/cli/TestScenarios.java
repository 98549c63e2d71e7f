package io.lifeboat.console.cli;

import io.lifeboat.cluster.hunt.PlanGenerator;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The scenarios that the tests play, as arguments of {@code lifeboat run}. */
final class TestScenarios {
  private static final Path REPAIRS = Path.of("src/test/resources/repair");

  private TestScenarios() {}

  /** The shipped scenarios of Raft and Paxos whose nodes run like this. */
  static List<String> shipped(Placement placement) {
    return BuiltInScenarios.NAMES.stream()
        .filter(name -> !BuiltInScenarios.load(name).engine().isExternal())
        .filter(name -> BuiltInScenarios.load(name).hosting().placement() == placement)
        .toList();
  }

  /** The shipped scenarios whose nodes run like this, and whose steps Paxos offers. */
  static List<String> shippedForPaxos(Placement placement) {
    return BuiltInScenarios.NAMES.stream()
        .filter(name -> BuiltInScenarios.load(name).hosting().placement() == placement)
        .filter(name ->
            ScenarioCompatibility.findProblem(
                    BuiltInScenarios.load(name).steps(), EngineKind.PAXOS, placement)
                .isEmpty())
        .toList();
  }

  static String repair(String name) {
    return REPAIRS.resolve(name + BuiltInScenarios.SUFFIX).toString();
  }

  /** The repair scenarios whose nodes run like this. */
  static List<String> repairs(Placement placement) throws IOException, BadScenarioException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(REPAIRS)) {
      for (Path file : files.sorted().toList()) {
        Scenario scenario = ScenarioParser.parse(file.toString(), Files.readString(file));
        if (scenario.hosting().placement() == placement) {
          found.add(file.toString());
        }
      }
    }
    return found;
  }

  static LongStream generatorSeeds() {
    return LongStream.range(3_000, 3_015);
  }

  /** Writes the hunt's plan for this seed into the folder. */
  static String generate(EngineKind engine, long seed, Path folder) throws IOException {
    String json = new PlanGenerator(engine, false, null).generate(seed).toJson("drawn", Map.of());
    return Files.writeString(folder.resolve("seed-" + seed + ".json"), json).toString();
  }
}
