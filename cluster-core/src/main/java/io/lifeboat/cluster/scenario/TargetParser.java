package io.lifeboat.cluster.scenario;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the targets of one step. Each node may occur only once. */
final class TargetParser {
  static final Target STAND_IN = new Target(List.of(Target.ByRole.RANDOM));

  private final ObjectReader step;
  private final int nodeCount;
  private final List<String> names;
  private final SystemDescription system;
  private final boolean withClient;
  private final @Nullable EventKind event;
  private final List<Target.Selector> named = new ArrayList<>();

  /**
   * @param event the last event that this or an earlier step waits for, or null
   */
  TargetParser(
      ObjectReader step, StepKinds.Context context, boolean withClient, @Nullable EventKind event) {
    this.event = event;
    this.step = step;
    this.names = context.withNames(context.names);
    this.system = context.system;
    this.nodeCount = context.nodes;
    this.withClient = withClient;
  }

  /** A field that holds a target: a word or a list of words. */
  record Field(Property<Shape.AnyOf> property, Set<Target.ByRole> roles) {
    static Field of(String name, Set<Target.ByRole> roles, boolean withClient) {
      List<String> words = new ArrayList<>(StepFields.NODE_NAMES);
      if (withClient) {
        words.add(NodeId.CLIENT.value());
      }
      Stream.concat(roles.stream(), Stream.of(Target.ByRole.EVENT_NODE, Target.ByRole.EVENT_PEER))
          .forEach(role -> words.add(role.word()));
      Shape.AnyOf word = Shape.AnyOf.of(Shape.Words.of(words), Shape.Text.OWN_NAME);
      Shape.AnyOf shape =
          Shape.AnyOf.of(word, new Shape.ListOf(word, 1, words.size(), FileError.A_LIST.of()));
      return new Field(Property.of(name, shape), roles);
    }

    Field optional() {
      return new Field(property.optional(), roles);
    }
  }

  Target read(Field field) {
    String name = field.property.name();
    return step.required(name, describeExpected(field.roles))
        .map(value -> read(name, value, field.roles))
        .orElse(STAND_IN);
  }

  /** A word or a list of words. */
  Target read(String field, Located value, Set<Target.ByRole> roles) {
    List<Located> items =
        value instanceof Located.Arr(Located.Place _, List<Located> listed)
            ? listed
            : List.of(value);
    if (items.isEmpty()) {
      step.report(value.place(), FileError.NO_TARGET.of(field), describeExpected(roles));
      return STAND_IN;
    }
    List<Target.Selector> selectors = new ArrayList<>();
    for (Located item : items) {
      selectors.add(parseSelector(field, item, roles));
    }
    return new Target(selectors);
  }

  private Phrase describeExpected(Set<Target.ByRole> roles) {
    return Alternatives.anyOf(validNames(roles));
  }

  private List<String> validNames(Set<Target.ByRole> roles) {
    return Stream.of(
            names.stream(),
            system.hasSites() ? system.siteNames().stream() : Stream.<String>empty(),
            withClient ? Stream.of(NodeId.CLIENT.value()) : Stream.<String>empty(),
            withEventRoles(roles).map(Target.ByRole::word))
        .flatMap(each -> each)
        .toList();
  }

  private Stream<Target.ByRole> withEventRoles(Set<Target.ByRole> roles) {
    if (event == null) {
      return roles.stream();
    }
    return Stream.concat(
        roles.stream(),
        event.hasPeer()
            ? Stream.of(Target.ByRole.EVENT_NODE, Target.ByRole.EVENT_PEER)
            : Stream.of(Target.ByRole.EVENT_NODE));
  }

  private void reportUnknown(String typed, Located.Place place, Set<Target.ByRole> roles) {
    String word = KeywordMatcher.normalize(typed);
    boolean peer = word.equals(Target.ByRole.EVENT_PEER.word());
    if (event == null && (peer || word.equals(Target.ByRole.EVENT_NODE.word()))) {
      step.report(place, FileError.EVENT_MISSING.of(word, "when"));
    } else if (event != null && peer) {
      step.report(
          place,
          FileError.NO_PEER.of(event.externalName()),
          Alternatives.anyOf(List.of(Target.ByRole.EVENT_NODE.word())));
    } else {
      step.reportUnknown(
          place, FileError.BAD_TARGET.of(PlainLine.abbreviate(typed)), typed, validNames(roles));
    }
  }

  private Target.Selector parseSelector(String field, Located item, Set<Target.ByRole> roles) {
    if (!(item instanceof Located.Text(Located.Place place, String typed))) {
      step.reportWrong(field, describeExpected(roles), item);
      return Target.ByRole.RANDOM;
    }
    String word = KeywordMatcher.find(typed, validNames(roles)).orElse("");
    if (word.isEmpty()) {
      reportUnknown(typed, place, roles);
      return Target.ByRole.RANDOM;
    }
    Target.Selector selector =
        withEventRoles(roles)
            .filter(role -> role.word().equals(word))
            .map(Target.Selector.class::cast)
            .findFirst()
            .or(() ->
                system.findSite(word).map(site -> new Target.InSite(site.name(), takesOne(roles))))
            .orElseGet(
                () -> new Target.Named(system.findNode(word).orElseGet(() -> new NodeId(word))));
    rejectDuplicate(selector, place);
    rejectEmptyMinority(selector, place);
    return selector;
  }

  private static boolean takesOne(Set<Target.ByRole> roles) {
    return Sets.union(Target.ONE_RUNNING, Set.of(Target.ByRole.SURVIVOR)).containsAll(roles);
  }

  private void rejectDuplicate(Target.Selector selector, Located.Place place) {
    boolean several = selector == Target.ByRole.FOLLOWER || selector == Target.ByRole.RANDOM;
    if (!several && named.contains(selector)) {
      step.report(place, FileError.TARGET_TWICE.of(selector), FileError.EACH_ONCE.of());
    }
    named.add(selector);
  }

  private void rejectEmptyMinority(Target.Selector selector, Located.Place place) {
    if (selector == Target.ByRole.MINORITY && nodeCount == Quorum.of(nodeCount)) {
      step.report(
          place, FileError.NO_MINORITY.of(nodeCount), FileError.THREE_NODES_FOR.of(selector));
    }
  }
}
