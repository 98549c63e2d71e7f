package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.healing.Deviation.Kind;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;

/** Describes what was healed and what was not, as parts of a sentence. */
final class HealingFormatter {
  private HealingFormatter() {}

  /**
   * Describes the completed repairs.
   *
   * @param faults the number of faults
   */
  static List<Text> describeCompleted(List<Deviation> all, int faults) {
    List<Text> parts = new ArrayList<>();
    if (has(Kind.FAULTS, all)) {
      parts.add(Text.of(HealingMsg.DO_FAULTS, faults));
    } else if (has(Kind.LOCK, all)) {
      parts.add(Text.of(HealingMsg.DO_UNLOCK));
    }
    addForEachNode(Kind.SILENT, HealingMsg.DO_CONTINUE, all, parts);
    addIfPresent(Kind.CERTIFICATES, HealingMsg.DO_RENEW, all, parts);
    addForEachNode(Kind.DOWN, HealingMsg.DO_START, all, parts);
    addForEachNode(Kind.DAMAGE, HealingMsg.DO_REBUILD, all, parts);
    addForEachNode(Kind.MISSING, HealingMsg.DO_ADD, all, parts);
    if (!has(Kind.DAMAGE, all)) {
      addIfPresent(Kind.DIFFERENCE, HealingMsg.DO_COMPARE, all, parts);
    }
    long switches = all.stream().filter(each -> each.kind() == Kind.SWITCH).count();
    if (switches > 0) {
      parts.add(Text.of(HealingMsg.DO_SWITCHES, switches));
    }
    addIfPresent(Kind.LEVEL, HealingMsg.DO_LEVEL, all, parts);
    return parts;
  }

  /** Healing keeps the user's tolerance level, so a sentence that says "normal" names a low one. */
  static Text withTolerance(Text normal, ConsoleState state) {
    return state
        .degradation()
        .lowTolerance()
        .map(low ->
            Wording.joinSentences(
                normal, Text.of(HealingMsg.TOLERANCE_STAYS, DegradationFormatter.of(low))))
        .orElse(normal);
  }

  /** Describes the remaining problems. */
  static List<Text> describeRemaining(List<Deviation> all) {
    List<Text> parts = new ArrayList<>();
    addForEachNode(Kind.SILENT, HealingMsg.LEFT_SILENT, all, parts);
    addIfPresent(Kind.FAULTS, HealingMsg.LEFT_FAULTS, all, parts);
    addIfPresent(Kind.LOCK, HealingMsg.LEFT_LOCK, all, parts);
    addIfPresent(Kind.CERTIFICATES, HealingMsg.LEFT_CERTIFICATES, all, parts);
    addForEachNode(Kind.DOWN, HealingMsg.LEFT_DOWN, all, parts);
    addForEachNode(Kind.DAMAGE, HealingMsg.LEFT_DAMAGE, all, parts);
    addForEachNode(Kind.MISSING, HealingMsg.LEFT_MISSING, all, parts);
    addIfPresent(Kind.DIFFERENCE, HealingMsg.LEFT_DIFFERENCE, all, parts);
    addIfPresent(Kind.SWITCH, HealingMsg.LEFT_SWITCHES, all, parts);
    addIfPresent(Kind.LEVEL, HealingMsg.LEFT_LEVEL, all, parts);
    return parts;
  }

  private static void addIfPresent(
      Kind kind, HealingMsg words, List<Deviation> all, List<Text> parts) {
    if (has(kind, all)) {
      parts.add(Text.of(words));
    }
  }

  private static void addForEachNode(
      Kind kind, HealingMsg words, List<Deviation> all, List<Text> parts) {
    all.stream()
        .filter(each -> each.kind() == kind)
        .forEach(each -> parts.add(Text.of(words, new NodeId(each.what()))));
  }

  private static boolean has(Kind kind, List<Deviation> all) {
    return all.stream().anyMatch(each -> each.kind() == kind);
  }
}
