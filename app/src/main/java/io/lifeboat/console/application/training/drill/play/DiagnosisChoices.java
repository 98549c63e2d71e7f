package io.lifeboat.console.application.training.drill.play;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.MalfunctionKind.Family;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The kinds from which a trainee chooses: the actual ones, similar ones, and a family that does not
 * occur. The families are filled evenly, so that the list does not give the answer away.
 */
final class DiagnosisChoices {
  private static final int USUAL_SIZE = 6;
  private static final int MIN_WRONG = 3;

  private static final Set<MalfunctionKind> IN_TERMINAL =
      ImmutableSet.of(
          MalfunctionKind.NODE_KILLED,
          MalfunctionKind.NODE_FROZEN,
          MalfunctionKind.NODE_ISOLATED,
          MalfunctionKind.LINK_CUT,
          MalfunctionKind.LINK_SLOW,
          MalfunctionKind.BAD_WRITE,
          MalfunctionKind.FILE_DAMAGE,
          MalfunctionKind.DISK_WIPED,
          MalfunctionKind.DISK_SLOW,
          MalfunctionKind.HOST_STARVED,
          MalfunctionKind.QUOTA_EXCEEDED,
          MalfunctionKind.STORE_GROWTH,
          MalfunctionKind.CERTIFICATE_EXPIRY);

  /** What the checks before a planned change look for, whether or not the drill can draw it. */
  private static final Set<MalfunctionKind> BEFORE_CHANGE =
      ImmutableSet.of(
          MalfunctionKind.NODE_KILLED,
          MalfunctionKind.NODE_ISOLATED,
          MalfunctionKind.NODE_BEHIND,
          MalfunctionKind.FILE_DAMAGE,
          MalfunctionKind.DISK_WIPED,
          MalfunctionKind.STORE_NEARLY_FULL);

  /** The same for all such drills, because two of these kinds are never drawn as wrong choices. */
  private static final Set<MalfunctionKind> FOR_CUSTOMERS =
      ImmutableSet.of(
          MalfunctionKind.NODE_ISOLATED,
          MalfunctionKind.BAD_WRITE,
          MalfunctionKind.OVERLOAD,
          MalfunctionKind.RETRY_STORM,
          MalfunctionKind.WRONG_RULE,
          MalfunctionKind.FORGOTTEN_SWITCH);

  private DiagnosisChoices() {}

  /** With an external engine, the list is that of its runbook. */
  static List<MalfunctionKind> forDrill(Drill drill, Collection<MalfunctionKind> drawn, long seed) {
    Set<MalfunctionKind> actual = new HashSet<>(drawn);
    if (drill.isMixed()) {
      actual.add(MalfunctionKind.NOTHING_LASTING);
      if (!drill.needsTerminal()) {
        actual.add(MalfunctionKind.FORGOTTEN_SWITCH);
      }
    }
    if (count(actual, Family.WORKERS) > 0) {
      // One choice about workers would give the answer away.
      actual.addAll(List.of(MalfunctionKind.WORKER_PAUSED, MalfunctionKind.WORKER_DEADLINE));
    }
    if (drill.isPlannedChange()) {
      return Stream.of(MalfunctionKind.values())
          .filter(
              kind -> BEFORE_CHANGE.contains(kind) || drill.mayHave(kind) || actual.contains(kind))
          .toList();
    }
    if (drill.needsTerminal()) {
      return Stream.of(MalfunctionKind.values())
          .filter(kind -> IN_TERMINAL.contains(kind) || (actual.contains(kind) && !kind.isDeath()))
          .toList();
    }
    if (drill.asksFor(Standard.Answered.class) && !drill.isOnCall()) {
      return Stream.concat(FOR_CUSTOMERS.stream(), actual.stream())
          .map(kind -> kind.isDeath() ? MalfunctionKind.NODE_KILLED : kind)
          .distinct()
          .sorted()
          .toList();
    }
    return drill.isOnCall() ? all(actual) : of(actual, seed);
  }

  /** For a trainee on call, whose complaint would single out one of a few choices. */
  static List<MalfunctionKind> all(Collection<MalfunctionKind> actual) {
    return of(actual, 0, MalfunctionKind.values().length);
  }

  /** The same for the same malfunctions and seed, and sorted by family. */
  static List<MalfunctionKind> of(Collection<MalfunctionKind> actual, long seed) {
    return of(actual, seed, USUAL_SIZE);
  }

  private static List<MalfunctionKind> of(
      Collection<MalfunctionKind> actual, long seed, int leastSize) {
    Set<MalfunctionKind> chosen = EnumSet.noneOf(MalfunctionKind.class);
    actual.forEach(kind -> chosen.add(kind.isDeath() ? MalfunctionKind.NODE_KILLED : kind));
    int size = Math.max(leastSize, chosen.size() + MIN_WRONG);
    List<MalfunctionKind> rest = new ArrayList<>(List.of(MalfunctionKind.values()));
    rest.removeIf(kind -> chosen.contains(kind) || !kind.isUsualChoice());
    Collections.shuffle(rest, new SplittableRandom(seed));
    Comparator<MalfunctionKind> emptiestFamily =
        Comparator.comparingLong(kind -> count(chosen, kind.family()));
    while (chosen.size() < size && !rest.isEmpty()) {
      boolean hasDecoy = chosen.stream().anyMatch(kind -> count(actual, kind.family()) == 0);
      MalfunctionKind next =
          rest.stream()
              .filter(kind -> (count(chosen, kind.family()) > 0) == hasDecoy)
              .min(emptiestFamily)
              .orElse(rest.getFirst());
      rest.remove(next);
      chosen.add(next);
    }
    return List.copyOf(chosen);
  }

  private static long count(Collection<MalfunctionKind> kinds, Family family) {
    return kinds.stream().filter(kind -> kind.family() == family).count();
  }
}
