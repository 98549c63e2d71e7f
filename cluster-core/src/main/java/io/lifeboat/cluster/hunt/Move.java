package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.scenario.EventKind;
import java.util.List;
import java.util.function.Consumer;

/**
 * One kind of step with random parameters, and the steps that it needs before or after it.
 *
 * @param word the kind of step
 * @param weight how often it is drawn, relative to the other moves of its family
 * @param causes the events that tend to follow, at which a later fault can aim
 */
record Move(
    String word, Family family, int weight, List<EventKind> causes, Consumer<PlanDraft> draw) {
  /** A run uses the moves of a few families only. */
  enum Family {
    MEMBERS(22),
    DAMAGE(15),
    MESSAGES(18),
    ELECTIONS(5),
    CRASHES(6),
    PARTITIONS(5),
    COMPACTION(6),
    BACKUPS(5),
    REPAIRS(7),
    /** Its move is a whole episode. */
    RECOVERIES(10),
    MEMORY(7),
    LOAD(2),
    SWITCHES(3),
    SURROUNDINGS(2);

    private final int weight;

    Family(int weight) {
      this.weight = weight;
    }

    /** Families in which consensus itself is at stake are drawn more often. */
    int weight() {
      return weight;
    }
  }
}
