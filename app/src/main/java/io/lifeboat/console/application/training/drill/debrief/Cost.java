package io.lifeboat.console.application.training.drill.debrief;

import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.clients.ServiceBar;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.Harm;
import io.lifeboat.console.application.training.drill.score.Harms;
import io.lifeboat.console.application.training.drill.score.PlayOutcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a play cost, next to doing nothing and a good play.
 *
 * @param harms those that matter most
 * @param note how the other plays were made; null without them
 * @param goodTitle names the faulty nodes of the good play if they are not the trainee's
 * @param good what the clients of the good play got, on a clock that starts at 0; null without it
 */
public record Cost(
    List<Harm> harms, @Nullable Text note, Text goodTitle, @Nullable ServiceHistory good) {
  private static final long SECOND = 1_000_000;

  public Cost {
    harms = List.copyOf(harms);
  }

  public static Cost of(DrillProgress progress) {
    ReferencePlays references = progress.references();
    List<Harm> harms = Harms.mainOf(progress);
    if (references == null) {
      return new Cost(harms, null, Text.of(HarmMsg.GOOD), null);
    }
    PlayOutcome own = PlayOutcomes.of(progress);
    List<NodeId> struck = references.good().struck();
    Text note =
        Text.of(
            HarmMsg.COMPARED,
            lengthOf(own),
            lengthOf(references.good()),
            lengthOf(references.nothing()));
    Text title =
        struck.equals(own.struck()) || struck.isEmpty()
            ? Text.of(HarmMsg.GOOD)
            : Text.of(HarmMsg.GOOD_ELSEWHERE, struck);
    return new Cost(harms, note, title, clientsOf(references.good()));
  }

  private static String lengthOf(PlayOutcome play) {
    return ElapsedTimeFormatter.minutes((play.seconds().size() - 1) * SECOND);
  }

  /** The last second is left out, because the play ended within it. */
  private static ServiceHistory clientsOf(PlayOutcome play) {
    List<ServiceBar> bars = new ArrayList<>();
    for (int i = 0; i < play.seconds().size() - 1; i++) {
      PlayOutcome.Second second = play.seconds().get(i);
      bars.add(new ServiceBar(i * SECOND, (i + 1) * SECOND, second.counts(), second.late(), 0));
    }
    List<ServiceMark> marks =
        play.actions().stream()
            .map(each ->
                new ServiceMark(
                    each.atMs() * 1_000,
                    ServiceMark.Kind.COMMAND,
                    CommandText.of(each.command()).name()))
            .toList();
    return ServiceHistory.ofPeriods(bars.size() * SECOND, bars, marks, true);
  }

  /** The good play's commands with their times. */
  public List<Text> goodSteps() {
    return Stream.ofNullable(good)
        .flatMap(history -> history.marks().stream())
        .map(mark ->
            Text.of(HarmMsg.STEP, ElapsedTimeFormatter.minutes(mark.atMicros()), mark.label()))
        .toList();
  }
}
