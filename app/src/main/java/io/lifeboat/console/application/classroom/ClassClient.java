package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.security.TlsEngines;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A trainee's end of a class, on its own thread. It reports the progress, sends the recordings of
 * the class's drills, and connects again until the class ends. The drill never waits for it.
 */
public final class ClassClient implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ClassClient.class);
  private static final Duration REPORT_INTERVAL = Duration.ofMillis(250);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(4);
  private static final Duration FAREWELL = Duration.ofSeconds(2);

  private final String askedName;
  private final Path seatsFile;
  private final Listener listener;
  private final Thread thread;
  private final BlockingQueue<RecordingOutbox.Entry> newRecordings =
      new ArrayBlockingQueue<>(ClassLimits.DEFAULT.recordingsPerTrainee());

  private final BlockingQueue<TraineeProgress> newResults =
      new ArrayBlockingQueue<>(ClassLimits.DEFAULT.recordingsPerTrainee());

  private volatile JoinLine line;
  private volatile ClassStatus status = ClassStatus.CONNECTING;
  private volatile String name;
  private volatile ClassMessage.Notice notice = ClassMessage.Notice.NONE;
  private volatile @Nullable ClassAttempt attempt;
  private volatile @Nullable Socket socket;
  private volatile boolean leaving;

  // Used on the client's thread
  private int round;
  private @Nullable TraineeProgress lastResult;
  private boolean isOnHold;

  /** Receives the instructor's orders, on the client's thread. It must not block. */
  public interface Listener {
    /** Start this drill, and pass its session to {@link #play}. */
    void onRound(ClassPlan.Round round);

    void onHold(boolean held);
  }

  /**
   * Creates a client that has not connected yet.
   *
   * @param seatsFile the folder in which the trainee's seat is remembered
   */
  public ClassClient(JoinLine line, String name, Path seatsFile, Listener listener) {
    this.line = line;
    this.askedName = name;
    this.name = name;
    this.seatsFile = seatsFile;
    this.listener = listener;
    thread = Thread.ofPlatform().daemon().name("class-client").unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  public JoinLine line() {
    return line;
  }

  /** Whether this line and name mean the same seat, possibly at another address. */
  boolean isFor(JoinLine other, String otherName) {
    return other.at(line.host(), line.port()).equals(line) && otherName.equals(askedName);
  }

  /** Follows the class to another address. A running drill stays part of the class. */
  void moveTo(JoinLine moved) {
    line = moved;
    if (status == ClassStatus.LOST) {
      Optional.ofNullable(socket).ifPresent(ClassChannel::close);
    }
    LockSupport.unpark(thread);
  }

  public ClassStatus status() {
    return status;
  }

  /** The name under which the instructor sees the trainee. */
  public String name() {
    return name;
  }

  ClassMessage.Notice notice() {
    return notice;
  }

  /**
   * Follows a round's drill. Call this before its cluster starts.
   *
   * @param recording null if the run is not recorded
   * @param stopRecording ends the recording; called, possibly twice, when the drill has ended
   */
  public synchronized void play(
      int round, DrillSession session, @Nullable Path recording, Runnable stopRecording) {
    session.setTrainee(name);
    attempt = new ClassAttempt(round, session, stopRecording);
    if (recording != null) {
      enqueue(
          newRecordings, new RecordingOutbox.Entry(recording.toAbsolutePath().toString(), round));
    }
  }

  /** Reports that the trainee has left the drill, unless it had ended. */
  public synchronized void stopPlaying() {
    ClassAttempt last = attempt;
    if (last != null) {
      attempt = null;
      enqueue(newResults, last.progress().left());
    }
  }

  /** Reports that a round's drill could not be started. */
  public synchronized void fail(int round) {
    enqueue(newResults, TraineeProgress.at(round, TraineeProgress.Stage.FAILED));
  }

  private static <T> void enqueue(BlockingQueue<T> queue, T item) {
    if (!queue.offer(item)) {
      log.warn("The instructor will not get {}, because too much is waiting", item);
    }
  }

  private void run() {
    RecordingOutbox outbox = new RecordingOutbox(seatsFile, line, askedName);
    TlsEngines tls = new TlsEngines(ClassChannel.newIdentity());
    while (!leaving && !status.isFinal()) {
      try (Socket plain = new Socket()) {
        socket = plain;
        JoinLine now = line;
        plain.connect(
            new InetSocketAddress(now.host(), now.port()), (int) CONNECT_LIMIT.toMillis());
        status =
            converse(new ClassChannel(plain, tls, true, ClassLimits.DEFAULT.timeout()), outbox);
      } catch (IOException e) {
        log.debug("No connection to the class at {}: {}", line, e.toString());
        boolean worked = status == ClassStatus.CONNECTED || status == ClassStatus.LOST;
        status = worked ? ClassStatus.LOST : ClassStatus.UNREACHABLE;
      }
      // An instructor who cannot be heard cannot end the hold.
      setHeld(false);
      updateProgress(outbox);
      if (!status.isFinal() && !leaving) {
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
    updateProgress(outbox);
    log.info("The class at {} was left: {}", line, status);
  }

  /** Returns why the conversation has ended. */
  private ClassStatus converse(ClassChannel channel, RecordingOutbox outbox) throws IOException {
    // The secret goes only to the console that the line names.
    if (!channel.serverFingerprint().equals(line.fingerprint())) {
      // The class may have moved, and left its address to another one.
      return status == ClassStatus.LOST ? ClassStatus.LOST : ClassStatus.WRONG_FINGERPRINT;
    }
    channel.send(
        new ClassMessage.Hello(ClassMessage.VERSION, line.secret(), outbox.ticket(), askedName));
    ClassMessage answer = channel.receive(ClassChannel.MAX_BYTES);
    if (answer instanceof ClassMessage.Welcome welcome) {
      outbox.save();
      name = PlainLine.abbreviate(welcome.name());
      outbox.forgetConfirmedBytes();
      status = ClassStatus.CONNECTED;
      return exchangeReports(channel, outbox);
    }
    return refusal(answer);
  }

  private static ClassStatus refusal(ClassMessage answer) throws ProtocolException {
    if (answer instanceof ClassMessage.Refused(ClassStatus reason) && reason.isFinal()) {
      return reason;
    }
    throw new ProtocolException("an unexpected answer");
  }

  private ClassStatus exchangeReports(ClassChannel channel, RecordingOutbox outbox)
      throws IOException {
    while (true) {
      boolean last = leaving;
      List<TraineeProgress> now = updateProgress(outbox);
      ClassMessage.Chunk chunk = outbox.next();
      channel.send(new ClassMessage.Report(round, now, chunk, chunk == null));
      ClassMessage answer = channel.receive(ClassChannel.MAX_BYTES);
      if (!(answer instanceof ClassMessage.Orders orders)) {
        return refusal(answer);
      }
      outbox.confirmResults();
      if (chunk != null) {
        outbox.confirm(chunk, orders.storedBytes());
      } else if (last) {
        return ClassStatus.ENDED;
      }
      obey(orders);
      boolean behind = chunk != null && chunk.base64().length() > ClassMessage.Chunk.MAX_BYTES;
      if (!behind && !leaving) {
        LockSupport.parkNanos(REPORT_INTERVAL.toNanos());
      }
    }
  }

  /**
   * Puts what is new into the outbox, and returns what the next report says. A drill is reported as
   * over only after its recording is complete.
   */
  private List<TraineeProgress> updateProgress(RecordingOutbox outbox) {
    ClassAttempt current;
    TraineeProgress now;
    List<TraineeProgress> results = new ArrayList<>();
    synchronized (this) {
      newResults.drainTo(results);
      current = attempt;
      now = current == null ? null : current.progress();
    }
    if (current != null && now != null && now.stage().isOver()) {
      current.stopRecording();
      results.add(now);
      now = null;
    } else if (now != null) {
      lastResult = null;
    }
    for (RecordingOutbox.Entry entry = newRecordings.poll();
        entry != null;
        entry = newRecordings.poll()) {
      outbox.add(entry);
    }
    for (TraineeProgress result : results) {
      if (!result.equals(lastResult)) {
        lastResult = result;
        outbox.add(result);
      }
    }
    return Stream.concat(outbox.unconfirmedResults().stream(), Stream.ofNullable(now)).toList();
  }

  private void obey(ClassMessage.Orders orders) {
    setHeld(orders.held());
    // A resumed class has no message, and the last one stays.
    if (!orders.notice().equals(ClassMessage.Notice.NONE)
        && orders.notice().text().length() <= Roster.MAX_NOTICE_CHARS) {
      notice =
          new ClassMessage.Notice(orders.notice().number(), PlainLine.of(orders.notice().text()));
    }
    endDrillUpTo(orders.ended());
    ClassMessage.Assignment assignment = orders.assignment();
    if (assignment == null || leaving) {
      return;
    }
    round = assignment.round();
    try {
      Drill drill = DrillParser.parse("drill", assignment.drill());
      if (ClassDrills.refusalReason(drill, assignment.seed()) == null) {
        listener.onRound(new ClassPlan.Round(round, drill, assignment.seed(), Set.of()));
      } else {
        fail(round);
      }
    } catch (BadScenarioException e) {
      log.warn("The instructor's drill cannot be read: {}", e.getMessage());
      fail(round);
    }
  }

  /** A drill that has not started cannot be ended, so it stops being part of the class. */
  private void endDrillUpTo(int endedRound) {
    ClassAttempt current = attempt;
    if (current == null || current.round() > endedRound) {
      return;
    }
    current.endEarly();
    synchronized (this) {
      if (!current.equals(attempt)
          || current.progress().stage().compareTo(TraineeProgress.Stage.RUNNING) >= 0) {
        return;
      }
      stopPlaying();
    }
    current.stopRecording();
  }

  private void setHeld(boolean on) {
    if (isOnHold != on) {
      isOnHold = on;
      listener.onHold(on);
    }
  }

  /** Leaves the class, after up to two seconds for sending or saving what is left. Idempotent. */
  @Override
  public void close() {
    stopPlaying();
    leaving = true;
    LockSupport.unpark(thread);
    if (status != ClassStatus.CONNECTED) {
      Optional.ofNullable(socket).ifPresent(ClassChannel::close);
    }
    try {
      thread.join(FAREWELL.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Optional.ofNullable(socket).ifPresent(ClassChannel::close);
  }
}
