package io.lifeboat.console.application.training.drill.debrief;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.alarm.Pauses;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.state.narration.AccountFormatter;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReportMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.Feedback;
import io.lifeboat.console.application.training.drill.score.Holds;
import io.lifeboat.console.application.training.drill.score.ObservedStore;
import io.lifeboat.console.application.training.drill.score.PlayOutcomes;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.Shares;
import io.lifeboat.console.application.training.drill.score.StartedMalfunction;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.application.training.drill.score.TraineeAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The debrief of a drill: what the trainee saw and did next to what really happened. Times are in
 * microseconds on one clock. Computed from the facts alone.
 *
 * @param engine the one that was played on, whose terminology the texts need
 * @param seen alarms, tasks and the trainee's actions, sorted by time
 * @param truth what really happened, in three lanes
 * @param clients what the clients got over time
 * @param account what the chart does not say; empty without requests
 * @param figures what clients got, for each task that asks for a share of something
 * @param earned the ids of the completed tasks that deserve praise
 * @param observed the changes that were seen in a cluster with its own tools
 * @param solution the drill's solution, for the version of those tools that ran
 * @param advice what the drill's rule means for that version, and for this play
 */
public record Debrief(
    Drill drill,
    EngineKind engine,
    DrillScore score,
    Reasons reasons,
    Cost cost,
    long fromMicros,
    long toMicros,
    Holds holds,
    List<Mark> seen,
    List<Span> truth,
    ServiceHistory clients,
    List<Text> account,
    List<TaskState> tasks,
    Map<String, Text> figures,
    List<String> earned,
    List<Effect> effects,
    List<Text> observed,
    List<String> solution,
    List<Text> advice) {

  private static final long ONE_CLICK_MICROS = 100_000;

  /** The maximum number of consequences shown for an action. */
  private static final int CONSEQUENCES = 8;

  private static final KeysByName<ClientAvailability> SERVICE_SPANS =
      KeysByName.of(ClientAvailability.class, DrillMsg.class, "span-*");
  private static final KeysByName<TraineeAction.Rating> RATINGS =
      KeysByName.of(TraineeAction.Rating.class, DrillMsg.class, "worth-*");

  public Debrief {
    seen = List.copyOf(seen);
    truth = List.copyOf(truth);
    account = List.copyOf(account);
    tasks = List.copyOf(tasks);
    figures = ImmutableMap.copyOf(figures);
    earned = List.copyOf(earned);
    effects = List.copyOf(effects);
    observed = List.copyOf(observed);
    solution = List.copyOf(solution);
    advice = List.copyOf(advice);
  }

  /** An event that the trainee saw, or an action. */
  public enum Seen {
    ALARM,
    CUE,
    ACKNOWLEDGEMENT,
    DIAGNOSIS,
    ACTION,
    HOLD
  }

  /**
   * One moment.
   *
   * @param good null when it is neither good nor bad
   */
  public record Mark(long atMicros, Seen kind, Text words, @Nullable Boolean good) {}

  /** A lane in the timeline of what really happened. */
  public enum Lane {
    BROKEN,
    LEADER,
    SERVICE
  }

  /**
   * A period of time.
   *
   * @param bad whether it is undesirable
   */
  public record Span(long fromMicros, long toMicros, Lane lane, Text words, boolean bad) {}

  /**
   * The effect of an action.
   *
   * @param rating null for a change that was observed, whose command is not known
   * @param consequences facts that name the action as their cause
   */
  public record Effect(long atMicros, Text words, @Nullable Text rating, List<Text> consequences) {
    public Effect {
      consequences = List.copyOf(consequences);
    }
  }

  /** The time on the drill's clock, which stands still during a hold. */
  public long elapsedMicros(long atMicros) {
    return holds.elapsedMicros(
        fromMicros, Math.clamp(atMicros, fromMicros, Math.max(fromMicros, toMicros)));
  }

  /** The marks of the clients' chart that are not the policy's, oldest first. */
  public List<ServiceMark> chartMarks() {
    return clients.marks().stream()
        .filter(mark -> mark.kind() != ServiceMark.Kind.POLICY)
        .sorted(Comparator.comparingLong(ServiceMark::atMicros))
        .toList();
  }

  /** Creates the debrief of a finished drill. */
  public static Debrief of(DrillReducer reducer, DrillProgress progress) {
    Long ended = progress.time().endMicros();
    long to = ended == null ? progress.time().nowMicros() : ended;
    Requests due = Requests.sum(PlayOutcomes.requestsBySecond(progress));
    DrillScore score = ScoreCalculator.of(progress);
    return new Debrief(
        progress.drill(),
        reducer.actualState().run().engine(),
        score,
        Reasons.of(progress, score),
        Cost.of(progress),
        progress.time().begunMicros(),
        to,
        progress.time().holds(),
        seen(reducer, progress, score, to),
        truth(reducer, progress, to),
        clients(reducer.traineeState(), progress, to),
        account(due, progress, score),
        progress.tasks().stream()
            .filter(task -> !ScoreCalculator.isDropped(task, progress))
            .map(task -> Feedback.forDebrief(task, progress))
            .toList(),
        figures(progress),
        progress.tasks().stream()
            .filter(task -> task.isCompleted() && Feedback.isEarned(task, progress))
            .map(task -> task.task().id())
            .toList(),
        effects(reducer.actualState(), progress, score),
        progress.data().store().changes().stream()
            .map(change -> describe(change, progress))
            .toList(),
        EngineAdapters.of(reducer.actualState())
            .forInstalledVersion(progress.drill().solution(), reducer.actualState()),
        advice(progress.drill(), reducer.actualState()));
  }

  private static List<Text> advice(Drill drill, ConsoleState state) {
    return Stream.concat(
            DrillFormatter.upgradeAdvice(drill, state).stream(),
            EngineAdapters.of(state).restoreAdvice(state).stream())
        .toList();
  }

  /** Requests that wait through a stall are served in the end, so their share hides it. */
  private static List<Text> account(Requests due, DrillProgress progress, DrillScore score) {
    if (due.counts().ended() == 0) {
      return List.of();
    }
    List<Text> sentences = new ArrayList<>();
    Optional.ofNullable(progress.complaint())
        .ifPresent(complaint -> sentences.add(complaint.describe(progress.seed())));
    // The share that was served, and how much of it came late.
    AccountFormatter.sentences(due).stream().limit(due.late() > 0 ? 2 : 1).forEach(sentences::add);
    long unserved = score.times().unservedMicros();
    if (unserved >= RecentService.OVERDUE_MICROS && !progress.drill().isAboutOverload()) {
      // Slow answers come in bursts, so the sum alone would read as one long outage.
      sentences.add(
          Text.of(DrillMsg.STALLED, unserved / 1e6, progress.longestOutageMicros() / 1e6));
    }
    Long lostWrites = progress.data().lostWrites();
    if (lostWrites != null) {
      sentences.add(Text.of(DrillMsg.LOST_WRITES, lostWrites));
    }
    long busyMs = progress.time().busy().totalMs();
    if (busyMs > 0) {
      sentences.add(Text.of(DrillMsg.MACHINE_WAS_BUSY, busyMs / 1e3));
    }
    return List.copyOf(sentences);
  }

  private static Map<String, Text> figures(DrillProgress progress) {
    Map<String, Text> figures = new LinkedHashMap<>();
    for (TaskState task : progress.tasks()) {
      Shares.figureOf(task, progress).ifPresent(figure -> figures.put(task.task().id(), figure));
    }
    return figures;
  }

  /** Commands in a terminal are known only by the changes that they made. */
  private static ServiceHistory clients(ConsoleState trainee, DrillProgress progress, long to) {
    ServiceHistory seen = ServiceHistory.between(trainee, progress.time().begunMicros(), to);
    Stream<ServiceMark> changes =
        progress.data().store().changes().stream()
            .map(each -> new ServiceMark(each.atMicros(), ServiceMark.Kind.COMMAND, each.words()));
    Stream<ServiceMark> requests =
        progress.response().actions().stream()
            .filter(each ->
                each.rating() == TraineeAction.Rating.LOOKED
                    || each.command() instanceof OperatorCommand.ClientWrite)
            .filter(each -> each.rating() != TraineeAction.Rating.REFUSED)
            .map(each ->
                new ServiceMark(
                    each.atMicros(),
                    each.command() instanceof OperatorCommand.ClientWrite
                        ? ServiceMark.Kind.COMMAND
                        : ServiceMark.Kind.LOOK,
                    ScoreCalculator.name(each)));
    return seen.withMarks(
        Stream.of(seen.marks().stream(), changes, requests)
            .flatMap(marks -> marks)
            .sorted(Comparator.comparing(ServiceMark::kind))
            .toList());
  }

  private static Text describe(ObservedStore.Change change, DrillProgress progress) {
    return Text.of(DrillMsg.OBSERVED, progress.time().clock(change.atMicros()), change.words());
  }

  // What the trainee saw

  private static List<Mark> seen(
      DrillReducer reducer, DrillProgress progress, DrillScore score, long to) {
    List<Mark> marks = new ArrayList<>();
    for (AlarmTransition each : reducer.traineeState().alarms().history()) {
      boolean within = each.atMicros() >= progress.time().begunMicros() && each.atMicros() <= to;
      if (within && each.reason() == AlarmTransition.Reason.RAISED) {
        marks.add(new Mark(each.atMicros(), Seen.ALARM, each.title(), null));
      }
    }
    for (TaskState task : progress.tasks()) {
      Long given = task.givenMicros();
      if (given != null && task.task().standard() instanceof Standard.Timed) {
        marks.add(
            new Mark(
                given,
                Seen.CUE,
                Text.of(
                    DrillMsg.MARK_CUE,
                    DrillFormatter.taskNumber(progress.drill(), task.task().id())),
                task.stage() == Stage.MET));
      }
    }
    for (DrillReducer.Acknowledgement each : progress.response().acknowledged()) {
      Text label = Text.of(DrillMsg.MARK_ACKNOWLEDGED, DrillFormatter.acknowledgement(each));
      marks.add(new Mark(each.atMicros(), Seen.ACKNOWLEDGEMENT, label, true));
    }
    for (Diagnosis each : progress.response().diagnoses()) {
      Boolean right = each.verdict() == Diagnosis.Verdict.INCOMPLETE ? null : each.right();
      marks.add(new Mark(each.atMicros(), Seen.DIAGNOSIS, DrillFormatter.verdict(each), right));
    }
    for (TraineeAction each : progress.response().actions()) {
      Text label = Text.of(DrillMsg.MARK_ACTION, DrillFormatter.action(each));
      marks.add(new Mark(each.atMicros(), Seen.ACTION, label, isBeneficial(each, score)));
    }
    for (Pauses.Pause hold : progress.time().holds().all()) {
      long from = Math.max(hold.fromMicros(), progress.time().begunMicros());
      Duration length = Duration.ofNanos((Math.min(hold.untilMicros(), to) - from) * 1_000);
      if (length.isPositive()) {
        Text label =
            Holds.hasKnownLength(length.toMillis() * 1_000)
                ? Text.of(ReportMsg.DEBRIEF_HELD, length)
                : Text.of(ReportMsg.DEBRIEF_HELD_CLUSTER);
        marks.add(new Mark(from, Seen.HOLD, label, null));
      }
    }
    marks.sort(Comparator.comparingLong(Mark::atMicros));
    return marks;
  }

  /** Null when the action is neither good nor bad. */
  public static @Nullable Boolean isBeneficial(TraineeAction action, DrillScore score) {
    if (action.endangered() || score.checklist().spoiledBy(action.id()).isPresent()) {
      return false;
    }
    return switch (action.rating()) {
      case NEEDED, MITIGATION -> true;
      case UNNECESSARY, SAFETY_LEVER -> false;
      case LOOKED, REFUSED -> null;
    };
  }

  // What really happened

  private static List<Span> truth(DrillReducer reducer, DrillProgress progress, long to) {
    ConsoleState truth = reducer.actualState();
    List<Span> spans = new ArrayList<>();
    for (StartedMalfunction each : progress.malfunctions()) {

      spans.add(
          new Span(
              each.atMicros(),
              new MalfunctionEnd(reducer, progress, each, to).micros(),
              Lane.BROKEN,
              MalfunctionKind.describe(each.kind().word(), each.nodes()),
              true));
    }
    for (Interval<LeadershipSpan> each :
        truth.timeline().leadership().within(progress.time().begunMicros(), to)) {
      NodeId leader = each.value().leader();
      spans.add(
          new Span(
              Math.max(progress.time().begunMicros(), each.fromMicros()),
              Math.min(to, each.endMicros(to)),
              Lane.LEADER,
              leader == null
                  ? Text.of(DrillMsg.SPAN_NO_LEADER)
                  : Text.of(DrillMsg.SPAN_LEADER, leader, String.valueOf(each.value().term())),
              leader == null));
    }
    for (Interval<ClientAvailability> each :
        truth.timeline().clients().within(progress.time().begunMicros(), to)) {
      boolean bad = each.value() == ClientAvailability.UNAVAILABLE;
      spans.add(
          new Span(
              Math.max(progress.time().begunMicros(), each.fromMicros()),
              Math.min(to, each.endMicros(to)),
              Lane.SERVICE,
              SERVICE_SPANS.text(each.value()),
              bad));
    }
    return spans;
  }

  // The effects of actions

  private static List<Effect> effects(
      ConsoleState truth, DrillProgress progress, DrillScore score) {
    List<Effect> effects = new ArrayList<>();
    for (TraineeAction action : progress.response().actions()) {
      Set<CommandId> causes = flippedTogether(action, progress);
      List<Text> consequences =
          truth.events().stream()
              .filter(each -> causes.contains(each.cause()))
              .filter(each -> each.category() != ClusterEvent.Category.COMMAND)
              .filter(each -> each.category() != ClusterEvent.Category.FAULT)
              .map(ClusterEvent::title)
              .distinct()
              .limit(CONSEQUENCES)
              .toList();
      if (action.outcome() instanceof Outcome.Fail fail) {
        consequences = List.of(Text.of(DrillMsg.TASK_LINE, Phrases.toText(fail.explanation())));
      }
      effects.add(
          new Effect(
              action.atMicros(),
              DrillFormatter.action(action),
              describeRating(action, score),
              consequences));
    }
    for (ObservedStore.Change change : progress.data().store().changes()) {
      effects.add(new Effect(change.atMicros(), describe(change, progress), null, List.of()));
    }
    effects.sort(Comparator.comparingLong(Effect::atMicros));
    return effects;
  }

  /** One click can flip two switches, whose effects the gateway reports as one change. */
  private static Set<CommandId> flippedTogether(TraineeAction action, DrillProgress progress) {
    return progress.response().actions().stream()
        .filter(other ->
            other.equals(action)
                || (other.command() instanceof SwitchCommand.ForceSwitch
                    && action.command() instanceof SwitchCommand.ForceSwitch
                    && Math.abs(other.atMicros() - action.atMicros()) < ONE_CLICK_MICROS))
        .map(TraineeAction::id)
        .collect(Collectors.toSet());
  }

  /** How the action counts, as the end of a sentence. */
  public static Text describeRating(TraineeAction action, DrillScore score) {
    if (action.endangered()) {
      return Text.of(DrillMsg.WORTH_ENDANGERED);
    }
    return score
        .checklist()
        .spoiledBy(action.id())
        .map(item -> Text.of(DrillMsg.WORTH_SPOILED, item.title()))
        .orElseGet(() -> RATINGS.text(action.rating()));
  }
}
