package io.lifeboat.cluster.history.migration;

import io.lifeboat.cluster.text.JsonMappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.IOUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upgrades the facts of a recording in version 1, which releases up to 1.3.0 wrote, as they are
 * read. No other code knows what those releases wrote differently, and no file is rewritten.
 */
public final class Version1 {
  private Version1() {}

  /** Changes a fact into what version 2 holds. A fact that is not well formed is left alone. */
  public static void upgrade(ObjectNode fact) {
    Version1Defaults.upgrade(fact);
    Version1Faults.upgrade(fact);
    Version1Sentences.upgrade(fact);
    if (fact.path("command") instanceof ObjectNode command
        && command.path("do").asString("").equals("begin-drill")) {
      Version1Drills.upgrade(command);
    }
  }

  /** A table that is stored next to this class. */
  static JsonNode read(String name) {
    try {
      return JsonMappers.tree(
          IOUtils.toString(Version1.class.getResource(name), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
