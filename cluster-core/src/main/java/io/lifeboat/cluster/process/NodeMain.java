package io.lifeboat.cluster.process;

import io.lifeboat.cluster.detection.files.StartCheck;
import io.lifeboat.cluster.node.Outcomes;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of one node. It exits when its standard input closes. Its argument only identifies it
 * in process lists.
 */
public final class NodeMain {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);
  private final ConsoleChannel console = new ConsoleChannel();
  private @Nullable HostedNode node;

  private NodeMain() {}

  public static void main(String[] arguments) {
    LineChannel.read(System.in, new NodeMain()::receive);
    Runtime.getRuntime().halt(0);
  }

  private void receive(String line) {
    ToNode message = LineJson.read(line, ToNode.class);
    if (node != null) {
      node.receive(message);
    } else if (message instanceof ToNode.Open open) {
      open(open);
    }
  }

  private void open(ToNode.Open open) {
    console.setOrigin(open.originNanos());
    try {
      node = new HostedNode(open, console);
    } catch (IOException | RuntimeException e) {
      LOG.debug("The node was not started", e);
      console.send(
          new FromNode.NotOpened(
              Outcomes.reasonOf(e), e instanceof StartCheck.DamagedFilesException));
      console.exit(1);
    }
  }
}
