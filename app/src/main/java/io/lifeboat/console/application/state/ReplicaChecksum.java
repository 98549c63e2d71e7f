package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What every view says about a replica's checksum. All digits of one state are of one index, and
 * are equal only for equal digests.
 *
 * @param digits null if the replica has no checksum that can stand next to the others
 * @param behind how many entries it lacks, if it is {@link Standing#BEHIND}
 */
public record ReplicaChecksum(Standing standing, @Nullable String digits, long behind) {
  private static final int MIN_DIGITS = 4;
  private static final KeysByName<Standing> VERDICTS =
      KeysByName.of(Standing.class, ReplicasMsg.class, "*");

  /** How a replica compares with the others. */
  public enum Standing {
    AGREES,
    DIFFERS,
    /** Replicas differ, and it is not known which is right. */
    DISPUTED,
    /** Its memory was changed, and its running checksum does not show that. */
    CHANGED,
    /** Its memory may agree, but its files do not. */
    FILE_DAMAGED,
    MISSING,
    BEHIND,
    NOT_RUNNING,
    NOT_COMPARED;

    public boolean isTrouble() {
      return this == DIFFERS
          || this == DISPUTED
          || this == CHANGED
          || this == FILE_DAMAGED
          || this == MISSING;
    }
  }

  public static ReplicaChecksum of(ConsoleState state, ObservedNode node) {
    NodeScans files = state.detection().filesOf(node.node());
    if (files.isDiskEmpty()) {
      return new ReplicaChecksum(Standing.MISSING, null, 0);
    }
    ReplicaChecksum memory = ofMemory(state, node);
    return !memory.standing.isTrouble()
            && (files.isDamaged() || state.ledger().hasDamaged(node.node(), FaultKind.FILES))
        ? new ReplicaChecksum(Standing.FILE_DAMAGED, memory.digits, 0)
        : memory;
  }

  private static ReplicaChecksum ofMemory(ConsoleState state, ObservedNode node) {
    if (!node.canParticipate() && node.status() != NodeStatus.FROZEN) {
      return new ReplicaChecksum(
          node.status().isUp() ? Standing.NOT_COMPARED : Standing.NOT_RUNNING, null, 0);
    }
    String digest = node.digest();
    List<String> witnesses = digests(state, other -> !isSuspect(state, other));
    if (isSuspect(state, node)) {
      return digest == null || witnesses.isEmpty() || witnesses.contains(digest)
          ? new ReplicaChecksum(Standing.CHANGED, null, 0)
          : new ReplicaChecksum(Standing.DIFFERS, digits(state, digest), 0);
    }
    if (digest == null) {
      long behind = state.highestCommitIndex() - node.indexes().applied();
      boolean lacksIndex =
          state.run().engine().has(EngineKind.Trait.REVISIONS)
              || node.indexes().applied() < node.digestIndex();
      return lacksIndex && behind > 0 && node.digestIndex() > 0
          ? new ReplicaChecksum(Standing.BEHIND, null, behind)
          : new ReplicaChecksum(Standing.NOT_COMPARED, null, 0);
    }
    return new ReplicaChecksum(vote(state, digest, witnesses), digits(state, digest), 0);
  }

  private static Standing vote(ConsoleState state, String digest, List<String> witnesses) {
    int same = Collections.frequency(witnesses, digest);
    if (same == witnesses.size()) {
      return same > 1 ? Standing.AGREES : Standing.NOT_COMPARED;
    }
    int most =
        witnesses.stream()
            .mapToInt(each -> Collections.frequency(witnesses, each))
            .max()
            .orElseThrow();
    if (most < Quorum.of(state.members().voters().size()) || state.detection().isUndecided()) {
      return Standing.DISPUTED;
    }
    return same == most ? Standing.AGREES : Standing.DIFFERS;
  }

  private static boolean isSuspect(ConsoleState state, ObservedNode node) {
    return state.detection().stateOf(node.node()).integrity() == Integrity.DAMAGED
        || state.ledger().hasDamaged(node.node(), FaultKind.STATE);
  }

  private static List<String> digests(ConsoleState state, Predicate<ObservedNode> filter) {
    return state.nodes().stream()
        .filter(filter)
        .flatMap(node -> Stream.ofNullable(node.digest()))
        .toList();
  }

  /** As many digits as it takes to tell all digests apart. */
  private static String digits(ConsoleState state, String digest) {
    List<String> all = digests(state, node -> true);
    int length = MIN_DIGITS;
    for (String one : all) {
      for (String other : all) {
        if (!one.equals(other)) {
          length = Math.max(length, Arrays.mismatch(one.toCharArray(), other.toCharArray()) + 1);
        }
      }
    }
    return digest.substring(0, Math.min(length, digest.length()));
  }

  /** The standing in a word or two. */
  public Text verdict() {
    return standing == Standing.BEHIND ? VERDICTS.text(standing, behind) : VERDICTS.text(standing);
  }

  /** "= 3fa9", "≠ 3fa9" or "212 behind", for a narrow place. */
  public Text brief() {
    if (digits == null || standing == Standing.FILE_DAMAGED) {
      return verdict();
    }
    return Text.of(ReplicasMsg.PLAIN, (standing == Standing.AGREES ? "= " : "") + signedDigits());
  }

  /** "3fa9", or with a sign if it does not agree; empty without digits. */
  public String signedDigits() {
    String sign =
        switch (standing) {
          case DIFFERS -> "≠ ";
          case DISPUTED -> "? ";
          default -> "";
        };
    return digits == null ? "" : sign + digits;
  }

  /** Whether the digits are not those of the majority. */
  public boolean differs() {
    return standing == Standing.DIFFERS || standing == Standing.DISPUTED;
  }
}
