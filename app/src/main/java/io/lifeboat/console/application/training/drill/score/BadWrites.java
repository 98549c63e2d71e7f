package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The writes of a faulty job. One that is refused does no damage.
 *
 * @param underWay the keys of those without an outcome
 * @param keys all keys that were wrong at some time
 */
record BadWrites(Map<CommandId, String> underWay, Set<String> keys) {
  static final BadWrites NONE = new BadWrites(Map.of(), Set.of());

  BadWrites withRequest(CommandId id, String key) {
    Map<CommandId, String> next = new HashMap<>(underWay);
    next.put(id, key);
    return new BadWrites(next, keys);
  }

  /** The key that this command has spoiled, or may have. */
  Optional<String> spoiledBy(CommandId id, Outcome outcome) {
    return Optional.ofNullable(underWay.get(id)).filter(_ -> !(outcome instanceof Outcome.Fail));
  }

  BadWrites withOutcome(CommandId id, Outcome outcome) {
    Map<CommandId, String> open = new HashMap<>(underWay);
    Set<String> spoiled = new HashSet<>(keys);
    open.remove(id);
    spoiledBy(id, outcome).ifPresent(spoiled::add);
    return new BadWrites(open, spoiled);
  }
}
