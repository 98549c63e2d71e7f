package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.degradation.policy.LocatedFault;
import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.stream.Stream;

/**
 * An error or a warning, as the editor marks and lists it.
 *
 * @param line counted from 1, like the column; 0 when no single line is at fault
 * @param text the whole message, with its place
 */
public record DraftProblem(int line, int column, boolean isWarning, Text text) {
  /** The errors come first, because they prevent activation. */
  static List<DraftProblem> allOf(PolicyReview review) {
    return Stream.concat(
            review.errors().stream().map(DraftProblem::of),
            review.warnings().stream().map(DraftProblem::of))
        .toList();
  }

  private static DraftProblem of(LocatedFault error) {
    DraftFault fault = DraftFault.of(error.fault());
    Text text = Text.of(PolicyMsg.FAULT_WITHOUT_LINE, fault.kind(), fault.message());
    return at(fault.line(), error.column(), false, text);
  }

  private static DraftProblem of(PolicyWarning warning) {
    Text text = Text.of(PolicyMsg.WARNING, WarningTexts.of(warning));
    return at(warning.line(), warning.column(), true, text);
  }

  private static DraftProblem at(int line, int column, boolean isWarning, Text text) {
    Text placed = line > 0 ? Text.of(PolicyMsg.PROBLEM_AT, line, column, text) : text;
    return new DraftProblem(line, column, isWarning, placed);
  }
}
