package io.lifeboat.cluster.hunt;

import static io.lifeboat.cluster.hunt.DrawnStep.DURATION;
import static io.lifeboat.cluster.hunt.Move.Family.BACKUPS;
import static io.lifeboat.cluster.hunt.Move.Family.COMPACTION;
import static io.lifeboat.cluster.hunt.Move.Family.CRASHES;
import static io.lifeboat.cluster.hunt.Move.Family.DAMAGE;
import static io.lifeboat.cluster.hunt.Move.Family.ELECTIONS;
import static io.lifeboat.cluster.hunt.Move.Family.LOAD;
import static io.lifeboat.cluster.hunt.Move.Family.MEMBERS;
import static io.lifeboat.cluster.hunt.Move.Family.MEMORY;
import static io.lifeboat.cluster.hunt.Move.Family.MESSAGES;
import static io.lifeboat.cluster.hunt.Move.Family.PARTITIONS;
import static io.lifeboat.cluster.hunt.Move.Family.REPAIRS;
import static io.lifeboat.cluster.hunt.Move.Family.SURROUNDINGS;
import static io.lifeboat.cluster.hunt.Move.Family.SWITCHES;

import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.scenario.EventKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All moves. None breaks a promise by design: none switches a guard off, damages the last intact
 * copy, or leaves the service reduced.
 */
final class Moves {
  static final String TARGET = "target";

  private static final List<EventKind> NOTHING = List.of();
  private static final List<EventKind> ELECTION =
      List.of(
          EventKind.LEADER_STEPPED_DOWN,
          EventKind.ELECTION_STARTED,
          EventKind.VOTE_GRANTED,
          EventKind.LEADER_ELECTED,
          EventKind.LEADER_READY);
  private static final List<EventKind> CHANGE = List.of(EventKind.CONFIGURATION_APPENDED);
  private static final List<EventKind> JOIN =
      List.of(EventKind.CONFIGURATION_APPENDED, EventKind.NODE_STARTED, EventKind.SNAPSHOT_SENT);
  private static final List<EventKind> REPAIR =
      List.of(EventKind.REPAIR_STARTED, EventKind.CONFIGURATION_APPENDED, EventKind.NODE_STARTED);

  /** The parts of the protocol. Losing one part while the others work opens the longest windows. */
  private static final List<List<MessageKind>> PARTS =
      List.of(
          List.of(MessageKind.APPEND, MessageKind.HEARTBEAT),
          List.of(MessageKind.APPEND),
          List.of(MessageKind.POLL, MessageKind.VOTE),
          List.of(MessageKind.CONFIGURE, MessageKind.MEMBERSHIP, MessageKind.INSTALL),
          List.of(MessageKind.CLIENT));

  static final List<Move> ALL = all();

  private Moves() {}

  private static List<Move> all() {
    List<Move> moves = new ArrayList<>();
    nodes(moves);
    links(moves);
    data(moves);
    service(moves);
    return List.copyOf(moves);
  }

  private static void nodes(List<Move> moves) {
    moves.add(new Move("add-node", MEMBERS, 1, JOIN, Moves::add));
    moves.add(new Move("remove-node", MEMBERS, 5, CHANGE, Moves::remove));
    moves.add(new Move("replace-node", MEMBERS, 5, JOIN, Moves::replace));
    moves.add(lasting("kill", CRASHES, 4, List.of(EventKind.NODE_STARTED, EventKind.VOTE_GRANTED)));
    moves.add(lasting("freeze", CRASHES, 2, ELECTION));
    moves.add(
        new Move(
            "restart",
            CRASHES,
            2,
            List.of(EventKind.NODE_STARTED),
            d -> d.step("restart", TARGET, d.target(), "pauseMs", d.ms(0, 200))));
    moves.add(bare("rolling-restart", CRASHES, 1, ELECTION));
    moves.add(
        new Move(
            "step-down", ELECTIONS, 2, ELECTION, d -> d.step("step-down", TARGET, d.leader())));
    for (String word : List.of("force-election", "transfer-leadership")) {
      moves.add(new Move(word, ELECTIONS, 3, ELECTION, d -> d.step(word, TARGET, d.follower())));
    }
    moves.add(timed("split-vote", ELECTIONS, ELECTION));
    moves.add(
        new Move(
            "flap-leader",
            ELECTIONS,
            1,
            ELECTION,
            d -> d.step("flap-leader", "periodMs", 200 + d.ms(0, 200), DURATION, d.duration())));
    for (Hazard hazard : Hazard.values()) {
      moves.add(hazard(hazard));
    }
    moves.add(bare("renew-certificates", SURROUNDINGS, 1, NOTHING));
  }

  private static void links(List<Move> moves) {
    moves.add(lasting("isolate", PARTITIONS, 2, ELECTION));
    moves.add(lasting("bridge", PARTITIONS, 1, ELECTION));
    moves.add(timed("majorities-ring", PARTITIONS, ELECTION));
    moves.add(new Move("partition", PARTITIONS, 3, ELECTION, Moves::partition));
    moves.add(
        new Move(
            "heal-all",
            PARTITIONS,
            1,
            NOTHING,
            d -> {
              d.step("heal-all");
              d.step("rearm");
            }));
    moves.add(new Move("cut-links", MESSAGES, 8, ELECTION, d -> byKind(d, "cut-links")));
    moves.add(new Move("hold-messages", MESSAGES, 3, ELECTION, d -> byKind(d, "hold-messages")));
    moves.add(new Move("disturb-links", MESSAGES, 2, NOTHING, Moves::disturb));
    moves.add(new Move("catch-message", MESSAGES, 1, NOTHING, Moves::catchMessage));
  }

  private static void data(List<Move> moves) {
    moves.add(
        new Move(
            "damage-files",
            DAMAGE,
            1,
            List.of(EventKind.DAMAGE_FOUND, EventKind.REPAIR_STARTED),
            Moves::damage));
    moves.add(
        new Move(
            "compact",
            COMPACTION,
            1,
            List.of(EventKind.LOG_COMPACTED, EventKind.SNAPSHOT_SENT),
            d -> d.step("compact", TARGET, d.dice.chance(50) ? "all" : d.target())));
    moves.add(
        new Move(
            "rebuild",
            REPAIRS,
            4,
            REPAIR,
            d -> d.step("rebuild", TARGET, d.dice.chance(60) ? d.follower() : d.target())));
    moves.add(aimed("scrub", REPAIRS, 1, NOTHING));
    moves.add(bare("compare", REPAIRS, 1, NOTHING));
    moves.add(new Move("repair-records", REPAIRS, 1, NOTHING, Moves::repairRecords));
    moves.add(aimed("change-state", MEMORY, 2, REPAIR));
    moves.add(aimed("apply-wrongly", MEMORY, 1, REPAIR));
    moves.add(bare("back-up", BACKUPS, 1, NOTHING));
    moves.add(onBackup("verify-backup", 1, NOTHING));
    moves.add(onBackup("restore", 6, List.of(EventKind.RESTORE_STARTED)));
  }

  private static void service(List<Move> moves) {
    moves.add(
        load(
            "load-burst",
            d ->
                d.step(
                    "load-burst",
                    "operationsPerSecond",
                    d.dice.between(100, 400),
                    DURATION,
                    d.ms(50, 200))));
    moves.add(
        load(
            "hot-key",
            d -> d.step("hot-key", "percent", d.dice.between(50, 100), DURATION, d.duration())));
    moves.add(
        load(
            "slow-client",
            d -> d.step("slow-client", "delayMs", d.ms(10, 100), DURATION, d.duration())));
    moves.add(
        load(
            "workload",
            d ->
                d.step(
                    "workload",
                    "enabled",
                    d.dice.chance(60),
                    "writePercent",
                    d.dice.between(10, 100))));
    moves.add(load("client-write", Moves::write));
    moves.add(load("client-read", d -> d.step("client-read", "key", key(d))));
    moves.add(load("local-read", d -> d.step("local-read", "node", d.follower(), "key", key(d))));
    List<SwitchName> free =
        Stream.of(SwitchName.values()).filter(name -> !Guards.includes(name)).toList();
    moves.add(
        setting(
            "switch", d -> d.step("switch", "name", d.dice.oneOf(free), "on", d.dice.chance(70))));
    moves.add(
        setting(
            "set-tolerance",
            d -> d.step("set-tolerance", "level", d.dice.oneOf(List.of("low", "medium", "high")))));
    moves.add(
        setting(
            "force-switch",
            d ->
                d.step(
                    "force-switch",
                    "name",
                    d.dice.oneOf(List.of(DegradeSwitch.values())),
                    "position",
                    d.dice.chance(75) ? "forced-on" : "forced-off",
                    DURATION,
                    d.duration())));
    moves.add(
        setting(
            "choose-level",
            d ->
                d.step(
                    "choose-level",
                    "level",
                    d.dice.oneOf(List.of(ServiceLevel.values())),
                    DURATION,
                    d.duration())));
  }

  // Shapes that several moves share

  private static Move bare(String word, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(word, family, weight, causes, d -> d.step(word));
  }

  private static Move aimed(String word, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(word, family, weight, causes, d -> d.step(word, TARGET, d.target()));
  }

  private static Move timed(String word, Move.Family family, List<EventKind> causes) {
    return new Move(word, family, 1, causes, d -> d.step(word, DURATION, d.duration()));
  }

  private static Move lasting(String word, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(
        word,
        family,
        weight,
        causes,
        d -> d.step(word, TARGET, d.target(), DURATION, d.duration()));
  }

  private static Move load(String word, Consumer<Draft> draw) {
    return new Move(word, LOAD, 1, NOTHING, draw);
  }

  private static Move setting(String word, Consumer<Draft> draw) {
    return new Move(word, SWITCHES, 1, NOTHING, draw);
  }

  private static Move hazard(Hazard hazard) {
    return hazard == Hazard.EXPIRE_CERTIFICATE
        ? new Move(
            hazard.word(),
            SURROUNDINGS,
            1,
            ELECTION,
            d -> d.step(hazard.word(), TARGET, d.target(), "seconds", 0, DURATION, d.duration()))
        : lasting(hazard.word(), SURROUNDINGS, 1, ELECTION);
  }

  private static Move onBackup(String word, int weight, List<EventKind> causes) {
    return new Move(
        word,
        BACKUPS,
        weight,
        causes,
        d -> {
          d.step("back-up");
          d.pass(100, 300);
          d.await(EventKind.STEPS_ENDED);
          d.step(word, "backup", "latest");
        });
  }

  // Members

  static void add(Draft d) {
    if (d.canAdd()) {
      d.finishCommands();
      d.step("add-node", "node", d.added());
    }
  }

  private static void remove(Draft d) {
    if (d.canRemove()) {
      d.finishCommands();
      d.step("remove-node", TARGET, d.removed());
    } else {
      replace(d);
    }
  }

  private static void replace(Draft d) {
    if (d.canAdd()) {
      d.finishCommands();
      d.step("replace-node", "node", d.replaced(), "with", d.added());
    }
  }

  // Links

  private static void partition(Draft d) {
    Object one = d.dice.chance(50) ? List.of("minority") : List.of(d.target(), "follower");
    List<String> other = d.dice.chance(50) ? List.of("rest") : List.of("rest", "client");
    d.step("partition", "groups", List.of(one, other), DURATION, d.duration());
  }

  private static void byKind(Draft d, String word) {
    List<MessageKind> kinds =
        d.dice.chance(85)
            ? d.dice.weighted(PARTS, part -> part.contains(MessageKind.HEARTBEAT) ? 10 : 1)
            : d.dice.several(List.of(MessageKind.values()), d.dice.between(1, 5), _ -> 1);
    if (kinds.equals(List.of(MessageKind.CLIENT))) {
      d.step(word, "from", d.target(), "to", "client", DURATION, d.duration());
    } else if (d.dice.chance(75)) {
      d.step(word, "from", "all", "kinds", kinds, DURATION, d.duration());
    } else {
      d.step(
          word,
          "from",
          d.target(),
          "both",
          d.dice.chance(50),
          "kinds",
          kinds,
          DURATION,
          d.duration());
    }
  }

  private static void disturb(Draft d) {
    String effect =
        d.dice.oneOf(List.of("lossPercent", "duplicatePercent", "reorderPercent", "delayMs"));
    int amount = effect.equals("delayMs") ? d.ms(10, 100) : d.dice.between(10, 60);
    d.step(
        "disturb-links",
        "from",
        d.dice.chance(50) ? "all" : d.target(),
        effect,
        amount,
        DURATION,
        d.duration());
  }

  private static void catchMessage(Draft d) {
    List<String> ends = d.pair();
    d.step(
        "catch-message",
        "from",
        ends.getFirst(),
        "to",
        ends.size() > 1 ? ends.getLast() : "client",
        "kind",
        d.dice.oneOf(List.of(MessageKind.APPEND, MessageKind.VOTE, MessageKind.CONFIGURE)),
        "action",
        d.dice.oneOf(List.of("drop", "hold", "duplicate")),
        DURATION,
        d.duration());
  }

  // Data

  /** Damage matters only when the files are read again: by their node, or for another one. */
  private static void damage(Draft d) {
    String node = d.dice.chance(55) ? d.leader() : d.follower();
    FileDamage damage =
        d.dice.weighted(
            List.of(FileDamage.values()),
            kind -> kind == FileDamage.FLIP_BITS || kind == FileDamage.MISDIRECT_RECORD ? 5 : 1);
    d.step("damage-files", TARGET, node, "damage", damage);
    d.pass(10, 60);
    if (d.dice.chance(25)) {
      d.step("kill", TARGET, node, DURATION, d.ms(30, 150));
    } else if (node.equals(d.leader()) && d.dice.chance(70)) {
      d.step("rebuild", TARGET, d.follower());
    }
  }

  private static void repairRecords(Draft d) {
    String node = d.follower();
    d.step("kill", TARGET, node, DURATION, d.ms(200, 300));
    d.pass(50, 100);
    d.step("repair-records", TARGET, node);
  }

  static void write(Draft d) {
    d.step("client-write", "key", key(d), "value", "step " + (d.steps().size() + 1));
  }

  private static String key(Draft d) {
    return d.dice.oneOf(List.of("a", "b"));
  }
}
