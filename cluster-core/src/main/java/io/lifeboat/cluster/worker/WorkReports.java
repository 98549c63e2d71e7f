package io.lifeboat.cluster.worker;

import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientAnswer.Cause;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.node.ClusterContext;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Admits the reports of the user's own program to the ledger. The tokens of two programs cannot be
 * compared, so it is closed while Lifeboat's workers run. Thread-safe.
 */
public final class WorkReports {
  private static final int MAX_NAMES = 4;
  private static final int MAX_NAME_CHARS = 24;
  private static final int MAX_PER_SECOND = 20;

  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{N}._-]{1," + MAX_NAME_CHARS + "}");

  private final ClusterContext context;
  private final Ledger ledger;
  private final Map<String, Report> latest = new HashMap<>();
  private boolean isClosed;
  private long second;
  private int reportsInSecond;
  private long reports;

  /**
   * @param token 0 once the program has gone quiet
   */
  private record Report(long number, long token, ReportPace pace) {}

  WorkReports(ClusterContext context, Ledger ledger) {
    this.context = context;
    this.ledger = ledger;
  }

  public synchronized ClientAnswer report(String name, long token) {
    ClientAnswer refusal = refusal(name, token);
    if (refusal != null) {
      return refusal;
    }
    Report before = latest.get(name);
    long nowMs = Math.floorDiv(context.environment.nanoTime(), 1_000_000);
    ReportPace pace = before == null ? ReportPace.first(nowMs) : before.pace.next(nowMs);
    Report report = new Report(++reports, token, pace);
    latest.put(name, report);
    if (before == null || before.token != token) {
      publish(name, token);
    }
    context.schedule(pace.patienceMs(), () -> markQuiet(name, report));
    return ledger
        .write(name, token, token)
        .<ClientAnswer>map(why -> new ClientAnswer.Refused(Cause.OLDER_TOKEN, why))
        .orElseGet(() -> new ClientAnswer.Served(null, 0, NodeId.CLIENT, false));
  }

  private @Nullable ClientAnswer refusal(String name, long token) {
    if (!NAME.matcher(name).matches()) {
      return new ClientAnswer.Refused(
          Cause.FORBIDDEN, Explanation.BAD_WORKER_NAME.of(MAX_NAME_CHARS));
    }
    if (token < 1) {
      return new ClientAnswer.Refused(Cause.FORBIDDEN, Explanation.BAD_TOKEN.of());
    }
    if (isClosed) {
      return new ClientAnswer.Refused(Cause.FORBIDDEN, Explanation.LEDGER_HAS_WORKERS.of());
    }
    if (!latest.containsKey(name) && latest.size() == MAX_NAMES) {
      return new ClientAnswer.Refused(Cause.FORBIDDEN, Explanation.TOO_MANY_WORKERS.of(MAX_NAMES));
    }
    long now = Math.floorDiv(context.environment.nanoTime(), 1_000_000_000);
    reportsInSecond = now == second ? reportsInSecond + 1 : 1;
    second = now;
    return reportsInSecond > MAX_PER_SECOND
        ? new ClientAnswer.Refused(Cause.TOO_MANY, Explanation.TOO_MANY_REPORTS.of(MAX_PER_SECOND))
        : null;
  }

  private synchronized void markQuiet(String name, Report last) {
    if (latest.replace(name, last, new Report(last.number, 0, last.pace))) {
      publish(name, 0);
    }
  }

  private void publish(String name, long token) {
    context.facts.offer(FactRecord.CONDUCTOR, new Fact.WorkerChanged(Worker.running(name, token)));
  }

  /** Returns false if a program has reported. */
  synchronized boolean tryClose() {
    isClosed = latest.isEmpty();
    return isClosed;
  }

  /** Forgets all writers. No report comes between that and its announcement. */
  synchronized void reopen(Runnable announce) {
    isClosed = false;
    latest.clear();
    ledger.clear();
    announce.run();
  }
}
