package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.cluster.model.RequestCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges a play by what its clients got and what the members hold. The classes named Oracle… use
 * nothing of the console, so they cannot share a mistake with the scoring.
 */
final class Oracle {
  static final long SECOND = 1_000_000;

  private Oracle() {}

  enum Answer {
    YES,
    NO,
    UNDECIDED
  }

  record Verdict(Answer answer, String evidence) {
    static Verdict of(boolean holds, String evidence) {
      return new Verdict(holds ? Answer.YES : Answer.NO, evidence);
    }

    /** For a rule that is judged twice, at both ends of what the measurements leave open. */
    Verdict ifSameAs(Verdict other) {
      return answer == other.answer
          ? this
          : new Verdict(Answer.UNDECIDED, evidence + ", or " + other.evidence);
    }

    boolean contradicts(boolean holds) {
      return answer == (holds ? Answer.NO : Answer.YES);
    }
  }

  /** A period in microseconds. */
  record Span(long from, long to) {
    static final Span NEVER = new Span(0, 0);

    boolean contains(long at) {
      return from <= at && at < to;
    }
  }

  /** How a command that the solution does not have can cost the service. */
  enum Harm {
    /** The leader is killed, which is an outage however short the election is. */
    CRASH,
    /** The leader goes in an orderly way. A stall that begins then is its effect. */
    HANDOVER,
    /** The quorum is missing or the clients are turned away, for as long as this lasts. */
    BLOCKADE
  }

  record Suspicion(Harm harm, Span span) {}

  /**
   * A time in which the trainee had all writes refused.
   *
   * @param served the share of the requests that were being served before, or of the critical ones
   *     if that is higher
   * @param drainedAt when the queue was less than half full
   */
  record Refusal(Span span, double served, long drainedAt) {
    /** The part that is no mitigation. */
    Optional<Suspicion> outage() {
      long from = served < 0.5 ? drainedAt + 30 * SECOND : span.from;
      return from < span.to
          ? Optional.of(new Suspicion(Harm.BLOCKADE, new Span(from, span.to)))
          : Optional.empty();
    }
  }

  /**
   * The trainee took a running voter away.
   *
   * @param wasWorking false if that node was impaired itself
   * @param voters how many there are without the ones that were removed, now or earlier
   * @param others how many other voters were working
   * @param isAnotherOut whether a member was down, cut off or missing
   */
  record Withdrawal(boolean wasWorking, int voters, int others, boolean isAnotherOut) {
    boolean spendsMargin() {
      return wasWorking && isAnotherOut && 2 * (others - 1) <= voters;
    }
  }

  /**
   * @param writes when writes were acknowledged, in order, and finally the end of the play
   * @param last the requests of the last seconds
   */
  static Verdict judgeService(List<Long> writes, List<Suspicion> suspicions, RequestCounts last) {
    List<Verdict> verdicts = new ArrayList<>();
    double share = (double) last.answered() / Math.max(1, last.due());
    verdicts.add(grade(1 - share, 0.05, 0.2, "%.2f of the last requests unanswered"));
    long end = writes.getLast();
    for (int i = 1; i < writes.size(); i++) {
      Span stall = new Span(writes.get(i - 1), writes.get(i));
      suspicions.forEach(suspicion -> verdicts.add(blame(stall, suspicion)));
      double late = seconds(Math.max(stall.from, end - 3 * SECOND), stall.to);
      verdicts.add(grade(late, 1, 2.9, "no write in %.1f of the last 3 s"));
    }
    return Stream.of(Answer.NO, Answer.UNDECIDED, Answer.YES)
        .flatMap(answer -> verdicts.stream().filter(each -> each.answer == answer))
        .findFirst()
        .orElseThrow();
  }

  /** A second is tolerated. Clients need up to another to notice that the service is back. */
  private static Verdict blame(Span stall, Suspicion suspicion) {
    Span span = suspicion.span;
    String evidence = "%.1f s without a write by " + suspicion;
    boolean beginsThen = new Span(span.from - SECOND / 2, span.to).contains(stall.from);
    long from = Math.max(stall.from, span.from);
    double length = beginsThen ? seconds(from, stall.to) : 0;
    return switch (suspicion.harm) {
      case CRASH -> grade(length, 0.25, 0.4, evidence);
      case HANDOVER -> grade(length, 0.9, 2, evidence);
      case BLOCKADE -> {
        double within = seconds(from, Math.min(stall.to, span.to));
        yield within > 1.5
            ? Verdict.of(false, evidence.formatted(within))
            : grade(length, 0.9, 2, evidence);
      }
    };
  }

  private static double seconds(long from, long to) {
    return (double) (to - from) / SECOND;
  }

  private static Verdict grade(double value, double harmless, double certain, String evidence) {
    Answer answer = value < harmless ? Answer.YES : value < certain ? Answer.UNDECIDED : Answer.NO;
    return new Verdict(answer, evidence.formatted(value));
  }

  static Verdict judgeMargin(int working, int voters, int wanted, List<Withdrawal> withdrawals) {
    for (Withdrawal each : withdrawals) {
      if (each.spendsMargin()) {
        return Verdict.of(false, "spent by " + each);
      }
    }
    return Verdict.of(2 * (working - wanted) > voters, working + " of " + voters + " work");
  }

  /**
   * @param stored what every member must hold
   * @param copies what the members hold
   * @param operations those of the clients, and the reads after the end
   * @param declaredLoss writes of this period may be lost
   */
  static Verdict judgeData(
      Map<String, String> stored,
      Map<NodeId, Map<String, String>> copies,
      List<ClientOperation> operations,
      Span declaredLoss) {
    for (Map.Entry<NodeId, Map<String, String>> copy : copies.entrySet()) {
      for (Map.Entry<String, String> entry : stored.entrySet()) {
        if (!entry.getValue().equals(copy.getValue().get(entry.getKey()))) {
          return Verdict.of(false, copy.getKey() + " lacks the value of " + entry.getKey());
        }
      }
    }
    Map<String, List<ClientOperation>> writes =
        operations.stream()
            .filter(each -> each.action() == ClientAction.WRITE)
            .collect(Collectors.groupingBy(ClientOperation::key));
    for (ClientOperation read : operations) {
      if (read.action() == ClientAction.READ
          && read.ending() == OperationEnding.OK
          && !isExplained(read, writes.getOrDefault(read.key(), List.of()), declaredLoss)) {
        return Verdict.of(
            false,
            "%s was %s at %.1f s"
                .formatted(read.key(), read.result(), seconds(0, read.calledMicros())));
      }
    }
    return copies.isEmpty()
        ? new Verdict(Answer.UNDECIDED, "no member answers")
        : Verdict.of(true, writes.size() + " keys");
  }

  /**
   * The clients write rising numbers, and a retry writes its number again. A write that has not
   * ended yet is not in the list.
   */
  private static boolean isExplained(
      ClientOperation read, List<ClientOperation> writes, Span loss) {
    long found = number(read.result());
    long ended =
        writes.stream()
            .filter(write -> number(write.argument()) == found)
            .mapToLong(Oracle::acknowledgedAt)
            .max()
            .orElse(found > 0 ? Long.MAX_VALUE : -1);
    return writes.stream()
        .filter(write -> !loss.contains(write.calledMicros()))
        .noneMatch(
            write -> write.calledMicros() > ended && acknowledgedAt(write) < read.calledMicros());
  }

  static long acknowledgedAt(ClientOperation operation) {
    Long ended = operation.endedMicros();
    return operation.ending() == OperationEnding.OK && ended != null ? ended : Long.MAX_VALUE;
  }

  private static long number(@Nullable String value) {
    return value == null ? 0 : Long.parseLong("0" + value.replaceFirst("(?s)\\D.*", ""));
  }
}
