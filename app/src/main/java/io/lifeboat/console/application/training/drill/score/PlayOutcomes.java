package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures what a play has cost, in the same way for a trainee and for a reference play. */
public final class PlayOutcomes {
  private static final long SECOND = 1_000_000;

  private PlayOutcomes() {}

  public static PlayOutcome of(DrillProgress progress) {
    List<Requests> seconds = requestsBySecond(progress);
    List<RequestGroup> groups = RequestGroup.occurringIn(Requests.sum(seconds));
    return new PlayOutcome(
        seconds.stream().map(each -> toSecond(each, groups)).toList(),
        writesUndone(progress),
        Sets.union(progress.harm().wrongKeys(), progress.data().values().wrongKeys()).size(),
        Math.round(progress.harm().withheld()),
        progress.harm().withoutReserveMicros() / 1_000,
        progress.harm().staleWrites(),
        progress.harm().withoutWorkerMicros() / 1_000,
        IrreversibleSteps.taken(progress).stream().map(HarmTracker.Step::kind).toList(),
        progress.tasks().stream()
            .filter(task -> task.stage() == TaskState.Stage.MISSED)
            .map(task -> task.task().id())
            .toList(),
        progress.malfunctions().stream().flatMap(each -> each.nodes().stream()).distinct().toList(),
        actions(progress));
  }

  private static List<PlayOutcome.Action> actions(DrillProgress progress) {
    BiFunction<Long, Command, PlayOutcome.Action> timed =
        (atMicros, command) ->
            new PlayOutcome.Action(progress.time().elapsedMicros(atMicros) / 1_000, command);
    return Stream.concat(
            progress.response().actions().stream()
                .filter(TraineeAction::hasEffect)
                .map(each -> timed.apply(each.atMicros(), each.command())),
            progress.response().diagnoses().stream()
                .map(each ->
                    timed.apply(
                        each.atMicros(),
                        new LogbookCommand.Diagnose(each.malfunction(), each.nodes()))))
        .sorted(Comparator.comparingLong(PlayOutcome.Action::atMs))
        .toList();
  }

  /** Null if it is not known. */
  static @Nullable Long writesUndone(DrillProgress progress) {
    Long restored = progress.harm().restoredWrites();
    return restored == null
        ? null
        : (Long) (restored + Objects.requireNonNullElse(progress.data().lostWrites(), 0L));
  }

  /** The requests of each second on the drill's clock, which stands still during a hold. */
  public static List<Requests> requestsBySecond(DrillProgress progress) {
    DrillTime time = progress.time();
    int length = (int) Math.max(1, Math.ceilDiv(time.elapsedMicros(time.nowMicros()), SECOND));
    List<Requests> seconds = new ArrayList<>(Collections.nCopies(length, Requests.NONE));
    ServiceAccount account = progress.left().state().client().account();
    for (ServiceAccount.Slot slot : account.slotsBetween(time.begunMicros(), time.nowMicros())) {
      if (time.holds().pausedMicros(slot.fromMicros(), slot.fromMicros() + 1) == 0) {
        long middle = slot.fromMicros() + ServiceAccount.SLOT_MICROS / 2;
        int second = Math.clamp(time.elapsedMicros(middle) / SECOND, 0, length - 1);
        seconds.set(second, seconds.get(second).plus(slot.requests()));
      }
    }
    return seconds;
  }

  private static PlayOutcome.Second toSecond(Requests due, List<RequestGroup> groups) {
    Map<String, Long> notServed = new LinkedHashMap<>();
    for (RequestGroup group : groups) {
      long count = group.of(due).counts().notServed();
      if (count > 0) {
        notServed.put(EnumNames.kebabCase(group), count);
      }
    }
    return new PlayOutcome.Second(due.counts(), due.late(), notServed);
  }
}
