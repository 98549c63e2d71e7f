package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Host;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Starts the node processes through the {@link Agent} on another machine. */
final class RemoteMachine implements Machine {
  private static final int FIRST_SAMPLES = 8;
  private static final long SILENT_NANOS = 2_000_000_000L;
  private static final long HELLO_SECONDS = 60;
  private final Host host;
  private final ClockEstimate clock = new ClockEstimate();
  private final Map<Long, RunningProcess> processes = new ConcurrentHashMap<>();
  private final AtomicLong numbers = new AtomicLong();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<ChildProcess> agent = new CompletableFuture<>();
  private volatile String root = "";
  private volatile long heardNanos;

  private record RunningProcess(Consumer<String> output, CompletableFuture<Phrase> exit) {}

  /** Starts to connect; {@link #awaitReady} waits for the result. */
  RemoteMachine(Host host) throws IOException {
    this.host = host;
    try {
      agent.complete(new ChildProcess("host-" + host.name(), host.agent(), this::receive));
    } catch (IOException e) {
      throw new ExplainedIOException(
          Explanation.HOST_NOT_REACHED.of(host.name(), Outcomes.reasonOf(e)), e);
    }
    agent
        .join()
        .onExit()
        .thenAccept(exit -> {
          ready.completeExceptionally(
              new ExplainedIOException(exit.describeSshFailure(host.name())));
          processes
              .values()
              .forEach(
                  each -> each.exit().complete(Explanation.HOST_CONNECTION_ENDED.of(host.name())));
        });
  }

  void awaitReady() throws IOException {
    try {
      ready.orTimeout(HELLO_SECONDS, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      close();
      throw new ExplainedIOException(
          Outcomes.isTimeout(e)
              ? Explanation.HOST_NOT_REACHED.of(
                  host.name(), Explanation.NO_ANSWER_IN_SECONDS.of(HELLO_SECONDS))
              : Outcomes.reasonOf(e),
          e);
    }
  }

  boolean hasEnded() {
    return agent.join().onExit().isDone();
  }

  private void send(AgentMessage message) {
    agent.join().input().send(LineJson.write(message));
  }

  private void receive(String line) {
    heardNanos = System.nanoTime();
    switch (LineJson.read(line, AgentMessage.class)) {
      case AgentMessage.Hello hello when hello.version() != LineJson.VERSION ->
          ready.completeExceptionally(
              new ExplainedIOException(Explanation.HOST_OTHER_VERSION.of(host.name())));
      case AgentMessage.Hello hello -> {
        root = hello.root();
        requestTime();
      }
      case AgentMessage.Time time -> {
        clock.add(time, System.nanoTime(), ClockEstimate.wallMicros());
        if (clock.count() < FIRST_SAMPLES) {
          requestTime();
        } else {
          ready.complete(null);
        }
      }
      case AgentMessage.Line(long process, String text) ->
          Optional.ofNullable(processes.get(process))
              .ifPresent(running -> running.output().accept(text));
      case AgentMessage.Ended(long process, Phrase reason) ->
          Optional.ofNullable(processes.remove(process))
              .ifPresent(running -> running.exit().complete(reason));
      case AgentMessage.Start _, AgentMessage.Signal _, AgentMessage.Delete _ ->
          throw new IllegalArgumentException("an agent gives no orders");
    }
  }

  private void requestTime() {
    send(new AgentMessage.Time(System.nanoTime(), 0, 0));
  }

  /** Measures the remote clock again, and returns the current estimate. */
  Optional<Fact.HostClock> measureClock() {
    if (clock.count() < FIRST_SAMPLES) {
      return Optional.empty();
    }
    requestTime();
    ClockEstimate.Sample best = clock.best();
    return Optional.of(
        new Fact.HostClock(
            host.name(),
            isResponding(),
            best.wallAheadMicros(),
            Math.ceilDiv(best.errorNanos(), 1_000)));
  }

  void delete(NodeId node) {
    send(new AgentMessage.Delete(node));
  }

  @Override
  public StartedProcess start(NodeId node, long heapBytes, Consumer<String> output) {
    long number = numbers.incrementAndGet();
    RunningProcess running = new RunningProcess(output, new CompletableFuture<>());
    processes.put(number, running);
    send(new AgentMessage.Start(number, node, heapBytes));
    return new StartedProcess(
        line -> send(new AgentMessage.Line(number, line)),
        signal -> send(new AgentMessage.Signal(number, signal)),
        running.exit());
  }

  @Override
  public String root() {
    return root;
  }

  @Override
  public long clockOffsetNanos() {
    return clock.best().aheadNanos();
  }

  @Override
  public boolean isResponding() {
    return !hasEnded() && System.nanoTime() - heardNanos < SILENT_NANOS;
  }

  @Override
  public void close() {
    agent.join().close(Duration.ofSeconds(isResponding() ? 10 : 0));
  }
}
