package io.lifeboat.cluster.network;

import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of messages in flight, for one direction of a link with faults or a distance.
 * Delayed messages keep their order, as on one TCP connection. Reordered and held messages are
 * overtaken. If the queue is full, a new message is lost, like a packet at a full router.
 */
final class LinkQueue {
  static final int MESSAGES = 4_096;
  static final long BYTES = 32L << 20;

  private final Random random;
  private final SerialExecutor timer;
  private final List<DelayedMessage> waiting = new ArrayList<>();
  private final Map<String, Long> busyUntilNanos = new HashMap<>();
  private long bytesWaiting;
  private @Nullable ScheduledFuture<?> alarm;
  private long alarmNanos;
  private boolean delivering;
  private volatile boolean idle = true;

  LinkQueue(long seed, SerialExecutor timer) {
    this.random = new Random(seed);
    this.timer = timer;
  }

  /**
   * Sends a message subject to the faults on the link: it is lost, delivered now, or delivered
   * later. The faults are read under the same lock as {@link #retainFaults}, because a fault must
   * not hold a message after it was reverted here.
   *
   * @param currentRules the current rules for this link
   * @param traps the interceptor that waits for this message, or null; it stays active when the
   *     message is lost first
   * @param gate holds or delays it for the sake of the clock
   * @return false when it was lost
   */
  boolean send(
      DelayedMessage delayed,
      Supplier<List<LinkFaultRule>> currentRules,
      Function<DelayedMessage, @Nullable MessageInterceptor> traps,
      Consumer<DelayedMessage> gate) {
    synchronized (this) {
      List<LinkFaultRule> rules = currentRules.get();
      MessageInterceptor trap = traps.apply(delayed);
      if (trap != null && trap.action() == MessageAction.DROP) {
        trap.reportIntercepted(delayed.toInFlightMessage());
        return false;
      }
      for (LinkFaultRule rule : rules) {
        if (rule.appliesTo(delayed.kind) && !applyFault(delayed, rule)) {
          return false;
        }
      }
      if (trap != null) {
        trap.applyTo(delayed);
      }
      gate.accept(delayed);
      boolean stays = delayed.isHeldOrDelayed() || !idle;
      if (stays && !enqueue(delayed, rules)) {
        return false;
      }
      if (trap != null) {
        trap.reportIntercepted(delayed.toInFlightMessage());
      }
      if (stays) {
        return true;
      }
    }
    delayed.deliver();
    return true;
  }

  private boolean hasRoomFor(DelayedMessage delayed) {
    return waiting.size() < MESSAGES && bytesWaiting + delayed.bytes <= BYTES;
  }

  private boolean enqueue(DelayedMessage delayed, List<LinkFaultRule> rules) {
    if (!hasRoomFor(delayed)) {
      for (LinkFaultRule rule : rules) {
        if (rule.appliesTo(delayed.kind) && rule.isDelaying()) {
          rule.countLost();
        }
      }
      return false;
    }
    waiting.add(delayed);
    bytesWaiting += delayed.bytes;
    idle = false;
    schedule();
    return true;
  }

  /** Applies a fault to the message; false when the message is lost. */
  private boolean applyFault(DelayedMessage delayed, LinkFaultRule rule) {
    LinkEffect effect = rule.effect();
    if (effect.cut() || rollChance(effect.lossPercent())) {
      rule.countLost();
      return false;
    }
    if (rule.disturbance().hold()) {
      delayed.hold(rule.fault());
      rule.countHeld();
    }
    if (!delayed.answer && rollChance(effect.duplicatePercent())) {
      delayed.duplicate();
      rule.countDuplicated();
    }
    long added = delayNanos(effect);
    if (effect.bytesPerSecond() > 0 && hasRoomFor(delayed)) {
      added += throttleNanos(delayed, rule.fault(), effect.bytesPerSecond());
    }
    if (rollChance(effect.reorderPercent())) {
      delayed.allowReordering();
      added += TimeUnit.MICROSECONDS.toNanos(1 + random.nextInt(effect.reorderMs() * 1_000));
      rule.countReordered();
    } else if (added > 0) {
      rule.countDelayed();
    }
    delayed.delay(rule.fault(), added);
    return true;
  }

  private boolean rollChance(double percent) {
    return percent > 0 && random.nextDouble() * 100 < percent;
  }

  private long delayNanos(LinkEffect effect) {
    double ms = effect.delayMs();
    if (effect.jitterMs() > 0) {
      ms += effect.jitterMs() * deviation(effect.shape());
    }
    return (long) (Math.max(0, ms) * 1e6);
  }

  private double deviation(DelayShape shape) {
    return switch (shape) {
      case UNIFORM -> 2 * random.nextDouble() - 1;
      case NORMAL -> random.nextGaussian();
      case PARETO -> Math.pow(1 - random.nextDouble(), -1.0 / 3) - 1;
    };
  }

  /** How long the message takes at this bandwidth, after the messages before it. */
  private long throttleNanos(DelayedMessage delayed, String fault, int bytesPerSecond) {
    long start =
        Math.max(delayed.sinceNanos, busyUntilNanos.getOrDefault(fault, delayed.sinceNanos));
    long end = start + (long) (delayed.bytes * 1e9 / bytesPerSecond);
    busyUntilNanos.put(fault, end);
    return end - delayed.sinceNanos;
  }

  /**
   * Whether the queue is empty and no delivery is in progress, so that a message can be delivered
   * directly.
   */
  boolean isIdle() {
    return idle;
  }

  /** Applies a new set of faults, and undoes the effects of reverted ones on waiting messages. */
  void retainFaults(Set<String> faults) {
    synchronized (this) {
      busyUntilNanos.keySet().retainAll(faults);
      waiting.forEach(delayed -> delayed.retainFaults(faults));
    }
    deliverDue();
  }

  /** Changes one waiting message; empty when it is not here. */
  Optional<InFlightMessage> updateMessage(long id, Consumer<DelayedMessage> doing) {
    InFlightMessage seen = null;
    synchronized (this) {
      for (DelayedMessage delayed : waiting) {
        if (delayed.id == id) {
          seen = delayed.toInFlightMessage();
          doing.accept(delayed);
        }
      }
    }
    deliverDue();
    return Optional.ofNullable(seen);
  }

  /** Changes all waiting messages. */
  void updateAll(Consumer<DelayedMessage> doing) {
    synchronized (this) {
      waiting.forEach(doing);
    }
    deliverDue();
  }

  synchronized List<DelayedMessage> select(Predicate<DelayedMessage> which) {
    return waiting.stream().filter(which).toList();
  }

  /** Drops one waiting message. */
  synchronized Optional<InFlightMessage> drop(long id) {
    for (Iterator<DelayedMessage> each = waiting.iterator(); each.hasNext(); ) {
      DelayedMessage delayed = each.next();
      if (delayed.id == id) {
        each.remove();
        bytesWaiting -= delayed.bytes;
        timer.execute(this::deliverDue); // later messages no longer wait for it
        return Optional.of(delayed.toInFlightMessage());
      }
    }
    return Optional.empty();
  }

  synchronized void collectInFlight(List<InFlightMessage> seen) {
    select(delayed -> !delayed.waitsNormally())
        .forEach(delayed -> seen.add(delayed.toInFlightMessage()));
  }

  private void onTimer() {
    synchronized (this) {
      alarm = null;
    }
    deliverDue();
  }

  /** Only one thread delivers at a time, so that messages arrive in the order of the queue. */
  private void deliverDue() {
    while (true) {
      List<DelayedMessage> due;
      synchronized (this) {
        if (delivering) {
          return;
        }
        due = takeDue();
        idle = due.isEmpty() && waiting.isEmpty();
        if (due.isEmpty()) {
          schedule();
          return;
        }
        delivering = true;
      }
      try {
        due.forEach(DelayedMessage::deliver);
      } finally {
        synchronized (this) {
          delivering = false;
        }
      }
    }
  }

  private List<DelayedMessage> takeDue() {
    List<DelayedMessage> due = new ArrayList<>();
    long now = timer.environment().nanoTime();
    boolean blocked = false;
    for (Iterator<DelayedMessage> each = waiting.iterator(); each.hasNext(); ) {
      DelayedMessage delayed = each.next();
      boolean ripe = !delayed.isHeld() && delayed.dueNanos() - now <= 0;
      if (ripe && (!blocked || !delayed.isOrdered())) {
        each.remove();
        bytesWaiting -= delayed.bytes;
        due.add(delayed);
      } else if (delayed.isOrdered()) {
        blocked = true;
      }
    }
    return due;
  }

  /**
   * Schedules the next delivery. The first message that keeps its order determines when the later
   * ones go.
   */
  private void schedule() {
    long next = Long.MAX_VALUE;
    boolean any = false;
    boolean blocked = false;
    for (DelayedMessage delayed : waiting) {
      if (delayed.isHeld() || (blocked && delayed.isOrdered())) {
        continue;
      }
      long due = delayed.dueNanos();
      if (!any || due - next < 0) {
        next = due;
        any = true;
      }
      blocked = blocked || delayed.isOrdered();
    }
    if (alarm != null && any && alarmNanos == next) {
      return;
    }
    if (alarm != null) {
      alarm.cancel(false);
      alarm = null;
    }
    if (any) {
      alarmNanos = next;
      long in = Math.max(0, next - timer.environment().nanoTime());
      alarm = timer.schedule(this::onTimer, in, TimeUnit.NANOSECONDS);
    }
  }
}
