package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The latest reported events, kept to find the causes and groups of later events.
 *
 * @param log the events, oldest first, bounded; a group is one event with its first fact and its
 *     latest title
 * @param heard the latest fact about when each node heard from a leader
 * @param groups the groups that may still grow, with their positions
 */
public record NarrationHistory(EventLog log, NodeMap<FactRecord> heard, OpenGroups groups) {
  public static final NarrationHistory BLANK =
      new NarrationHistory(EventLog.NONE, NodeMap.empty(), OpenGroups.NONE);

  /**
   * An event as it is kept here.
   *
   * @param record the first fact of the event
   * @param links the links concerned, when they were changed together
   * @param position its position, counted from the start of the run
   * @param previous the position of the previous event of its kind; negative if there is none
   */
  record ReportedEvent(
      FactRecord record, Text title, Set<Link> links, long position, long previous) {
    Fact fact() {
      return record.fact();
    }

    /** Whether it reports that this direction was cut. */
    boolean isCutOf(NodeId from, NodeId to) {
      return fact() instanceof Fact.LinkCut && links.contains(new Link(from, to));
    }
  }

  /**
   * The position of a group, counted from the start of the run.
   *
   * @param eventNumber its position in the event log
   * @param reported its position in this history
   */
  record GroupPosition(FactGroup group, long eventNumber, long reported) {}

  /** Returns a copy without open groups, so that each fact is reported separately. */
  public NarrationHistory withoutGroups() {
    return new NarrationHistory(log, heard, OpenGroups.NONE);
  }

  /** The group with this key, unless it is too old or has left the event log. */
  @Nullable FactGroup findOpenGroup(FactGroup.Key key, long atMicros, long eventsDropped) {
    GroupPosition place = groups.get(key);
    return place != null
            && place.group().isOpenAt(atMicros)
            && place.eventNumber() >= eventsDropped
            && place.reported() >= log.firstPosition()
        ? place.group()
        : null;
  }

  /** The latest matching event, or null. */
  @Nullable ReportedEvent last(Predicate<ReportedEvent> fits) {
    List<ReportedEvent> found = log.last(1, 0, fits);
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The latest event of this kind, or null. */
  @Nullable ReportedEvent last(Class<? extends Fact> kind) {
    return last(kind, _ -> true);
  }

  /** The latest event of this kind whose fact matches, or null. */
  <F extends Fact> @Nullable ReportedEvent last(Class<F> kind, Predicate<F> fits) {
    List<ReportedEvent> found = log.last(1, kind, each -> fits.test(kind.cast(each.fact())));
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The latest events of this kind whose facts match, as many as an event has evidence. */
  <F extends Fact> List<ReportedEvent> all(Class<F> kind, Predicate<F> fits) {
    return log.last(ClusterEvent.EVIDENCE, kind, each -> fits.test(kind.cast(each.fact())));
  }

  /** Adds when a node heard from a leader. */
  public NarrationHistory withLeaderContact(FactRecord record, Fact.LeaderHeard fact) {
    return new NarrationHistory(log, heard.with(fact.node(), record), groups);
  }

  /** Both lists after another event. */
  public record NarrationState(NarrationHistory history, Chronicle<ClusterEvent> events) {

    /** Adds an event that follows from several facts. It never becomes the cause of another one. */
    NarrationState plusDerivedEvent(FactRecord record, EventText event) {
      return new NarrationState(history, appendEvent(record, event).events());
    }

    NarrationState plus(FactRecord record, EventText event) {
      FactGroup group = event.group();
      GroupPosition place = group == null ? null : positionOf(group);
      return place == null || group == null
          ? appendEvent(record, event)
          : extendGroup(record, event, group, place);
    }

    /** The position of the group that this event continues; null when it starts one. */
    private @Nullable GroupPosition positionOf(FactGroup group) {
      return group.count() == 1 ? null : history.groups.get(group.key());
    }

    private NarrationState appendEvent(FactRecord record, EventText event) {
      ClusterEvent one =
          new ClusterEvent(
              record.sequence(),
              record.atMicros(),
              record.atMicros(),
              event.group() == null ? 1 : event.group().count(),
              event.category(),
              event.severity(),
              event.title(),
              event.explanation(),
              event.nodes(),
              record.cause(),
              event.evidence());
      Chronicle<ClusterEvent> list = events.plus(one);
      EventLog log = history.log.plus(record, event.title(), linksOf(event));
      FactGroup group = event.group();
      if (group == null) {
        return new NarrationState(new NarrationHistory(log, history.heard, history.groups), list);
      }
      long end = list.droppedCount() + list.size() - 1;
      return new NarrationState(
          new NarrationHistory(
              log,
              history.heard,
              history.groups.with(new GroupPosition(group, end, history.log.endPosition()))),
          list);
    }

    private NarrationState extendGroup(
        FactRecord record, EventText event, FactGroup group, GroupPosition place) {
      int index = Math.toIntExact(place.eventNumber() - events.droppedCount());
      ClusterEvent first = events.get(index);
      ClusterEvent grown =
          new ClusterEvent(
              first.sequence(),
              first.atMicros(),
              record.atMicros(),
              group.count(),
              event.category(),
              event.severity(),
              event.title(),
              event.explanation(),
              event.nodes(),
              first.cause(),
              first.evidence().size() >= event.evidence().size()
                  ? first.evidence()
                  : event.evidence());
      EventLog log = history.log.with(place.reported(), event.title(), linksOf(event));
      GroupPosition next = new GroupPosition(group, place.eventNumber(), place.reported());
      return new NarrationState(
          new NarrationHistory(log, history.heard, history.groups.with(next)),
          events.with(index, grown));
    }

    private static Set<Link> linksOf(EventText event) {
      return event.group() == null ? Set.of() : event.group().links();
    }
  }
}
