package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.text.English.count;
import static io.lifeboat.cluster.text.English.list;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.LeaderlessService;
import io.lifeboat.cluster.checker.OperationCounter;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityFacts;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityResult;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.RepairPhase;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A condition at the end of a scenario. */
public sealed interface Check
    permits Check.Safety,
        Check.Linearizable,
        Check.ExpectedBroken,
        Check.DigestsAgree,
        Check.AcknowledgedWritesReadable,
        Check.Recovers,
        Check.UnavailableAtMost,
        Check.LeaderlessReads,
        Check.LeaderlessWrites,
        Check.LeaderChanges,
        Check.AlarmRaised,
        Check.Repaired,
        AlarmNotRaised,
        LatencyAtMost,
        ServedAtLeast,
        WorkCheck {
  /**
   * If the total scheduling delay of threads reaches this value, requests can time out without any
   * fault.
   */
  long BUSY_MS = 1_000;

  /** The stable name in files and reports. */
  String name();

  /** Evaluates the check for a run. */
  CheckResult evaluate(RunEvidence run);

  /** This check, or the one that takes its place with this algorithm. */
  default Check in(Algorithm algorithm) {
    return this;
  }

  /** A safety property of the algorithm, checked with the facts of all observers. */
  record Safety(SafetyProperty property) implements Check {
    @Override
    public Check in(Algorithm algorithm) {
      return new Safety(property.forAlgorithm(algorithm));
    }

    @Override
    public String name() {
      return property.checkName();
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      return run.safety().finding(property).asCheck();
    }
  }

  /** The client operations on each key have a legal order that agrees with their times. */
  record Linearizable() implements Check {
    @Override
    public String name() {
      return LinearizabilityResult.CHECK_NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      Fact.OperationsJudged judged = run.clientHistory();
      return judged == null
          ? new CheckResult(name(), Verdict.NOT_KNOWN, run.clientHistoryMissing())
          : LinearizabilityFacts.asCheck(judged);
    }
  }

  /**
   * The opposite of another check. A scenario that demonstrates a weakness succeeds when the other
   * check is broken.
   */
  record ExpectedBroken(Check check) implements Check {
    @Override
    public Check in(Algorithm algorithm) {
      return new ExpectedBroken(check.in(algorithm));
    }

    @Override
    public String name() {
      return check.name();
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      CheckResult result = check.evaluate(run);
      return switch (result.verdict()) {
        case BROKEN ->
            new CheckResult(
                name(), Verdict.HOLDS, "The check is broken, as expected. " + result.evidence());
        case HOLDS ->
            new CheckResult(
                name(),
                Verdict.BROKEN,
                "The check holds, but was expected to break. " + result.evidence());
        case NOT_KNOWN -> result;
      };
    }
  }

  /** All running replicas report the same digest at the same index at the end. */
  record DigestsAgree() implements Check {
    @Override
    public String name() {
      return DigestAgreement.NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      return run.digests();
    }
  }

  /** Every acknowledged write can be read at the end, and none took effect twice. */
  record AcknowledgedWritesReadable() implements Check {
    static final String NAME = "acknowledged-writes-readable";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      WriteAudit audit = run.audit();
      if (audit == null) {
        return new CheckResult(NAME, Verdict.NOT_KNOWN, run.auditMissing());
      }
      if (audit.lost() > 0 || audit.doubled() > 0) {
        return new CheckResult(NAME, Verdict.BROKEN, WriteEvidence.ofFindings(audit));
      }
      if (audit.unreadable() > 0) {
        return new CheckResult(NAME, Verdict.NOT_KNOWN, WriteEvidence.ofFindings(audit));
      }
      if (audit.acknowledged() == 0) {
        return new CheckResult(NAME, Verdict.NOT_KNOWN, "No write was acknowledged.");
      }
      return new CheckResult(NAME, Verdict.HOLDS, WriteEvidence.ofSuccess(audit));
    }
  }

  /**
   * Within this time after the last fault there is a leader, a write is acknowledged, and every
   * member that is up has applied it. The same must hold at each step that awaits a recovery.
   */
  record Recovers(long ms) implements Check {
    public static final String NAME = "recovers";
    static final long DEFAULT_MS = 10_000;

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      for (Verdict verdict : List.of(Verdict.BROKEN, Verdict.NOT_KNOWN)) {
        for (RecoveryResult recovery : run.recoveries()) {
          if (recovery.verdict() == verdict) {
            return new CheckResult(NAME, verdict, recovery.describe());
          }
        }
      }
      return run.faultsEnded()
          ? new CheckResult(NAME, Verdict.HOLDS, run.recoveries().getLast().describe())
          : new CheckResult(
              NAME, Verdict.NOT_KNOWN, "The run ended before its steps and faults did.");
    }
  }

  /** The total time in which no client request was acknowledged does not exceed this limit. */
  record UnavailableAtMost(long ms) implements Check {
    static final String NAME = "unavailable-at-most";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      Long unavailableMs = run.unavailableMs();
      if (unavailableMs == null) {
        return new CheckResult(NAME, Verdict.NOT_KNOWN, "The load never started.");
      }
      OperationCounter.Totals totals = run.operations();
      String seen =
          (unavailableMs == 0
                  ? "No complete outage was observed"
                  : "The service was unavailable for " + unavailableMs + " ms")
              + "; the limit is "
              + ms
              + " ms."
              + (totals.onlyRefusedMs() == 0
                  ? ""
                  : " For about "
                      + totals.onlyRefusedMs()
                      + " ms every new request was refused, which counts only while an earlier one"
                      + " was waiting.");
      if (unavailableMs - run.threadsLateMs() > ms) {
        return new CheckResult(NAME, Verdict.BROKEN, seen);
      }
      if (unavailableMs > ms) {
        return new CheckResult(NAME, Verdict.NOT_KNOWN, seen + " " + describeOverload(run));
      }
      if (totals.acknowledged() == 0) {
        return new CheckResult(
            NAME, Verdict.NOT_KNOWN, "No client was served, so no outage could be measured.");
      }
      if (run.factsMissing() > 0) {
        return new CheckResult(
            NAME, Verdict.NOT_KNOWN, seen + CheckResult.describeGap(run.factsMissing()));
      }
      return new CheckResult(NAME, Verdict.HOLDS, seen);
    }
  }

  /**
   * While there was no leader, replicas answered at least this share of reads and marked them as
   * possibly stale.
   */
  record LeaderlessReads(int atLeastPercent) implements Check {
    static final String NAME = "reads-answered-without-leader";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      LeaderlessService.Share reads = run.leaderless().of(false);
      return evaluateShare(
          run, NAME, "read", "answered", reads.answered(), reads.total(), atLeastPercent);
    }
  }

  /**
   * While there was no leader, at least this share of writes was refused with a reason instead of
   * timing out.
   */
  record LeaderlessWrites(int atLeastPercent) implements Check {
    static final String NAME = "writes-refused-without-leader";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      LeaderlessService.Share writes = run.leaderless().of(true);
      return evaluateShare(
          run,
          NAME,
          "write",
          "refused with a reason",
          writes.refused(),
          writes.total(),
          atLeastPercent);
    }
  }

  private static CheckResult evaluateShare(
      RunEvidence run,
      String name,
      String what,
      String how,
      long good,
      long all,
      int atLeastPercent) {
    if (all == 0) {
      return new CheckResult(
          name, Verdict.NOT_KNOWN, "No " + what + " was observed while there was no leader.");
    }
    double percent = 100.0 * good / all;
    String seen =
        String.format(
            Locale.ROOT,
            "While there was no leader, %d of %s (%.2f %%) %s %s; the minimum is %d %%.",
            good,
            count(all, what),
            percent,
            good == 1 ? "was" : "were",
            how,
            atLeastPercent);
    if (percent >= atLeastPercent) {
      return new CheckResult(name, Verdict.HOLDS, seen);
    }
    return run.threadsLateMs() < BUSY_MS
        ? new CheckResult(name, Verdict.BROKEN, seen)
        : new CheckResult(name, Verdict.NOT_KNOWN, seen + " " + describeOverload(run));
  }

  private static String describeOverload(RunEvidence run) {
    return SchedulingDelayMeter.describeOverload(run.threadsLateMs());
  }

  /**
   * The number of elections that were won is within a range.
   *
   * @param quietLastMs none may be won within this time before the end
   */
  record LeaderChanges(long atLeast, long atMost, long quietLastMs) implements Check {
    static final String NAME = "leader-changes";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      Symptoms seen = run.symptoms();
      if (seen == null) {
        return new CheckResult(NAME, Verdict.NOT_KNOWN, "The load never started.");
      }
      String changes =
          seen.elections() == 0
              ? "The leader did not change."
              : "The leader changed %s, and then stayed for the last %s ms."
                  .formatted(
                      seen.elections() == 1 ? "once" : seen.elections() + " times", seen.quietMs());
      if (run.factsMissing() > 0) {
        return new CheckResult(
            NAME, Verdict.NOT_KNOWN, changes + CheckResult.describeGap(run.factsMissing()));
      }
      if (seen.elections() < atLeast) {
        return new CheckResult(
            NAME, Verdict.BROKEN, changes + " The minimum is " + count(atLeast, "change") + ".");
      }
      if (seen.elections() <= atMost && seen.quietMs() >= quietLastMs) {
        return new CheckResult(NAME, Verdict.HOLDS, changes);
      }
      String excess =
          changes
              + (seen.elections() > atMost
                  ? (atMost == 0
                      ? " No change is allowed."
                      : " The limit is " + count(atMost, "change") + ".")
                  : " No change is allowed in the last " + quietLastMs + " ms.");
      return run.threadsLateMs() < BUSY_MS
          ? new CheckResult(NAME, Verdict.BROKEN, excess)
          : new CheckResult(NAME, Verdict.NOT_KNOWN, excess + " " + describeOverload(run));
    }
  }

  /**
   * Each of these alarms was raised.
   *
   * @param cleared whether they must also have cleared by the end
   */
  record AlarmRaised(List<String> alarms, boolean cleared) implements Check {
    static final String NAME = "alarm-raised";

    public AlarmRaised {
      alarms = List.copyOf(alarms);
    }

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      AlarmWatch.Seen seen = run.symptoms() == null ? null : run.symptoms().alarms();
      if (seen == null || run.factsMissing() > 0) {
        return new CheckResult(NAME, Verdict.NOT_KNOWN, "The alarms of the run are not known.");
      }
      List<String> missing = select(alarm -> !seen.raised().contains(alarm));
      if (!missing.isEmpty()) {
        String others =
            seen.raised().isEmpty()
                ? ""
                : " " + AlarmEvidence.of(new TreeSet<>(seen.raised()), "raised");
        return new CheckResult(
            NAME, Verdict.BROKEN, AlarmEvidence.of(missing, "not raised") + others);
      }
      List<String> lasting = select(alarm -> cleared && seen.active().contains(alarm));
      return lasting.isEmpty()
          ? new CheckResult(
              NAME,
              Verdict.HOLDS,
              AlarmEvidence.of(alarms, cleared ? "raised and cleared" : "raised"))
          : new CheckResult(
              NAME, Verdict.BROKEN, AlarmEvidence.of(lasting, "still active at the end"));
    }

    private List<String> select(Predicate<String> which) {
      return alarms.stream().filter(which).toList();
    }
  }

  /** A node was repaired, and the last repair of no node failed. */
  record Repaired() implements Check {
    static final String NAME = "repaired";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public CheckResult evaluate(RunEvidence run) {
      if (run.repairs().isEmpty()) {
        return new CheckResult(NAME, Verdict.BROKEN, "No repair was started.");
      }
      List<String> failed = nodes(run, RepairPhase.FAILED);
      if (!failed.isEmpty()) {
        return new CheckResult(NAME, Verdict.BROKEN, "The repair of " + list(failed) + " failed.");
      }
      List<String> open = nodes(run, RepairPhase.STARTED);
      return open.isEmpty()
          ? new CheckResult(
              NAME,
              Verdict.HOLDS,
              list(nodes(run, RepairPhase.COMPLETED), "was", "were") + " repaired.")
          : new CheckResult(
              NAME,
              Verdict.NOT_KNOWN,
              "The run ended before the repair of " + list(open) + " did.");
    }

    private static List<String> nodes(RunEvidence run, RepairPhase phase) {
      return run.repairs().stream()
          .filter(repair -> repair.phase() == phase)
          .map(repair -> repair.node().value())
          .toList();
    }
  }
}
