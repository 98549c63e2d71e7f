package io.lifeboat.console.application.state;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.state.timeline.FaultSpan;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.ShopMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a customer of the shop gets of one request, by the outcomes of three seconds.
 *
 * @param failedPercent the share without an answer
 * @param medianMs that of the answers; 0 without any
 * @param staleMs how old the data of the replicas' answers may have been
 */
public record CustomerExperience(
    ShopRequest request, Standing standing, int failedPercent, long medianMs, long staleMs) {
  private static final KeysByName<ShopRequest> NAMES =
      KeysByName.of(ShopRequest.class, ShopMsg.class, "name-*");

  private static final int WORKING_PERCENT = 95;
  private static final int GONE_PERCENT = 10;

  /** From the best to the worst. */
  public enum Standing {
    NO_REQUESTS,
    WORKS,
    OLD_DATA,
    SLOW,
    PARTLY_FAILS,
    NOT_AVAILABLE;

    public boolean isServed() {
      return this == WORKS || this == OLD_DATA || this == SLOW;
    }
  }

  /** One for each request of the shop; none with another load, or without any. */
  public static List<CustomerExperience> now(ConsoleState state) {
    return allOf(RecentService.of(state));
  }

  /**
   * The same just before an operator last changed a setting, or a fault started or ended. None once
   * that is a minute ago.
   */
  public static List<CustomerExperience> beforeLastChange(ConsoleState state) {
    return allOf(serviceBeforeLastChange(state));
  }

  /** A policy may queue writes that a shop never sends, which is no reason to show the switch. */
  public static boolean queuesNoCheckouts(ConsoleState state) {
    return isShop(state)
        && state.degradation().treatmentOf(ShopRequest.CHECKOUT.requestClass()) != Treatment.QUEUED;
  }

  /** Whether the load is a shop's. An overload can make it one, whatever the usual load is. */
  public static boolean isShop(ConsoleState state) {
    List<ServiceAccount.Slot> slots = state.client().account().slots();
    return state.workload().classes().shop()
        || (!slots.isEmpty() && !slots.getLast().requests().shop().isEmpty());
  }

  /** For any load. Each request of the shop stands for all requests of its priority. */
  public static List<CustomerExperience> byPriority(ConsoleState state) {
    return byPriority(RecentService.of(state));
  }

  private static List<CustomerExperience> byPriority(RecentService recent) {
    return Stream.of(ShopRequest.values())
        .map(each -> of(each, recent.only(each.requestClass().priority())))
        .toList();
  }

  public static List<CustomerExperience> byPriorityBeforeLastChange(ConsoleState state) {
    return byPriority(serviceBeforeLastChange(state));
  }

  private static RecentService serviceBeforeLastChange(ConsoleState state) {
    long changeMicros =
        LongStream.concat(
                state.degradation().gateway().lastOperatorFlip().stream()
                    .mapToLong(DegradationState.Flip::atMicros),
                state.timeline().faultsWithin(0, Long.MAX_VALUE).stream()
                    .mapToLong(CustomerExperience::lastChangeOf))
            .max()
            .orElse(0);
    return RecentService.at(state, changeMicros);
  }

  private static long lastChangeOf(FaultSpan fault) {
    Long ended = fault.toMicros();
    return ended == null ? fault.fromMicros() : ended;
  }

  private static List<CustomerExperience> allOf(RecentService recent) {
    return recent.requests().shop().isEmpty()
        ? List.of()
        : Stream.of(ShopRequest.values()).map(each -> of(each, recent.only(each))).toList();
  }

  private static CustomerExperience of(ShopRequest request, RecentService recent) {
    if (recent.judged() == 0) {
      return new CustomerExperience(request, Standing.NO_REQUESTS, 0, 0, 0);
    }
    // Behind a long queue, only requests from before these seconds have ended.
    Requests outcomes = recent.isBehind() ? recent.ended() : recent.requests();
    RequestCounts counts = outcomes.counts();
    int served = (int) recent.servedPercent();
    long medianMs = outcomes.latencies().percentileMs(50).orElse(0);
    Standing standing;
    if (served < GONE_PERCENT) {
      standing = Standing.NOT_AVAILABLE;
    } else if (served < WORKING_PERCENT) {
      standing = counts.notServed() == 0 ? Standing.SLOW : Standing.PARTLY_FAILS;
    } else if (medianMs > Requests.LATE_MS) {
      standing = Standing.SLOW;
    } else {
      standing = 2 * counts.fromReplica() > counts.answered() ? Standing.OLD_DATA : Standing.WORKS;
    }
    return new CustomerExperience(request, standing, 100 - served, medianMs, outcomes.staleMs());
  }

  public static Text nameOf(ShopRequest request) {
    return NAMES.text(request);
  }

  /** A few words in lower case, such as "works, 40 ms". Older recordings have no times. */
  public Text describe() {
    return switch (standing) {
      case NO_REQUESTS -> Text.of(ShopMsg.NO_REQUESTS);
      case WORKS -> Text.of(medianMs == 0 ? ShopMsg.WORKS_UNTIMED : ShopMsg.WORKS, medianMs);
      case OLD_DATA ->
          Text.of(
              staleMs == 0 ? ShopMsg.OLD_DATA_UNTIMED : ShopMsg.OLD_DATA,
              Math.ceilDiv(staleMs, 100) / 10.0);
      case SLOW ->
          medianMs > Requests.LATE_MS
              ? Text.of(ShopMsg.SLOW, medianMs / 1_000.0)
              : Text.of(ShopMsg.SOME_WAIT);
      case PARTLY_FAILS -> Text.of(ShopMsg.PARTLY_FAILS, failedPercent);
      case NOT_AVAILABLE -> Text.of(ShopMsg.NOT_AVAILABLE);
    };
  }

  /** The shop's name for this class of requests; empty if it sends none of them. */
  public static Optional<Text> nameOf(RequestClass request) {
    return ShopRequest.of(request.kind(), request.priority()).map(NAMES::text);
  }

  /** The classes of the shop's requests, from the most important to the least. */
  public static List<RequestClass> requestClasses() {
    return Stream.of(ShopRequest.values()).map(ShopRequest::requestClass).toList();
  }
}
