package io.lifeboat.cluster.network;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * The effect of one fault on some links. The rule itself never changes. It counts its effects, so
 * that the fault can be verified by them.
 */
public final class LinkFaultRule {
  private final Set<Link> links;
  private final LinkDisturbance disturbance;
  private final Counts counts;

  private record Counts(
      LongAdder lost, LongAdder late, LongAdder held, LongAdder doubled, LongAdder reordered) {}

  public LinkFaultRule(
      String fault, Set<Link> links, Set<MessageKind> kinds, LinkEffect effect, boolean hold) {
    this(
        ImmutableSet.copyOf(links),
        new LinkDisturbance(fault, kinds, effect, hold),
        new Counts(
            new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder()));
  }

  private LinkFaultRule(Set<Link> links, LinkDisturbance disturbance, Counts counts) {
    this.links = links;
    this.disturbance = disturbance;
    this.counts = counts;
  }

  /** Extends the rule to more links. Both rules share their counts. */
  public LinkFaultRule withAdditionalLinks(Set<Link> more) {
    Set<Link> all = new HashSet<>(links);
    all.addAll(more);
    return new LinkFaultRule(ImmutableSet.copyOf(all), disturbance, counts);
  }

  /** Drops every message on these links. */
  public static LinkFaultRule cut(String fault, Set<Link> links) {
    return new LinkFaultRule(fault, links, Set.of(), LinkEffect.CUT, false);
  }

  public String fault() {
    return disturbance.fault();
  }

  public Set<Link> links() {
    return links;
  }

  public LinkDisturbance disturbance() {
    return disturbance;
  }

  LinkEffect effect() {
    return disturbance.effect();
  }

  boolean appliesTo(MessageKind kind) {
    return disturbance.touches(kind);
  }

  /** Whether it delays messages. */
  boolean isDelaying() {
    LinkEffect effect = disturbance.effect();
    return disturbance.hold()
        || effect.delayMs() > 0
        || effect.jitterMs() > 0
        || effect.bytesPerSecond() > 0
        || effect.reorderPercent() > 0;
  }

  /** Whether it drops every message of every kind. */
  boolean isFullCut() {
    return disturbance.effect().cut() && disturbance.kinds().isEmpty();
  }

  void countLost() {
    counts.lost.increment();
  }

  void countDelayed() {
    counts.late.increment();
  }

  void countHeld() {
    counts.held.increment();
  }

  void countDuplicated() {
    counts.doubled.increment();
  }

  void countReordered() {
    counts.reordered.increment();
  }

  /** The effects so far. */
  public Impact impact() {
    return new Impact(
        counts.lost.sum(),
        counts.late.sum(),
        counts.held.sum(),
        counts.doubled.sum(),
        counts.reordered.sum());
  }

  /**
   * How many messages a rule dropped, delayed, held, duplicated or reordered; zeros when it had no
   * effect.
   */
  public record Impact(long lost, long late, long held, long doubled, long reordered) {
    public boolean hasAny() {
      return lost + late + held + doubled + reordered > 0;
    }

    /** The effects, without zeros. */
    public Phrase toPhrase() {
      List<Phrase> counts = new ArrayList<>();
      appendCount(counts, lost, Explanation.COUNT_LOST);
      appendCount(counts, late, Explanation.COUNT_DELAYED);
      appendCount(counts, held, Explanation.COUNT_HELD);
      appendCount(counts, doubled, Explanation.COUNT_DOUBLED);
      appendCount(counts, reordered, Explanation.COUNT_REORDERED);
      return Explanation.MESSAGES_DISTURBED.of(counts);
    }

    private static void appendCount(List<Phrase> counts, long count, Explanation effect) {
      if (count > 0) {
        counts.add(effect.of(count));
      }
    }
  }
}
