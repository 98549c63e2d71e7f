package io.lifeboat.cluster.scenario;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.Reaction;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.text.JsonMappers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.ObjectWriter;

/**
 * The results of a run. The names in JSON are those of the components and never change. Unknown
 * values are null.
 *
 * @param scenario the scenario's name
 * @param seed for all random choices; in real time, not for the engine's own timers
 * @param durationMs how long the load and the steps took
 * @param unavailableMs how long no client request was acknowledged in that time
 * @param verdict broken if any check is broken, not known if any is not known, else holds
 * @param obstacle one sentence that says why the run did not take place; null when it did
 * @param clients how client requests ended; null when it is not known
 * @param startupMs from the start of the cluster to its first acknowledged write
 * @param algorithm "raft" or "paxos"; null in older reports, which all used Raft
 * @param engine its name; null for the usual engine of the algorithm
 * @param time "simulated", or null for real time
 * @param clockWaitedMs the time in which the machine did not let the cluster run, and which no
 *     other figure includes; null if there was none
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record ScenarioReport(
    String scenario,
    long seed,
    int nodes,
    long durationMs,
    Operations operations,
    List<Failover> failovers,
    @Nullable Long unavailableMs,
    DigestAgreement.Agreement digests,
    List<CheckResult> checks,
    Verdict verdict,
    @Nullable String obstacle,
    int electionTimeoutMs,
    int heartbeatMs,
    boolean flushOnCommit,
    @Nullable Long startupMs,
    List<StepReport> steps,
    Reaction reaction,
    @Nullable ClientSummary clients,
    @Nullable String algorithm,
    @Nullable UnansweredWrites unansweredWrites,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String engine,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String time,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long clockWaitedMs) {

  private static final ObjectWriter WRITER =
      JsonMappers.INDENTED
          .writer()
          .with(
              new DefaultPrettyPrinter(
                      Separators.createDefaultInstance()
                          .withObjectNameValueSpacing(Separators.Spacing.AFTER))
                  .withArrayIndenter(new DefaultIndenter("  ", "\n"))
                  .withObjectIndenter(new DefaultIndenter("  ", "\n")));

  public ScenarioReport {
    failovers = List.copyOf(failovers);
    checks = List.copyOf(checks);
    steps = List.copyOf(steps);
  }

  /**
   * The outcome of the writes whose clients got no answer, found by reading all keys at the end.
   */
  public record UnansweredWrites(long applied, long notApplied) {}

  /**
   * The number of client operations in the whole run.
   *
   * @param acknowledged reads and writes
   * @param lostAcknowledged acknowledged writes that were lost, null when it is not known
   * @param doubled writes that took effect more than once, null when it is not known
   */
  @JsonInclude(JsonInclude.Include.ALWAYS)
  public record Operations(
      long acknowledged,
      long refused,
      long failed,
      long notKnown,
      @Nullable Long lostAcknowledged,
      long acknowledgedReads,
      long acknowledgedWrites,
      @Nullable Long doubled) {}

  /** Whether all its times are simulated, and so measure no machine. */
  @JsonIgnore
  public boolean isSimulated() {
    return time != null;
  }

  /** The report as JSON, indented, with a trailing line break. */
  public String toJson() {
    return formatJson(this);
  }

  static String formatJson(Object report) {
    return WRITER.writeValueAsString(report) + "\n";
  }
}
