package io.lifeboat.cluster.process;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.ProgramLauncher;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts the node processes on this machine, whose monotonic clock they share. */
public final class LocalMachine implements Machine, ProgramLauncher {
  private static final long EXIT_SECONDS = 10;
  private final DataDirectory data;
  private final @Nullable Reaper reaper;
  private final Set<ProcessHandle> running = new HashSet<>();
  private boolean closed;

  public LocalMachine(DataDirectory data) throws IOException {
    this.data = data;
    this.reaper = Reaper.isSupported() ? new Reaper(data) : null;
  }

  @Override
  public synchronized StartedProcess start(NodeId node, long heapBytes, Consumer<String> output)
      throws IOException {
    if (closed) {
      throw new ExplainedIOException(Explanation.CLUSTER_CLOSING.of());
    }
    ChildProcess child =
        new ChildProcess(
            node.value(), JavaCommand.of(NodeMain.class, node.value(), heapBytes), output);
    ProcessHandle process = child.handle();
    running.add(process);
    updateReaper();
    return new StartedProcess(
        child.input()::send,
        signal -> signal(child, signal),
        child
            .onExit()
            .whenComplete((exit, error) -> updateReaper())
            .thenApply(ChildProcess.Exit::describeNodeExit));
  }

  @Override
  public synchronized Running launch(String name, ProcessBuilder program, Consumer<String> output)
      throws IOException {
    if (closed) {
      throw new ExplainedIOException(Explanation.CLUSTER_CLOSING.of());
    }
    Process process = program.redirectErrorStream(true).start();
    running.add(process.toHandle());
    updateReaper();
    CompletableFuture<Integer> exit =
        CompletableFuture.runAsync(
                () -> LineChannel.read(process.getInputStream(), output),
                task -> Thread.ofPlatform().daemon().name(name + "-log").start(task))
            .exceptionally(unreadable -> null)
            .thenCompose(read -> process.onExit())
            .thenApply(Process::exitValue)
            .whenComplete((code, error) -> updateReaper());
    return new Program(process.toHandle(), reaper, exit);
  }

  private record Program(
      ProcessHandle process, @Nullable Reaper reaper, CompletableFuture<Integer> onExit)
      implements Running {
    @Override
    public long pid() {
      return process.pid();
    }

    @Override
    public void terminate() {
      process.destroy();
    }

    @Override
    public void kill() {
      process.destroyForcibly();
    }

    @Override
    public boolean canSuspend() {
      return reaper != null;
    }

    @Override
    public void setSuspended(boolean suspended) {
      if (reaper != null && process.isAlive()) {
        reaper.signal(process, suspended ? Signal.STOP : Signal.CONT);
      }
    }
  }

  private synchronized void updateReaper() {
    running.removeIf(each -> !each.isAlive());
    if (reaper != null) {
      reaper.watch(running);
    }
  }

  /** Without signals, as on Windows, a node holds its thread itself. */
  private void signal(ChildProcess child, Signal signal) {
    if (signal == Signal.KILL) {
      child.handle().destroyForcibly();
    } else if (reaper == null) {
      child.input().send(LineJson.write(new ToNode.Freeze(signal == Signal.STOP)));
    } else if (child.handle().isAlive()) {
      reaper.signal(child.handle(), signal);
    }
  }

  @Override
  public String root() {
    return data.root().toString();
  }

  @Override
  public long clockOffsetNanos() {
    return 0;
  }

  @Override
  public boolean isResponding() {
    return true;
  }

  @Override
  public void close() {
    List<ProcessHandle> left;
    synchronized (this) {
      closed = true;
      left = List.copyOf(running);
    }
    left.forEach(ProcessHandle::destroyForcibly);
    left.forEach(
        each -> each.onExit().completeOnTimeout(each, EXIT_SECONDS, TimeUnit.SECONDS).join());
    if (reaper != null) {
      reaper.close();
    }
  }
}
