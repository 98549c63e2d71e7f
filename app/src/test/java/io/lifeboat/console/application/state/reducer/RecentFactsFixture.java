package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.Facts;

/** Takes made-up facts as the console's store does: into the picture, and into what is kept. */
public final class RecentFactsFixture {
  private final RecentFacts facts = new RecentFacts();
  private ConsoleReducer reached = ConsoleReducer.initial();
  private int taken;

  public RecentFacts facts() {
    return facts;
  }

  /** The picture after all of them; those that were taken before are not taken again. */
  public ConsoleReducer fold(Facts run) {
    for (FactRecord record : run.records().subList(taken, run.records().size())) {
      facts.add(reached, record);
      reached = reached.next(record);
      taken++;
    }
    return reached;
  }
}
