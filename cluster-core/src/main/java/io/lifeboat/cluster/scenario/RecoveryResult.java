package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;

/**
 * Whether a cluster came back after its faults: a leader, an acknowledged write, and members that
 * have applied it.
 *
 * @param evidence one or two sentences in English
 * @param explained whether faults that were still in force explain a failure, such as a majority
 *     that is down. The cluster promises nothing then
 * @param waitedMs how long it took, or how long the runner waited
 * @param threadsLateMs the total delay of threads on this machine in that time
 * @param saturated whether the cluster kept working, but the machine was too slow for its load
 */
public record RecoveryResult(
    Stage reached,
    String evidence,
    boolean explained,
    long waitedMs,
    long threadsLateMs,
    boolean saturated) {

  /** How far the cluster came. */
  public enum Stage {
    NO_LEADER,
    NO_WRITE,
    MEMBER_BEHIND,
    RECOVERED
  }

  public Verdict verdict() {
    if (reached == Stage.RECOVERED) {
      return Verdict.HOLDS;
    }
    return !explained && (saturated || isOverloaded()) ? Verdict.NOT_KNOWN : Verdict.BROKEN;
  }

  /** Whether the cluster failed although nothing kept it from recovering. */
  public boolean isViolation() {
    return !explained && verdict() == Verdict.BROKEN;
  }

  /** The evidence, with the reason if there is no verdict. */
  public String describe() {
    if (verdict() != Verdict.NOT_KNOWN) {
      return evidence;
    }
    return isOverloaded()
        ? evidence + " " + SchedulingDelayMeter.describeOverload(threadsLateMs)
        : evidence
            + " But this machine was too busy: the cluster kept working, while all processors were"
            + " in use or the disk was slow.";
  }

  private boolean isOverloaded() {
    return SchedulingDelayMeter.isOverloaded(threadsLateMs, waitedMs);
  }
}
