package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.console.application.state.narration.ConflictFormatter;
import io.lifeboat.console.application.text.HtmlPage;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An HTML page with the verdicts on histories. */
public final class LinearizabilityPage {
  private LinearizabilityPage() {}

  record Section(
      String name,
      Text verdict,
      Text counts,
      @Nullable Text cutShort,
      @Nullable ConflictHtml conflict,
      @Nullable Text reason) {}

  /** Creates the page in the language of these messages. */
  public static String of(List<CheckedHistory> histories, Messages messages) {
    Text title =
        histories.size() == 1
            ? Text.of(LinearizabilityMsg.PAGE_TITLE, histories.getFirst().name())
            : Text.of(LinearizabilityMsg.PAGE_TITLE_MANY, histories.size());
    return new HtmlPage("histories.html", title, messages)
        .with("histories", histories.stream().map(each -> section(each, messages)).toList())
        .render();
  }

  private static Section section(CheckedHistory checked, Messages messages) {
    LinearizabilityResult result = checked.result();
    HistoryConflict conflict = result.conflict();
    return new Section(
        checked.name(),
        ConflictFormatter.verdict(result.verdict()),
        Text.of(LinearizabilityMsg.COUNTS, result.operations(), result.keys()),
        checked.history().isCutShort() ? Text.of(LinearizabilityMsg.CUT_SHORT) : null,
        conflict == null
            ? null
            : ConflictHtml.of(conflict, checked.history().faults(), checked.formatter(), messages),
        conflict == null && result.verdict() == Verdict.NOT_KNOWN
            ? checked.inconclusiveReason()
            : null);
  }
}
