package io.lifeboat.console.application.training.join;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.process.LineChannel;
import io.lifeboat.console.application.training.drill.Debrief;
import io.lifeboat.console.application.training.drill.DrillSession;
import io.lifeboat.console.application.training.drill.DrillView;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers an exercise to trainees on other machines, through a socket file that only this account
 * can open.
 */
public final class ExerciseSocket implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ExerciseSocket.class);
  private static final int MOST_TRAINEES = 16;
  private static final long STANDING_MS = 250;
  private final Path file;
  private final ServerSocketChannel server;
  private final InstructorLedExercise exercise;
  private final Cluster cluster;
  private final @Nullable DrillSession drill;
  private final FactBacklog backlog = new FactBacklog();
  private final List<LineChannel> trainees = new ArrayList<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("exercise-standing").factory());
  private @Nullable String debrief;

  /** The socket file in a user's data folder. */
  public static Path pathIn(Path data) {
    return data.resolve("exercise").resolve("socket");
  }

  /** Opens the socket. Call this before the cluster starts. */
  public ExerciseSocket(Path file, InstructorLedExercise exercise, @Nullable DrillSession drill)
      throws IOException {
    this.file = file;
    this.exercise = exercise;
    this.cluster = exercise.traineeCluster();
    this.drill = drill;
    Path folder = Files.createDirectories(Objects.requireNonNull(file.getParent()));
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }
    try (SocketChannel other = Relay.connect(file)) {
      if (other != null) {
        throw new IOException("another exercise uses " + file);
      }
    }
    Files.deleteIfExists(file);
    server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(file));
    cluster.subscribe(this::onFact);
    timer.scheduleWithFixedDelay(
        this::broadcastStatus, STANDING_MS, STANDING_MS, TimeUnit.MILLISECONDS);
    Thread.ofPlatform().daemon().name("exercise-socket").start(this::accept);
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel channel = server.accept();
        LineChannel out = new LineChannel("trainee", Channels.newOutputStream(channel));
        if (admit(out)) {
          Thread.ofPlatform()
              .daemon()
              .name("trainee-in")
              .start(
                  () -> {
                    LineChannel.read(Channels.newInputStream(channel), line -> receive(line, out));
                    out.close();
                  });
        } else {
          out.close();
        }
      }
    } catch (IOException e) {
      log.debug("The exercise has ended: {}", e.toString());
    }
  }

  private synchronized boolean admit(LineChannel out) {
    if (trainees.size() >= MOST_TRAINEES) {
      return false;
    }
    out.send(JoinJson.write(new JoinMessage.Welcome(JoinMessage.VERSION)));
    backlog.all().forEach(fact -> out.send(JoinJson.write(new JoinMessage.Seen(fact))));
    if (debrief != null) {
      out.send(debrief);
    }
    return trainees.add(out);
  }

  private synchronized void onFact(FactRecord fact) {
    backlog.add(fact);
    if (!trainees.isEmpty()) {
      broadcast(JoinJson.write(new JoinMessage.Seen(fact)));
    }
  }

  /** A trainee who cannot keep up is disconnected and rejoins. */
  private void broadcast(String line) {
    for (LineChannel each : List.copyOf(trainees)) {
      if (!each.send(line)) {
        trainees.remove(each);
        each.close();
      }
    }
  }

  private synchronized void broadcastStatus() {
    if (trainees.isEmpty()) {
      return;
    }
    DrillView view = drill == null ? null : AnswerRedactor.redact(drill.view());
    broadcast(
        JoinJson.write(
            new JoinMessage.Standing(exercise.isTraineePaused(), cluster.report(), view)));
    if (drill != null && view != null && view.phase() == DrillView.Phase.OVER && debrief == null) {
      var course = drill.reducer().course();
      if (course != null) {
        debrief = JoinJson.write(new JoinMessage.Debriefed(Debrief.of(drill.reducer(), course)));
        broadcast(debrief);
      }
    }
  }

  private void receive(String line, LineChannel out) {
    Optional<DrillSession> playing =
        Optional.ofNullable(drill).filter(any -> !exercise.isTraineePaused());
    switch (JoinJson.read(line, JoinMessage.Up.class)) {
      case JoinMessage.Submit(long id, Command command) ->
          submit(command)
              .thenAccept(
                  outcome -> out.send(JoinJson.write(new JoinMessage.Completed(id, outcome))));
      case JoinMessage.TakeHint(String task) -> playing.ifPresent(play -> play.takeHint(task));
      case JoinMessage.Diagnose answer ->
          playing.ifPresent(play -> play.diagnose(answer.kind(), answer.nodes()));
      case JoinMessage.GiveUp _ -> playing.ifPresent(DrillSession::giveUp);
    }
  }

  /** The cluster checks the role. Only the drill itself may write its course into the logbook. */
  private CompletionStage<Outcome> submit(Command command) {
    return command instanceof LogbookCommand
            && !(command instanceof LogbookCommand.WriteNote
                || command instanceof LogbookCommand.ActOnAlarm)
        ? CompletableFuture.completedFuture(
            new Outcome.Fail(FailReason.NOT_ALLOWED, Explanation.NEEDS_INSTRUCTOR.of()))
        : cluster.submit(command, Actor.OPERATOR).outcome();
  }

  @Override
  public synchronized void close() {
    if (!server.isOpen()) {
      return;
    }
    timer.shutdown();
    try {
      server.close();
      Files.deleteIfExists(file);
    } catch (IOException e) {
      log.warn("{} was not removed", file, e);
    }
    trainees.forEach(LineChannel::close);
    trainees.clear();
  }
}
