package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a check judges, by the time on the scenario's clock at which they were due.
 *
 * @param priority null for all
 * @param toMs null for the end of the run
 */
record RequestSelection(@Nullable RequestPriority priority, long fromMs, @Nullable Long toMs) {

  private static final Property<Shape.Words<RequestPriority>> PRIORITY =
      Property.constant("priority", RequestPriority.class).optional();
  private static final Property<Shape.Whole> FROM =
      Property.whole("fromMs", 0, ScenarioParser.MAX_DURATION_MS - 1, 0);
  private static final Property<Shape.Whole> TO =
      Property.whole("toMs", 1, ScenarioParser.MAX_DURATION_MS).optional();

  /** These fields of a check, and those that select its requests. */
  static List<Property<?>> fieldsAfter(Property<?>... own) {
    return Stream.concat(Stream.of(own), Stream.of(PRIORITY, FROM, TO)).toList();
  }

  static RequestSelection read(ObjectReader fields) {
    long fromMs = fields.wholeNumber(FROM);
    return new RequestSelection(
        fields.has(PRIORITY) ? fields.word(PRIORITY) : null,
        fromMs,
        fields.has(TO)
            ? Long.valueOf(fields.wholeNumber(TO, fromMs + 1, TO.shape().most()))
            : null);
  }

  /** Applies a check to these requests, as far as the run allows a verdict. */
  CheckResult judge(String name, RunEvidence run, Function<Requests, CheckResult> check) {
    Symptoms seen = run.symptoms();
    if (seen == null || run.factsMissing() > 0) {
      return new CheckResult(name, Verdict.NOT_KNOWN, "The requests of the run are not known.");
    }
    Requests requests = select(seen);
    if (requests.counts().due() == 0) {
      return new CheckResult(name, Verdict.NOT_KNOWN, "There were no " + describe() + ".");
    }
    CheckResult result = check.apply(requests);
    return result.verdict() == Verdict.BROKEN && run.threadsLateMs() >= Check.BUSY_MS
        ? new CheckResult(
            name,
            Verdict.NOT_KNOWN,
            result.evidence() + " " + SchedulingDelayMeter.describeOverload(run.threadsLateMs()))
        : result;
  }

  private Requests select(Symptoms seen) {
    long start = seen.clockStartMicros();
    // The slot in which the clock starts counts, because it has the requests of the first steps.
    long from = fromMs == 0 ? start - ServiceAccount.SLOT_MICROS / 2 : start + fromMs * 1_000;
    Requests due =
        seen.service().between(from, toMs == null ? Long.MAX_VALUE : start + toMs * 1_000);
    return priority == null ? due : due.only(priority);
  }

  /** For example "critical requests from 2000 to 5000 ms". */
  String describe() {
    String requests =
        priority == null ? "requests" : priority.name().toLowerCase(Locale.ROOT) + " requests";
    if (toMs != null) {
      return requests + " from " + fromMs + " to " + toMs + " ms";
    }
    return fromMs == 0 ? requests : requests + " after " + fromMs + " ms";
  }
}
