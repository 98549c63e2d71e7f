package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.DamageProgress;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmPriority;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.SiteFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.state.narration.WorkerFormatter;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What clients get, and then the news or the worst thing that is still wrong.
 *
 * @param situation the news or the problem
 * @param atMicros when it happened, on the fact clock; null before the first event
 * @param abnormal whether the cluster still has a problem because of it
 * @param suspect the node whose damage it is about, or null
 * @param gist the part that stands for it where there is no room, or null
 * @param clients what clients get; null if nothing is known about it
 * @param reason why clients are not served at all; null if they are, or if that is not known
 */
public record Headline(
    Text situation,
    @Nullable Long atMicros,
    boolean abnormal,
    @Nullable NodeId suspect,
    @Nullable Text gist,
    @Nullable Text clients,
    @Nullable Text reason) {

  /** Events this soon after a failover are its consequences. */
  private static final long AFTERMATH_MICROS = 2_000_000;

  /** The cause is sometimes reported after its first effect. */
  private static final long REPORTED_LATE_MICROS = 1_000_000;

  /** An outage that starts this long after an event has another cause. */
  private static final long UNRELATED_MICROS = 15_000_000;

  /** For this long, an event is shown instead of a problem that began before it. */
  private static final long NEWS_MICROS = 10_000_000;

  private static final long ELECTION_NEWS_MICROS = 6_000_000;

  /**
   * In English characters. A longer title leaves the band no room for the effect on the service.
   */
  private static final int MAX_TITLE_LENGTH = 110;

  private static final Messages ENGLISH = Messages.of(Language.ENGLISH);

  public Headline(
      Text sentence, @Nullable Long atMicros, boolean abnormal, @Nullable NodeId suspect) {
    this(sentence, atMicros, abnormal, suspect, null);
  }

  public Headline(
      Text situation,
      @Nullable Long atMicros,
      boolean abnormal,
      @Nullable NodeId suspect,
      @Nullable Text gist) {
    this(situation, atMicros, abnormal, suspect, gist, null, null);
  }

  public Text sentence() {
    return clients == null ? situation : Wording.joinSentences(clients, situation);
  }

  /**
   * What the status bar says, and then what can stand for it where there is no room. It leaves out
   * what the state next to it and the line below it already say.
   */
  public List<Text> forms() {
    if (clients != null && situation.key() == HeadlineMsg.NORMAL) {
      return List.of(clients);
    }
    if (clients != null && situation.key() instanceof SiteMsg && !abnormal) {
      return List.of(sentence(), situation);
    }
    Text effect =
        clients == null
                || clients.key() == HeadlineMsg.CLIENTS_SERVED
                || (abnormal && clients.key() == HeadlineMsg.CLIENTS_SERVED_AGAIN)
            ? null
            : clients;
    return (gist == null || reason != null ? Stream.of(situation) : Stream.of(situation, gist))
        .map(said -> effect == null ? said : Wording.joinSentences(effect, said))
        .toList();
  }

  /** Names the alarm that waits for an acknowledgement, if that matters more. */
  public Headline withAlarmOf(ConsoleState state) {
    return state
        .visibleAlarms()
        .banner()
        .filter(_ -> state.clock().step() == null)
        .filter(alarm -> alarm.clearedMicros() == null && !alarm.clearing() && yieldsTo(alarm))
        .map(alarm -> Text.of(HeadlineMsg.PROBLEM, alarm.title()))
        .map(title -> new Headline(title, atMicros, true, suspect, null, clients, null))
        .orElse(this);
  }

  /** Good news never covers a critical alarm, and an old problem does not cover a new one. */
  private boolean yieldsTo(AlarmLine alarm) {
    AlarmKind kind = alarm.key().kind();
    if (reason != null) {
      return kind == AlarmKind.SAFETY_BROKEN;
    }
    boolean isUnrelated = atMicros == null || alarm.raisedMicros() > atMicros + UNRELATED_MICROS;
    return (isUnrelated && !(kind.isAboutClients() && abnormal))
        || (!abnormal && kind.priority() == AlarmPriority.CRITICAL)
        || kind == AlarmKind.SAFETY_BROKEN
        || kind == AlarmKind.CANNOT_TELL;
  }

  /** The headline for this state. */
  public static Headline of(ConsoleState state) {
    if (state.phase() == Phase.BLANK || state.phase() == Phase.STARTING) {
      return ofStartup(state);
    }
    if (state.phase() == Phase.STOPPED) {
      return new Headline(Text.of(FactsMsg.CLUSTER_STOPPED), null, false, null);
    }
    Phrase step = state.clock().step();
    if (step != null) {
      boolean isLeaderless = !state.service().leaderReady();
      return new Headline(ClockState.describeStep(step), state.nowMicros(), isLeaderless, null);
    }
    Headline now = state.ledger().symptomsOnly() ? ofSymptoms(state) : ofPresent(state);
    ServiceState service = state.service();
    // A new leader is ready within moments, and its election is the news.
    boolean isDown =
        service.status() == ServiceStatus.DOWN
            && (service.leader() == null || service.leaderReady())
            && !state.ledger().hidden();
    return OutageReason.of(state)
        .filter(_ -> isDown)
        .map(now::withReason)
        .orElse(now)
        .withSiteNews(state)
        .withWorkerNews(state)
        .withClients(state);
  }

  /** The loss of a site says more than that of its last node. */
  private Headline withSiteNews(ConsoleState state) {
    return SiteFormatter.news(state.system())
        .filter(_ -> suspect == null)
        .map(news ->
            new Headline(
                reason != null || !state.service().leaderReady()
                    ? Wording.joinSentences(news, situation)
                    : news,
                atMicros == null ? (Long) state.nowMicros() : atMicros,
                true,
                null,
                news,
                clients,
                reason))
        .orElse(this);
  }

  /** A healthy cluster must not hide that the program on top of it is in trouble. */
  private Headline withWorkerNews(ConsoleState state) {
    return WorkerFormatter.problem(state)
        .filter(_ -> suspect == null && reason == null && state.service().leaderReady())
        .map(news -> new Headline(news, state.nowMicros(), true, null, null, clients, null))
        .orElse(this);
  }

  /** In an outage, neither news nor another problem takes the place of its reason. */
  private Headline withReason(Text why) {
    Text said = situation.contains(why) ? situation : why;
    return new Headline(said, atMicros, true, suspect, gist, clients, why);
  }

  /** Starts the sentence with what clients get, if that is known. */
  public Headline withClients(ConsoleState state) {
    return new Headline(
        situation,
        atMicros,
        abnormal,
        suspect,
        gist,
        ClientsHeadline.isKnown(state) ? ClientsHeadline.describe(state) : null,
        reason);
  }

  private static Headline ofPresent(ConsoleState state) {
    Headline news = ofLatestCause(state);
    boolean isNews = news.isNews(state);
    Optional<Text> leaderless = ServiceHeadline.describeMissingLeader(state);
    if (leaderless.isPresent()) {
      return new Headline(
          isNews ? news.situation : leaderless.get(), news.atMicros, true, news.suspect);
    }
    return ProblemHeadline.ofFewCopies(state, news)
        .or(() ->
            DifferenceHeadline.of(state)
                .or(() -> TrafficHeadline.ofOverload(state))
                .filter(problem -> !isNews || !news.interrupts(problem)))
        .orElseGet(() -> isNews ? news : ofWorstProblem(state).unlessCutOff(state));
  }

  /** No alarm names a cut between the clients and the leader, although nothing matters more. */
  private Headline unlessCutOff(ConsoleState state) {
    return ServiceHeadline.describeObstacle(state)
        .map(cut -> new Headline(cut, atMicros, true, suspect, cut))
        .orElse(this);
  }

  private static Headline ofWorstProblem(ConsoleState state) {
    return ProblemHeadline.ofAlarm(state, AlarmPriority.HIGH)
        .or(() ->
            state.ledger().damage().reversed().stream()
                .findFirst()
                .map(damage -> ofDamage(damage, state)))
        .or(() -> ProblemHeadline.ofAlarm(state, AlarmPriority.LOW))
        .or(() ->
            state.timeline().faultsWithin(state.nowMicros(), Long.MAX_VALUE).reversed().stream()
                .filter(fault -> fault.toMicros() == null)
                .findFirst()
                .map(fault -> ofFault(fault, state)))
        .or(() -> TrafficHeadline.ofDegradation(state))
        .orElseGet(() -> ofNormalState(state));
  }

  /** A failover is dated by its start, but its result is new from the election on. */
  private boolean isNews(ConsoleState state) {
    if (atMicros == null) {
      return false;
    }
    Failover last = state.failovers().isEmpty() ? null : state.failovers().getLast();
    Double electedMs = last != null && last.startedAtMicros() == atMicros ? last.electedMs() : null;
    return state.nowMicros() - atMicros
        < (electedMs == null ? NEWS_MICROS : electedMs * 1_000 + ELECTION_NEWS_MICROS);
  }

  private boolean interrupts(Headline problem) {
    return atMicros != null
        && problem.atMicros != null
        && atMicros > problem.atMicros + AFTERMATH_MICROS
        && (suspect == null || !suspect.equals(problem.suspect));
  }

  /** The latest of all causes. A fault starts before its effects, which say more about it. */
  private static Headline ofLatestCause(ConsoleState state) {
    Failover failover = state.failovers().isEmpty() ? null : state.failovers().getLast();
    InjectedDamage damage =
        state.ledger().damage().isEmpty() ? null : state.ledger().damage().getLast();
    ClusterEvent event = latestEvent(state, failover).orElse(null);
    long eventAt = event == null ? -1 : event.atMicros();
    long failoverAt = failover == null ? -1 : failover.startedAtMicros();
    long latestAt =
        Math.max(damage == null ? -1 : damage.atMicros(), Math.max(failoverAt, eventAt));
    List<FaultSpan> faults = state.timeline().faultsWithin(latestAt, Long.MAX_VALUE);
    if (!faults.isEmpty() && faults.getLast().fromMicros() > latestAt) {
      return ofFault(faults.getLast(), state);
    }
    if (damage != null && damage.atMicros() == latestAt) {
      return ofDamage(damage, state);
    }
    if (event != null && eventAt > failoverAt) {
      return ofEvent(event, state);
    }
    return failover == null ? ofNormalState(state) : FailoverHeadline.of(failover, state);
  }

  private static Headline ofFault(FaultSpan fault, ConsoleState state) {
    Text name = FaultKindNames.noun(fault.kind(), fault.targets());
    Long ended = fault.toMicros();
    HeadlineMsg phase =
        ended == null
            ? HeadlineMsg.FAULT_ACTIVE
            : fault.phase() == FaultPhase.FAILED
                ? HeadlineMsg.FAULT_FAILED
                : HeadlineMsg.FAULT_ENDED;
    return new Headline(
        ServiceHeadline.withEffect(Text.of(phase, name), state),
        ended == null ? fault.fromMicros() : ended,
        ended == null,
        null);
  }

  private static Headline ofSymptoms(ConsoleState state) {
    return ProblemHeadline.ofAlarm(state, AlarmPriority.LOW).orElseGet(() -> ofNormalState(state));
  }

  private static Headline ofStartup(ConsoleState state) {
    int running = (int) state.nodes().stream().filter(ObservedNode::isAvailable).count();
    if (state.nodes().isEmpty()) {
      return new Headline(Text.of(HeadlineMsg.NOTHING_YET), null, false, null);
    }
    Text sentence =
        running > 0 && running == state.nodes().size()
            ? Text.of(HeadlineMsg.NO_LEADER_YET)
            : Text.of(HeadlineMsg.STARTING, running, state.nodes().size());
    return new Headline(sentence, null, false, null);
  }

  private static Headline ofNormalState(ConsoleState state) {
    boolean abnormal =
        state.service().leader() == null
            || ServiceHeadline.isUnserved(state)
            || WriteRefusal.of(state).isPresent();
    Text situation =
        abnormal || !state.system().hasSites()
            ? ServiceHeadline.describeLeader(state)
            : SiteFormatter.verdict(state.sites());
    return new Headline(situation, null, abnormal, null);
  }

  // Damage

  private static Headline ofDamage(InjectedDamage damage, ConsoleState state) {
    boolean isSuspect = state.detection().isDamaged(damage.node());
    DamageProgress progress = state.detection().replicas().damage();
    boolean detected = isSuspect || (progress != null && progress.hasFoundDamageOf(damage.node()));
    HeadlineMsg onDisk =
        damage.kind() == FaultKind.WIPED_DISK ? HeadlineMsg.DISK_WIPED : HeadlineMsg.FILES_CHANGED;
    Text what = Text.of(damage.isInMemory() ? HeadlineMsg.MEMORY_CHANGED : onDisk, damage.node());
    return new Headline(
        Wording.joinSentences(
            what, Text.of(detected ? HeadlineMsg.DETECTED : HeadlineMsg.NOT_DETECTED)),
        damage.atMicros(),
        true,
        isSuspect ? damage.node() : null);
  }

  // Other events

  /** The latest event that is not a consequence of the failover. */
  private static Optional<ClusterEvent> latestEvent(
      ConsoleState state, @Nullable Failover failover) {
    List<ClusterEvent> all = state.events();
    for (int i = all.size() - 1; i >= 0; i--) {
      ClusterEvent event = all.get(i);
      if (failover != null
          && event.atMicros() < failover.startedAtMicros() - REPORTED_LATE_MICROS) {
        return Optional.empty();
      }
      if (isNoteworthy(event) && (failover == null || !isPartOf(failover, event))) {
        return Optional.of(event);
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the failover explains the event: it belongs to the loss, or followed soon after without
   * another cause.
   */
  private static boolean isPartOf(Failover failover, ClusterEvent event) {
    long start = failover.startedAtMicros();
    if (event.atMicros() <= start) {
      return true;
    }
    if (event.severity() == Severity.NORMAL) {
      return false;
    }
    Double served = failover.firstClientSuccessMs();
    Double last = served == null ? failover.electedMs() : served;
    long end = last == null ? Long.MAX_VALUE : start + (long) (last * 1_000);
    if (event.cause() != null) {
      return event.atMicros() <= Math.min(end, start + REPORTED_LATE_MICROS);
    }
    return last == null || event.atMicros() < end + AFTERMATH_MICROS;
  }

  private static boolean isNoteworthy(ClusterEvent event) {
    if (event.title().key() == FactsMsg.MACHINE_PAUSED) {
      // A pause that the user hardly notices must not replace the sentence about a fault.
      return event.pausedMs() >= 1_000;
    }
    return switch (event.category()) {
      case PROCESS ->
          event.title().key() == FactsMsg.NODE_STARTED
              || event.title().key() == FactsMsg.NODE_UNFROZEN
              || event.severity() != Severity.NORMAL;
      case LINK ->
          event.severity() != Severity.NORMAL
              || event.title().key() == FactsMsg.LINKS_HEALED
              || event.title().key() == FactsMsg.LINK_HEALED;
      case DETECTION -> event.severity() != Severity.NORMAL && !isScheduledBackup(event);
      case ELECTION, COMMAND, FAULT, CLIENT, STATE, DEGRADATION, ALARM, NOTE -> false;
    };
  }

  /** At the level High there is one every minute, which must not replace the news of a fault. */
  private static boolean isScheduledBackup(ClusterEvent event) {
    return event.title().key() == DetectionMsg.BACKUP_WRITTEN && event.cause() == null;
  }

  private static Headline ofEvent(ClusterEvent event, ConsoleState state) {
    Long down = state.service().downSinceMicros();
    if (down != null && ServiceHeadline.isUnserved(state) && !mayCauseOutage(event, down)) {
      return ofNormalState(state);
    }
    Text what = event.title();

    if (what.key() == DetectionMsg.BACKUP_RESTORED) {
      what = Text.of(HeadlineMsg.RESTORED, what.arguments().getLast());
    } else if (what.key() == FactsMsg.NODE_STARTED) {
      if (isFirstStart(event, state)) {
        return ofNormalState(state);
      }
      Optional<ClusterEvent> recovery =
          state.events().reversed().stream()
              .takeWhile(each -> each.atMicros() > event.atMicros() - UNRELATED_MICROS)
              .filter(each ->
                  each.explanation().key() == DetectionMsg.QUORUM_RECOVERED_WHY
                      && Objects.equals(each.cause(), event.cause()))
              .findFirst();
      if (recovery.isPresent()) {
        return new Headline(
            recovery.get().title(),
            event.atMicros(),
            recovery.get().severity() == Severity.ABNORMAL,
            null);
      }
      if (event.nodes().stream().anyMatch(state::isUnderRepair)) {
        Text repairing = Text.of(HeadlineMsg.REPAIRING, what.arguments().getFirst());
        return new Headline(repairing, event.atMicros(), true, null);
      }
      boolean isNew =
          !hasRunBefore(event, state)
              || state.commands().stream()
                  .anyMatch(asked ->
                      asked.id().equals(event.cause())
                          && (asked.command() instanceof OperatorCommand.AddNode
                              || asked.command() instanceof OperatorCommand.ReplaceNode));
      what =
          Text.of(
              isNew ? HeadlineMsg.NODE_JOINS : HeadlineMsg.NODE_RUNS, what.arguments().getFirst());
    } else if (what.key() == DetectionMsg.REPAIR_COMPLETED
        || what.key() == DetectionMsg.REPAIR_COMPLETED_AFTER) {
      // A second fault may have struck during the repair.
      Optional<NodeId> again =
          event.nodes().stream().filter(state.detection()::isDamaged).findFirst();
      if (again.isPresent()) {
        NodeId node = again.get();
        HeadlineMsg key =
            state.detection().filesOf(node).isDamaged()
                ? HeadlineMsg.DAMAGE_FOUND
                : HeadlineMsg.DIFFERS;
        return new Headline(Text.of(key, node), event.atMicros(), true, node);
      }
      what = Text.of(HeadlineMsg.REPAIRED, what.arguments().getFirst());
    } else if (DifferenceHeadline.hasEnded(event, state.detection())) {
      return new Headline(
          ServiceHeadline.withEffect(Text.of(HeadlineMsg.AGREE_AGAIN), state),
          event.atMicros(),
          false,
          null);
    } else if (what.key() == DetectionMsg.DAMAGE_FOUND) {
      what = Text.of(HeadlineMsg.DAMAGE_FOUND, what.arguments().getFirst());
    } else if (event.category() == Category.LINK && event.severity() != Severity.NORMAL) {
      what = describeIsolation(event, state).orElse(abridge(what));
    }
    NodeId damaged =
        event.category() == Category.DETECTION
            ? event.nodes().stream().filter(state.detection()::isDamaged).findFirst().orElse(null)
            : null;
    return new Headline(
        ServiceHeadline.withEffect(what, state),
        event.atMicros() + event.pausedMs() * 1_000,
        event.severity() == Severity.ABNORMAL,
        damaged);
  }

  /** A link can have any number of disturbances. They are the last argument of the title. */
  private static Text abridge(Text title) {
    boolean isDisturbance =
        title.key() == FactsMsg.LINK_DISTURBED || title.key() == FactsMsg.LINKS_DISTURBED;
    if (!isDisturbance || ENGLISH.format(title).length() <= MAX_TITLE_LENGTH) {
      return title;
    }
    Object[] arguments = title.arguments().toArray();
    arguments[arguments.length - 1] = Text.of(HeadlineMsg.SEE_EVENTS);
    return Text.of(title.key(), arguments);
  }

  private static boolean mayCauseOutage(ClusterEvent event, long sinceMicros) {
    return event.severity() == Severity.ABNORMAL
        && sinceMicros < event.atMicros() + UNRELATED_MICROS;
  }

  private static boolean hasRunBefore(ClusterEvent start, ConsoleState state) {
    return state.droppedEventCount() > 0
        || state.events().stream()
            .takeWhile(event -> event.sequence() < start.sequence())
            .anyMatch(event ->
                event.title().key() == FactsMsg.NODE_STARTED
                    && event.nodes().equals(start.nodes()));
  }

  /** Whether the node started with the cluster, and not after a failure. */
  private static boolean isFirstStart(ClusterEvent start, ConsoleState state) {
    return state.failovers().isEmpty()
        && state.droppedEventCount() == 0
        && state.events().stream()
            .takeWhile(event -> event.sequence() < start.sequence())
            .noneMatch(event ->
                event.title().equals(start.title())
                    || (event.category() == Category.PROCESS
                        && event.severity() == Severity.ABNORMAL));
  }

  private static Optional<Text> describeIsolation(ClusterEvent event, ConsoleState state) {
    List<ObservedNode> alone =
        state.nodes().stream()
            .filter(node -> node.cutOff() && event.nodes().contains(node.node()))
            .toList();
    if (alone.size() != 1) {
      return Optional.empty();
    }
    ObservedNode node = alone.getFirst();
    boolean polls =
        node.isAvailable() && node.role() == Role.FOLLOWER && state.service().leader() != null;
    return Optional.of(
        Text.of(polls ? HeadlineMsg.FOLLOWER_CUT_OFF : HeadlineMsg.NODE_CUT_OFF, node.node()));
  }
}
