package io.lifeboat.console.cli;

import static io.lifeboat.console.cli.CommandRun.outputOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads keys from a data directory, by running a scenario on it. */
final class StoredKeys {
  private StoredKeys() {}

  static ObjectNode read(String key, @Nullable String value) {
    return JsonMapper.shared()
        .createObjectNode()
        .put("do", "client-read")
        .put("key", key)
        .put("expectValue", value);
  }

  static void assertHolds(String data, ObjectNode... steps) throws IOException {
    ObjectNode scenario =
        JsonMapper.shared().createObjectNode().put("name", "read").put("durationMs", 1_000);
    scenario.putObject("workload").put("enabled", false);
    scenario.putArray("steps").addAll(List.of(steps));
    scenario.putArray("checks").addObject().put("name", "unavailable-at-most").put("ms", 60_000);
    Path file = Files.writeString(Path.of(data).resolveSibling("read.json"), scenario.toString());
    assertThat(outputOf("run", file.toString(), "--data", data)).contains("Verdict: holds");
  }
}
