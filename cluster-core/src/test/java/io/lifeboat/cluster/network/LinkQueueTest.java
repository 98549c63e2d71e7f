package io.lifeboat.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkEffects;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LinkQueueTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final Set<Link> LINK = Set.of(new Link(N1, N2));
  private static final Duration SOON = Duration.ofSeconds(5);

  private final SerialExecutor timer = Environment.system().newExecutor("timer");
  private final LinkQueue lane = new LinkQueue(20_261_123, timer);
  private final List<Integer> arrived = new CopyOnWriteArrayList<>();
  private int sent;

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  private static LinkFaultRule rule(String fault, LinkEffect effect) {
    return new LinkFaultRule(fault, LINK, Set.of(), effect, false);
  }

  private boolean send(MessageKind kind, boolean answer, LinkFaultRule... rules) {
    return send(null, kind, answer, rules);
  }

  private boolean send(
      @Nullable MessageInterceptor trap, MessageKind kind, boolean answer, LinkFaultRule... rules) {
    int number = ++sent;
    DelayedMessage delayed =
        new DelayedMessage(
            number,
            new MessageEnvelope(
                N1, N2, new MessageClassifier.Classification(kind, 3L), answer, 100),
            MessageGate.Request.UNKNOWN,
            System.nanoTime(),
            0,
            () -> arrived.add(number));
    return lane.send(
        delayed,
        () -> List.of(rules),
        each -> trap != null && trap.matches(each) ? trap : null,
        _ -> {});
  }

  private boolean send(LinkFaultRule... rules) {
    return send(MessageKind.APPEND, false, rules);
  }

  private List<InFlightMessage> seen() {
    List<InFlightMessage> seen = new ArrayList<>();
    lane.collectInFlight(seen);
    return seen;
  }

  @Test
  void zeroStrengthFaultHasNoEffect() {
    LinkFaultRule nothing = rule("f1", LinkEffect.NONE);
    for (int i = 0; i < 1_000; i++) {
      assertThat(send(nothing)).isTrue();
    }
    assertThat(arrived).hasSize(1_000).isSorted();
    assertThat(nothing.impact().hasAny()).isFalse();
    assertThat(lane.isIdle()).isTrue();
  }

  @Test
  void delaysAccumulateAndPreserveOrder() {
    LinkFaultRule slow = rule("f1", LinkEffect.NONE.withDelay(40, 30, DelayShape.UNIFORM));
    LinkFaultRule slower = rule("f2", LinkEffect.NONE.withDelay(60, 0, DelayShape.UNIFORM));
    long began = System.nanoTime();
    for (int i = 0; i < 50; i++) {
      send(slow, slower);
    }
    assertThat(arrived).isEmpty();
    await().atMost(SOON).until(() -> arrived.size() == 50);
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(70));
    assertThat(arrived).isSorted();
    assertThat(slow.impact().late()).isEqualTo(50);
  }

  @Test
  void revertingEachFaultRemovesOnlyItsOwnEffect() {
    LinkFaultRule minute = rule("f1", LinkEffect.NONE.withDelay(60_000, 0, DelayShape.UNIFORM));
    LinkFaultRule hold = new LinkFaultRule("f2", LINK, Set.of(), LinkEffect.NONE, true);
    send(minute, hold);
    assertThat(seen()).singleElement().satisfies(m -> assertThat(m.dueMicros()).isNull());

    lane.retainFaults(Set.of("f1"));
    assertThat(seen())
        .singleElement()
        .satisfies(m -> assertThat(m.dueMicros()).isEqualTo(60_000_000));
    assertThat(arrived).isEmpty();

    lane.retainFaults(Set.of());
    assertThat(arrived).containsExactly(1);
    assertThat(lane.isIdle()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(
      value = MessageAction.class,
      names = {"HOLD", "DUPLICATE"})
  void trapStaysArmedWhenMessageIsLost(MessageAction action) {
    List<Long> caught = new ArrayList<>();
    MessageInterceptor trap =
        new MessageInterceptor(
            "f9", new Link(N1, N2), MessageKind.APPEND, action, seen -> caught.add(seen.id()));
    LinkFaultRule loss = rule("f1", LinkEffect.CUT);
    assertThat(send(trap, MessageKind.APPEND, false, loss)).isFalse();
    assertThat(caught).isEmpty();
    assertThat(send(trap, MessageKind.APPEND, false)).isTrue();
    assertThat(caught).containsExactly(2L);
    assertThat(arrived).hasSize(action == MessageAction.DUPLICATE ? 2 : 0);
    assertThat(send(trap, MessageKind.APPEND, false)).isTrue();
    assertThat(caught).as("one message, and no more").containsExactly(2L);
  }

  @Test
  void trapStaysArmedWhenQueueIsFull() {
    LinkFaultRule hold = new LinkFaultRule("f1", LINK, Set.of(), LinkEffect.NONE, true);
    for (int i = 0; i < LinkQueue.MESSAGES; i++) {
      assertThat(send(hold)).isTrue();
    }
    List<Long> caught = new ArrayList<>();
    MessageInterceptor trap =
        new MessageInterceptor(
            "f9",
            new Link(N1, N2),
            MessageKind.APPEND,
            MessageAction.HOLD,
            seen -> caught.add(seen.id()));
    assertThat(send(trap, MessageKind.APPEND, false)).isFalse();
    assertThat(caught).isEmpty();
    lane.retainFaults(Set.of());
    assertThat(send(trap, MessageKind.APPEND, false)).isTrue();
    assertThat(caught).containsExactly((long) sent);
    assertThat(seen()).singleElement().satisfies(m -> assertThat(m.id()).isEqualTo(sent));
  }

  @Test
  void dropTrapTakesPrecedenceOverLoss() {
    List<Long> caught = new ArrayList<>();
    MessageInterceptor trap =
        new MessageInterceptor(
            "f9",
            new Link(N1, N2),
            MessageKind.APPEND,
            MessageAction.DROP,
            seen -> caught.add(seen.id()));
    LinkFaultRule loss = rule("f1", LinkEffect.CUT);
    assertThat(send(trap, MessageKind.APPEND, false, loss)).isFalse();
    assertThat(caught).containsExactly(1L);
    assertThat(loss.impact().hasAny()).isFalse();
  }

  @Test
  void affectsOnlySelectedMessageKinds() {
    LinkFaultRule votes =
        new LinkFaultRule("f1", LINK, Set.of(MessageKind.VOTE), LinkEffect.CUT, false);
    assertThat(send(MessageKind.VOTE, false, votes)).isFalse();
    assertThat(send(MessageKind.APPEND, false, votes)).isTrue();
    assertThat(arrived).containsExactly(2);
    assertThat(votes.impact().lost()).isEqualTo(1);
  }

  @Test
  void lossMatchesConfiguredRateAndIsReproducibleBySeed() {
    List<Boolean> first = losses(new LinkQueue(7, timer));
    List<Boolean> again = losses(new LinkQueue(7, timer));
    List<Boolean> other = losses(new LinkQueue(8, timer));

    assertThat(first).isEqualTo(again).isNotEqualTo(other);
    long lost = first.stream().filter(survived -> !survived).count();
    assertThat(lost).isBetween(2_200L, 2_800L);
  }

  private static List<Boolean> losses(LinkQueue lane) {
    LinkFaultRule lossy = rule("f1", LinkEffect.NONE.withLoss(25));
    return IntStream.range(0, 10_000)
        .mapToObj(number ->
            lane.send(
                new DelayedMessage(
                    number,
                    new MessageEnvelope(
                        N1,
                        N2,
                        new MessageClassifier.Classification(MessageKind.CLIENT, null),
                        false,
                        10),
                    MessageGate.Request.UNKNOWN,
                    System.nanoTime(),
                    0,
                    () -> {}),
                () -> List.of(lossy),
                each -> null,
                _ -> {}))
        .toList();
  }

  @Test
  void duplicatesRequestsButNotResponses() {
    LinkFaultRule doubling = rule("f1", LinkEffects.duplicates(100));
    send(MessageKind.CLIENT, false, doubling);
    send(MessageKind.CLIENT, true, doubling);
    assertThat(arrived).containsExactly(1, 1, 2);
    assertThat(doubling.impact().doubled()).isEqualTo(1);
  }

  @Test
  void reordersMessagesWithoutLoss() {
    LinkFaultRule shuffling = rule("f1", LinkEffect.NONE.withReordering(50, 40));
    for (int i = 0; i < 200; i++) {
      send(shuffling);
    }
    await().atMost(SOON).until(() -> arrived.size() == 200);
    assertThat(arrived).doesNotHaveDuplicates();
    assertThat(arrived).isNotEqualTo(IntStream.rangeClosed(1, 200).boxed().toList());
  }

  @Test
  void bandwidthLimitSpacesOutMessages() {
    LinkFaultRule narrow = rule("f1", LinkEffects.bandwidth(10_000)); // 100 bytes: 10 ms
    long began = System.nanoTime();
    for (int i = 0; i < 10; i++) {
      send(narrow);
    }
    await().atMost(SOON).until(() -> arrived.size() == 10);
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(95));
    assertThat(arrived).isSorted();
  }

  @Test
  void messageLostAtFullQueueTakesNoBandwidth() {
    LinkFaultRule narrow = rule("f1", LinkEffects.bandwidth(1_000)); // 100 bytes: 100 ms
    LinkFaultRule holding = new LinkFaultRule("f2", LINK, Set.of(), LinkEffect.NONE, true);
    for (int i = 0; i < LinkQueue.MESSAGES; i++) {
      send(holding);
    }
    for (int i = 0; i < 1_000; i++) {
      assertThat(send(narrow)).isFalse();
    }
    assertThat(lane.drop(1)).isPresent();

    assertThat(send(narrow)).isTrue();

    await().atMost(SOON).until(() -> arrived.contains(sent));
  }

  @Test
  void manuallyHeldMessageIsOvertakenAndArrivesOnRelease() {
    LinkFaultRule slow = rule("f1", LinkEffect.NONE.withDelay(200, 0, DelayShape.UNIFORM));
    send(slow);
    send(slow);
    assertThat(lane.updateMessage(1, delayed -> delayed.hold(DelayedMessage.BY_HAND))).isPresent();

    await().atMost(SOON).until(() -> arrived.size() == 1);
    assertThat(arrived).containsExactly(2);
    assertThat(lane.updateMessage(1, DelayedMessage::release)).isPresent();
    assertThat(arrived).containsExactly(2, 1);
    assertThat(lane.updateMessage(1, DelayedMessage::release)).isEmpty();
  }

  @Test
  void manuallyReleasedMessageOvertakesDelayedMessages() {
    LinkFaultRule minute = rule("f1", LinkEffect.NONE.withDelay(60_000, 0, DelayShape.UNIFORM));
    send(minute);
    send(minute);
    send(minute);
    assertThat(lane.updateMessage(2, DelayedMessage::release)).isPresent();

    assertThat(arrived).containsExactly(2);
    lane.retainFaults(Set.of());
    assertThat(arrived).containsExactly(2, 1, 3);
  }

  @Test
  void faultEndingDuringSendDoesNotHoldMessage() {
    LinkFaultRule hold = new LinkFaultRule("f1", LINK, Set.of(), LinkEffect.NONE, true);
    Thread ending = new Thread(() -> lane.retainFaults(Set.of()));
    DelayedMessage delayed =
        new DelayedMessage(
            1,
            new MessageEnvelope(
                N1, N2, new MessageClassifier.Classification(MessageKind.APPEND, 3L), false, 100),
            MessageGate.Request.UNKNOWN,
            System.nanoTime(),
            0,
            () -> arrived.add(1));
    boolean survived =
        lane.send(
            delayed,
            () -> {
              ending.start();
              await()
                  .atMost(SOON)
                  .until(() ->
                      ending.getState() == Thread.State.BLOCKED
                          || ending.getState() == Thread.State.TERMINATED);
              return List.of(hold);
            },
            each -> null,
            _ -> {});

    assertThat(survived).isTrue();
    await().atMost(SOON).until(() -> arrived.equals(List.of(1)));
  }

  @Test
  void droppedMessageNeverArrivesOrBlocksOthers() {
    LinkFaultRule slow = rule("f1", LinkEffect.NONE.withDelay(60_000, 0, DelayShape.UNIFORM));
    send(slow);
    send(); // waits behind it, for order's sake
    assertThat(arrived).isEmpty();
    assertThat(lane.drop(1)).isPresent();
    await().atMost(SOON).until(() -> arrived.equals(List.of(2)));
    assertThat(lane.drop(1)).isEmpty();
  }

  @Test
  void fullQueueDropsNewestMessages() {
    LinkFaultRule hold = new LinkFaultRule("f1", LINK, Set.of(), LinkEffect.NONE, true);
    for (int i = 0; i < LinkQueue.MESSAGES; i++) {
      assertThat(send(hold)).isTrue();
    }
    assertThat(send(hold)).isFalse();
    assertThat(hold.impact().lost()).isEqualTo(1);
    LinkFaultRule votes =
        new LinkFaultRule("f2", LINK, Set.of(MessageKind.VOTE), LinkEffect.CUT, false);
    LinkFaultRule seldom = rule("f3", LinkEffects.duplicates(0.000_001));
    assertThat(send(hold, votes, seldom)).isFalse();
    assertThat(hold.impact().lost()).isEqualTo(2);
    assertThat(votes.impact().hasAny()).as("it touches votes only").isFalse();
    assertThat(seldom.impact().hasAny()).as("it makes no queue").isFalse();
    lane.retainFaults(Set.of());
    assertThat(arrived).hasSize(LinkQueue.MESSAGES).isSorted();
  }
}
