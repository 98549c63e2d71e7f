package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.scenario.AlarmWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks whether a cluster that has recovered is as good as new. It uses the commands of an operator,
 * and leaves the cluster without its last leader.
 */
final class Inspection {
  private static final String KEY_PREFIX = "as-good-as-new-";
  private static final String VALUE = "written";
  private static final long RETRY_MS = 100;
  private static final int SMALLEST_TOLERANT_SIZE = 3;

  /**
   * What an inspection found.
   *
   * @param doubt why there is no answer, in English; else null
   */
  record Answer(List<Symptom> symptoms, @Nullable String doubt) {
    static final Answer GOOD = new Answer(List.of(), null);

    static Answer undecided(String reason) {
      return new Answer(List.of(), "as good as new: " + reason);
    }

    static Answer of(Symptom.Kind kind, String variant, String evidence) {
      return new Answer(List.of(Symptom.of(kind, variant, evidence)), null);
    }
  }

  private interface Attempt<T> {
    T run() throws InterruptedException;
  }

  private final EngineKind engine;
  private final Function<Command, CommandId> commands;
  private final FactLog log;
  private final AlarmWatch alarms;
  private final long limitMs;
  private final LongSupplier lateMs;
  private final ObservedHealth health = new ObservedHealth();
  private final List<String> backups = new ArrayList<>();
  private String checkedBackup = "";
  private boolean factsDropped;
  private int factsSeen;
  private int writeCount;
  private long lateInLastWaitMs;

  /**
   * @param commands submits a command
   * @param alarms a watch that has had no facts
   * @param limitMs for each wait
   * @param lateMs the total delay of threads on this machine so far
   */
  Inspection(
      EngineKind engine,
      Function<Command, CommandId> commands,
      FactLog log,
      AlarmWatch alarms,
      long limitMs,
      LongSupplier lateMs) {
    this.engine = engine;
    this.commands = commands;
    this.log = log;
    this.alarms = alarms;
    this.limitMs = limitMs;
    this.lateMs = lateMs;
  }

  /** The facts before an inspection's first write. */
  static List<FactRecord> factsBefore(List<FactRecord> facts) {
    return facts.stream()
        .takeWhile(record ->
            !(record.fact() instanceof Fact.CommandRequested requested
                && requested.command() instanceof OperatorCommand.ClientWrite write
                && write.key().startsWith(KEY_PREFIX)))
        .toList();
  }

  /** The alarms come first, because a restore or an election could clear one. */
  Answer ask() throws InterruptedException {
    List<String> inForce = retry(health::inForce, List::isEmpty);
    if (!inForce.isEmpty()) {
      return Answer.undecided("Still in force: " + String.join(", ", inForce) + ".");
    }
    for (Attempt<Answer> question :
        List.<Attempt<Answer>>of(this::askAlarms, this::askBackup, this::askFailure)) {
      Answer answer = question.run();
      if (factsDropped) {
        return Answer.undecided("Facts are missing.");
      }
      if (!answer.equals(Answer.GOOD)) {
        return answer;
      }
    }
    return Answer.GOOD;
  }

  private Answer askAlarms() throws InterruptedException {
    Set<String> left = new TreeSet<>(alarmsWithoutCause());
    List<Outcome> writes = new ArrayList<>();
    retry(
        () -> {
          // The load has stopped, and a circuit breaker closes only after requests.
          writes.add(write());
          left.retainAll(alarmsWithoutCause());
          return left;
        },
        Set::isEmpty);
    if (!left.isEmpty() && writes.stream().noneMatch(Inspection::isOk)) {
      String evidence = "No write was acknowledged for %s ms.".formatted(limitMs);
      return unlessExcused(Answer.of(Symptom.Kind.SERVICE_LOST, "", evidence));
    }
    List<Symptom> stale =
        left.stream()
            .map(alarm ->
                Symptom.of(
                    Symptom.Kind.STALE_ALARM,
                    alarm,
                    "%s was still active after %s ms.".formatted(alarm, limitMs)))
            .toList();
    return stale.isEmpty() ? Answer.GOOD : unlessExcused(new Answer(stale, null));
  }

  private List<String> alarmsWithoutCause() {
    AlarmWatch.Seen seen = alarms.since(0);
    return seen == null
        ? List.of()
        : seen.active().stream().filter(alarm -> !health.hasCause(alarm)).toList();
  }

  private Answer askBackup() throws InterruptedException {
    Command backUp = new OperatorCommand.BackUp();
    if (NotOffered.by(engine, backUp).isPresent()) {
      return Answer.GOOD;
    }
    Outcome written = retry(this::write, Inspection::isOk);
    if (!isOk(written)) {
      return Answer.undecided(describe("client-write", written));
    }
    Outcome saved = insist(backUp);
    if (!isOk(saved) || backups.isEmpty()) {
      return backupFailure("back-up", saved);
    }
    int position = backups.size() - 1;
    String name = backups.get(position);
    Outcome verified = insist(new OperatorCommand.VerifyBackup(OperatorCommand.LATEST_BACKUP));
    if (!isOk(verified)) {
      return backupFailure("verify-backup", verified);
    }
    // A scheduled backup may have followed.
    if (backups.lastIndexOf(checkedBackup) < position) {
      return Answer.of(
          Symptom.Kind.BAD_BACKUP,
          "not-latest",
          "The latest backup was %s, although %s was made after it."
              .formatted(checkedBackup, name));
    }
    return askLastWrite(name);
  }

  private Answer askLastWrite(String backup) throws InterruptedException {
    Outcome restored = insist(new OperatorCommand.RestoreBackup(backup, true));
    if (!isOk(restored)) {
      return backupFailure("restore", restored);
    }
    Command read = new OperatorCommand.ClientRead(lastKey(), RequestPriority.CRITICAL);
    Optional<ReadAnswer> answer =
        retry(
            () ->
                Optional.ofNullable(ReadAnswer.of(submit(read)))
                    .filter(each -> each.replica() == null),
            Optional::isPresent);
    if (answer.isEmpty()) {
      return Answer.undecided("No linearizable read was answered after the restore.");
    }
    // A fault that still waits for a write may change the value, but not the key.
    return answer.get().value() != null
        ? Answer.GOOD
        : Answer.of(
            Symptom.Kind.BAD_BACKUP,
            "write-missing",
            "The key %s was written before %s, and was missing after its restore."
                .formatted(lastKey(), backup));
  }

  private Answer backupFailure(String step, Outcome outcome) {
    return outcome instanceof Outcome.Fail
        ? unlessExcused(Answer.of(Symptom.Kind.BAD_BACKUP, step, describe(step, outcome)))
        : Answer.undecided(describe(step, outcome));
  }

  /** Kills the leader, so that the others must both vote and append. */
  private Answer askFailure() throws InterruptedException {
    // A late comparison can start an automatic repair after the cluster has recovered.
    if (retry(health::isRepairing, isRepairing -> !isRepairing)) {
      return Answer.undecided("A repair has not ended.");
    }
    Set<NodeId> members = health.members();
    NodeId leader = health.leader();
    if (members.size() < SMALLEST_TOLERANT_SIZE) {
      return Answer.GOOD;
    }
    if (leader == null) {
      return Answer.undecided("No leader is known.");
    }
    submit(new NemesisCommand.RearmFaults());
    Outcome killed = submit(new NemesisCommand.KillNode(leader, 0));
    if (!isOk(killed)) {
      return Answer.undecided(describe("kill", killed));
    }
    Outcome written = retry(this::write, outcome -> isOk(outcome) || !health.hasIntactMajority());
    return isOk(written)
        ? Answer.GOOD
        : unlessExcused(
            Answer.of(
                Symptom.Kind.FAILURE_NOT_TOLERATED,
                "",
                "After %s of %s was killed, no write was acknowledged: %s."
                    .formatted(leader, members, written.detail())));
  }

  /**
   * The finding of a wait that has ended in vain, unless the machine or known damage explains it.
   */
  private Answer unlessExcused(Answer finding) {
    String evidence = finding.symptoms().getFirst().evidence();
    if (!health.hasIntactMajority()) {
      return Answer.undecided(evidence + " No majority with intact data is up.");
    }
    return SchedulingDelayMeter.isOverloaded(lateInLastWaitMs, limitMs)
        ? Answer.undecided(evidence + " " + SchedulingDelayMeter.describeOverload(lateInLastWaitMs))
        : finding;
  }

  private static String describe(String step, Outcome outcome) {
    return step + " did not succeed: " + outcome.detail() + ".";
  }

  private static boolean isOk(Outcome outcome) {
    return outcome instanceof Outcome.Ok;
  }

  /** Each write has its own key, because an unanswered one may take effect later. */
  private Outcome write() throws InterruptedException {
    writeCount++;
    return submit(new OperatorCommand.ClientWrite(lastKey(), VALUE, RequestPriority.CRITICAL));
  }

  private String lastKey() {
    return KEY_PREFIX + writeCount;
  }

  private Outcome insist(Command command) throws InterruptedException {
    return retry(() -> submit(command), Inspection::isOk);
  }

  private Outcome submit(Command command) throws InterruptedException {
    Outcome outcome = log.awaitOutcome(commands.apply(command), limitMs);
    readFacts();
    return outcome;
  }

  /** The first result that is final, or the last one within the limit. */
  private <T> T retry(Attempt<T> attempt, Predicate<T> isFinal) throws InterruptedException {
    long deadline = log.environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
    long lateBeforeMs = lateMs.getAsLong();
    while (true) {
      // An attempt that begins after the limit lets a pause of the machine be measured first.
      boolean isLast = log.environment.nanoTime() - deadline >= 0;
      readFacts();
      T result = attempt.run();
      if (isFinal.test(result) || isLast) {
        lateInLastWaitMs = lateMs.getAsLong() - lateBeforeMs;
        return result;
      }
      log.awaitNewerFact(RETRY_MS, limitMs);
    }
  }

  private void readFacts() {
    for (FactRecord record : log.after(factsSeen)) {
      factsSeen++;
      health.accept(record);
      alarms.onFact(record);
      switch (record.fact()) {
        case Fact.BackupWritten f -> backups.add(f.backup().name());
        case Fact.BackupChecked f when f.damage() == null -> checkedBackup = f.name();
        case Fact.FactsDropped _ -> factsDropped = true;
        default -> {
          // The health and the alarms have seen it.
        }
      }
    }
  }
}
