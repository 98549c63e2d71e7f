package io.lifeboat.cluster.network;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A message in flight, with the faults that delay or hold it. Guarded by its queue. */
final class DelayedMessage {
  /** The id that is used instead of a fault id when the operator holds the message. */
  static final String BY_HAND = "by hand";

  /** The id that is used when the {@link MessageGate} holds or delays the message. */
  static final String BY_CLOCK = "clock";

  /** The id of the normal delay between two sites. */
  static final String BY_DISTANCE = "distance";

  private static final Set<String> NORMAL = ImmutableSet.of(BY_CLOCK, BY_DISTANCE);
  private static final Set<String> WITHOUT_FAULT =
      ImmutableSet.of(BY_HAND, BY_CLOCK, InFlightMessage.HELD_BY_STEP);

  final long id;
  final NodeId from;
  final NodeId to;
  final MessageKind kind;
  final boolean answer;
  final @Nullable Long term;
  final int bytes;
  final long sinceNanos;
  final MessageGate.Request request;
  private final long sinceMicros;
  private final Runnable deliver;

  private final Map<String, Long> addedNanos = new HashMap<>();
  private final Set<String> holders = new HashSet<>();

  /** Whether the message is exempt from ordering, so that it can overtake and be overtaken. */
  private boolean overtakable;

  private int copies = 1;

  DelayedMessage(
      long id,
      MessageEnvelope message,
      MessageGate.Request request,
      long sinceNanos,
      long sinceMicros,
      Runnable deliver) {
    this.id = id;
    this.request = request;
    this.from = message.from();
    this.to = message.to();
    this.kind = message.what().kind();
    this.term = message.what().term();
    this.answer = message.answer();
    this.bytes = message.bytes();
    this.sinceNanos = sinceNanos;
    this.sinceMicros = sinceMicros;
    this.deliver = deliver;
  }

  void delay(String fault, long nanos) {
    if (nanos > 0) {
      addedNanos.merge(fault, nanos, Long::sum);
    }
  }

  void hold(String holder) {
    holders.add(holder);
  }

  void allowReordering() {
    overtakable = true;
  }

  /** Marks a request to be delivered twice. Has no effect on a response. */
  void duplicate() {
    if (!answer) {
      copies = 2;
    }
  }

  boolean isHeld() {
    return !holders.isEmpty();
  }

  /** Whether later messages must wait for it. Held and reordered messages are overtaken. */
  boolean isOrdered() {
    return !overtakable && !isHeld();
  }

  boolean isHeldOrDelayed() {
    return isHeld() || !addedNanos.isEmpty();
  }

  long dueNanos() {
    long added = 0;
    for (long nanos : addedNanos.values()) {
      added += nanos;
    }
    return sinceNanos + added;
  }

  /** Undoes the effects of reverted faults. */
  void retainFaults(Set<String> faults) {
    addedNanos.keySet().retainAll(faults);
    holders.removeIf(holder -> !WITHOUT_FAULT.contains(holder) && !faults.contains(holder));
  }

  boolean isPaused() {
    return holders.contains(BY_CLOCK);
  }

  boolean isShown() {
    return holders.contains(InFlightMessage.HELD_BY_STEP);
  }

  void endPause() {
    holders.remove(BY_CLOCK);
    holders.remove(InFlightMessage.HELD_BY_STEP);
  }

  /** Whether nothing but the clock or the distance keeps it from arriving at once. */
  boolean waitsNormally() {
    return isHeldOrDelayed() && NORMAL.containsAll(Sets.union(holders, addedNanos.keySet()));
  }

  void removeHold(String holder) {
    holders.remove(holder);
  }

  /** Releases the message, so that neither a fault nor an earlier message delays it any longer. */
  void release() {
    holders.clear();
    addedNanos.clear();
    overtakable = true;
  }

  void deliver() {
    for (int copy = 0; copy < copies; copy++) {
      deliver.run();
    }
  }

  InFlightMessage toInFlightMessage() {
    Set<String> faults = new TreeSet<>(addedNanos.keySet());
    faults.addAll(holders);
    faults.removeAll(NORMAL);
    List<String> names = new ArrayList<>(faults);
    Long due =
        holders.size() > (isPaused() ? 1 : 0)
            ? null
            : (Long) (sinceMicros + (dueNanos() - sinceNanos) / 1_000);
    return new InFlightMessage(id, from, to, kind, answer, term, bytes, sinceMicros, due, names);
  }
}
