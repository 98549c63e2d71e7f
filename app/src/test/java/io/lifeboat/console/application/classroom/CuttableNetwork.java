package io.lifeboat.console.application.classroom;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes connections on to a class until the test cuts it. */
final class CuttableNetwork implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CuttableNetwork.class);

  private final ServerSocket entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new ArrayList<>();
  private final JoinLine target;
  private boolean cut;

  CuttableNetwork(JoinLine target) throws IOException {
    this.target = target;
    Thread.ofVirtual().start(this::accept);
  }

  JoinLine line() {
    return new JoinLine(
        target.host(), entrance.getLocalPort(), target.fingerprint(), target.secret());
  }

  synchronized void setCut(boolean on) {
    cut = on;
    sockets.forEach(ClassChannel::close);
  }

  private void accept() {
    while (!entrance.isClosed()) {
      try {
        connect(entrance.accept());
      } catch (IOException e) {
        log.debug("Not connected", e);
      }
    }
  }

  private synchronized void connect(Socket trainee) throws IOException {
    sockets.add(trainee);
    if (cut) {
      trainee.close();
      return;
    }
    Socket instructor = new Socket(target.host(), target.port());
    sockets.add(instructor);
    Thread.ofVirtual().start(() -> copy(trainee, instructor));
    Thread.ofVirtual().start(() -> copy(instructor, trainee));
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      log.debug("Cut", e);
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    setCut(true);
  }
}
