package io.lifeboat.cluster.model;

/**
 * The attempts of impatient clients in a period. All other figures count a request once.
 *
 * @param retries the attempts after a request's first
 * @param late the answers to attempts that their client had abandoned
 * @param abandoned the abandoned attempts that are still open at the end of the period
 */
public record AttemptFigures(long retries, long late, int abandoned) {
  /** The figures of this period and the next one together. */
  public AttemptFigures plus(AttemptFigures later) {
    return new AttemptFigures(retries + later.retries, late + later.late, later.abandoned);
  }
}
