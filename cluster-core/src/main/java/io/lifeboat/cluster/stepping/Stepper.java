package io.lifeboat.cluster.stepping;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.environment.ClockControl;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.cluster.network.MessageGate;
import io.lifeboat.cluster.node.ClusterContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Moves a paused cluster to its next event. The messages of an election or of the followed write
 * are released one at a time, the others together, and the clock jumps to the next timer only when
 * no message is left. After each move, it waits until the cluster is at rest. Use it on one thread.
 */
final class Stepper {
  /** How far a step runs if nothing happens. */
  private static final Duration LONGEST = Duration.ofSeconds(1);

  /** Atomix repeats a heartbeat until a millisecond has passed, so messages must take time. */
  private static final Duration PER_MESSAGE = Duration.ofNanos(100_000);

  /** Under a heavy load, other messages never run out. */
  private static final int BATCHES_PER_MESSAGE = 20;

  private static final int MAX_BATCHES = 2_000;

  private final ClusterContext context;
  private final ClockControl control;
  private final ElectionWatch elections;
  private final Supplier<Optional<FollowedWrite>> write;

  Stepper(
      ClusterContext context,
      ClockControl control,
      ElectionWatch elections,
      Supplier<Optional<FollowedWrite>> write) {
    this.context = context;
    this.control = control;
    this.elections = elections;
    this.write = write;
  }

  /** Returns the event, or nothing if the pause has ended. */
  Optional<Fact.ClockStepped> step(BooleanSupplier isPaused) throws InterruptedException {
    long startNanos = context.environment.nanoTime();
    int batches = 0;
    while (isPaused.getAsBoolean()) {
      Optional<Fact.ClockStepped> event = nextEvent();
      Duration elapsed = Duration.ofNanos(context.environment.nanoTime() - startNanos);
      if (event.isPresent()) {
        return event;
      } else if (elapsed.compareTo(LONGEST) >= 0 || batches >= MAX_BATCHES) {
        return Optional.of(
            new Fact.ClockStepped(
                StepEvent.NOTHING, Explanation.STEP_NOTHING.of(elapsed.toMillis())));
      }
      Messages held = sortMessages();
      Optional<FollowedWrite> unsent = write.get().filter(FollowedWrite::isUnsent);
      if (held.told().isEmpty() && held.others().isEmpty()) {
        control.advance(LONGEST.minus(elapsed));
      } else if (!held.others().isEmpty()
          && (++batches % BATCHES_PER_MESSAGE != 0 || held.told().isEmpty())) {
        release(held.others());
      } else if (unsent.isPresent() && held.told().stream().anyMatch(unsent.get()::isAbout)) {
        return unsent.get().send();
      } else {
        release(held.told().subList(0, 1));
      }
    }
    return Optional.empty();
  }

  private Optional<Fact.ClockStepped> nextEvent() throws InterruptedException {
    control.awaitRest();
    Optional<FollowedWrite> followed = write.get();
    // The first look may find the write, and only the second that it is applied.
    for (int look = 0; look < 2 && followed.isPresent(); look++) {
      followed.get().look();
      control.awaitRest();
    }
    return elections.next().or(() -> followed.flatMap(FollowedWrite::next));
  }

  private void release(List<MessageGate.Held> messages) {
    control.advance(PER_MESSAGE);
    messages.forEach(MessageGate.Held::release);
  }

  /** Puts the messages that the next steps are about on their links. */
  void showMessages() {
    Optional<FollowedWrite> unsent = write.get().filter(FollowedWrite::isUnsent);
    Messages held = sortMessages();
    // Those of a node that has died stay in view until they arrive.
    held.others().stream()
        .filter(message -> !context.network.refuses(message.link().to(), message.link().from()))
        .forEach(MessageGate.Held::hide);
    held.told().stream()
        .filter(message -> unsent.isEmpty() || !unsent.get().isAbout(message))
        .forEach(MessageGate.Held::show);
  }

  /**
   * @param told those that steps are about, in the order in which they will arrive
   * @param others those that can arrive now, without overtaking one of the former
   */
  private record Messages(List<MessageGate.Held> told, List<MessageGate.Held> others) {}

  private Messages sortMessages() {
    Messages sorted = new Messages(new ArrayList<>(), new ArrayList<>());
    Set<Link> blocked = new HashSet<>();
    for (MessageGate.Held message : context.network.gate().held()) {
      Link link = message.link();
      if (isTold(message) && !context.network.refuses(link.from(), link.to())) {
        blocked.add(link);
        sorted.told().add(link.to().isClient() ? 0 : sorted.told().size(), message);
      } else if (!blocked.contains(link)) {
        sorted.others().add(message);
      }
    }
    return sorted;
  }

  private boolean isTold(MessageGate.Held message) {
    return elections.isAbout(message)
        || write.get().filter(followed -> followed.isAbout(message)).isPresent();
  }
}
