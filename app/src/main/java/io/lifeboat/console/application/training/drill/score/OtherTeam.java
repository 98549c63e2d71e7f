package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The team that mends what the trainee cannot. A right diagnosis calls it. */
public final class OtherTeam {
  private OtherTeam() {}

  /** How long it still works on the diagnosed malfunctions; empty if none of them needs it. */
  public static OptionalLong remainingMicros(DrillProgress progress) {
    return progress.malfunctions().stream()
        .filter(each -> !isReplaced(each, progress))
        .flatMapToLong(each -> remainingMicros(each, progress).stream())
        .max();
  }

  private static OptionalLong remainingMicros(StartedMalfunction started, DrillProgress progress) {
    Long called = started.diagnosedMicros();
    if (called == null) {
      return OptionalLong.empty();
    }
    long worked = progress.time().holds().elapsedMicros(called, progress.time().nowMicros());
    return describing(started, progress)
        .filter(each -> each.repairedAfterMs() > 0)
        .mapToLong(each -> Math.max(0, each.repairedAfterMs() * 1_000 - worked))
        .max();
  }

  /** A drill may have two malfunctions of one kind, of which the seed has drawn one. */
  private static Stream<Malfunction> describing(
      StartedMalfunction started, DrillProgress progress) {
    List<Malfunction> drawn =
        progress.drill().selectMalfunctions(progress.seed()).stream()
            .filter(each -> each.kind() == started.kind())
            .toList();
    return drawn.isEmpty()
        ? progress.drill().malfunctions().stream()
            .flatMap(pool -> pool.of().stream())
            .filter(each -> each.kind() == started.kind())
        : drawn.stream();
  }

  /** What the people on the spot have said about the diagnosed malfunctions. */
  public static Stream<BilingualText> reports(DrillProgress progress) {
    return progress.malfunctions().stream()
        .filter(started -> started.diagnosedMicros() != null)
        .flatMap(started -> describing(started, progress))
        .flatMap(each -> Stream.ofNullable(each.report()));
  }

  /** Whether a diagnosis has called it, even if it is no longer needed. */
  public static boolean wasCalled(DrillProgress progress) {
    return progress.malfunctions().stream()
        .anyMatch(each -> remainingMicros(each, progress).isPresent());
  }

  /**
   * Whether other members have taken the place of the malfunction's nodes, or of one end of its
   * link. A member that returns under its name returns to the same machine, and to its fault.
   */
  public static boolean isReplaced(StartedMalfunction started, DrillProgress progress) {
    ConsoleState now = progress.left().state();
    long gone = started.nodes().stream().filter(node -> !now.members().isMember(node)).count();
    return gone > 0
        && (started.isOnOneLink() || gone == started.nodes().size())
        && now.members().voters().size() >= progress.drill().initialCluster().nodes();
  }

  /**
   * Whether nothing is left for the trainee to work around. The second fault of a mixed case hurts
   * no client by itself.
   */
  static boolean hasMendedAll(DrillProgress progress) {
    long mended =
        progress.malfunctions().stream()
            .filter(each -> remainingMicros(each, progress).equals(OptionalLong.of(0)))
            .count();
    return mended > 0 && (mended == progress.malfunctions().size() || progress.drill().isMixed());
  }
}
