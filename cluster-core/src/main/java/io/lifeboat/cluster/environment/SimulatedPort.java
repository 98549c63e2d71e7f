package io.lifeboat.cluster.environment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A port whose connections are queues in memory. */
final class SimulatedPort implements Port {
  private final int number;
  private final SimulatedEnvironment environment;
  private final EventLoop loop;
  private final Map<Integer, SimulatedPort> openPorts;
  private volatile @Nullable Listener listener;

  /** Calls the listener if nothing arrives before. */
  private final Alarm alarm;

  SimulatedPort(
      int number,
      SimulatedEnvironment environment,
      EventLoop loop,
      Map<Integer, SimulatedPort> openPorts) {
    this.number = number;
    this.environment = environment;
    this.loop = loop;
    this.alarm = new Alarm(loop, this::afterEvents);
    this.openPorts = openPorts;
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public void start(Listener owner) {
    listener = owner;
    wake();
  }

  @Override
  public Socket connect(String host, int port) throws ConnectException {
    SimulatedPort other = openPorts.get(port);
    if (other == null) {
      throw new ConnectException("Connection refused");
    }
    SimulatedSocket here = newSocket(port);
    SimulatedSocket there = other.newSocket(number);
    here.connectTo(there, () -> other.accept(there));
    return here;
  }

  private SimulatedSocket newSocket(int otherPort) {
    return new SimulatedSocket(this, loop, environment.newRandom(number + ">" + otherPort));
  }

  private void accept(SimulatedSocket socket) {
    Listener owner = listener;
    if (owner == null) {
      socket.close();
      return;
    }
    try {
      owner.onAccepted(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    afterEvents();
  }

  /** Calls the listener, and plans the next call. */
  void afterEvents() {
    Listener owner = listener;
    if (owner != null) {
      alarm.setNoLaterThan(
          loop.nowNanos() + TimeUnit.MILLISECONDS.toNanos(owner.afterEvents()), true);
    }
  }

  @Override
  public void wake() {
    alarm.setNoLaterThan(loop.nowNanos(), false);
  }

  @Override
  public void close() {
    Listener owner = listener;
    listener = null;
    if (openPorts.remove(number, this) && owner != null) {
      loop.post(loop.nowNanos(), owner::onClosed);
    }
  }
}
