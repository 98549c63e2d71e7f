package io.lifeboat.console.application.training.join;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Submission;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.PlayableDrill;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import io.lifeboat.console.application.training.instructor.ExerciseStatus.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The cluster and the drill of an exercise on another machine, for the duration of one connection.
 * It stays readable afterwards, while it tries to open the connection for its successor.
 */
public final class JoinedExercise implements Cluster, PlayableDrill {
  private static final long ANSWER_MINUTES = 2;

  private static final long FIRST_RETRY_MS = 500;
  private static final long LAST_RETRY_MS = 8_000;

  private final Target target;
  private final ClusterConfig config =
      ClusterConfig.defaults(0).withAccess(Access.FULL.withRole(AccessRole.OPERATOR));
  private final List<FactListener> listeners = new CopyOnWriteArrayList<>();
  private final Map<Long, CompletableFuture<Outcome>> asked = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();
  private final CompletableFuture<Debrief> debrief = new CompletableFuture<>();
  private final CompletableFuture<Void> rejoinable = new CompletableFuture<>();
  private volatile JoinMessage.Standing standing =
      new JoinMessage.Standing(
          ExerciseStatus.of(Phase.RUNNING),
          new ClusterReport(List.of(), Set.of(), Set.of(), false, config.workload()),
          null);
  private volatile ExerciseStatus status = standing.status();
  private volatile Consumer<ExerciseStatus> onStatus = any -> {};
  private @Nullable RelayConnection connection;
  private @Nullable RelayConnection attempt;
  private boolean closed;

  /** The instructor's machine, and what one trainee keeps from one connection to the next. */
  public static final class Target {
    private final String host;
    private final List<String> command;
    private final UUID window = UUID.randomUUID();
    private final AtomicReference<@Nullable RelayConnection> opened = new AtomicReference<>();
    private volatile String name = "";

    /**
     * @param command starts {@code lifeboat relay} on that machine
     */
    public Target(String host, List<String> command) {
      this.host = host;
      this.command = List.copyOf(command);
    }

    private RelayConnection connect() {
      RelayConnection waiting = opened.getAndSet(null);
      return waiting == null ? new RelayConnection(host, command) : waiting;
    }
  }

  public JoinedExercise(Target target) {
    this.target = target;
  }

  /** Sets a listener that is called on any thread. */
  public void setOnStatus(Consumer<ExerciseStatus> listener) {
    onStatus = listener;
  }

  ExerciseStatus exerciseStatus() {
    return status;
  }

  private void setStatus(ExerciseStatus next) {
    if (!next.equals(status)) {
      status = next;
      onStatus.accept(next);
    }
  }

  public CompletionStage<Debrief> debrief() {
    return debrief;
  }

  /** Completes when the connection has ended and a successor with the same target can start. */
  public CompletionStage<Void> rejoinable() {
    return rejoinable;
  }

  @Override
  public synchronized CompletionStage<Void> start() {
    RelayConnection opened = target.connect();
    connection = opened;
    opened.setListener(this::receive);
    introduce();
    opened.welcomed().thenCompose(done -> opened.ended()).thenRun(this::onDisconnected);
    return opened.welcomed();
  }

  private synchronized void introduce() {
    send(new JoinMessage.Introduce(target.window, target.name));
  }

  private void onDisconnected() {
    asked.values().forEach(open -> open.complete(unknownOutcome()));
    if (status.phase() != Phase.ENDED) {
      if (status.phase() != Phase.SWITCHING) {
        showDisconnected();
      }
      reconnect(FIRST_RETRY_MS);
    }
  }

  private void showDisconnected() {
    setStatus(
        ExerciseStatus.of(debrief.isDone() ? Phase.DISCONNECTED_AFTER_DRILL : Phase.DISCONNECTED));
  }

  private synchronized void reconnect(long retryMs) {
    if (!closed) {
      RelayConnection next = target.connect();
      attempt = next;
      next.welcomed().whenComplete((done, error) -> onAttemptEnded(next, error == null, retryMs));
    }
  }

  private void onAttemptEnded(RelayConnection next, boolean isWelcome, long retryMs) {
    if (isWelcome) {
      handOver(next);
      return;
    }
    next.close();
    // A slow machine may need longer for the next cluster than one relay waits.
    if (next.isExerciseGone() && status.phase() != Phase.SWITCHING) {
      setStatus(ExerciseStatus.of(Phase.ENDED));
    } else {
      showDisconnected();
      CompletableFuture.delayedExecutor(retryMs, TimeUnit.MILLISECONDS)
          .execute(() -> reconnect(Math.min(2 * retryMs, LAST_RETRY_MS)));
    }
  }

  private synchronized void handOver(RelayConnection next) {
    if (!closed) {
      attempt = null;
      target.opened.set(next);
      rejoinable.complete(null);
    }
  }

  private Outcome unknownOutcome() {
    return new Outcome.Info(Explanation.HOST_CONNECTION_ENDED.of(target.host));
  }

  private void receive(JoinMessage.Down message) {
    switch (message) {
      case JoinMessage.Welcome _ -> {}
      case JoinMessage.Seen(FactRecord fact) ->
          listeners.forEach(listener -> listener.onFact(fact));
      case JoinMessage.Completed(long id, Outcome outcome) ->
          Optional.ofNullable(asked.get(id)).ifPresent(open -> open.complete(outcome));
      case JoinMessage.Standing next -> {
        standing = next;
        setStatus(next.status());
      }
      case JoinMessage.Debriefed(Debrief sent) -> debrief.complete(sent);
      case JoinMessage.Closing(boolean continues) ->
          setStatus(ExerciseStatus.of(continues ? Phase.SWITCHING : Phase.ENDED));
    }
  }

  private synchronized boolean send(JoinMessage.Up message) {
    return connection != null && status.phase() != Phase.ENDED && connection.send(message);
  }

  /** Only the role is known here. The facts have all other settings. */
  @Override
  public ClusterConfig config() {
    return config;
  }

  @Override
  public Submission submit(Command command, Actor actor) {
    long id = ids.incrementAndGet();
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    asked.put(id, outcome);
    if (!send(new JoinMessage.Submit(id, command))) {
      outcome.complete(
          new Outcome.Fail(
              FailReason.CLOSED,
              status.phase() == Phase.ENDED
                  ? Explanation.EXERCISE_ENDED.of()
                  : Explanation.HOST_CONNECTION_ENDED.of(target.host)));
    }
    return new Submission(
        new CommandId("j" + id),
        outcome
            .completeOnTimeout(unknownOutcome(), ANSWER_MINUTES, TimeUnit.MINUTES)
            .whenComplete((result, error) -> asked.remove(id)));
  }

  @Override
  public ClusterReport report() {
    return standing.report();
  }

  @Override
  public AutoCloseable subscribe(FactListener listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public @Nullable DrillStatus status() {
    return standing.drill();
  }

  @Override
  public void setTrainee(String name) {
    target.name = name;
    introduce();
  }

  @Override
  public void takeHint(String task) {
    send(new JoinMessage.TakeHint(task));
  }

  @Override
  public void diagnose(MalfunctionKind kind, List<NodeId> nodes) {
    send(new JoinMessage.Diagnose(kind, nodes));
  }

  @Override
  public void postpone(MalfunctionKind kind, List<NodeId> nodes) {
    send(new JoinMessage.Postpone(kind, nodes));
  }

  @Override
  public void giveUp() {
    send(new JoinMessage.GiveUp());
  }

  @Override
  public void close() {
    List<RelayConnection> open = new ArrayList<>();
    synchronized (this) {
      closed = true;
      Optional.ofNullable(connection).ifPresent(open::add);
      Optional.ofNullable(attempt).ifPresent(open::add);
    }
    open.forEach(RelayConnection::close);
  }
}
