package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.CsvSeparator;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The class that this console teaches, and the past ones. It outlasts the clusters in the window.
 * All methods are for the window's thread, except {@link #close}.
 */
public final class InstructorClassController implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(InstructorClassController.class);
  private static final Duration REFRESH = Duration.ofSeconds(3);

  private final Path parent;
  private final BiConsumer<Path, String> viewer;
  private final Executor background;
  private final Executor uiThread;

  private volatile @Nullable Shown shown;
  private List<InetAddress> addresses = List.of();
  private List<ClassFolder.Summary> past = List.of();
  private long refreshedNanos = System.nanoTime() - REFRESH.toNanos();
  private boolean busy;
  private @Nullable Text note;

  /**
   * The class on the page.
   *
   * @param line null when the class has ended
   * @param server null unless this console has the class open
   */
  public record Shown(Roster roster, @Nullable JoinLine line, @Nullable ClassServer server) {
    private static Shown of(ClassServer server) {
      return new Shown(server.roster(), server.line(), server);
    }

    public boolean isOpen() {
      return server != null;
    }

    public boolean hasEnded() {
      return line == null;
    }
  }

  private interface Task {
    /** Returns the message about its result, if there is one. */
    @Nullable Text run() throws IOException;
  }

  /**
   * @param parent gets a folder for each class
   * @param viewer shows a recording while it grows, under the trainee's name
   * @param background runs tasks that take time
   * @param uiThread runs tasks on the window's thread
   */
  public InstructorClassController(
      Path parent, BiConsumer<Path, String> viewer, Executor background, Executor uiThread) {
    this.parent = parent;
    this.viewer = viewer;
    this.background = background;
    this.uiThread = uiThread;
  }

  /**
   * Looks for past classes, and for this machine's addresses, which change when a laptop joins
   * another network. Does nothing if it has just done so.
   */
  public void refresh() {
    if (System.nanoTime() - refreshedNanos < REFRESH.toNanos()) {
      return;
    }
    refreshedNanos = System.nanoTime();
    boolean listed = shown == null;
    background.execute(() -> {
      List<InetAddress> found = ClassServer.localAddresses();
      uiThread.execute(() -> addresses = found);
      if (listed) {
        List<ClassFolder.Summary> classes =
            ClassFolder.listIn(parent).stream().map(ClassFolder::summary).toList();
        uiThread.execute(() -> past = classes);
      }
    });
  }

  public List<InetAddress> addresses() {
    return addresses;
  }

  /** Newest first. */
  public List<ClassFolder.Summary> pastClasses() {
    return past;
  }

  /** Null if no class is on the page. */
  public @Nullable Shown shown() {
    return shown;
  }

  /** Whether trainees can connect to this console. */
  public boolean isOpen() {
    Shown now = shown;
    return now != null && now.isOpen();
  }

  /** Whether the open class listens on an address that this machine no longer has. */
  public boolean hasLostAddress() {
    return Optional.ofNullable(shown)
        .map(Shown::server)
        .filter(server -> !server.isLocal() && !addresses.isEmpty())
        .filter(server -> !addresses.contains(server.address()))
        .isPresent();
  }

  private Roster roster() {
    return Objects.requireNonNull(shown).roster();
  }

  public boolean isBusy() {
    return busy;
  }

  /** The message for the last request; null when there is none. */
  public @Nullable Text statusMessage() {
    return note;
  }

  public void showStatus(Text message) {
    note = message;
  }

  public void open(InetAddress address) {
    runInBackground(
        reason -> Text.of(ClassMsg.NOT_OPENED, address.getHostAddress(), reason),
        () -> {
          shown = Shown.of(ClassServer.open(address, null, parent));
          return null;
        });
  }

  /** Shows a past class. Nothing listens until it is {@linkplain #resume resumed}. */
  public void view(ClassFolder folder) {
    runInBackground(
        reason -> Text.of(ClassMsg.NOT_READ, reason),
        () -> {
          JoinLine line = folder.key().map(ClassFolder.Key::line).orElse(null);
          shown = new Shown(new Roster(folder, ClassLimits.DEFAULT), line, null);
          return null;
        });
  }

  /** Shows the newest class if it has not ended, and returns whether that is so. */
  public boolean viewInterrupted() {
    Optional<ClassFolder> newest =
        ClassFolder.listIn(parent).stream().findFirst().filter(folder -> !folder.hasEnded());
    newest.ifPresent(this::view);
    return newest.isPresent();
  }

  /** Resumes the class on the page, or moves it to another address if it is open. */
  public void resume(InetAddress address) {
    Shown before = Objects.requireNonNull(shown);
    runInBackground(
        reason -> Text.of(ClassMsg.NOT_OPENED, address.getHostAddress(), reason),
        () -> {
          close();
          ClassServer server = ClassServer.resume(before.roster().folder(), address, null);
          server.roster().hold(before.roster().isHeld());
          shown = Shown.of(server);
          return server.line().equals(before.line())
              ? Text.of(ClassMsg.RESUMED)
              : Text.of(ClassMsg.MOVED, server.line().address());
        });
  }

  /**
   * Starts a drill. Refused if the trainees could not run it.
   *
   * @param seats empty for all
   */
  public void start(Drill drill, long seed, Set<Integer> seats) {
    Roster roster = roster();
    runInBackground(
        reason -> Text.of(ClassMsg.NOT_STORED, reason),
        () -> {
          Text refusal = ClassDrills.refusalReason(drill, seed);
          if (refusal == null) {
            roster.start(drill, seed, seats);
          }
          return refusal;
        });
  }

  /**
   * Ends the running drills. The class stays open, and a hold ends so that debriefs are visible.
   */
  public void endDrills() {
    Roster roster = roster();
    runInBackground(
        reason -> Text.of(ClassMsg.NOT_STORED, reason),
        () -> {
          roster.endDrills();
          roster.hold(false);
          return null;
        });
  }

  /** Opens a trainee's latest recording. */
  public void watch(ClassRow row) {
    Optional.ofNullable(row.recording()).ifPresent(file -> viewer.accept(file, row.name()));
  }

  /** Saves the recordings, scores and debriefs in a folder within this one. */
  public void saveResults(Path target, Messages messages) {
    ClassFolder source = roster().folder();
    runInBackground(
        reason -> Text.of(ClassMsg.NOT_SAVED, reason),
        () -> {
          uiThread.execute(() -> note = Text.of(ClassMsg.SAVING));
          return Text.of(
              ClassMsg.SAVED,
              ClassResults.save(source, target, messages, CsvSeparator.ofRegion()).toString());
        });
  }

  /** Ends the class for good. It stays on the page until it is {@linkplain #dismiss dismissed}. */
  public void end() {
    Shown before = Objects.requireNonNull(shown);
    runInBackground(
        reason -> Text.of(ClassMsg.NOT_ENDED, reason),
        () -> {
          ClassServer server = before.server();
          if (server != null) {
            try {
              server.end();
            } finally {
              close();
            }
          }
          before.roster().folder().end();
          shown = new Shown(before.roster(), null, null);
          return null;
        });
  }

  public void dismiss() {
    if (!isOpen() && !busy) {
      shown = null;
      note = null;
      refreshedNanos -= REFRESH.toNanos();
    }
  }

  private void runInBackground(UnaryOperator<Text> failure, Task task) {
    if (busy) {
      return;
    }
    busy = true;
    note = null;
    background.execute(() -> {
      Text result = resultOf(task, failure);
      uiThread.execute(() -> {
        busy = false;
        note = result;
      });
    });
  }

  private static @Nullable Text resultOf(Task task, UnaryOperator<Text> failure) {
    try {
      return task.run();
    } catch (IOException e) {
      log.warn("A request for a class failed", e);
      return failure.apply(ClassFormatter.reason(e));
    }
  }

  /** Stops listening. The class can be resumed. */
  @Override
  public void close() {
    Shown now = shown;
    if (now != null && now.server() != null) {
      now.server().close();
      shown = new Shown(now.roster(), now.line(), null);
    }
  }
}
