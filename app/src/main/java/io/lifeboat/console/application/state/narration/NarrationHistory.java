package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.timeline.Chronicle;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The latest reported events, kept to find the causes and groups of later events.
 *
 * @param told the events, oldest first, bounded; a group is one event with its first fact and its
 *     latest title
 * @param heard the latest fact about when each node heard from a leader
 * @param groups the groups that may still grow, with their positions
 */
public record NarrationHistory(ToldEvents told, NodeMap<FactRecord> heard, OpenGroups groups) {
  public static final NarrationHistory BLANK =
      new NarrationHistory(ToldEvents.NONE, NodeMap.empty(), OpenGroups.NONE);

  /**
   * An event as it is kept here.
   *
   * @param record the first fact of the event
   * @param links the links concerned, when they were changed together
   * @param position its position, counted from the start of the run
   * @param previous the position of the previous event of its kind; negative if there is none
   */
  record Told(FactRecord record, Text title, Set<Link> links, long position, long previous) {
    Fact fact() {
      return record.fact();
    }

    /** Whether it reports that this direction was cut. */
    boolean cuts(NodeId from, NodeId to) {
      return fact() instanceof Fact.LinkCut && links.contains(new Link(from, to));
    }
  }

  /**
   * The position of a group, counted from the start of the run.
   *
   * @param occurrence its position in the event log
   * @param told its position in this history
   */
  record Place(Group group, long occurrence, long told) {}

  /** Returns a copy without open groups, so that each fact is reported separately. */
  public NarrationHistory withoutGroups() {
    return new NarrationHistory(told, heard, OpenGroups.NONE);
  }

  /** The group with this key, unless it is too old or has left the event log. */
  @Nullable Group open(Group.Key key, long atMicros, long occurrencesDropped) {
    Place place = groups.get(key);
    return place != null
            && place.group().isOpenAt(atMicros)
            && place.occurrence() >= occurrencesDropped
            && place.told() >= told.first()
        ? place.group()
        : null;
  }

  /** The latest matching event, or null. */
  @Nullable Told last(Predicate<Told> fits) {
    List<Told> found = told.last(1, 0, fits);
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The latest event of this kind, or null. */
  @Nullable Told last(Class<? extends Fact> kind) {
    return last(kind, _ -> true);
  }

  /** The latest event of this kind whose fact matches, or null. */
  <F extends Fact> @Nullable Told last(Class<F> kind, Predicate<F> fits) {
    List<Told> found = told.last(1, kind, each -> fits.test(kind.cast(each.fact())));
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The latest events of this kind whose facts match, as many as an event has evidence. */
  <F extends Fact> List<Told> all(Class<F> kind, Predicate<F> fits) {
    return told.last(ClusterEvent.EVIDENCE, kind, each -> fits.test(kind.cast(each.fact())));
  }

  /** Adds when a node heard from a leader. */
  public NarrationHistory plusHeard(FactRecord record, Fact.LeaderHeard fact) {
    return new NarrationHistory(told, heard.with(fact.node(), record), groups);
  }

  /** Both lists after another event. */
  public record Chapter(NarrationHistory story, Chronicle<ClusterEvent> occurrences) {

    /** Adds an event that follows from several facts. It never becomes the cause of another one. */
    Chapter plusCallout(FactRecord record, EventText event) {
      return new Chapter(story, begin(record, event).occurrences());
    }

    Chapter plus(FactRecord record, EventText event) {
      Group group = event.group();
      Place place = group == null ? null : placeOf(group);
      return place == null || group == null
          ? begin(record, event)
          : grow(record, event, group, place);
    }

    /** The position of the group that this event continues; null when it starts one. */
    private @Nullable Place placeOf(Group group) {
      return group.count() == 1 ? null : story.groups.get(group.key());
    }

    private Chapter begin(FactRecord record, EventText event) {
      ClusterEvent one =
          new ClusterEvent(
              record.sequence(),
              record.atMicros(),
              record.atMicros(),
              event.group() == null ? 1 : event.group().count(),
              event.category(),
              event.weight(),
              event.title(),
              event.why(),
              event.nodes(),
              record.cause(),
              event.evidence());
      Chronicle<ClusterEvent> list = occurrences.plus(one);
      ToldEvents told = story.told.plus(record, event.title(), linksOf(event));
      Group group = event.group();
      if (group == null) {
        return new Chapter(new NarrationHistory(told, story.heard, story.groups), list);
      }
      long end = list.dropped() + list.size() - 1;
      return new Chapter(
          new NarrationHistory(
              told, story.heard, story.groups.with(new Place(group, end, story.told.end()))),
          list);
    }

    private Chapter grow(FactRecord record, EventText event, Group group, Place place) {
      int index = Math.toIntExact(place.occurrence() - occurrences.dropped());
      ClusterEvent first = occurrences.get(index);
      ClusterEvent grown =
          new ClusterEvent(
              first.sequence(),
              first.atMicros(),
              record.atMicros(),
              group.count(),
              event.category(),
              event.weight(),
              event.title(),
              event.why(),
              event.nodes(),
              first.cause(),
              first.evidence().size() >= event.evidence().size()
                  ? first.evidence()
                  : event.evidence());
      ToldEvents told = story.told.with(place.told(), event.title(), linksOf(event));
      Place next = new Place(group, place.occurrence(), place.told());
      return new Chapter(
          new NarrationHistory(told, story.heard, story.groups.with(next)),
          occurrences.with(index, grown));
    }

    private static Set<Link> linksOf(EventText event) {
      return event.group() == null ? Set.of() : event.group().links();
    }
  }
}
