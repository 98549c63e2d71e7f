package io.lifeboat.console.application.training.join;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.process.LineChannel;
import io.lifeboat.cluster.process.LineQueue;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import io.lifeboat.console.application.training.instructor.Team;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers an exercise to trainees on other machines, through a socket file that only this account
 * can open.
 */
public final class ExerciseSocket implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ExerciseSocket.class);
  private static final int MAX_TRAINEES = 16;
  private static final long STANDING_MS = 250;
  private static final long FAREWELL_MS = 2_000;
  private static final long POLL_NANOS = 20_000_000;
  private final SocketFile server;
  private final InstructorLedExercise exercise;
  private final Cluster cluster;
  private final @Nullable DrillSession drill;
  private final FactBacklog backlog = new FactBacklog();
  private final List<Trainee> trainees = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("exercise-standing").factory());
  private @Nullable String debrief;

  /** One connection. It has a window and a member once the trainee is introduced. */
  private static final class Trainee {
    final SocketChannel channel;
    final LineQueue out;
    volatile @Nullable UUID window;
    volatile Team.@Nullable Member member;

    Trainee(SocketChannel channel) {
      this.channel = channel;
      out = new LineQueue("trainee", Channels.newOutputStream(channel));
    }

    /** A trainee who cannot keep up is disconnected and rejoins. */
    void send(String line) {
      if (!out.send(line)) {
        disconnect();
      }
    }

    void disconnect() {
      try {
        channel.close();
      } catch (IOException e) {
        log.debug("A trainee's connection did not close", e);
      }
    }
  }

  /** The socket file in a user's data folder. */
  public static Path pathIn(Path data) {
    return data.resolve("exercise").resolve("socket");
  }

  /** Opens the socket. Call this before the cluster starts. */
  public ExerciseSocket(Path file, InstructorLedExercise exercise, @Nullable DrillSession drill)
      throws IOException {
    this.exercise = exercise;
    this.cluster = exercise.traineeCluster();
    this.drill = drill;
    server = new SocketFile(file);
    cluster.subscribe(this::onFact);
    // A cover must arrive before the facts that it hides.
    exercise.addListener(this::broadcastStatus);
    timer.scheduleWithFixedDelay(
        this::broadcastStatus, STANDING_MS, STANDING_MS, TimeUnit.MILLISECONDS);
    server.serve("exercise-socket", MAX_TRAINEES, this::serve);
  }

  private void serve(SocketChannel channel) {
    Trainee trainee = new Trainee(channel);
    trainees.add(trainee);
    trainee.send(JoinJson.write(new JoinMessage.Welcome(JoinMessage.VERSION)));
    LineChannel.read(Channels.newInputStream(channel), line -> receive(trainee, line));
    trainees.remove(trainee);
    trainee.out.close();
    Team.Member member = trainee.member;
    if (member != null && server.isOpen()) {
      member.leave();
    }
  }

  private void introduce(Trainee trainee, UUID window, String name) {
    Team.Member member = exercise.team().join(window, name);
    // ssh may not have noticed yet that the window's earlier connection is dead.
    trainees.stream().filter(each -> window.equals(each.window)).forEach(Trainee::disconnect);
    trainee.window = window;
    synchronized (this) {
      trainee.member = member;
      broadcastStatus();
      backlog.all().forEach(fact -> trainee.send(JoinJson.write(new JoinMessage.Seen(fact))));
      if (debrief != null) {
        trainee.send(debrief);
      }
    }
  }

  private synchronized void onFact(FactRecord fact) {
    backlog.add(fact);
    if (!trainees.isEmpty()) {
      broadcast(JoinJson.write(new JoinMessage.Seen(fact)));
    }
  }

  private synchronized void broadcast(String line) {
    trainees.stream().filter(each -> each.member != null).forEach(each -> each.send(line));
  }

  private synchronized void broadcastStatus() {
    if (trainees.isEmpty() || !server.isOpen()) {
      return;
    }
    DrillStatus drillStatus = drill == null ? null : AnswerRedactor.redact(drill.status());
    ClusterReport report = cluster.report();
    for (Trainee each : trainees) {
      Team.Member member = each.member;
      if (member != null) {
        var status = new ExerciseStatus(exercise.phase(), exercise.team().names(), member.name());
        each.send(JoinJson.write(new JoinMessage.Standing(status, report, drillStatus)));
      }
    }
    Debrief ready = drill == null || debrief != null ? null : drill.debrief().orElse(null);
    if (ready != null) {
      debrief = JoinJson.write(new JoinMessage.Debriefed(ready));
      broadcast(debrief);
    }
  }

  /** The name that is recorded is that of the connection, whatever a message says. */
  private void receive(Trainee trainee, String line) {
    JoinMessage.Up message = JoinJson.read(line, JoinMessage.Up.class);
    Team.Member member = trainee.member;
    if (member == null) {
      if (message instanceof JoinMessage.Introduce(UUID window, String name)) {
        introduce(trainee, Objects.requireNonNull(window), Objects.requireNonNull(name));
      }
      return;
    }
    String name = member.name();
    Optional<DrillSession> playing = Optional.ofNullable(drill);
    switch (message) {
      case JoinMessage.Introduce again -> member.rename(again.name());
      case JoinMessage.Submit(long id, Command command) ->
          submit(command, name)
              .thenAccept(
                  outcome -> trainee.send(JoinJson.write(new JoinMessage.Completed(id, outcome))));
      case JoinMessage.TakeHint(String task) ->
          playing.ifPresent(play -> play.takeHint(task, name));
      case JoinMessage.Diagnose answer ->
          playing.ifPresent(play -> play.diagnose(answer.kind(), answer.nodes(), name));
      case JoinMessage.Postpone reason ->
          playing.ifPresent(play -> play.postpone(reason.kind(), reason.nodes(), name));
      case JoinMessage.GiveUp _ -> playing.ifPresent(play -> play.giveUp(name));
    }
  }

  /** The cluster checks the role. Only the drill itself may write its course into the logbook. */
  private CompletionStage<Outcome> submit(Command command, String name) {
    return command instanceof LogbookCommand
            && !(command instanceof LogbookCommand.WriteNote
                || command instanceof LogbookCommand.ActOnAlarm)
        ? CompletableFuture.completedFuture(
            new Outcome.Fail(FailReason.NOT_ALLOWED, Explanation.NEEDS_INSTRUCTOR.of()))
        : cluster.submit(command, Actor.OPERATOR, name).outcome();
  }

  /**
   * Announces that the cluster will close, and accepts no further trainees. Those who are connected
   * still see the cluster stop. Only the first call has an effect.
   *
   * @param continues whether the exercise continues on another cluster
   */
  public void announceClosing(boolean continues) {
    if (!continues && server.isOpen() && !trainees.isEmpty()) {
      endDrill();
    }
    synchronized (this) {
      if (!server.isOpen()) {
        return;
      }
      broadcastStatus();
      broadcast(JoinJson.write(new JoinMessage.Closing(continues)));
      timer.shutdown();
      server.close();
    }
  }

  /** Ends a drill that is still running, so that the trainees get their debrief. */
  private void endDrill() {
    if (drill == null || drill.status().phase() != DrillStatus.Phase.RUNNING) {
      return;
    }
    cluster.submit(new LogbookCommand.EndDrill(LogbookCommand.DrillEnd.GIVEN_UP), Actor.INSTRUCTOR);
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FAREWELL_MS);
    while (drill.status().phase() == DrillStatus.Phase.RUNNING && System.nanoTime() < until) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Waits briefly for the last lines to be sent, because the process may exit next. */
  @Override
  public void close() {
    announceClosing(false);
    CompletableFuture.allOf(
            trainees.stream().map(each -> each.out.close()).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, FAREWELL_MS, TimeUnit.MILLISECONDS)
        .join();
    trainees.forEach(Trainee::disconnect);
  }
}
