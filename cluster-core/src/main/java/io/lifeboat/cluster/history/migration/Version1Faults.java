package io.lifeboat.cluster.history.migration;

import com.google.common.collect.ImmutableSet;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The commands that cause faults. Ten faults shared the command {@code hazard}, which named the
 * fault in a field and always had {@code seconds}.
 */
final class Version1Faults {
  private static final Set<String> WITH_SECONDS =
      ImmutableSet.of("skew-clock", "expire-certificate");

  private Version1Faults() {}

  static void upgrade(ObjectNode fact) {
    if (fact.path("command") instanceof ObjectNode command
        && command.path("do").asString("").equals("hazard")
        && command.path("hazard").isString()) {
      String word = command.remove("hazard").asString().toLowerCase(Locale.ROOT).replace('_', '-');
      command.put("do", word);
      if (!WITH_SECONDS.contains(word)) {
        command.remove("seconds");
      }
    }
  }
}
