package io.lifeboat.cluster.engine.paxos;

import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The faults of one schedule. Each schedule draws its own mix, because faults that are always on
 * hide each other: a message that must arrive late is lost first, or its receiver crashes.
 *
 * @param loss the share of messages that are lost
 * @param crashes the share of steps that end in a crash
 * @param delays the share of messages that are held for any length of time
 * @param slowKinds the kinds of messages of which half are held
 * @param passingKinds the kinds of messages that partitions and cut links let through
 * @param batches the share of messages that a node takes in together with its next input
 * @param partitions whether the network splits into two sides
 * @param cutLinks whether single links fail, in one direction
 * @param stateCopies whether nodes copy the state of others
 * @param wipes how often a node loses its disk and is rebuilt, from 0 to 1
 * @param pace how often the network changes and nodes stand, from 0 to 1; at a low pace a partition
 *     lasts long enough for one side to decide without the other
 */
record FaultMix(
    double loss,
    double crashes,
    double delays,
    Set<Class<?>> slowKinds,
    Set<Class<?>> passingKinds,
    double batches,
    boolean partitions,
    boolean cutLinks,
    boolean stateCopies,
    double wipes,
    double pace) {
  static final FaultMix NONE = ofLoss(0);

  /** A request has an effect only together with its answer, so both are treated alike. */
  private static final List<Set<Class<?>>> EXCHANGES =
      List.of(
          Set.of(PaxosMessage.Prepare.class, PaxosMessage.Promise.class),
          Set.of(PaxosMessage.Accept.class, PaxosMessage.Accepted.class),
          Set.of(PaxosMessage.Heartbeat.class, PaxosMessage.Following.class),
          Set.of(
              PaxosMessage.Fetch.class,
              PaxosMessage.Decided.class,
              PaxosMessage.State.class,
              PaxosMessage.RejoinRequest.class,
              PaxosMessage.RejoinResponse.class));

  static FaultMix ofLoss(double loss) {
    return new FaultMix(loss, 0, 0, Set.of(), Set.of(), 0, false, false, false, 0, 0);
  }

  static FaultMix draw(Random random) {
    return new FaultMix(
        oneOf(random, 0, 0.02, 0.08, 0.2),
        oneOf(random, 0, 0.002, 0.005, 0.02),
        oneOf(random, 0, 0, 0.02, 0.1),
        oneOrNone(random),
        oneOrNone(random),
        oneOf(random, 0, 0.3),
        random.nextInt(4) > 0,
        random.nextBoolean(),
        random.nextInt(4) > 0,
        oneOf(random, 0, 0, 0.2, 1),
        oneOf(random, 0.05, 0.3, 1));
  }

  private static Set<Class<?>> oneOrNone(Random random) {
    return random.nextInt(3) == 0 ? Set.of() : EXCHANGES.get(random.nextInt(EXCHANGES.size()));
  }

  private static double oneOf(Random random, double... values) {
    return values[random.nextInt(values.length)];
  }

  /** The chance that this message is held. */
  double delayOf(PaxosMessage message) {
    return slowKinds.contains(message.getClass()) ? 0.5 : delays;
  }
}
