package io.lifeboat.cluster.process;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.datadir.ReplacedFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs nodes on this machine for a remote console. It exits when its standard input closes, and
 * leaves nothing behind.
 */
public final class Agent {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

  /**
   * How long the agent waits for a silent console, which normally asks for the time twice a second.
   * Without a network, ssh may take hours to notice that the console is gone.
   */
  private static final long ABANDONED_MINUTES = 30;

  private final LineQueue out = LineQueue.ofStandardOutput();
  private final DataDirectory data;
  private final Machine machine;
  private final Map<Long, Machine.StartedProcess> processes = new ConcurrentHashMap<>();
  private final AtomicBoolean heard = new AtomicBoolean();

  private Agent(DataDirectory data) throws IOException {
    this.data = data;
    this.machine = new LocalMachine(data);
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (DataDirectory data = DataDirectory.open(null, 1)) {
      new Agent(data).serve();
    }
  }

  private void serve() throws InterruptedException {
    send(new AgentMessage.Hello(LineJson.VERSION, machine.root()));
    Thread reading =
        Thread.ofPlatform()
            .daemon()
            .name("console-in")
            .start(() -> LineChannel.read(System.in, this::receive));
    try {
      do {
        heard.set(false);
      } while (!reading.join(Duration.ofMinutes(ABANDONED_MINUTES)) && heard.get());
    } finally {
      machine.close();
    }
  }

  private void send(AgentMessage message) {
    out.send(LineJson.write(message));
  }

  private void receive(String line) {
    heard.set(true);
    switch (LineJson.read(line, AgentMessage.class)) {
      case AgentMessage.Start(long process, NodeId node, long heapBytes) ->
          start(process, node, heapBytes);
      case AgentMessage.Line(long process, String text) ->
          find(process).ifPresent(started -> started.input().accept(text));
      case AgentMessage.Signal(long process, Machine.Signal signal) ->
          find(process).ifPresent(started -> started.signals().accept(signal));
      case AgentMessage.Delete(NodeId node) -> delete(node);
      case AgentMessage.Time time ->
          send(
              new AgentMessage.Time(
                  time.sentNanos(), System.nanoTime(), ClockEstimate.wallMicros()));
      case AgentMessage.Hello _, AgentMessage.Ended _ ->
          throw new IllegalArgumentException("only an agent sends this");
    }
  }

  private Optional<Machine.StartedProcess> find(long process) {
    return Optional.ofNullable(processes.get(process));
  }

  private void start(long process, NodeId node, long heapBytes) {
    try {
      Machine.StartedProcess started =
          machine.start(node, heapBytes, line -> send(new AgentMessage.Line(process, line)));
      processes.put(process, started);
      started
          .exit()
          .thenAccept(reason -> {
            processes.remove(process);
            send(new AgentMessage.Ended(process, reason));
          });
    } catch (IOException e) {
      send(new AgentMessage.Ended(process, Outcomes.reasonOf(e)));
    }
  }

  private void delete(NodeId node) {
    try {
      ReplacedFiles.move(data, node);
    } catch (IOException e) {
      LOG.warn("The files of {} could not be deleted", node, e);
    }
  }
}
