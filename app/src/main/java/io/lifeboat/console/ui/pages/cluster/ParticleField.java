package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MessageRates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Animates a sample of the last period's messages over the next period, up to {@link #CAPACITY}
 * marks.
 */
final class ParticleField {
  static final int CAPACITY = 300;

  private static final double TRAVEL_SECONDS = 0.55;
  private static final double SLOWEST_RESPONSE = 0.4;
  private static final long JUMP_MICROS = 2_000_000;
  private static final int MAX_PER_LINK_AND_KIND = 6;

  /** One mark; {@code progress} below 0 has not left yet, 1 has arrived. */
  static final class Particle {
    final NodeId from;
    final NodeId to;
    final MessageKind kind;
    final boolean lost;
    double progress;
    boolean response;

    Particle(NodeId from, NodeId to, MessageKind kind, boolean lost, double progress) {
      this.from = from;
      this.to = to;
      this.kind = kind;
      this.lost = lost;
      this.progress = progress;
    }

    /** A lost message stops at the gap in its link. */
    double endProgress() {
      return lost ? 0.46 : 1;
    }
  }

  private final SplittableRandom random;
  private final List<Particle> particles = new ArrayList<>();
  private boolean showsPreVotes = true;
  private long lastNumber;
  private @Nullable ConsoleState last;

  ParticleField(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /**
   * Removes all marks if this state does not continue the last one, as when a replay starts or
   * ends. Returns whether it did.
   */
  boolean clearIfDiscontinuous(ConsoleState state) {
    ConsoleState before = last;
    long step = before == null ? 0 : state.nowMicros() - before.nowMicros();
    if (step >= 0 && step < JUMP_MICROS) {
      return false;
    }
    particles.clear();
    lastNumber = state.traffic().number();
    last = state;
    return true;
  }

  /** Adds marks for a counting period that has not been drawn yet. */
  void addTraffic(MessageRates traffic) {
    if (traffic.number() == lastNumber || traffic.periodMs() == 0) {
      return;
    }
    lastNumber = traffic.number();
    double spread = traffic.periodMs() / 1_000.0 / TRAVEL_SECONDS;
    for (LinkTraffic link : traffic.links()) {
      long lost = link.lost();
      for (Map.Entry<MessageKind, Long> entry : link.sent().entrySet()) {
        int marks = (int) Math.min(entry.getValue(), MAX_PER_LINK_AND_KIND);
        for (int i = 0; i < marks; i++) {
          add(link, entry.getKey(), lost-- > 0, spread);
        }
      }
    }
  }

  /**
   * Adds the responses since the last state, and removes the marks of nodes that have fallen
   * silent.
   */
  void update(ConsoleState state) {
    for (Responses.Response each : Responses.between(last == null ? state : last, state)) {
      if (accepts(each.kind())) {
        Particle mark =
            new Particle(
                each.from(),
                each.to(),
                each.kind(),
                state.cutLinks().contains(new Link(each.from(), each.to())),
                0);
        mark.response = true;
        particles.add(mark);
      }
    }
    last = state;
    // Marks lag behind their counts, so a dead node would seem to keep sending and receiving.
    state.nodes().stream()
        .filter(node -> node.status() != NodeStatus.RUNNING)
        .forEach(node ->
            particles.removeIf(
                mark -> mark.from.equals(node.node()) || mark.to.equals(node.node())));
  }

  private void add(LinkTraffic link, MessageKind kind, boolean lost, double spread) {
    if (accepts(kind)) {
      double start = -random.nextDouble() * spread;
      particles.add(new Particle(link.from(), link.to(), kind, lost, start));
    }
  }

  private boolean accepts(MessageKind kind) {
    return particles.size() < CAPACITY && (showsPreVotes || kind != MessageKind.POLL);
  }

  void setShowsPreVotes(boolean on) {
    showsPreVotes = on;
  }

  /** Moves all marks on and drops those that have arrived. */
  void advance(double seconds, double pace) {
    double step = seconds / TRAVEL_SECONDS;
    particles.removeIf(particle -> {
      // An election is replayed so slowly that its votes would never arrive.
      particle.progress += step * (particle.response ? Math.max(pace, SLOWEST_RESPONSE) : pace);
      return particle.progress >= particle.endProgress();
    });
  }

  /** Whether a mark moves at this pace. In a paused replay, only responses do. */
  boolean isMoving(double pace) {
    return particles.stream().anyMatch(particle -> pace > 0 || particle.response);
  }

  List<Particle> particles() {
    return particles;
  }

  void clear() {
    particles.clear();
  }
}
