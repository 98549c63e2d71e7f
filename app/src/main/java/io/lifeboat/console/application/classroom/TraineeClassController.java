package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The class that this console has joined. It outlasts the clusters in the window. All methods are
 * for the window's thread, except {@link #close}.
 */
public final class TraineeClassController implements AutoCloseable {
  private final Path seatsFile;
  private final WindowControl window;
  private final Executor background;
  private final Executor uiThread;

  private volatile @Nullable ClassClient client;
  private @Nullable Text mistake;
  private String typedLine = "";

  /** The round whose drill has not been opened yet. */
  private ClassPlan.@Nullable Round pending;

  /** The round for which the window is changing its cluster. */
  private ClassPlan.@Nullable Round opening;

  /** The round that the drill in the window belongs to. */
  private ClassPlan.@Nullable Round playing;

  private @Nullable DrillSession session;
  private boolean isOnHold;
  private long dismissedNotice;
  private @Nullable ClassStatus dismissedStatus;

  /** Access to the trainee's window. */
  public interface WindowControl {
    /** Puts a drill into the window; false if the window is busy changing its cluster. */
    boolean openDrill(Drill drill, long seed);

    void setBlocked(boolean on);
  }

  /**
   * @param seatsFile the folder in which the trainee's seat is remembered
   * @param background runs tasks that take time
   * @param uiThread runs tasks on the window's thread
   */
  public TraineeClassController(
      Path seatsFile, WindowControl window, Executor background, Executor uiThread) {
    this.seatsFile = seatsFile;
    this.window = window;
    this.background = background;
    this.uiThread = uiThread;
  }

  /**
   * Connects, unless the line or the name is missing. If the class has moved, its new address is
   * enough, and a running drill stays part of it.
   */
  public void join(String text, String name) {
    ClassClient current = isJoined() ? client : null;
    JoinLine line =
        JoinLine.parse(text)
            .or(() -> current == null ? Optional.empty() : current.line().movedTo(text))
            .orElse(null);
    String cleaned = TraineeName.clean(name);
    typedLine = line == null ? text : line.text();
    mistake = null;
    if (line == null || cleaned.isEmpty()) {
      mistake = Text.of(line == null ? ClassMsg.BAD_LINE : ClassMsg.NO_NAME);
      return;
    }
    if (current != null && current.isFor(line, cleaned)) {
      current.moveTo(line);
      return;
    }
    leave();
    Orders orders = new Orders();
    ClassClient joined = new ClassClient(line, cleaned, seatsFile, orders);
    orders.sourceClient = joined;
    client = joined;
    joined.start();
  }

  /** Passes orders to the window's thread, and drops those of a class that was left. */
  private final class Orders implements ClassClient.Listener {
    private @Nullable ClassClient sourceClient;

    @Override
    public void onRound(ClassPlan.Round round) {
      ifCurrent(() -> {
        pending = round;
        openPending();
      });
    }

    @Override
    public void onHold(boolean on) {
      ifCurrent(() -> setHeld(on));
    }

    private void ifCurrent(Runnable order) {
      uiThread.execute(() -> {
        if (Objects.equals(sourceClient, client)) {
          order.run();
        }
      });
    }
  }

  private void openPending() {
    ClassPlan.Round round = pending;
    if (round != null && opening == null && window.openDrill(round.drill(), round.seed())) {
      opening = round;
    }
  }

  private void setHeld(boolean on) {
    if (isOnHold != on) {
      isOnHold = on;
      window.setBlocked(on);
      Optional.ofNullable(session).ifPresent(drill -> drill.clock().hold(on));
    }
  }

  /**
   * Called whenever the window gets another cluster, before that starts.
   *
   * @param drill null if the cluster has none
   * @param recording null if the run is not recorded
   * @param stopRecording ends that recording
   */
  public void attach(
      @Nullable DrillSession drill, @Nullable Path recording, Runnable stopRecording) {
    if (opening == null && pending == null && isRetry(drill)) {
      opening = playing;
      pending = playing;
    }
    playing = null;
    session = drill;
    ClassPlan.Round round = opening;
    opening = null;
    ClassClient joined = client;
    if (joined == null) {
      return;
    }
    joined.stopPlaying();
    if (round != null && pending != null && round.number() == pending.number()) {
      pending = null;
      if (drill == null) {
        joined.fail(round.number());
      } else {
        playing = round;
        drill.clock().forbidPause();
        joined.play(round.number(), drill, recording, stopRecording);
      }
    }
    if (isOnHold) {
      isOnHold = false;
      setHeld(true);
    }
    uiThread.execute(this::openPending);
  }

  /** Whether the trainee starts a class's drill again after it could not start. */
  private boolean isRetry(@Nullable DrillSession next) {
    return session != null
        && session.status().phase() == DrillStatus.Phase.FAILED
        && next != null
        && next.drill().text().equals(session.drill().text())
        && next.seed() == session.seed();
  }

  public void leave() {
    ClassClient left = client;
    client = null;
    mistake = null;
    pending = null;
    playing = null;
    dismissedNotice = 0;
    dismissedStatus = null;
    setHeld(false);
    if (left != null) {
      background.execute(left::close);
    }
  }

  /** Whether the console is in a class, or is trying to reach one. */
  public boolean isJoined() {
    return client != null && !client.status().isFinal();
  }

  /** Whether the instructor's console is answering. */
  public boolean isConnected() {
    return client != null && client.status() == ClassStatus.CONNECTED;
  }

  /** What was last entered as the line of a class. */
  public String typedLine() {
    return typedLine;
  }

  /** The state of the connection, or the mistake in the last attempt to join; else null. */
  public @Nullable Text statusMessage() {
    return client == null || (mistake != null && !isConnected())
        ? mistake
        : ClassFormatter.status(client);
  }

  /** What the trainee should see on every page, or null. */
  public @Nullable Text banner() {
    ClassClient joined = client;
    if (joined == null) {
      return null;
    }
    ClassMessage.Notice notice = joined.notice();
    if (notice.number() != dismissedNotice) {
      return Text.of(ClassMsg.NOTICE, notice.text());
    }
    ClassStatus status = joined.status();
    dismissedStatus = status == dismissedStatus ? status : null;
    boolean important =
        status == ClassStatus.LOST || status == ClassStatus.ENDED || status == ClassStatus.REPLACED;
    return important && dismissedStatus == null ? ClassFormatter.status(joined) : null;
  }

  public void dismissBanner() {
    ClassClient joined = client;
    if (joined != null && joined.notice().number() != dismissedNotice) {
      dismissedNotice = joined.notice().number();
    } else if (joined != null) {
      dismissedStatus = joined.status();
    }
  }

  /** Leaves the class, which may take two seconds. */
  @Override
  public void close() {
    Optional.ofNullable(client).ifPresent(ClassClient::close);
  }
}
