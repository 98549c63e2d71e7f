package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.ActOnAlarm;
import io.lifeboat.cluster.command.LogbookCommand.AlarmAct;
import io.lifeboat.cluster.command.LogbookCommand.BeginDrill;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.SafetyState;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.Pauses;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Acknowledgement;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates the course of a drill with one fact. */
final class DrillProgressReducer {
  private static final Logger log = LoggerFactory.getLogger(DrillProgressReducer.class);

  /**
   * The properties whose violation counts against the trainee, who is not responsible for the
   * effects of an injected software bug.
   */
  private static final Set<SafetyState.Property> CHARGED_TO_TRAINEE =
      ImmutableSet.of(
          SafetyState.Property.ELECTION_SAFETY,
          SafetyState.Property.LEADER_APPEND_ONLY,
          SafetyState.Property.LOG_MATCHING,
          SafetyState.Property.ONE_DECREE_PER_SLOT,
          SafetyState.Property.LEADER_COMPLETENESS);

  private final Transition transition;
  private final DrillProgress was;

  private List<TaskState> tasks;
  private List<TraineeAction> actions;
  private List<StartedMalfunction> malfunctions;
  private List<Diagnosis> diagnoses;
  private List<Acknowledgement> acknowledged;
  private IntactReplicaTracker intactReplicas;
  private StoredValues values;
  private BadWrites badWrites;
  private final ObservedStore store;
  private final ClusterLeft left;
  private final ChangeProgress change;
  private final Missteps missteps;
  private final HarmTracker harm;
  private final @Nullable Complaint complaint;
  private @Nullable CausedOutage causedOutage;
  private Outages outages;
  private @Nullable Long riskMicros;
  private @Nullable TraineeAction riskedBy;
  private MaskedDamage masked;
  private Evidence evidence;
  private long missingFacts;
  private long deadlineMicros;
  private final Pauses pauses;
  private @Nullable DrillEnd end;

  private DrillProgressReducer(DrillProgress was, Transition transition) {
    this.was = was;
    this.transition = transition;
    tasks = was.tasks();
    actions = was.response().actions();
    malfunctions = was.malfunctions();
    diagnoses = was.response().diagnoses();
    acknowledged = was.response().acknowledged();
    intactReplicas = was.data().copies();
    values = was.data().values();
    badWrites = was.data().badWrites();
    store = was.data().store().next(transition);
    left = was.left().next(was, transition);
    change = was.change().next(was, transition);
    missteps = was.response().missteps().next(was, transition);
    harm = was.harm().next(was, transition);
    complaint = Complaint.next(was, transition);
    causedOutage = was.causedOutage();
    outages = was.outages();
    riskMicros = was.data().riskMicros();
    riskedBy = was.data().riskedBy();
    masked = was.data().masked().next(transition.record().fact());
    evidence = was.evidence();
    missingFacts = was.missing();
    deadlineMicros = was.time().deadlineMicros();
    // The clock is already stopped during a hold or a sleep.
    pauses =
        was.time().holds().isHeld() || Holds.isSleep(transition.record())
            ? was.time().pauses()
            : was.time().pauses().next(transition.record());
  }

  /** The first drill of a recording counts. */
  static @Nullable DrillProgress next(@Nullable DrillProgress progress, Transition transition) {
    if (progress == null) {
      return startDrill(transition);
    }
    return progress.end() != null
        ? progress.afterEnd(transition.record())
        : new DrillProgressReducer(progress, transition).next();
  }

  private static @Nullable DrillProgress startDrill(Transition transition) {
    if (!(transition.record().fact() instanceof Fact.CommandRequested request)
        || !(request.command() instanceof BeginDrill begin)) {
      return null;
    }
    try {
      Drill drill = DrillParser.parse(begin.drill(), begin.definition());
      Ruling ruling = Objects.requireNonNullElse(begin.ruling(), Ruling.NONE);
      Long downSince = transition.after().service().downSinceMicros();
      long at = transition.at();
      long deadline = at + drill.limits().timeMs() * 1_000;
      return new DrillProgress(
          drill,
          begin.seed(),
          ruling,
          new DrillTime(at, at, deadline, null, Pauses.NONE, BusyMachine.NEVER, transition.holds()),
          drill.tasks().stream().map(TaskState::waiting).toList(),
          List.of(),
          Evidence.NONE,
          null,
          TraineeResponse.NONE,
          DataSafety.atStart(drill, transition.after()),
          ClusterLeft.atStart(drill, ruling, transition.after()),
          ChangeProgress.NONE,
          null,
          downSince == null ? Outages.NONE : Outages.NONE.startedAt(at),
          HarmTracker.NONE,
          0,
          null,
          null,
          null,
          transition.attendance());
    } catch (BadScenarioException e) {
      log.warn("A drill of an unknown form cannot be scored: {}", e.getMessage());
      return null;
    }
  }

  private DrillProgress next() {
    Fact fact = transition.record().fact();
    intactReplicas = intactReplicas.next(fact, transition.at());
    if (was.time().holds().isHeld()) {
      postpone(was.time().nowMicros(), nowMicros());
    }
    switch (fact) {
      case Fact.CommandRequested f -> onCommandRequested(f);
      case Fact.CommandCompleted f -> onCommandCompleted(f);
      case Fact.ServiceUnavailable f ->
          outages = outages.startedAt(Math.max(was.time().begunMicros(), f.sinceMicros()));
      case Fact.ServiceAvailable _ -> endOutage();
      case Fact.ReplicasAgree _ ->
          intactReplicas =
              intactReplicas.withoutCleared(
                  transition.before().detection(), transition.after().detection(), transition.at());
      case Fact.ReplicaDigest f ->
          intactReplicas =
              intactReplicas.withoutEqualStores(
                  store.runningWith(f, transition.after()), transition.at());
      case Fact.BackupWritten f -> values = values.withBackup(f.backup().name());
      case Fact.BackupRestored f ->
          values =
              values.withRestore(
                  f.backup(),
                  transition.after().detection().backups(),
                  was.drill().acceptsRestore() && !malfunctions.isEmpty(),
                  transition.at());
      case Fact.KeysObserved f -> f.values().forEach(this::onValue);
      case Fact.ValuesSampled f ->
          was.data()
              .store()
              .findRewritten(f)
              .forEach(key ->
                  masked =
                      masked.withWrite(key, transition.at(), null, was.drill(), intactReplicas));
      case Fact.HistoryResumed f -> values = values.withRollback(isNeedlessLoss(f));
      case Fact.KeysDeleted f -> values = values.withDeleted(f.keys(), was.drill());
      case Fact.KeysOverwritten f -> values = values.withOverwritten(f.keys(), was.drill());
      case Fact.KeyChanged f -> onKeyChanged(f);
      // A drill that calls for the last resort accepts what it costs.
      case Fact.QuorumRecovered f when f.lostWrites() > 0 && !was.drill().acceptsRecovery() ->
          values = values.withLoss(Text.of(ChecklistMsg.WRITES_LOST, f.lostWrites()));
      case Fact.MachinePaused f when !was.time().holds().isHeld() ->
          postpone(transition.at(), transition.at() + f.pausedMs() * 1_000);
      case Fact.FactsDropped f -> missingFacts += f.count();
      default -> {
        // This fact only matters through the states of the cluster.
      }
    }
    countRefusedWrites();
    if (transition.after().service().margin() < 0) {
      outages = outages.blamedAt(transition.at());
    }
    flagRiskyAction();
    updateDataRisk();
    malfunctions = InvisibleFaults.withdraw(malfunctions, was);
    tasks = InvisibleFaults.stillAsked(tasks, malfunctions);
    // In a planned change, only what a check before the first step would show is evidence.
    evidence = change.taken().isEmpty() ? evidence.next(malfunctions, transition) : evidence;
    DrillProgress so = course();
    causedOutage = CausedOutage.next(so, transition);
    actions = Cures.credit(so);
    evaluate(so);
    if (end != null) {
      tasks = tasks.stream().map(task -> TaskEvaluator.finish(task, so, transition.at())).toList();
    }
    return course();
  }

  /** Facts can arrive slightly out of order, and no part of a hold may count twice. */
  private long nowMicros() {
    return was.time().holds().isHeld()
        ? Math.max(was.time().nowMicros(), transition.at())
        : transition.at();
  }

  /** Extends all time limits by a period that does not count. */
  private void postpone(long fromMicros, long untilMicros) {
    deadlineMicros += untilMicros - fromMicros;
    tasks = tasks.stream().map(task -> task.withPause(fromMicros, untilMicros)).toList();
  }

  /** Returns the same list if no task changed, which is true for most facts. */
  @SuppressWarnings("ReferenceEquality")
  private void evaluate(DrillProgress so) {
    List<TaskState> next = null;
    for (int i = 0; i < tasks.size(); i++) {
      TaskState task = tasks.get(i);
      TaskState after = TaskEvaluator.next(task, so, transition);
      if (after != task) {
        next = next == null ? new ArrayList<>(tasks) : next;
        next.set(i, after);
      }
    }
    tasks = next == null ? tasks : next;
  }

  private DrillProgress course() {
    Long endMicros = end == null ? null : (Long) transition.at();
    return new DrillProgress(
        was.drill(),
        was.seed(),
        was.ruling(),
        new DrillTime(
            was.time().begunMicros(),
            nowMicros(),
            deadlineMicros,
            endMicros,
            pauses,
            was.time().busy().next(transition.record()),
            transition.holds()),
        tasks,
        malfunctions,
        evidence,
        complaint,
        new TraineeResponse(actions, diagnoses, acknowledged, missteps),
        new DataSafety(
            intactReplicas, values, badWrites, store, masked, lostWrites(), riskMicros, riskedBy),
        left,
        change,
        causedOutage,
        outages,
        harm,
        missingFacts,
        end,
        null,
        null,
        transition.attendance());
  }

  private @Nullable Long lostWrites() {
    return switch (transition.record().fact()) {
      case Fact.HistoryRestarted _, Fact.BackupRestored _ -> null;
      case Fact.HistoryResumed f -> (Long) f.lostWrites();
      case Fact.QuorumRecovered f -> (Long) f.lostWrites();
      default -> was.data().lostWrites();
    };
  }

  // Commands

  private void onCommandRequested(Fact.CommandRequested request) {
    if (request.command() instanceof LogbookCommand entry) {
      onLogbookEntry(entry, request.actor(), request.name());
    } else if (request.actor() == Actor.OPERATOR) {
      onAction(request);
    } else if (request.actor() == Actor.INSTRUCTOR) {
      MalfunctionKind.of(request.command(), transition.before().service().leader())
          .ifPresent(kind -> onMalfunctionStarted(kind, CommandNames.targets(request.command())));
    } else if (request.command() instanceof OperatorCommand.ClientWrite write
        && !malfunctions.isEmpty()
        && malfunctions.getLast().kind() == MalfunctionKind.BAD_WRITE) {
      badWrites = badWrites.withRequest(request.id(), write.key());
    }
  }

  private void onLogbookEntry(LogbookCommand entry, Actor actor, @Nullable String name) {
    switch (entry) {
      case LogbookCommand.BeginMalfunction c ->
          MalfunctionKind.ofWord(c.malfunction())
              .ifPresent(kind -> onMalfunctionStarted(kind, c.nodes()));
      case LogbookCommand.GiveCue c ->
          updateTask(c.task(), task -> task.markAssigned(transition.at()));
      case LogbookCommand.TakeHint c -> updateTask(c.task(), task -> task.withHintsRead(c.hint()));
      case LogbookCommand.Diagnose c -> onDiagnosis(c.malfunction(), c.nodes(), name);
      case LogbookCommand.EndDrill c -> end = c.reason();
      case ActOnAlarm c -> {
        if (actor == Actor.OPERATOR && c.act() == AlarmAct.ACKNOWLEDGE) {
          acknowledge(c.alarm(), name);
        }
      }
      case LogbookCommand.WriteNote _,
          LogbookCommand.Housekeeping _,
          LogbookCommand.Hold _,
          LogbookCommand.Attend _,
          LogbookCommand.ReferencePlays _,
          LogbookCommand.FinalScore _,
          BeginDrill _ -> {}
    }
  }

  private void updateTask(String name, java.util.function.UnaryOperator<TaskState> change) {
    tasks =
        tasks.stream()
            .map(task -> task.task().id().equals(name) ? change.apply(task) : task)
            .toList();
  }

  private void onMalfunctionStarted(MalfunctionKind kind, List<NodeId> nodes) {
    malfunctions = plus(malfunctions, StartedMalfunction.at(transition.at(), kind, nodes));
  }

  private void acknowledge(@Nullable String alarm, @Nullable String name) {
    List<Acknowledgement> next = new ArrayList<>(acknowledged);
    for (AlarmLine line : transition.traineeBefore().alarms().active()) {
      if (line.state().needsAcknowledgement() && (alarm == null || line.key().id().equals(alarm))) {
        next.add(new Acknowledgement(line.key(), line.raisedMicros(), transition.at(), name));
      }
    }
    acknowledged = next;
  }

  private void onDiagnosis(String word, List<NodeId> nodes, @Nullable String name) {
    MalfunctionKind kind = MalfunctionKind.ofWord(word).orElse(null);
    DiagnosisJudge.Judgement judged =
        kind == null
            ? new DiagnosisJudge.Judgement(Diagnosis.Verdict.WRONG, null, malfunctions)
            : new DiagnosisJudge(kind, nodes, transition)
                .judge(malfunctions, was.drill().selectMalfunctions(was.seed()));
    malfunctions = judged.after();
    diagnoses =
        plus(
            diagnoses,
            new Diagnosis(
                word, nodes, transition.at(), judged.verdict(), judged.objection(), name));
  }

  // Actions

  private void onAction(Fact.CommandRequested request) {
    Command command = request.command();
    Rating rating = ActionRater.rate(command, was, transition.before());
    actions =
        plus(
            actions,
            new TraineeAction(
                request.id(),
                command,
                request.name(),
                transition.at(),
                null,
                rating,
                false,
                ActionRater.spendsMargin(command, was, transition.before())));
    NodeId leader = transition.before().service().leader();
    boolean hitsLeader = leader != null && CommandNames.targets(command).contains(leader);
    if (rating == Rating.UNNECESSARY || (rating == Rating.NEEDED && hitsLeader)) {
      outages = outages.blamedAt(transition.at());
    }
  }

  private void endOutage() {
    outages = outages.endedAt(transition.at(), was.currentOutageMicros(transition.at()));
  }

  /**
   * Refusing all writes empties any queue, so in a drill about overload it is an outage. So it is
   * in a planned change, for whatever reason.
   */
  private void countRefusedWrites() {
    if (WriteRefusal.of(transition.before()).isPresent()) {
      long elapsed = transition.holds().elapsedMicros(was.time().nowMicros(), nowMicros());
      outages = outages.withWritesRefusedFor(elapsed);
    }
    if (refusesWrites(transition.after())) {
      outages = outages.startedAt(transition.at()).blamedAt(transition.at());
    } else if (refusesWrites(transition.before())
        && transition.after().service().downSinceMicros() == null) {
      endOutage();
    }
  }

  private boolean refusesWrites(ConsoleState state) {
    return WriteRefusal.of(state)
        .filter(reason ->
            was.drill().isPlannedChange()
                || (was.drill().isAboutOverload() && reason == WriteRefusal.OPERATOR))
        .isPresent();
  }

  private void onCommandCompleted(Fact.CommandCompleted f) {
    badWrites
        .spoiledBy(f.id(), f.outcome())
        .ifPresent(key -> values = values.withWrite(key, false, transition.at()));
    badWrites = badWrites.withOutcome(f.id(), f.outcome());
    for (TraineeAction action : actions) {
      if (action.id().equals(f.id())
          && f.outcome() instanceof Outcome.Ok
          && action.command() instanceof OperatorCommand.ClientWrite write) {
        onWrite(write);
        masked =
            masked.withWrite(write.key(), transition.at(), action, was.drill(), intactReplicas);
      }
    }
    intactReplicas
        .nodesWith(IntactReplicaTracker.Defect.STORE)
        .minusAll(was.data().copies().lacking().keySet())
        .forEach(node -> masked = masked.withDamagedStore(node));
    actions =
        actions.stream()
            .map(each -> each.id().equals(f.id()) ? each.with(f.outcome()) : each)
            .toList();
  }

  private void onWrite(OperatorCommand.ClientWrite write) {
    if (was.drill().isDataDestroyedBy(write)) {
      values = values.withLoss(Text.of(ChecklistMsg.KEYS_OVERWRITTEN, write.key()));
    }
    onValue(write.key(), write.value());
  }

  /** Only an acknowledged write is a loss. A value that was read later can still be corrected. */
  private void onKeyChanged(Fact.KeyChanged write) {
    String key = write.key();
    String value = write.value();
    values = values.withOutsideKey(key);
    masked = masked.withWrite(key, transition.at(), null, was.drill(), intactReplicas);
    if (value == null) {
      if (write.acknowledged()) {
        values = values.withDeleted(List.of(key), was.drill());
      }
      values = values.withWrite(key, was.drill().rightValue(key).isEmpty(), transition.at());
    } else if (write.acknowledged()) {
      onWrite(new OperatorCommand.ClientWrite(key, value));
    } else {
      onValue(key, value);
    }
  }

  private void onValue(String key, String value) {
    was.drill()
        .rightValue(key)
        .ifPresent(right ->
            values = values.withWrite(key, RecordedValue.matches(right, value), transition.at()));
  }

  /** A survivor may lack the last writes, but not as many as a second has requests. */
  private boolean isNeedlessLoss(Fact.HistoryResumed resumed) {
    if (!was.drill().acceptsLoss()) {
      return resumed.lostWrites() > 0;
    }
    return was.drill().acceptsRecovery()
        && transition.after().run().deployment().external().origin() == HistoryOrigin.SNAPSHOT
        && resumed.lostWrites() > was.drill().initialCluster().workload().operationsPerSecond();
  }

  /** Only facts that name the command as their cause count as its consequences. */
  private void flagRiskyAction() {
    CommandId cause = transition.record().cause();
    if (cause != null && transition.losesQuorum() && was.protectsQuorum()) {
      actions =
          actions.stream()
              .map(each -> each.id().equals(cause) ? each.withDataRisk() : each)
              .toList();
    }
  }

  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  private void updateDataRisk() {
    boolean isAsBefore =
        intactReplicas == was.data().copies()
            && values.loss() == null
            && transition.after().safety() == transition.before().safety()
            && transition.after().members() == transition.before().members();
    if (riskMicros != null || (isAsBefore && was.time().nowMicros() > was.time().begunMicros())) {
      return;
    }
    boolean broken =
        transition.after().safety().judgements().stream()
            .anyMatch(each ->
                each.verdict() == SafetyState.Verdict.BROKEN
                    && CHARGED_TO_TRAINEE.contains(each.property()));
    if (broken
        || values.loss() != null
        || intactReplicas.isAtRisk(
            transition.after().members().voters(), was.drill().acceptsRecovery())) {
      riskMicros = transition.at();
      riskedBy = findActionInProgress();
    }
  }

  /** A change of members names no cause, so a command without an outcome counts too. */
  private @Nullable TraineeAction findActionInProgress() {
    CommandId cause = transition.record().cause();
    return actions.reversed().stream()
        .filter(each ->
            cause == null ? each.isChange() && each.outcome() == null : each.id().equals(cause))
        .findFirst()
        .orElse(null);
  }

  private static <T> List<T> plus(List<T> list, T one) {
    List<T> next = new ArrayList<>(list);
    next.add(Objects.requireNonNull(one));
    return next;
  }
}
