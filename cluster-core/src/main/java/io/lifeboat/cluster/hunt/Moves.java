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
import static io.lifeboat.cluster.hunt.Move.Family.RECOVERIES;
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
 * copy, or leaves the service reduced. Only a quorum recovery may lose writes.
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
    addNodeMoves(moves);
    addLinkMoves(moves);
    addDataMoves(moves);
    addServiceMoves(moves);
    return List.copyOf(moves);
  }

  private static void addNodeMoves(List<Move> moves) {
    moves.add(new Move("add-node", MEMBERS, 1, JOIN, Moves::add));
    moves.add(new Move("remove-node", MEMBERS, 5, CHANGE, Moves::remove));
    moves.add(new Move("replace-node", MEMBERS, 5, JOIN, Moves::replace));
    moves.add(new Move("kill-new-member", MEMBERS, 2, JOIN, Moves::killNewMember));
    moves.add(
        new Move("recover-quorum", RECOVERIES, 1, NOTHING, d -> MajorityLoss.draw(d, () -> {})));
    moves.add(
        new Move(
            "start-with-flags",
            CRASHES,
            2,
            List.of(EventKind.NODE_STARTED),
            Moves::startWithFlags));
    moves.add(
        timedTargetedMove(
            "kill", CRASHES, 4, List.of(EventKind.NODE_STARTED, EventKind.VOTE_GRANTED)));
    moves.add(timedTargetedMove("freeze", CRASHES, 2, ELECTION));
    moves.add(
        new Move(
            "restart",
            CRASHES,
            2,
            List.of(EventKind.NODE_STARTED),
            d -> d.addStep("restart", TARGET, d.pickTarget(), "pauseMs", d.randomMs(0, 200))));
    moves.add(simpleMove("rolling-restart", CRASHES, 1, ELECTION));
    moves.add(
        new Move(
            "step-down", ELECTIONS, 2, ELECTION, d -> d.addStep("step-down", TARGET, d.leader())));
    for (String word : List.of("force-election", "transfer-leadership")) {
      moves.add(
          new Move(word, ELECTIONS, 3, ELECTION, d -> d.addStep(word, TARGET, d.pickFollower())));
    }
    moves.add(timedMove("split-vote", ELECTIONS, ELECTION));
    moves.add(
        new Move(
            "flap-leader",
            ELECTIONS,
            1,
            ELECTION,
            d ->
                d.addStep(
                    "flap-leader",
                    "periodMs",
                    200 + d.randomMs(0, 200),
                    DURATION,
                    d.randomDuration())));
    for (Hazard hazard : Hazard.values()) {
      moves.add(hazardMove(hazard));
    }
    moves.add(
        new Move(
            "slow-disk",
            SURROUNDINGS,
            2,
            ELECTION,
            d ->
                d.addStep(
                    "slow-disk",
                    TARGET,
                    d.pickTarget(),
                    "delayMs",
                    d.randomMs(10, 200),
                    DURATION,
                    d.randomDuration())));
    moves.add(simpleMove("renew-certificates", SURROUNDINGS, 1, NOTHING));
  }

  private static void addLinkMoves(List<Move> moves) {
    moves.add(timedTargetedMove("isolate", PARTITIONS, 2, ELECTION));
    moves.add(timedTargetedMove("bridge", PARTITIONS, 1, ELECTION));
    moves.add(timedMove("majorities-ring", PARTITIONS, ELECTION));
    moves.add(new Move("partition", PARTITIONS, 3, ELECTION, Moves::partition));
    moves.add(new Move("heal-all", PARTITIONS, 1, NOTHING, Moves::healAndRearm));
    moves.add(
        new Move("cut-links", MESSAGES, 8, ELECTION, d -> addMessageKindFault(d, "cut-links")));
    moves.add(
        new Move(
            "hold-messages", MESSAGES, 3, ELECTION, d -> addMessageKindFault(d, "hold-messages")));
    moves.add(new Move("disturb-links", MESSAGES, 2, NOTHING, Moves::disturb));
    moves.add(new Move("catch-message", MESSAGES, 1, NOTHING, Moves::catchMessage));
  }

  private static void addDataMoves(List<Move> moves) {
    moves.add(
        new Move(
            "damage-files",
            DAMAGE,
            4,
            List.of(EventKind.DAMAGE_FOUND, EventKind.REPAIR_STARTED),
            d -> damage(d, d.dice.chance(55) ? d.leader() : d.pickFollower())));
    moves.add(
        new Move(
            "wipe-disk",
            DAMAGE,
            1,
            List.of(EventKind.DAMAGE_FOUND, EventKind.NODE_STARTED),
            d -> wipe(d, d.dice.chance(30) ? d.knownLeader() : d.pickFollower())));
    moves.add(
        new Move(
            "compact",
            COMPACTION,
            1,
            List.of(EventKind.LOG_COMPACTED, EventKind.SNAPSHOT_SENT),
            d -> d.addStep("compact", TARGET, d.dice.chance(50) ? "all" : d.pickTarget())));
    moves.add(new Move("rebuild", REPAIRS, 4, REPAIR, Moves::rebuild));
    moves.add(targetedMove("scrub", REPAIRS, 1, NOTHING));
    moves.add(simpleMove("compare", REPAIRS, 1, NOTHING));
    moves.add(new Move("repair-records", REPAIRS, 1, NOTHING, Moves::repairRecords));
    moves.add(new Move("change-state", MEMORY, 1, REPAIR, Moves::changeState));
    moves.add(new Move("apply-wrongly", MEMORY, 3, REPAIR, Moves::applyWrongly));
    moves.add(simpleMove("back-up", BACKUPS, 1, NOTHING));
    moves.add(backupMove("verify-backup", 1, NOTHING));
    moves.add(backupMove("restore", 6, List.of(EventKind.RESTORE_STARTED)));
  }

  private static void addServiceMoves(List<Move> moves) {
    moves.add(
        loadMove(
            "load-burst",
            d ->
                d.addStep(
                    "load-burst",
                    "operationsPerSecond",
                    d.dice.between(100, 400),
                    DURATION,
                    d.randomMs(50, 200))));
    moves.add(loadMove("overload", d -> d.addStep("overload", DURATION, d.randomMs(50, 200))));
    moves.add(
        loadMove(
            "hot-key",
            d ->
                d.addStep(
                    "hot-key", "percent", d.dice.between(50, 100), DURATION, d.randomDuration())));
    moves.add(
        loadMove(
            "slow-client",
            d ->
                d.addStep(
                    "slow-client", "delayMs", d.randomMs(10, 100), DURATION, d.randomDuration())));
    moves.add(
        loadMove(
            "workload",
            d ->
                d.addStep(
                    "workload",
                    "enabled",
                    d.dice.chance(60),
                    "writePercent",
                    d.dice.between(10, 100))));
    moves.add(loadMove("client-write", Moves::write));
    moves.add(loadMove("client-read", d -> d.addStep("client-read", "key", key(d))));
    moves.add(
        loadMove(
            "local-read", d -> d.addStep("local-read", "node", d.pickFollower(), "key", key(d))));
    List<SwitchName> free =
        Stream.of(SwitchName.values()).filter(name -> !Guards.includes(name)).toList();
    moves.add(
        settingMove(
            "switch",
            d -> d.addStep("switch", "name", d.dice.oneOf(free), "on", d.dice.chance(70))));
    moves.add(
        settingMove(
            "set-tolerance",
            d ->
                d.addStep(
                    "set-tolerance", "level", d.dice.oneOf(List.of("low", "medium", "high")))));
    moves.add(
        settingMove(
            "force-switch",
            d ->
                d.addStep(
                    "force-switch",
                    "name",
                    d.dice.oneOf(List.of(DegradeSwitch.values())),
                    "position",
                    d.dice.chance(75) ? "forced-on" : "forced-off",
                    DURATION,
                    d.randomDuration())));
    moves.add(
        settingMove(
            "choose-level",
            d ->
                d.addStep(
                    "choose-level",
                    "level",
                    d.dice.oneOf(List.of(ServiceLevel.values())),
                    DURATION,
                    d.randomDuration())));
  }

  // Shapes that several moves share

  private static Move simpleMove(
      String word, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(word, family, weight, causes, d -> d.addStep(word));
  }

  private static Move targetedMove(
      String word, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(word, family, weight, causes, d -> d.addStep(word, TARGET, d.pickTarget()));
  }

  private static Move timedMove(String word, Move.Family family, List<EventKind> causes) {
    return new Move(word, family, 1, causes, d -> d.addStep(word, DURATION, d.randomDuration()));
  }

  private static Move timedTargetedMove(
      String word, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(
        word,
        family,
        weight,
        causes,
        d -> d.addStep(word, TARGET, d.pickTarget(), DURATION, d.randomDuration()));
  }

  private static Move loadMove(String word, Consumer<PlanDraft> draw) {
    return new Move(word, LOAD, 1, NOTHING, draw);
  }

  private static Move settingMove(String word, Consumer<PlanDraft> draw) {
    return new Move(word, SWITCHES, 1, NOTHING, draw);
  }

  private static Move hazardMove(Hazard hazard) {
    if (hazard == Hazard.REFUSE_CONNECTIONS) {
      return new Move(hazard.word(), SURROUNDINGS, 1, ELECTION, Moves::refuseConnections);
    }
    if (hazard == Hazard.CORRUPT_STORE) {
      return new Move(hazard.word(), SURROUNDINGS, 1, REPAIR, Moves::corruptStore);
    }
    return hazard == Hazard.EXPIRE_CERTIFICATE
        ? new Move(
            hazard.word(),
            SURROUNDINGS,
            1,
            ELECTION,
            d ->
                d.addStep(
                    hazard.word(),
                    TARGET,
                    d.pickTarget(),
                    "seconds",
                    0,
                    DURATION,
                    d.randomDuration()))
        : timedTargetedMove(hazard.word(), SURROUNDINGS, 1, ELECTION);
  }

  private static Move backupMove(String word, int weight, List<EventKind> causes) {
    return new Move(
        word,
        BACKUPS,
        weight,
        causes,
        d -> {
          d.addStep("back-up");
          d.advanceTime(100, 300);
          d.await(EventKind.STEPS_ENDED);
          d.addStep(word, "backup", "latest");
        });
  }

  // Members

  static void add(PlanDraft d) {
    if (d.canAdd()) {
      d.awaitCommands();
      d.addStep("add-node", "node", d.addMember());
    }
  }

  private static void remove(PlanDraft d) {
    if (d.canRemove()) {
      d.awaitCommands();
      d.addStep("remove-node", TARGET, d.removeMember());
    } else {
      replace(d);
    }
  }

  private static void replace(PlanDraft d) {
    if (d.canAdd()) {
      d.awaitCommands();
      d.addStep("replace-node", "node", d.removeMemberToReplace(), "with", d.addMember());
    }
  }

  private static void killNewMember(PlanDraft d) {
    d.addStep("kill-new-member", DURATION, d.randomDuration());
    d.dice
        .<Consumer<PlanDraft>>oneOf(List.of(Moves::add, Moves::replace, Moves::rebuild))
        .accept(d);
  }

  private static void startWithFlags(PlanDraft d) {
    String node = d.pickFollower();
    d.addStep("stop", TARGET, node);
    d.await(EventKind.STEPS_ENDED);
    String flags = d.dice.oneOf(List.of("--snapshot-count=20", "--pre-vote=false"));
    d.addStep("start-with-flags", TARGET, node, "flags", flags);
  }

  // Links

  static void healAndRearm(PlanDraft d) {
    d.addStep("heal-all");
    d.addStep("rearm");
  }

  /** Keeps a node from catching up, which otherwise takes only milliseconds. */
  static void starve(PlanDraft d, String node, List<MessageKind> kinds) {
    d.addStep(
        "cut-links", "from", "all", "to", node, "kinds", kinds, DURATION, d.randomMs(250, 450));
  }

  /** The fault has no effect until a node restarts. */
  private static void refuseConnections(PlanDraft d) {
    d.addStep("refuse-connections", TARGET, d.pickTarget(), DURATION, d.randomMs(300, 600));
    d.addStep("kill", TARGET, d.pickTarget(), DURATION, d.randomMs(30, 100));
  }

  private static void partition(PlanDraft d) {
    Object one = d.dice.chance(50) ? List.of("minority") : List.of(d.pickTarget(), "follower");
    List<String> other = d.dice.chance(50) ? List.of("rest") : List.of("rest", "client");
    d.addStep("partition", "groups", List.of(one, other), DURATION, d.randomDuration());
  }

  private static void addMessageKindFault(PlanDraft d, String word) {
    List<MessageKind> kinds =
        d.dice.chance(85)
            ? d.dice.pickWeighted(PARTS, part -> part.contains(MessageKind.HEARTBEAT) ? 10 : 1)
            : d.dice.pickDistinct(List.of(MessageKind.values()), d.dice.between(1, 5), _ -> 1);
    if (kinds.equals(List.of(MessageKind.CLIENT))) {
      d.addStep(word, "from", d.pickTarget(), "to", "client", DURATION, d.randomDuration());
    } else if (d.dice.chance(75)) {
      d.addStep(word, "from", "all", "kinds", kinds, DURATION, d.randomDuration());
    } else {
      d.addStep(
          word,
          "from",
          d.pickTarget(),
          "both",
          d.dice.chance(50),
          "kinds",
          kinds,
          DURATION,
          d.randomDuration());
    }
  }

  private static void disturb(PlanDraft d) {
    String effect =
        d.dice.oneOf(List.of("lossPercent", "duplicatePercent", "reorderPercent", "delayMs"));
    int amount = effect.equals("delayMs") ? d.randomMs(10, 100) : d.dice.between(10, 60);
    d.addStep(
        "disturb-links",
        "from",
        d.dice.chance(50) ? "all" : d.pickTarget(),
        effect,
        amount,
        DURATION,
        d.randomDuration());
  }

  private static void catchMessage(PlanDraft d) {
    List<String> ends = d.pickPair();
    d.addStep(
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
        d.randomDuration());
  }

  // Data

  /** Damage matters only when the files are read again: by their node, or for another one. */
  static void damage(PlanDraft d, String node) {
    FileDamage damage =
        d.dice.pickWeighted(
            List.of(FileDamage.values()),
            kind -> kind == FileDamage.FLIP_BITS || kind == FileDamage.MISDIRECT_RECORD ? 5 : 1);
    d.addStep("damage-files", TARGET, node, "damage", damage);
    d.advanceTime(10, 60);
    if (d.dice.chance(25)) {
      d.addStep("kill", TARGET, node, DURATION, d.randomMs(30, 150));
    } else if (node.equals(d.leader()) && d.dice.chance(70)) {
      d.addStep("rebuild", TARGET, d.pickFollower());
    } else if (d.dice.chance(70)) {
      d.addStep("scrub", TARGET, node);
    }
  }

  private static void rebuild(PlanDraft d) {
    String node = d.dice.chance(60) ? d.pickFollower() : d.pickTarget();
    if (d.dice.chance(35)) {
      starve(d, node, List.of(MessageKind.APPEND, MessageKind.INSTALL));
    }
    d.addStep("rebuild", TARGET, node);
  }

  private static void changeState(PlanDraft d) {
    String node = d.pickTarget();
    d.addStep("change-state", TARGET, node);
    spreadState(d, node);
  }

  /** Nothing but a rebuild ends it. */
  private static void corruptStore(PlanDraft d) {
    String node = d.pickFollower();
    d.addStep(Hazard.CORRUPT_STORE.word(), TARGET, node);
    d.await(EventKind.STEPS_ENDED);
    d.addStep("rebuild", TARGET, node);
  }

  /** The load would soon replace a wrong value, so it mostly goes to a separate key. */
  private static void applyWrongly(PlanDraft d) {
    String node = d.dice.chance(70) ? d.leader() : d.pickFollower();
    if (d.dice.chance(80)) {
      String key = "key-" + d.steps().size();
      d.addStep("apply-wrongly", TARGET, node, "key", key);
      d.addStep("client-write", "key", key, "value", "right");
    } else {
      d.addStep("apply-wrongly", TARGET, node);
    }
    spreadState(d, node);
  }

  /** A wrong state spreads in a snapshot, to a node that is rebuilt or that returns. */
  private static void spreadState(PlanDraft d, String node) {
    d.advanceTime(30, 150);
    if (d.dice.chance(35)) {
      d.addStep("compare");
      d.advanceTime(10, 50);
    }
    if (d.dice.chance(70)) {
      d.addStep("compact", TARGET, node);
      d.advanceTime(20, 60);
    }
    if (d.dice.chance(50)) {
      d.addStep("rebuild", TARGET, d.pickFollower());
    }
  }

  static void wipe(PlanDraft d, String node) {
    d.addStep("wipe-disk", TARGET, node);
    d.advanceTime(30, 150);
    d.addStep("start", TARGET, node.equals("leader") ? "killed" : node);
  }

  private static void repairRecords(PlanDraft d) {
    String node = d.pickFollower();
    d.addStep("kill", TARGET, node, DURATION, d.randomMs(200, 300));
    d.advanceTime(50, 100);
    d.addStep("repair-records", TARGET, node);
  }

  static void write(PlanDraft d) {
    d.addStep("client-write", "key", key(d), "value", "step " + (d.steps().size() + 1));
  }

  private static String key(PlanDraft d) {
    return d.dice.oneOf(List.of("a", "b"));
  }
}
