package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonErrors;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.cluster.text.TextTooLongException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads what {@link ComparisonReport#toJson()} has written. Reading is strict: unknown, missing,
 * duplicate, mistyped or impossible values are refused.
 */
public final class ComparisonReader {
  /** Enough for nine runs of an hour. */
  public static final int MAX_BYTES = 32 * 1024 * 1024;

  private static final int MAX_RUNS = 64;
  private static final int MAX_NAME_CHARS = 100;
  private static final JsonMapper MAPPER = JsonMappers.strict(MAX_BYTES).build();

  private ComparisonReader() {}

  /**
   * Reads a report from a stream of at most 32 MiB.
   *
   * @throws IOException when it cannot be read
   */
  public static ComparisonReport read(InputStream in) throws IOException, BadReportException {
    try {
      return parse(TextFile.read(in, MAX_BYTES));
    } catch (TextTooLongException e) {
      throw new BadReportException(1, 1, FileError.AT_MOST.of(e.limit()), e);
    } catch (NotTextException e) {
      throw new BadReportException(e.line(), e.column(), FileError.UTF_8.of(), e);
    }
  }

  /** Reads a report from text. */
  public static ComparisonReport parse(String json) throws BadReportException {
    @Nullable ComparisonReport report;
    try {
      report = MAPPER.readValue(json, ComparisonReport.class);
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation();
      throw new BadReportException(
          at == null ? 1 : Math.max(1, at.getLineNr()),
          at == null ? 1 : Math.max(1, at.getColumnNr()),
          JsonErrors.describe(e),
          e);
    }
    if (report == null) {
      throw new BadReportException(FileError.REPORT_EXPECTED.of());
    }
    validate(report);
    return report;
  }

  private static void validate(ComparisonReport report) throws BadReportException {
    requireName(FileError.THE_SCENARIO.of(), report.scenario());
    String policy = report.policy();
    if (policy != null) {
      requireName(FileError.THE_POLICY.of(), policy);
    }
    int runs = report.runs().size();
    if (runs < 1 || runs > MAX_RUNS) {
      throw new BadReportException(FileError.RUN_COUNT.of(MAX_RUNS, runs));
    }
    for (int i = 0; i < runs; i++) {
      ComparedRun run = report.runs().get(i);
      int number = i + 1;
      requireName(FileError.THE_VARIANT.of(number), run.variant().name());
      if (run.report().nodes() < 1 || run.report().durationMs() < 0) {
        throw new BadReportException(FileError.IMPOSSIBLE_RUN.of(number));
      }
      validate(number, run.service());
      List<ServiceSecond> offered = run.offered();
      if (offered != null) {
        validateSeconds(number, offered, run.report().durationMs());
      }
    }
  }

  private static void validate(int run, List<ServiceMoment> moments) throws BadReportException {
    if (moments.size() > Comparison.MAX_MOMENTS) {
      throw new BadReportException(FileError.TOO_MANY_MOMENTS.of(run, Comparison.MAX_MOMENTS));
    }
    long last = 0;
    for (int i = 0; i < moments.size(); i++) {
      ServiceMoment moment = moments.get(i);
      if (moment.periodMs() < 1
          || moment.atMs() < last
          || moment.acknowledged() < 0
          || moment.refused() < 0
          || moment.inVain() < 0) {
        throw new BadReportException(FileError.IMPOSSIBLE_MOMENT.of(i + 1, run, moment));
      }
      last = moment.atMs();
    }
  }

  private static void validateSeconds(int run, List<ServiceSecond> seconds, long durationMs)
      throws BadReportException {
    if (seconds.size() > Comparison.MAX_MOMENTS) {
      throw new BadReportException(FileError.TOO_MANY_MOMENTS.of(run, Comparison.MAX_MOMENTS));
    }
    long last = -1;
    for (int i = 0; i < seconds.size(); i++) {
      ServiceSecond second = seconds.get(i);
      RequestCounts counts = second.counts();
      boolean hasNegative =
          LongStream.of(
                  counts.served(),
                  counts.fromReplica(),
                  counts.refused(),
                  counts.failed(),
                  counts.notKnown(),
                  counts.notSent(),
                  second.late(),
                  second.retries())
              .anyMatch(count -> count < 0);
      if (hasNegative
          || second.fromMs() <= last
          || second.fromMs() >= durationMs
          || second.late() > counts.answered()) {
        throw new BadReportException(FileError.IMPOSSIBLE_MOMENT.of(i + 1, run, second));
      }
      last = second.fromMs();
    }
  }

  private static void requireName(Phrase what, String name) throws BadReportException {
    if (name.isBlank() || name.length() > MAX_NAME_CHARS) {
      throw new BadReportException(FileError.NAME_LENGTH.of(what, MAX_NAME_CHARS));
    }
  }
}
