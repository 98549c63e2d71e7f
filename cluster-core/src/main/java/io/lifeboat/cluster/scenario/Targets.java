package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.cluster.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the targets of one step. Each node may occur only once. */
final class Targets {
  private final Fields step;
  private final int nodes;
  private final List<String> names;
  private final boolean withClient;
  private final @Nullable EventKind event;
  private final List<Target.Selector> named = new ArrayList<>();

  /**
   * @param names the nodes that may exist at the time of the step
   * @param event the last event that this or an earlier step waits for, or null
   */
  Targets(
      Fields step, int nodes, List<String> names, boolean withClient, @Nullable EventKind event) {
    this.event = event;
    this.step = step;
    this.names = List.copyOf(names);
    this.nodes = nodes;
    this.withClient = withClient;
  }

  /** A word or a list of words. */
  Target read(String field, Located value, Set<Target.ByRole> roles) throws BadScenarioException {
    List<Located> items =
        value instanceof Located.Arr(Located.Place _, List<Located> listed)
            ? listed
            : List.of(value);
    if (items.isEmpty()) {
      throw step.problem(
          value.place(), "\"" + field + "\" names no node; expected " + expected(roles));
    }
    List<Target.Selector> selectors = new ArrayList<>();
    for (Located item : items) {
      selectors.add(selector(field, item, roles));
    }
    return new Target(selectors);
  }

  String expected(Set<Target.ByRole> roles) {
    return Fields.oneOf(words(roles));
  }

  private List<String> words(Set<Target.ByRole> roles) {
    return Stream.of(
            names.stream(),
            withClient ? Stream.of(NodeId.CLIENT.value()) : Stream.<String>empty(),
            withEvent(roles).map(Target.ByRole::word))
        .flatMap(each -> each)
        .toList();
  }

  private Stream<Target.ByRole> withEvent(Set<Target.ByRole> roles) {
    if (event == null) {
      return roles.stream();
    }
    return Stream.concat(
        roles.stream(),
        event.hasPeer()
            ? Stream.of(Target.ByRole.EVENT_NODE, Target.ByRole.EVENT_PEER)
            : Stream.of(Target.ByRole.EVENT_NODE));
  }

  private void refuseWithoutEvent(String typed, Located.Place at) throws BadScenarioException {
    String word = Words.plain(typed);
    boolean peer = word.equals(Target.ByRole.EVENT_PEER.word());
    if (event == null && (peer || word.equals(Target.ByRole.EVENT_NODE.word()))) {
      throw step.problem(at, "\"" + word + "\" needs \"when\" in this step or an earlier one");
    }
    if (event != null && peer) {
      throw step.problem(
          at, "the event \"" + event.word() + "\" has no second node; expected \"event-node\"");
    }
  }

  private Target.Selector selector(String field, Located item, Set<Target.ByRole> roles)
      throws BadScenarioException {
    if (!(item instanceof Located.Text(Located.Place at, String typed))) {
      throw step.wrong(field, expected(roles), item, item.place());
    }
    String word = Words.find(typed, words(roles)).orElse("");
    if (word.isEmpty()) {
      refuseWithoutEvent(typed, at);
      throw step.problem(
          at,
          "\""
              + PlainLine.start(typed)
              + "\" cannot be a target here"
              + Fields.suggestion(typed, words(roles))
              + "; expected "
              + expected(roles));
    }
    Target.Selector selector =
        withEvent(roles)
            .filter(role -> role.word().equals(word))
            .map(Target.Selector.class::cast)
            .findFirst()
            .orElseGet(() -> new Target.Named(new NodeId(word)));
    refuseTwice(selector, at);
    refuseEmptyMinority(selector, at);
    return selector;
  }

  private void refuseTwice(Target.Selector selector, Located.Place at) throws BadScenarioException {
    boolean several = selector == Target.ByRole.FOLLOWER || selector == Target.ByRole.RANDOM;
    if (!several && named.contains(selector)) {
      throw step.problem(at, "\"" + selector + "\" is named twice; expected each at most once");
    }
    named.add(selector);
  }

  private void refuseEmptyMinority(Target.Selector selector, Located.Place at)
      throws BadScenarioException {
    if (selector == Target.ByRole.MINORITY && nodes == Quorum.of(nodes)) {
      throw step.problem(
          at,
          "a minority of " + nodes + " has no nodes; expected at least 3 nodes for \"minority\"");
    }
  }
}
