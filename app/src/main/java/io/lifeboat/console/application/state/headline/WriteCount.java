package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How many writes were acknowledged, and how many of them are lost.
 *
 * @param lost null when it is not known
 * @param isRolledBack whether it is not known because a backup replaced the data
 */
public record WriteCount(long written, @Nullable Long lost, boolean isRolledBack) {

  /** Empty before the first write. "None lost" needs a leader that could show a loss. */
  public static Optional<WriteCount> of(ConsoleState state) {
    Fact.WritesCounted ledger = state.client().writes();
    if (ledger == null) {
      return Optional.empty();
    }
    Long lost = ledger.lost();
    boolean proved = lost != null && lost > 0;
    boolean checked = state.service().leaderReady() && !state.safety().hasViolation();
    return Optional.of(
        new WriteCount(
            ledger.acknowledged(),
            proved || checked ? lost : null,
            Boolean.TRUE.equals(ledger.rolledBack())));
  }
}
