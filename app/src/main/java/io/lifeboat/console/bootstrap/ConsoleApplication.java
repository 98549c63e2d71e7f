package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.OperatorCommand.StopNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.application.diagnostics.NoWindowException;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.results.RecordedDebriefs;
import io.lifeboat.console.application.scenario.comparison.ComparisonRunner;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.settings.PreferencesStore.LoadResult;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.TalkLibrary;
import io.lifeboat.console.application.training.authoring.TalkStudio;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.play.DebriefArchive;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import io.lifeboat.console.application.training.instructor.CheckpointStore;
import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.application.training.join.ExerciseSocket;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.ui.kit.files.NativeFilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.pages.classroom.ClassPage;
import io.lifeboat.console.ui.shell.StageDialogs;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSelection;
import io.lifeboat.console.ui.shell.WindowSetup;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import io.lifeboat.console.ui.stage.speaker.StageLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.application.Platform;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one console from startup to shutdown. */
public final class ConsoleApplication {
  /** The user closed the window. */
  public static final int ENDED = 0;

  /** The cluster could not be started, or the window could not be opened. */
  public static final int NOT_STARTED = 3;

  private static final Logger log = LoggerFactory.getLogger(ConsoleApplication.class);

  private static final String POLICIES = "policies.json";

  static final String OWN_DRILLS = "drills";
  private static final String CONDITIONS = "initial-conditions";
  private static final String TRAINEE_POLICIES = "policies-trainee.json";

  private final SessionManager sessions;
  private final PreferencesStore preferencesStore;
  private final ComparisonRunner runner;
  private final Path data;
  private final DebriefArchive debriefs;
  private final TalkStudio talks;
  private final @Nullable String givenName;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile int exitCode = NOT_STARTED;
  private volatile Session session;
  private volatile HttpGateway http = new HttpGateway();
  private volatile Runnable exit = ToolkitLifecycle::exit;
  private volatile @Nullable String classLine;
  private volatile boolean opensChooser;
  private volatile boolean servesTerminal = true;
  private volatile @Nullable Classroom classroom;
  private volatile @Nullable Preferences trainees;
  private volatile Preferences chosen = Preferences.defaults(Locale.getDefault());

  // Confined to the JavaFX thread.
  private volatile @Nullable OpenSession open;
  private @Nullable DrillController drills;
  private @Nullable Demo interrupted;
  private @Nullable SpeakerWindow speaker;
  private @Nullable Language language;
  private @Nullable ThemeChoice theme;

  /**
   * The console's initial session.
   *
   * @param clusters creates an unstarted cluster
   * @param config the configuration of the user's own cluster
   * @param drill the drill to start with, or null
   * @param seed the seed of that drill
   * @param led whether an instructor leads, with a window for them and one for a trainee
   * @param demo the demonstration to start with, or null
   */
  public record StartupOptions(
      Function<ClusterConfig, ? extends Cluster> clusters,
      ClusterConfig config,
      @Nullable Drill drill,
      long seed,
      boolean led,
      @Nullable Demo demo) {}

  /** The session currently in the window. */
  private record OpenSession(
      CompositionRoot console, Session session, Stage stage, @Nullable TraineeWindow trainee) {}

  /**
   * Creates a console without showing it.
   *
   * @param runner runs scenarios on separate clusters
   * @param recordings where runs are recorded, or null to record nothing
   * @param data the folder for the user's drills and drill results
   * @param language the language for this run, or null for the one the user has chosen
   * @param theme the theme for this run, or null for the one the user has chosen
   */
  public ConsoleApplication(
      StartupOptions options,
      PreferencesStore preferencesStore,
      ComparisonRunner runner,
      @Nullable Recordings recordings,
      Path data,
      @Nullable Language language,
      @Nullable ThemeChoice theme) {
    this.sessions = new SessionManager(options, recordings);
    this.preferencesStore = preferencesStore;
    this.runner = runner;
    this.data = data;
    this.talks = new TalkStudio(new TalkLibrary(data), EmbeddedCluster::new);
    // A console that records nothing still reads what earlier ones recorded.
    this.debriefs =
        new RecordedDebriefs(
            recordings == null ? new Recordings(UserDirectories.recordingsIn(data)) : recordings);
    this.givenName = options.config().access().name();
    this.language = language;
    this.theme = theme;
    this.session = sessions.createInitial();
  }

  /** Makes the console ask what to present when it opens. */
  public void openStageChooser() {
    opensChooser = true;
  }

  /** Makes the console serve a port that is already open. Call it before {@link #run()}. */
  public void useHttp(HttpGateway opened) {
    http = opened;
  }

  /** Makes the console join a class when it opens. */
  public void joinClass(JoinLine line) {
    classLine = line.text();
  }

  /**
   * Opens the window and returns when it has been closed and the cluster has ended.
   *
   * @return the exit code
   */
  public int run() {
    return run(ConsoleObserver.NONE);
  }

  /** Like {@link #run()}, with an observer. */
  int run(ConsoleObserver observer) {
    // A smoke test or a benchmark must not take the commands meant for the user's console.
    servesTerminal = observer.equals(ConsoleObserver.NONE);
    // Handles a signal to the process. Closing twice is safe.
    Runtime.getRuntime().addShutdownHook(new Thread(this::closeOnSignal, "console-last-resort"));
    return run(observer, ToolkitLifecycle::startup, ToolkitLifecycle::exit);
  }

  /**
   * Runs the console in a toolkit that may already be running.
   *
   * @param startup runs something on the JavaFX thread
   * @param exit stops the toolkit, unless the caller owns it
   */
  int run(ConsoleObserver observer, Consumer<Runnable> startup, Runnable exit) {
    this.exit = exit;
    LoadResult loaded = preferencesStore.load(Locale.getDefault());
    chosen = loaded.preferences();
    TraineeName names = TraineeName.in(data);
    String name = DrillHistory.in(data).nameAtStart(names, givenName);
    try {
      startup.accept(() -> start(loaded, createDrills(name, names), observer));
      ended.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      sessions.closeAll(session);
    } catch (NoWindowException e) {
      session.close();
      session.recording().discard();
      throw e;
    } finally {
      http.close();
    }
    return exitCode;
  }

  private DrillController createDrills(@Nullable String name, TraineeName names) {
    DrillController made =
        DrillController.of(
            new DrillController.Opener() {
              @Override
              public void open(Drill drill, long seed) {
                boolean led = session.led() != null;
                switchTo(
                    () -> led ? sessions.ofExercise(drill, seed) : sessions.ofDrill(drill, seed));
              }

              @Override
              public void leave() {
                returnToOwnCluster();
              }
            },
            new DrillFiles(data.resolve(OWN_DRILLS)),
            DrillHistory.in(data),
            FxThread::later);
    made.useName(name, names::save);
    made.useArchive(debriefs);
    return made;
  }

  /** False while the window is between two sessions. */
  private boolean openClassDrill(Drill drill, long seed) {
    boolean possible = open != null;
    switchTo(() -> sessions.ofDrill(drill, seed));
    return possible;
  }

  private void start(LoadResult loaded, DrillController drillController, ConsoleObserver observer) {
    Platform.setImplicitExit(false);
    drills = drillController;
    Classroom room = new Classroom(data, this::openClassDrill);
    classroom = room;
    Stage stage = new Stage();
    stage.getIcons().setAll(WindowIcons.load());
    stage.setOnCloseRequest(e -> {
      e.consume();
      room.confirmQuit(this::confirmQuit);
    });
    OpenSession first = show(session, stage, loaded.preferences());
    String line = classLine;
    if (line != null) {
      room.join(line, drillController.name());
      first.console().window().open(ClassPage.ID);
    } else if (session.isUserCluster() && !opensChooser && room.showInterrupted()) {
      first.console().window().open(ClassPage.ID);
    }
    if (opensChooser) {
      first.console().window().openStageChooser();
    }
    observer.onOpened(first.console(), stage, this::quit);
    if (loaded.problem() != null) {
      first
          .console()
          .showError(
              first.console().i18n().text(loaded.problem().title()),
              first.console().i18n().text(loaded.problem().explanation()));
    }
  }

  /** Puts a session into the window. */
  private OpenSession show(Session next, Stage stage, Preferences kept) {
    session = next;
    StageDialogs dialogs = new StageDialogs();
    Preferences preferences = kept.withOverrides(language, theme);
    DrillController drillController = Objects.requireNonNull(drills);
    Session.ExerciseState led = next.led();
    TraineeWindow trainee = led == null ? null : createTraineeWindow(next, led, preferences);
    CompositionRoot console =
        new CompositionRoot(
            new CompositionRoot.Run(next.visibleCluster(), next.store(), next.visibleRecording()),
            setUpWindow(next, drillController, trainee, stage),
            new CompositionRoot.Environment(
                dialogs, new NativeFilePicker(), preferencesStore.siblingFile(POLICIES), runner),
            preferences);
    dialogs.setOwner(console.window()::dialogOwner, console.i18n());
    Thread.setDefaultUncaughtExceptionHandler(console::onUncaughtError);
    Thread.currentThread().setUncaughtExceptionHandler(console::onUncaughtError);
    connect(next, console, drillController, preferences);
    OpenSession shown = new OpenSession(console, next, stage, trainee);
    open = shown;
    console.watchdog().start();
    WindowSelection selection = next.selection();
    boolean tour = next.isUserCluster() && selection == null && classLine == null;
    Demo demo = next.demo();
    Optional.ofNullable(demo).map(Demo::file).ifPresent(talks.library()::remember);
    if (demo == null || demo.isAuto() || (speaker != null && speaker.isClosed())) {
      closeSpeaker();
    } else if (speaker != null) {
      console.choices().keepPlace();
    }
    console.open(
        stage,
        tour ? preferences : preferences.withTourSeen(true),
        sessions.hasBackgroundSession() ? this::returnToOwnCluster : this::quit);
    if (selection != null) {
      console.window().select(selection);
    }
    if (demo == null) {
      console.choices().addChoiceListener(() -> saveChoices(console));
    } else if (demo.isAuto()) {
      console.window().startDemo(demo, this::leaveTalk, this::demonstrate);
    } else {
      console.window().startTalk(demo, this::leaveTalk, this::demonstrate, this::connectSpeaker);
    }
    if (trainee != null) {
      trainee.show(stage);
      stage.toFront();
    }
    Text problem = next.recording().problem();
    if (problem != null && selection == null) {
      console.showError(Failure.RECORDING, console.i18n().text(problem));
    }
    return shown;
  }

  private SpeakerWindow connectSpeaker(StageLink link) {
    if (speaker == null) {
      speaker = new SpeakerWindow(link);
    } else {
      speaker.attach(link);
    }
    return speaker;
  }

  private void closeSpeaker() {
    if (speaker != null) {
      speaker.closeAndRestore();
      speaker = null;
    }
  }

  private void leaveTalk(Optional<Demo> unfinished) {
    interrupted = unfinished.orElse(null);
    returnToOwnCluster();
  }

  private void demonstrate(Demo demo) {
    switchTo(() -> sessions.ofDemo(demo));
  }

  private TraineeWindow createTraineeWindow(
      Session next, Session.ExerciseState led, Preferences preferences) {
    Preferences saved = trainees;
    return new TraineeWindow(
        led.exercise(),
        next.operatorStore(),
        Objects.requireNonNull(drills),
        saved == null ? preferences.withWindow(null) : saved,
        http,
        preferencesStore.siblingFile(TRAINEE_POLICIES),
        runner,
        after -> trainees = after);
  }

  /** Decides who the window's user is in this session, and prepares the drills for that role. */
  private WindowSetup setUpWindow(
      Session next, DrillController drills, @Nullable TraineeWindow trainee, Stage stage) {
    if (next.visibleCluster() instanceof JoinedExercise joined) {
      drills.follow(joined);
      return WindowSetup.of(new WindowRole.TeamMember(drills));
    }
    Session.ExerciseState led = next.led();
    drills.setHostingGuest(led != null);
    drills.setOnLead(
        next.isTrainee() || led != null
            ? null
            : () -> switchTo(() -> sessions.ofExercise(null, DrillController.randomSeed())));
    WindowRole role;
    if (led != null && trainee != null) {
      role =
          new WindowRole.Instructor(drills, createInstructorController(next, led, trainee, stage));
    } else if (next.isTrainee()) {
      role = new WindowRole.Trainee(drills);
    } else {
      role = new WindowRole.Operator(drills, otherClusters(next));
    }
    return new WindowSetup(
        role, http, Objects.requireNonNull(classroom).controllers(drills), talks);
  }

  private WindowRole.@Nullable OtherClusters otherClusters(Session next) {
    if (!next.isUserCluster()
        || next.visibleCluster().config().access().role() != AccessRole.INSTRUCTOR) {
      return null;
    }
    return new WindowRole.OtherClusters(
        choice -> replace(current -> sessions.replaceOwn(current, choice)),
        this::demonstrate,
        interrupted);
  }

  /** Connects a session to its terminal, its drill, the class and the HTTP port. */
  private void connect(
      Session next, CompositionRoot console, DrillController drills, Preferences preferences) {
    if (servesTerminal) {
      next.serveTerminal(data);
    }
    if (next.visibleCluster() instanceof JoinedExercise joined) {
      JoinedWindow.connect(joined, console, drills, this::returnToOwnCluster);
      return;
    }
    Session.ExerciseState led = next.led();
    if (led != null) {
      next.listenAt(ExerciseSocket.pathIn(data));
    }
    if (led != null && led.from() != null) {
      console.setOnStarted(() -> stopNodesOfCheckpoint(led));
    }
    DrillSession drill = next.drill();
    if (drill == null && led != null) {
      drills.clear();
    } else if (drill == null) {
      drills.detach();
    } else {
      drills.attach(drill);
    }
    Objects.requireNonNull(classroom).attach(console, next, preferences);
    next.serveHttp(http);
    console.i18n().languageProperty().subscribe(http::setLanguage);
  }

  private static void stopNodesOfCheckpoint(Session.ExerciseState led) {
    for (NodeId node : led.stoppedNodes()) {
      led.exercise().instructorCluster().submit(new StopNode(node), Actor.SCRIPT);
    }
  }

  private InstructorController createInstructorController(
      Session next, Session.ExerciseState led, TraineeWindow trainee, Stage stage) {
    InstructorController instructor =
        new InstructorController(
            led.exercise(),
            new ExerciseWindows(
                trainee,
                stage,
                (checkpoint, copy) -> restoreCheckpoint(next, checkpoint, copy),
                this::returnToOwnCluster),
            new CheckpointStore(data.resolve(CONDITIONS)),
            led.data(),
            next.recording().file(),
            () -> next.store().latest().faults().size(),
            () -> isInProgress(next.drill()),
            task -> Thread.ofPlatform().daemon().name("instructor").start(task),
            FxThread::later);
    ClusterCheckpoint from = led.from();
    if (from != null) {
      instructor.showStatus(
          Text.of(
              led.dropped() ? InstructorMsg.NOTE_BACK_NO_DRILL : InstructorMsg.NOTE_BACK,
              from.name()));
    }
    return instructor;
  }

  private static boolean isInProgress(@Nullable DrillSession drill) {
    return drill != null
        && drill.status().phase() != DrillStatus.Phase.OVER
        && drill.status().phase() != DrillStatus.Phase.FAILED;
  }

  /** Does nothing if the session has been replaced in the meantime. */
  private void restoreCheckpoint(Session from, ClusterCheckpoint checkpoint, Path copy) {
    OpenSession now = open;
    if (now == null || !now.session().equals(from)) {
      Session.deleteDirectory(copy);
      return;
    }
    DrillSession drill = from.drill();
    switchTo(() ->
        drill == null
            ? sessions.ofExercise(null, 0, copy, checkpoint)
            : sessions.ofExercise(drill.drill(), drill.seed(), copy, checkpoint));
  }

  /** Opens a drill, an exercise or a demonstration. */
  private void switchTo(Supplier<Session> next) {
    replace(current -> sessions.replace(current, next));
  }

  /** Returns to the user's own cluster. */
  private void returnToOwnCluster() {
    // The dialog of a failed drill may be closed after the user has already returned.
    if (!session.isUserCluster()) {
      replace(sessions::returnToOwn);
    }
  }

  /**
   * Replaces the current session with one created off this thread. Falls back to the user's own
   * cluster if that fails.
   */
  private void replace(UnaryOperator<Session> next) {
    AtomicReference<@Nullable Session> made = new AtomicReference<>();
    AtomicReference<@Nullable RuntimeException> failed = new AtomicReference<>();
    if (open != null) {
      open.session().setSelection(open.console().window().selection());
    }
    detachSession(
        current -> {
          try {
            made.set(next.apply(current));
          } catch (RuntimeException e) {
            log.error("LB-003: what was to be opened could not be", e);
            failed.set(e);
            made.set(sessions.returnToOwn(current));
          }
        },
        was -> {
          Session session = made.get();
          if (session == null) {
            closeAndExit(was.stage(), true);
            return;
          }
          if (session.demo() == null && was.console().display().presentingProperty().get()) {
            was.stage().setFullScreen(false); // The full screen belonged to the stage.
          }
          OpenSession shown = show(session, was.stage(), chosen);
          RuntimeException why = failed.get();
          if (why != null) {
            shown.console().showError(Failure.CLUSTER_START, String.valueOf(why.getMessage()));
          }
        });
  }

  private void closeOnSignal() {
    OpenSession was = open;
    if (was != null) {
      was.console().closeComparisons();
    }
    closeAll(session);
  }

  private void closeAll(Session current) {
    Optional.ofNullable(classroom).ifPresent(Classroom::close);
    talks.close();
    sessions.closeAll(current);
  }

  private void confirmQuit() {
    OpenSession now = open;
    if (now != null) {
      now.console().window().confirmQuit(this::quit);
    } else {
      quit();
    }
  }

  private void quit() {
    Objects.requireNonNull(classroom).closeWindows();
    detachSession(this::closeAll, was -> closeAndExit(was.stage(), was.console().hasStartFailed()));
  }

  /**
   * Takes the current session out of the window.
   *
   * @param meanwhile closes that session or sets it aside, off the JavaFX thread
   * @param then runs afterwards on the JavaFX thread
   */
  private void detachSession(Consumer<Session> meanwhile, Consumer<OpenSession> then) {
    OpenSession was = open;
    if (was == null) {
      return;
    }
    open = null;
    TraineeWindow trainee = was.trainee();
    if (trainee == null) {
      detachSession(was, meanwhile, then);
    } else {
      trainee.close(() -> detachSession(was, meanwhile, then));
    }
  }

  private void detachSession(
      OpenSession was, Consumer<Session> meanwhile, Consumer<OpenSession> then) {
    Runnable storeUnsavedDrill = Objects.requireNonNull(drills).unsaved().takeBack();
    was.console()
        .close(
            was.stage(),
            chosen,
            after -> {
              // A demonstration leaves the user's window, layout and tour as they were.
              chosen = was.session().demo() == null ? after : chosen;
              save();
              storeUnsavedDrill.run();
              meanwhile.accept(was.session());
            },
            () -> then.accept(was));
  }

  /** Saves a choice at once, because the process may be killed. It ends an option's override. */
  private void saveChoices(CompositionRoot console) {
    chosen = console.choices().captureChoices(chosen);
    Preferences shown = console.currentPreferences(chosen);
    language = shown.language() == language ? language : null;
    theme = shown.theme() == theme ? theme : null;
    Thread.ofVirtual().name("save-settings").start(this::save);
  }

  /** Writes the latest preferences, so the order of concurrent calls does not matter. */
  private synchronized void save() {
    try {
      preferencesStore.save(chosen);
    } catch (IOException e) {
      log.warn("LB-004: the settings could not be kept", e);
    }
  }

  private void closeAndExit(Stage stage, boolean refused) {
    exitCode = refused ? NOT_STARTED : ENDED;
    closeSpeaker();
    stage.hide();
    exit.run();
    ended.countDown();
  }
}
