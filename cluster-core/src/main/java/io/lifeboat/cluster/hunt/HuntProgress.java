package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.checker.Verdict;

/**
 * The figures of a hunt so far.
 *
 * @param runs of drawn plans; the runs that shrink and reproduce a finding are {@code extraRuns}
 * @param undecided the runs that neither broke nor kept the promises
 * @param repeats the runs that showed an earlier finding again
 * @param atOnce how many clusters are running
 */
public record HuntProgress(
    long elapsedMs, int runs, int undecided, int findings, int repeats, int extraRuns, int atOnce) {

  /** Not known if nothing was found, but fewer than half of the runs were decided. */
  public Verdict verdict() {
    if (findings > 0) {
      return Verdict.BROKEN;
    }
    return runs == 0 || undecided * 2 > runs ? Verdict.NOT_KNOWN : Verdict.HOLDS;
  }
}
