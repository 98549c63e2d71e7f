package io.lifeboat.cluster.worker;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.text.Phrase;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The resource outside the cluster that workers write to. It keeps no contents. Thread-safe. */
final class Ledger {
  private final Consumer<Fact> facts;
  private final BooleanSupplier isFencing;
  private long highestToken;
  private long latestTenure;
  private String latestWriter = "";

  Ledger(Consumer<Fact> facts, BooleanSupplier isFencing) {
    this.facts = facts;
    this.isFencing = isFencing;
  }

  /**
   * Returns why the write is refused; empty if it is accepted.
   *
   * @param tenure rises with each new holder. Only the verdict "stale" uses it, because a real
   *     resource has nothing but the token, which a restore can set back
   */
  synchronized Optional<Phrase> write(String writer, long token, long tenure) {
    boolean isStale =
        tenure < latestTenure || (tenure == latestTenure && !writer.equals(latestWriter));
    boolean isRefused = token < highestToken && isFencing.getAsBoolean();
    if (tenure > latestTenure && !isRefused) {
      latestTenure = tenure;
      latestWriter = writer;
    }
    highestToken = Math.max(highestToken, token);
    facts.accept(new Fact.LedgerWritten(writer, token, isStale, !isRefused));
    return isRefused
        ? Optional.of(Explanation.TOKEN_IS_OLDER.of(token, highestToken))
        : Optional.empty();
  }

  synchronized void clear() {
    highestToken = 0;
    latestTenure = 0;
  }
}
