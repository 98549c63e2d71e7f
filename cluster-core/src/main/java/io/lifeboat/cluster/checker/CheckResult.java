package io.lifeboat.cluster.checker;

import static io.lifeboat.cluster.text.English.count;

/**
 * The verdict of one check, with its evidence.
 *
 * @param name the check's stable name, such as "one-leader-per-term"
 * @param evidence one or two plain sentences in English with the figures behind the verdict
 */
public record CheckResult(String name, Verdict verdict, String evidence) {
  /** A sentence that follows the evidence if facts were dropped, with its leading space. */
  public static String describeGap(long missingFacts) {
    return missingFacts == 0
        ? ""
        : " But " + count(missingFacts, "observation is", "observations are") + " missing.";
  }
}
