package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand.SetSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A demonstration as a speaker gives it: from the title card to the closing card, with questions
 * and jumps. It lives as long as its cluster. Where that cannot show a part truthfully any more,
 * the talk goes on with a new one.
 */
public final class Talk {
  private static final long NANOS_PER_MS = 1_000_000;

  /** How long a booth shows its title card, its closing card, and what a visitor has done. */
  private static final long TITLE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long CARD_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long VISITOR_NANOS = TimeUnit.SECONDS.toNanos(30);

  private Demo demo;
  private final DemoRun run;
  private final DemoPresenter presenter;
  private final Consumer<Demo> reopen;
  private Phase phase;
  private long nowNanos;
  private @Nullable Long phaseNanos;
  private long elapsedNanos;
  private ConsoleState state = ConsoleState.BLANK;
  private @Nullable Question question;

  /** The part for which another cluster was asked for, or null. */
  private @Nullable Integer leavingFor;

  /** Whether the cluster behind the closing card is still as the last part left it. */
  private boolean canReopen;

  /** Whether the speaker has paused a running cluster. The script waits, and its click resumes. */
  private boolean isPausedBySpeaker;

  /** What the stage shows. */
  public enum Phase {
    TITLE,
    /** The cluster is on its way to the situation of a part. */
    PREPARING,
    SCRIPT,
    /** The speaker has the free stage, and the script waits. */
    IMPROVISING,
    CLOSING
  }

  /** An improvisation, with the situation at its start and the speaker's commands. */
  private record Question(int part, long term, boolean wasHealthy, List<Command> commands) {}

  /**
   * Starts at the position that the demonstration names.
   *
   * @param reopen opens a demonstration on a new cluster, in place of this one
   */
  public Talk(Demo demo, long seed, RecentFacts facts, Consumer<Demo> reopen) {
    this.demo = demo;
    this.reopen = reopen;
    run = new DemoRun(demo, seed);
    presenter = new DemoPresenter(run, facts);
    phase = demo.start().part() == 0 ? Phase.TITLE : Phase.PREPARING;
    elapsedNanos = demo.start().elapsedMs() * NANOS_PER_MS;
  }

  public Demo demo() {
    return demo;
  }

  public DemoRun run() {
    return run;
  }

  public DemoPresenter presenter() {
    return presenter;
  }

  public Phase phase() {
    return phase;
  }

  /** The part that is shown, prepared or interrupted, counted from 1; 0 for the title card. */
  public int number() {
    if (leavingFor != null) {
      return leavingFor;
    }
    if (question != null) {
      return question.part;
    }
    return switch (phase) {
      case TITLE -> 0;
      case PREPARING -> Math.max(1, Math.max(demo.start().part(), run.number()));
      case SCRIPT, IMPROVISING, CLOSING -> run.number();
    };
  }

  /** The time since the title card was left. */
  public Duration elapsed() {
    return Duration.ofNanos(elapsedNanos);
  }

  /** How long the running part still takes; empty if it waits for a click. */
  public Optional<Duration> remaining() {
    return phase == Phase.SCRIPT
        ? run.remainingMs().stream().mapToObj(Duration::ofMillis).findFirst()
        : Optional.empty();
  }

  /** The commands that the speaker has given since the script was left. */
  public List<Command> improvised() {
    return question == null ? List.of() : List.copyOf(question.commands);
  }

  /** What was measured on all clusters of this talk. */
  public TalkFigures figures() {
    return demo.start().figures().plus(presenter.figures());
  }

  /** What was measured before this cluster; empty if the audience has seen no other. */
  public Optional<TalkFigures> earlierFigures() {
    return Optional.of(demo.start().figures()).filter(figures -> figures.clusters() > 0);
  }

  /** Whether this part is the first on its cluster, after the audience has seen another one. */
  public boolean hasJustChangedCluster() {
    return earlierFigures().isPresent() && number() == Math.max(1, demo.start().part());
  }

  /** Whether the way back from the question leads to a new cluster. */
  public boolean returnNeedsNewCluster() {
    return question != null
        && (!question.commands.isEmpty() || run.isTimed())
        && !canBeUndone(question);
  }

  /** Whether a speaker is in the middle of it. */
  public boolean isUnfinished() {
    return !demo.isAuto() && phase != Phase.CLOSING && number() > 0;
  }

  /** Goes on with a changed talk, on a new cluster if this one has had other steps. */
  public void replaceDemo(Demo changed) {
    if (run.replaceDemo(changed)) {
      demo = run.demo();
    } else if (leavingFor == null) {
      int number = Math.min(number(), changed.parts().size());
      leave(number, () -> changed.at(bookmark().start()).from(number));
    }
  }

  /** The demonstration that goes on from here on another cluster. */
  public Demo bookmark() {
    return demo.at(new TalkPosition(number(), elapsed().toMillis(), figures()));
  }

  /** Takes the time and the state ten times a second, and returns the commands that are due. */
  public List<Command> advance(ConsoleState live, long now) {
    if (phaseNanos != null && phase != Phase.TITLE && phase != Phase.CLOSING) {
      elapsedNanos += now - nowNanos;
    }
    state = live;
    nowNanos = now;
    long inPhaseNanos = now - (phaseNanos == null ? now : phaseNanos);
    phaseNanos = now - inPhaseNanos;
    boolean isUnattended = demo.isAuto() && !run.isPaused();
    if (leavingFor != null) {
      return List.of();
    } else if (isPausedBySpeaker && phase == Phase.SCRIPT) {
      run.resumeAt(now);
      return List.of();
    }
    return switch (phase) {
      case TITLE -> isUnattended && inPhaseNanos > TITLE_NANOS ? next() : List.of();
      case PREPARING, SCRIPT -> advanceScript();
      case IMPROVISING -> {
        presenter.observeAside(live);
        yield isUnattended && inPhaseNanos > VISITOR_NANOS ? next() : List.of();
      }
      case CLOSING -> {
        // An election that the last click interrupted may still give the answer.
        if (!presenter.figures().isChecked()) {
          presenter.observeAside(live);
        }
        if (isUnattended && demo.mode() == Demo.Mode.BOOTH && inPhaseNanos > CARD_NANOS) {
          leave(0, () -> demo.at(TalkPosition.TITLE));
        }
        yield List.of();
      }
    };
  }

  private List<Command> advanceScript() {
    List<Command> commands = run.next(state, nowNanos);
    presenter.observe(state);
    if (run.isOver()) {
      close();
    } else if (phase == Phase.PREPARING && run.number() > 0 && !run.isPreparing()) {
      enter(Phase.SCRIPT);
    }
    return commands;
  }

  private void close() {
    presenter.observeAside(state);
    canReopen = question == null && !demo.isAuto() && !run.isTimed();
    question = null;
    enter(Phase.CLOSING);
  }

  private void enter(Phase next) {
    phase = next;
    phaseNanos = nowNanos;
  }

  /** The clicker's forward button. Returns the commands to submit. */
  public List<Command> next() {
    return afterPause(moveOn());
  }

  private List<Command> afterPause(List<Command> commands) {
    boolean resumes = isPausedBySpeaker && leavingFor == null;
    isPausedBySpeaker = false;
    return resumes
        ? Stream.concat(Stream.of(new ClockCommand.Resume()), commands.stream()).toList()
        : commands;
  }

  private List<Command> moveOn() {
    switch (phase) {
      case TITLE -> enter(Phase.PREPARING);
      case SCRIPT -> {
        presenter.keepFigure();
        run.skipToNext();
      }
      case IMPROVISING -> {
        return returnToScript();
      }
      case PREPARING, CLOSING -> {}
    }
    return List.of();
  }

  /** The clicker's back button. Returns the commands to submit. */
  public List<Command> previous() {
    return afterPause(moveBack());
  }

  private List<Command> moveBack() {
    if (phase == Phase.IMPROVISING) {
      return returnToScript();
    } else if (phase == Phase.CLOSING && canReopen) {
      run.reopen(nowNanos);
      enter(Phase.SCRIPT);
    } else if (phase == Phase.CLOSING) {
      jumpTo(Math.max(1, run.number()));
    } else if (phase == Phase.SCRIPT && run.hasEarlierPart()) {
      run.goBack();
    } else if (phase == Phase.SCRIPT && number() > 1) {
      jumpTo(number() - 1);
    }
    return List.of();
  }

  /** Gives the speaker the free stage. Returns false while there is no part to come back to. */
  public boolean improvise() {
    if (phase == Phase.SCRIPT) {
      presenter.keepFigure();
      question =
          new Question(
              run.number(), state.service().term(), run.canInterrupt(state), new ArrayList<>());
    } else if (phase != Phase.IMPROVISING) {
      return false;
    }
    enter(Phase.IMPROVISING);
    return true;
  }

  /**
   * Notes a command that the speaker has given, and returns those that must come before it. What
   * the speaker damages stays until the speaker repairs it.
   */
  public List<Command> onSpeakerCommand(Command command) {
    boolean pauses = command instanceof ClockCommand.Pause && !state.clock().isPaused();
    if (pauses || (isPausedBySpeaker && command instanceof ClockCommand.Resume)) {
      isPausedBySpeaker = pauses; // It changes nothing that a caption relies on.
      return List.of();
    }
    if (!improvise() || question == null) {
      return List.of();
    }
    question.commands.add(command);
    return CommandType.of(command).causes(FaultKind::isDamage)
            && state.switchesOn().contains(SwitchName.AUTO_REPAIR)
        ? List.of(new SetSwitch(SwitchName.AUTO_REPAIR, false))
        : List.of();
  }

  private List<Command> returnToScript() {
    Question asked = Objects.requireNonNull(question);
    if (returnNeedsNewCluster()) {
      jumpTo(asked.part);
      return List.of();
    }
    question = null;
    run.resumeAt(nowNanos);
    if (asked.commands.isEmpty() && !run.isTimed()) {
      enter(Phase.SCRIPT);
      return List.of();
    }
    run.awaitRecovery();
    enter(Phase.PREPARING);
    return state.nodes().stream()
        .filter(node -> node.status() == NodeStatus.KILLED)
        .<Command>map(node -> new OperatorCommand.StartNode(node.node()))
        .toList();
  }

  /** After an election or a lost quorum, captions and replays would speak of the wrong event. */
  private boolean canBeUndone(Question asked) {
    return asked.wasHealthy
        && state.service().term() == asked.term
        && state.service().leaderReady()
        && state.service().margin() >= 0
        && asked.commands.stream()
            .allMatch(command ->
                command instanceof NemesisCommand.KillNode kill
                    && kill.durationMs() == 0
                    && state.node(kill.node()).map(ObservedNode::status).orElse(null)
                        == NodeStatus.KILLED);
  }

  /** Goes to a part, counted from 1, or to the title card with 0. */
  public void jumpTo(int number) {
    if (phase == Phase.TITLE && number <= 1) {
      enter(number == 0 ? Phase.TITLE : Phase.PREPARING);
    } else if (leavingFor == null) {
      // A cluster that has only waited behind the title card is no part of the talk.
      boolean hasStarted = phase != Phase.TITLE;
      leave(number, () -> (hasStarted ? bookmark() : demo).from(number));
    }
  }

  /** Goes to the start of the next or the previous chapter. */
  public void jumpByChapter(int direction) {
    NavigableMap<Integer, Demo.Chapter> chapters = demo.chapters();
    int number = phase == Phase.CLOSING ? Integer.MAX_VALUE : number();
    Integer start = direction > 0 ? chapters.higherKey(number) : chapters.lowerKey(number);
    if (start != null) {
      jumpTo(start);
    } else if (direction < 0) {
      jumpTo(0);
    } else if (!chapters.isEmpty()) {
      conclude();
    }
  }

  /** Shows the closing card with what was measured so far. */
  public void conclude() {
    if (phase == Phase.SCRIPT || phase == Phase.IMPROVISING) {
      close();
    }
  }

  private void leave(int number, Supplier<Demo> next) {
    leavingFor = number;
    question = null;
    enter(Phase.PREPARING);
    presenter.observeAside(state);
    reopen.accept(next.get());
  }
}
