package io.lifeboat.cluster.checker;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collection;

/** The result of a check. The names in JSON are stable: "holds", "broken", "not known". */
public enum Verdict {
  @JsonProperty("holds")
  HOLDS,
  @JsonProperty("broken")
  BROKEN,
  /** The facts do not suffice for a verdict. This never means "holds". */
  @JsonProperty("not known")
  NOT_KNOWN;

  /**
   * The verdict on several checks: broken if any is broken, not known if any is not known or there
   * is none, else holds.
   */
  public static Verdict overall(Collection<Verdict> verdicts) {
    if (verdicts.contains(BROKEN)) {
      return BROKEN;
    }
    return verdicts.isEmpty() || verdicts.contains(NOT_KNOWN) ? NOT_KNOWN : HOLDS;
  }
}
