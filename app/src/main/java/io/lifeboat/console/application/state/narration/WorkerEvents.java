package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes the workers' election, and the writes that the ledger should not have got. */
final class WorkerEvents {
  private WorkerEvents() {}

  static EventText timesSet(NarrationContext context, LeaseTimes times) {
    return event(Severity.NOTICE, WorkerFormatter.times(times), WorkerMsg.TIMES_WHY)
        .withCauses(context.commandAsCause());
  }

  static EventText removed(NarrationContext context) {
    return event(Severity.NOTICE, Text.of(WorkerMsg.REMOVED), WorkerMsg.REMOVED_WHY)
        .withCauses(context.commandAsCause());
  }

  /** Null for a change that the trainee does not see. */
  static @Nullable EventText changed(NarrationContext context, Worker now) {
    WorkersState before = context.before().work().workers();
    String name = now.name();
    if (before.times() == null) {
      return now.token() > 0
          ? event(
              Severity.NOTICE,
              Text.of(WorkerMsg.REPORTS, name, WorkerFormatter.token(now.token())),
              WorkerMsg.REPORTS_WHY)
          : event(Severity.NOTICE, Text.of(WorkerMsg.QUIET, name), WorkerMsg.REPORTS_WHY);
    }
    Worker was =
        before.named(name).orElseGet(() -> new Worker(name, 0, Worker.Status.KILLED, false));
    if (now.status() != was.status()) {
      return statusChanged(context, was, now).withCauses(context.commandAsCause());
    }
    if (now.cutOff() != was.cutOff()) {
      return event(
              now.cutOff() ? Severity.ABNORMAL : Severity.NOTICE,
              Text.of(now.cutOff() ? WorkerMsg.CUT : WorkerMsg.RECONNECTED, name),
              WorkerMsg.CUT_WHY)
          .withCauses(context.commandAsCause());
    }
    if (now.token() == was.token()) {
      return null;
    }
    if (now.token() == 0) {
      return event(Severity.ABNORMAL, Text.of(WorkerMsg.GIVES_UP, name), WorkerMsg.GIVES_UP_WHY);
    }
    Text title = Text.of(WorkerMsg.TAKES_LEASE, name, WorkerFormatter.token(now.token()));
    return context.after().work().workers().areTokensSetBack()
        ? event(Severity.ABNORMAL, title, WorkerMsg.SET_BACK_WHY)
        : event(Severity.NOTICE, title, WorkerMsg.TAKES_LEASE_WHY);
  }

  private static EventText statusChanged(NarrationContext context, Worker was, Worker now) {
    ConsoleState state = context.after();
    String name = now.name();
    return switch (now.status()) {
      case KILLED ->
          event(Severity.ABNORMAL, Text.of(WorkerMsg.KILLED, name), WorkerMsg.KILLED_WHY);
      case FROZEN ->
          state.ledger().hidden()
              ? event(
                  Severity.ABNORMAL,
                  Text.of(WorkerMsg.GOES_SILENT, name),
                  WorkerMsg.GOES_SILENT_WHY)
              : event(Severity.ABNORMAL, Text.of(WorkerMsg.FREEZES, name), WorkerMsg.FREEZES_WHY);
      case RUNNING ->
          was.status() == Worker.Status.KILLED
              ? event(Severity.NORMAL, Text.of(WorkerMsg.STARTS, name), WorkerMsg.TAKES_LEASE_WHY)
              : event(
                  Severity.NOTICE,
                  Text.of(WorkerMsg.RESUMES, name, WorkerFormatter.lastFreeze(name, 0, state)),
                  WorkerMsg.RESUMES_WHY);
    };
  }

  /** Only the first of a series is an event. */
  static @Nullable EventText written(NarrationContext context, Fact.LedgerWritten write) {
    if ((write.accepted() && !write.stale())
        || context
            .before()
            .work()
            .recentWrites(context.record().atMicros())
            .anyMatch(write::equals)) {
      return null;
    }
    return write.accepted()
        ? event(Severity.ABNORMAL, WorkerFormatter.verdict(write), WorkerMsg.ACCEPTS_STALE_WHY)
        : event(Severity.NOTICE, WorkerFormatter.verdict(write), WorkerMsg.REFUSES_WHY);
  }

  private static EventText event(Severity severity, Text title, WorkerMsg why) {
    return EventText.of(Category.CLIENT, severity, title, Text.of(why), Set.of());
  }
}
