package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.UnsavedDrill;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts drills, shows their progress and their debriefs. All methods are for the window's thread;
 * events of the drill's own thread are passed to it.
 */
public final class DrillController {
  private static final Logger log = LoggerFactory.getLogger(DrillController.class);

  /** Keeps seeds short enough to type. */
  private static final int SEEDS = 1_000_000;

  private final Opener opener;
  private final DrillFiles files;
  private final UnsavedDrill unsaved;
  private final DrillHistory history;
  private final Executor background;
  private final Executor uiThread;
  private final InstantSource clock;
  private List<ListEntry> offers = List.of();
  private DrillHistory.LoadResult everyone = DrillHistory.LoadResult.EMPTY;
  private DrillHistory.LoadResult done = everyone;
  private @Nullable DrillSession session;
  private volatile boolean inTerminal;
  private @Nullable Debrief debrief;
  private DrillHistory.@Nullable Attempt debriefed;
  private DebriefArchive archive = DebriefArchive.EMPTY;
  private @Nullable PlayableDrill remote;
  private @Nullable Text note;
  private String name = "";

  /** The last name that the user has confirmed. It is never a guest's, or half typed. */
  private String confirmedName = "";

  private String recordedName = "";
  private boolean needsName;
  private boolean nameChanged;
  private @Nullable OwnName ownName;
  private Consumer<String> nameStore = entered -> {};
  private boolean looked;
  private Runnable onChange = () -> {};
  private @Nullable Runnable onLead;

  /** Replaces the current cluster with a drill's cluster. */
  public interface Opener {
    void open(Drill drill, long seed);

    /** Replaces the drill's cluster with the user's own. */
    default void leave() {}

    /** Why this machine cannot run the engine, and what to do; empty if it can. It may block. */
    default Optional<Text> unavailableReason(EngineKind engine) {
      return DrillCluster.missingEngine(engine);
    }
  }

  /**
   * Creates a controller that has not read any files yet.
   *
   * @param background runs tasks with files
   * @param uiThread runs tasks on the window's thread
   */
  public DrillController(
      Opener opener,
      DrillFiles files,
      DrillHistory history,
      Executor background,
      Executor uiThread) {
    this(opener, files, history, background, uiThread, InstantSource.system());
  }

  DrillController(
      Opener opener,
      DrillFiles files,
      DrillHistory history,
      Executor background,
      Executor uiThread,
      InstantSource clock) {
    this.opener = opener;
    this.files = files;
    this.unsaved = new UnsavedDrill(files.unsavedFile());
    this.history = history;
    this.background = background;
    this.uiThread = uiThread;
    this.clock = clock;
  }

  /** A controller with a daemon thread for each task. */
  public static DrillController of(
      Opener opener, DrillFiles files, DrillHistory history, Executor uiThread) {
    return new DrillController(
        opener,
        files,
        history,
        task -> Thread.ofPlatform().daemon().name("drill-controller").start(task),
        uiThread);
  }

  /**
   * A drill in the list.
   *
   * @param own whether the user wrote it
   * @param obstacle the program that this machine lacks for it, or null
   */
  public record ListEntry(Drill drill, boolean own, @Nullable Text obstacle, CaseResults results) {
    public boolean isPassed() {
      return results.isPassed();
    }

    /** Whether it is not passed yet, and can run here. */
    public boolean isDue() {
      return !isPassed() && obstacle == null;
    }
  }

  public UnsavedDrill unsaved() {
    return unsaved;
  }

  public void setOnChange(Runnable listener) {
    onChange = listener;
  }

  /** Starts an exercise with an instructor; null when that is not possible. */
  public void setOnLead(@Nullable Runnable begin) {
    onLead = begin;
  }

  public boolean canLead() {
    return onLead != null;
  }

  /** Starts an exercise with an instructor, in two windows. */
  public void startExercise() {
    Runnable begin = onLead;
    if (begin != null) {
      begin.run();
    }
  }

  // Choosing

  /** Loads the list if necessary. Called when the panel is visible. */
  public void refresh() {
    if (!looked) {
      looked = true;
      reload();
    }
  }

  /** Reads the list again. */
  public void reload() {
    String user = confirmedName;
    background.execute(() -> {
      history.claim(user);
      DrillHistory.LoadResult read = history.load();
      Map<EngineKind, Optional<Text>> engines = new EnumMap<>(EngineKind.class);
      List<ListEntry> found = new ArrayList<>();
      BuiltInDrills.ALL.forEach(
          each -> found.add(createEntry(BuiltInDrills.load(each), false, engines)));
      files.all().forEach(each -> found.add(createEntry(each, true, engines)));
      uiThread.execute(() -> {
        everyone = read;
        offers = found;
        followName();
        onChange.run();
      });
    });
  }

  /** Reads only the history again, to which other processes add too. */
  public void reloadResults() {
    background.execute(() -> {
      DrillHistory.LoadResult read = history.load();
      uiThread.execute(() -> {
        // A reading that overlapped the end of a drill must not take its result away.
        if (read.done().size() > everyone.done().size()) {
          everyone = read;
          followName();
          onChange.run();
        }
      });
    });
  }

  /** Takes the progress from the results of the current name. */
  private void followName() {
    done = everyone.of(name);
    offers =
        offers.stream()
            .map(each ->
                new ListEntry(each.drill(), each.own(), each.obstacle(), resultsOf(each.drill())))
            .toList();
  }

  private ListEntry createEntry(Drill drill, boolean own, Map<EngineKind, Optional<Text>> engines) {
    Optional<Text> obstacle =
        engines
            .computeIfAbsent(drill.initialCluster().engine(), opener::unavailableReason)
            .or(() -> DrillCluster.missingProgram(drill));
    return new ListEntry(drill, own, obstacle.orElse(null), CaseResults.NONE);
  }

  /** The attempts of the current name at this drill. */
  public CaseResults resultsOf(Drill drill) {
    return CaseResults.of(drill, done.done());
  }

  /** Why the course's drills in a terminal cannot run on this machine; empty if they can. */
  public Optional<Text> terminalObstacle() {
    return offers.stream()
        .filter(each -> each.drill().needsTerminal())
        .findFirst()
        .flatMap(each -> Optional.ofNullable(each.obstacle()));
  }

  /** The drills, once they were read. */
  public List<ListEntry> entries() {
    return offers;
  }

  /** The results of the current name, oldest first. */
  public DrillHistory.LoadResult results() {
    return done;
  }

  /** Whose progress the entries and results are; empty while nobody has given a name. */
  public String person() {
    return everyone.personOf(name);
  }

  /** The message for the last request; null when there is none. */
  public @Nullable Text statusMessage() {
    return note;
  }

  /**
   * Sets the name that is already known.
   *
   * @param known null to ask for it during the first drill
   * @param store saves a name that the user enters; called off the window's thread
   */
  public void useName(@Nullable String known, Consumer<String> store) {
    name = known == null ? "" : known;
    needsName = known == null;
    confirmedName = name;
    nameStore = store;
    followName();
  }

  /**
   * In an exercise the user is the instructor, so the trainee's window asks for another name, which
   * is not saved.
   */
  public void setHostingGuest(boolean on) {
    OwnName own = ownName;
    if (on && own == null) {
      ownName = new OwnName(name, needsName);
      name = "";
      needsName = true;
      recordedName = "";
    } else if (!on && own != null) {
      ownName = null;
      name = own.name();
      needsName = own.missing();
      nameChanged = false;
    }
    followName();
  }

  private record OwnName(String name, boolean missing) {}

  /** Sets the name for the next drill, and shows its progress. It may be half typed. */
  public void setName(String trainee) {
    name = TraineeName.clean(trainee);
    needsName = false;
    nameChanged = true;
    followName();
    onChange.run();
  }

  /** Saves the name that was set, now that it is complete. */
  public void confirmName() {
    if (nameChanged && ownName == null) {
      String entered = name;
      nameChanged = false;
      confirmedName = entered;
      background.execute(() -> nameStore.accept(entered));
      reload();
    }
  }

  /** Answers the question for the name. An empty one means none. */
  public void answerName(String trainee) {
    setName(trainee);
    signIn(activeDrill());
  }

  public boolean needsName() {
    return needsName;
  }

  /** The name in the recording of the current drill; empty for none. */
  public String recordedName() {
    return recordedName;
  }

  private void signIn(@Nullable PlayableDrill drill) {
    recordedName = name;
    if (drill != null && !name.isEmpty()) {
      drill.setTrainee(name);
    }
    confirmName();
  }

  public String name() {
    return name;
  }

  /** A new random seed. */
  public static long randomSeed() {
    return RandomGenerator.getDefault().nextInt(1, SEEDS);
  }

  /** Starts a drill in place of the current cluster. Refused when its policy does not exist. */
  public void start(Drill drill, long seed) {
    if (DrillCluster.config(drill, seed).isEmpty()) {
      showStatus(Text.of(DrillMsg.NOTE_NO_POLICY, String.valueOf(drill.initialCluster().policy())));
    } else {
      ScenarioCompatibility.findProblem(drill.initialCluster().config(seed))
          .or(() -> DrillCluster.findObstacle(drill, seed))
          .ifPresentOrElse(this::showStatus, () -> opener.open(drill, seed));
    }
  }

  /** Starts a drill with a new seed that this machine can play. */
  public void start(Drill drill) {
    start(drill, DrillCluster.runnableSeed(drill, randomSeed()));
  }

  /**
   * Like {@link #start(Drill, long)}, for the trainee's own choice, which must not discard a
   * running drill.
   */
  public void choose(Drill drill, long seed) {
    if (isRunning()) {
      showStatus(Text.of(DrillMsg.START_RUNNING));
    } else {
      start(drill, seed);
    }
  }

  /** Starts a drill without the previous debrief, because another person will do it. */
  public void clear() {
    debrief = null;
    detach();
  }

  /** Called when the current cluster no longer has a drill. */
  public void detach() {
    session = null;
    onChange.run();
  }

  /** Leaves the drill, finished or not, and returns to the user's own cluster. */
  public void leave() {
    session = null;
    opener.leave();
  }

  /** The clock of the running drill, if its trainee may pause it. */
  public Optional<DrillClock> pausableClock() {
    return Optional.ofNullable(session)
        .filter(open -> open.status().phase() == DrillStatus.Phase.RUNNING)
        .map(DrillSession::clock)
        .filter(DrillClock::mayPause);
  }

  /** Repeats the drill, with the same or different malfunctions. */
  public void repeat(boolean sameSeed) {
    DrillSession last = session;
    if (last != null && sameSeed) {
      start(last.drill(), last.seed());
    } else if (last != null) {
      start(last.drill());
    }
  }

  /**
   * The first drill in the list that is not passed and can run here. After a drill in a terminal,
   * the others of that kind come first. The open drill is skipped, because its debrief has a
   * separate button to repeat it.
   */
  public Optional<Drill> next() {
    DrillSession open = session;
    return offers.stream()
        .filter(ListEntry::isDue)
        .map(ListEntry::drill)
        .filter(drill -> open == null || !drill.id().equals(open.drill().id()))
        .min(Comparator.comparing(drill -> inTerminal && !drill.needsTerminal()));
  }

  /** Whether the last drill that started is solved in a terminal. */
  public boolean isInTerminal() {
    return inTerminal;
  }

  // During a drill

  /** Attaches a newly started drill. Its result is stored and shown when it ends. */
  public void attach(DrillSession opened) {
    inTerminal = opened.drill().needsTerminal();
    session = opened;
    debrief = null;
    note = null;
    signIn(opened);
    opened.setOnChange(new CompletionListener(opened));
    onChange.run();
  }

  /** The current drill as the trainee may see it; null when there is none. */
  public @Nullable DrillStatus status() {
    PlayableDrill open = activeDrill();
    return open == null ? null : open.status();
  }

  /**
   * Whether a drill has started and has no result yet, so that leaving it or starting another would
   * lose its score.
   */
  public boolean isRunning() {
    DrillStatus status = status();
    return status != null
        && (status.phase() == DrillStatus.Phase.RUNNING
            || status.phase() == DrillStatus.Phase.COMPARING);
  }

  /** Ends the briefing. */
  public void begin() {
    Optional.ofNullable(session).ifPresent(DrillSession::begin);
  }

  /** Whether this console runs the drill, so that it can start it again. */
  public boolean canRepeat() {
    return session != null && ownName == null;
  }

  public void takeHint(String task) {
    Optional.ofNullable(activeDrill()).ifPresent(open -> open.takeHint(task));
  }

  public void diagnose(MalfunctionKind kind, List<NodeId> nodes) {
    Optional.ofNullable(activeDrill()).ifPresent(open -> open.diagnose(kind, nodes));
  }

  public void postpone(MalfunctionKind kind, List<NodeId> nodes) {
    Optional.ofNullable(activeDrill()).ifPresent(open -> open.postpone(kind, nodes));
  }

  public void giveUp() {
    Optional.ofNullable(activeDrill()).ifPresent(PlayableDrill::giveUp);
  }

  private @Nullable PlayableDrill activeDrill() {
    return remote == null ? session : remote;
  }

  /** Plays the drill of another console. */
  public void follow(PlayableDrill other) {
    remote = other;
    signIn(other);
    clear();
  }

  /** Shows the debrief that the other console has sent. */
  public void show(Debrief sent) {
    debrief = sent;
    debriefed = null;
    onChange.run();
  }

  // After a drill

  /** The debrief of the last drill; null when there is none. */
  public @Nullable Debrief debrief() {
    return debrief;
  }

  public void useArchive(DebriefArchive recorded) {
    archive = recorded;
  }

  /** Looks for the debrief of an attempt, and answers on the window's thread. */
  public void findDebrief(DrillHistory.Attempt attempt, Consumer<DebriefArchive.Result> answer) {
    // The recording of the last drill may be turned off, or not be written to its end yet.
    if (debrief != null && attempt.equals(debriefed)) {
      answer.accept(new DebriefArchive.Found(debrief));
      return;
    }
    DebriefArchive recorded = archive;
    List<DrillHistory.Attempt> all = everyone.done();
    background.execute(() -> {
      DebriefArchive.Result result = recorded.find(attempt, all);
      uiThread.execute(() -> answer.accept(result));
    });
  }

  /** Called on the drill's thread after every change. Handles the end of the drill only once. */
  private final class CompletionListener implements Runnable {
    private final DrillSession ownSession;
    private boolean over;

    CompletionListener(DrillSession ownSession) {
      this.ownSession = ownSession;
    }

    @Override
    public void run() {
      if (!over) {
        ownSession
            .debrief()
            .ifPresent(looked -> {
              over = true;
              uiThread.execute(() -> onEnded(ownSession, looked));
            });
      }
    }
  }

  private void onEnded(DrillSession whose, Debrief looked) {
    if (!whose.equals(session)) {
      return;
    }
    debrief = looked;
    onChange.run();
    // The next person may have typed their name while the drill ran.
    String player = recordedName.isEmpty() ? name : recordedName;
    String user = confirmedName;
    boolean tookHint = looked.tasks().stream().anyMatch(task -> task.hints() > 0);
    DrillHistory.Attempt one =
        DrillHistory.Attempt.of(looked.score(), tookHint, clock.instant(), player);
    debriefed = one;
    background.execute(() -> {
      try {
        history.claim(user);
        history.add(one);
      } catch (IOException e) {
        log.warn("LB-008: the score could not be kept", e);
        uiThread.execute(() -> showStatus(Text.of(DrillMsg.NOTE_NOT_KEPT)));
      }
      uiThread.execute(this::reload);
    });
  }

  // Writing

  /**
   * Saves a text as a drill of the user, if it is valid and its file holds no other drill.
   *
   * @param replaced the text of a drill that may be replaced, or null
   * @param onStored receives the drill that the file holds afterwards
   */
  public void save(String text, @Nullable String replaced, Consumer<Drill> onStored) {
    note = null;
    background.execute(() -> {
      try {
        Drill drill = DrillFiles.parse(text);
        Drill stored = files.save(drill, replaced);
        Text result =
            stored.text().equals(drill.text())
                ? Text.of(DrillMsg.NOTE_SAVED, DrillFiles.fileName(stored))
                : Text.of(DrillFormMsg.NAME_TAKEN, stored.title());
        uiThread.execute(() -> {
          note = result;
          onStored.accept(stored);
          onChange.run();
        });
      } catch (BadScenarioException e) {
        uiThread.execute(() -> showStatus(Text.of(DrillMsg.NOTE_MISTAKE, e.line(), e.column())));
      } catch (IOException e) {
        log.warn("LB-008: the drill could not be saved", e);
        uiThread.execute(() -> showStatus(Text.of(DrillMsg.NOTE_NOT_SAVED)));
      }
      uiThread.execute(this::reload);
    });
  }

  private void showStatus(Text text) {
    note = text;
    onChange.run();
  }
}
