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

import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.scenario.EventKind;
import io.lifeboat.cluster.scenario.StepKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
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

  /** A seed's plan depends on this order. */
  private static List<Move> all() {
    List<Move> moves = new ArrayList<>();
    Stream.of(nodeMoves(), environmentMoves(), linkMoves(), dataMoves(), serviceMoves())
        .forEach(moves::addAll);
    for (CommandKind kind : CommandKind.values()) {
      if (kind.description().isFault()
          && StepKinds.names().contains(kind.word())
          && moves.stream().noneMatch(move -> move.word().equals(kind.word()))) {
        moves.add(defaultMove(kind));
      }
    }
    return List.copyOf(moves);
  }

  private static List<Move> nodeMoves() {
    List<EventKind> start = List.of(EventKind.NODE_STARTED);
    return List.of(
        new Move("add-node", MEMBERS, 1, JOIN, Moves::add),
        new Move("remove-node", MEMBERS, 5, CHANGE, Moves::remove),
        new Move("replace-node", MEMBERS, 5, JOIN, Moves::replace),
        new Move("kill-new-member", MEMBERS, 2, JOIN, Moves::killNewMember),
        new Move("recover-quorum", RECOVERIES, 1, NOTHING, d -> MajorityLoss.draw(d, () -> {})),
        new Move("start-with-flags", CRASHES, 2, start, Moves::startWithFlags),
        move(CommandKind.KILL, CRASHES, 4, List.of(EventKind.NODE_STARTED, EventKind.VOTE_GRANTED)),
        move(CommandKind.FREEZE, CRASHES, 2, ELECTION),
        move(CommandKind.RESTART, CRASHES, 2, start, d -> d.randomMs(0, 200)),
        move(CommandKind.ROLLING_RESTART, CRASHES, 1, ELECTION),
        electionMove("step-down", 2, PlanDraft::leader),
        electionMove("force-election", 3, PlanDraft::pickFollower),
        electionMove("transfer-leadership", 3, PlanDraft::pickFollower),
        move(CommandKind.SPLIT_VOTE, ELECTIONS, 1, ELECTION),
        move(CommandKind.FLAP_LEADER, ELECTIONS, 1, ELECTION, d -> 200 + d.randomMs(0, 200)));
  }

  private static List<Move> environmentMoves() {
    return List.of(
        move(CommandKind.LOSE_HOST, SURROUNDINGS, 1, ELECTION),
        move(CommandKind.EXHAUST_MEMORY, SURROUNDINGS, 1, ELECTION),
        move(CommandKind.FILL_DISK, SURROUNDINGS, 1, ELECTION),
        move(CommandKind.SKEW_CLOCK, SURROUNDINGS, 1, ELECTION),
        move(CommandKind.EXPIRE_CERTIFICATE, SURROUNDINGS, 1, ELECTION, _ -> 0),
        move(CommandKind.REPLACE_KEY, SURROUNDINGS, 1, ELECTION),
        move(CommandKind.STRANGER, SURROUNDINGS, 1, ELECTION),
        new Move("refuse-connections", SURROUNDINGS, 1, ELECTION, Moves::refuseConnections),
        move(CommandKind.SMALL_QUOTA, SURROUNDINGS, 1, ELECTION),
        new Move("corrupt-store", SURROUNDINGS, 1, REPAIR, Moves::corruptStore),
        move(CommandKind.SLOW_DISK, SURROUNDINGS, 2, ELECTION, d -> d.randomMs(10, 200)),
        move(CommandKind.RENEW_CERTIFICATES, SURROUNDINGS, 1, NOTHING));
  }

  private static List<Move> linkMoves() {
    return List.of(
        move(CommandKind.ISOLATE, PARTITIONS, 2, ELECTION),
        move(CommandKind.BRIDGE, PARTITIONS, 1, ELECTION),
        move(CommandKind.MAJORITIES_RING, PARTITIONS, 1, ELECTION),
        new Move("partition", PARTITIONS, 3, ELECTION, Moves::partition),
        new Move("heal-all", PARTITIONS, 1, NOTHING, Moves::healAndRearm),
        new Move("cut-links", MESSAGES, 8, ELECTION, d -> addMessageKindFault(d, "cut-links")),
        new Move(
            "hold-messages", MESSAGES, 3, ELECTION, d -> addMessageKindFault(d, "hold-messages")),
        new Move("disturb-links", MESSAGES, 2, NOTHING, Moves::disturb),
        new Move("catch-message", MESSAGES, 1, NOTHING, Moves::catchMessage));
  }

  private static List<Move> dataMoves() {
    return List.of(
        new Move(
            "damage-files",
            DAMAGE,
            4,
            List.of(EventKind.DAMAGE_FOUND, EventKind.REPAIR_STARTED),
            d -> damage(d, d.dice.chance(55) ? d.leader() : d.pickFollower())),
        new Move(
            "wipe-disk",
            DAMAGE,
            1,
            List.of(EventKind.DAMAGE_FOUND, EventKind.NODE_STARTED),
            d -> wipe(d, d.dice.chance(30) ? d.knownLeader() : d.pickFollower())),
        new Move(
            "compact",
            COMPACTION,
            1,
            List.of(EventKind.LOG_COMPACTED, EventKind.SNAPSHOT_SENT),
            d -> d.addStep("compact", TARGET, d.dice.chance(50) ? "all" : d.pickTarget())),
        new Move("rebuild", REPAIRS, 4, REPAIR, Moves::rebuild),
        move(CommandKind.SCRUB, REPAIRS, 1, NOTHING),
        move(CommandKind.COMPARE, REPAIRS, 1, NOTHING),
        new Move("repair-records", REPAIRS, 1, NOTHING, Moves::repairRecords),
        new Move("change-state", MEMORY, 1, REPAIR, Moves::changeState),
        new Move("apply-wrongly", MEMORY, 3, REPAIR, Moves::applyWrongly),
        move(CommandKind.BACK_UP, BACKUPS, 1, NOTHING),
        backupMove("verify-backup", 1, NOTHING),
        backupMove("restore", 6, List.of(EventKind.RESTORE_STARTED)));
  }

  private static List<Move> serviceMoves() {
    return List.of(
        loadMove("load-burst", Moves::burst),
        loadMove("overload", d -> d.addStep("overload", DURATION, d.randomMs(50, 200))),
        move(CommandKind.HOT_KEY, LOAD, 1, NOTHING, d -> d.dice.between(50, 100)),
        move(CommandKind.SLOW_CLIENT, LOAD, 1, NOTHING, d -> d.randomMs(10, 100)),
        loadMove("workload", Moves::changeWorkload),
        loadMove("client-write", Moves::write),
        loadMove("client-read", d -> d.addStep("client-read", "key", key(d))),
        loadMove(
            "local-read", d -> d.addStep("local-read", "node", d.pickFollower(), "key", key(d))),
        settingMove("switch", Moves::setSwitch),
        settingMove("set-tolerance", Moves::setTolerance),
        settingMove("force-switch", Moves::forceSwitch),
        settingMove("choose-level", Moves::chooseLevel));
  }

  // Shapes that several moves share

  /** The step as it is described: with a target and a duration if it takes them. */
  private static Move move(
      CommandKind kind, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(kind.word(), family, weight, causes, d -> addStep(d, kind, List.of(), _ -> 0));
  }

  /** The same, and draws the value of its first parameter. */
  private static Move move(
      CommandKind kind,
      Move.Family family,
      int weight,
      List<EventKind> causes,
      ToIntFunction<PlanDraft> value) {
    List<Parameter> first = kind.description().parameters().subList(0, 1);
    return new Move(
        kind.word(),
        family,
        weight,
        causes,
        d -> addStep(d, kind, first, _ -> value.applyAsInt(d)));
  }

  /** The move of a fault that is not listed above. Its numbers are at most the usual ones. */
  static Move defaultMove(CommandKind kind) {
    Description description = kind.description();
    return new Move(
        kind.word(),
        description.requires(Precondition.INTACT_MAJORITY) ? DAMAGE : SURROUNDINGS,
        1,
        ELECTION,
        d -> addStep(d, kind, description.parameters(), each -> drawUpToUsual(d, each)));
  }

  private static Number drawUpToUsual(PlanDraft d, Parameter parameter) {
    if (parameter.isWhole()) {
      return d.dice.between((int) parameter.min(), (int) parameter.usual());
    }
    return d.dice.oneOf(List.of(parameter.min(), parameter.usual()));
  }

  private static void addStep(
      PlanDraft d,
      CommandKind kind,
      List<Parameter> parameters,
      Function<Parameter, Number> value) {
    List<Object> fields = new ArrayList<>();
    if (kind.description().targets().isNode()) {
      fields.addAll(List.of(TARGET, d.pickTarget()));
    }
    parameters.forEach(each -> fields.addAll(List.of(each.name(), value.apply(each))));
    if (kind.description().hasDuration()) {
      fields.addAll(List.of(DURATION, d.randomDuration()));
    }
    d.addStep(kind.word(), fields.toArray());
  }

  private static Move electionMove(String word, int weight, Function<PlanDraft, String> node) {
    return new Move(word, ELECTIONS, weight, ELECTION, d -> d.addStep(word, TARGET, node.apply(d)));
  }

  private static Move loadMove(String word, Consumer<PlanDraft> draw) {
    return new Move(word, LOAD, 1, NOTHING, draw);
  }

  private static Move settingMove(String word, Consumer<PlanDraft> draw) {
    return new Move(word, SWITCHES, 1, NOTHING, draw);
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
    d.addStep("corrupt-store", TARGET, node);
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

  // Load and switches

  private static void burst(PlanDraft d) {
    int rate = d.dice.between(100, 400);
    d.addStep("load-burst", "operationsPerSecond", rate, DURATION, d.randomMs(50, 200));
  }

  private static void changeWorkload(PlanDraft d) {
    d.addStep("workload", "enabled", d.dice.chance(60), "writePercent", d.dice.between(10, 100));
  }

  private static void setSwitch(PlanDraft d) {
    List<SwitchName> free =
        Stream.of(SwitchName.values()).filter(name -> !Guards.includes(name)).toList();
    d.addStep("switch", "name", d.dice.oneOf(free), "on", d.dice.chance(70));
  }

  private static void setTolerance(PlanDraft d) {
    d.addStep("set-tolerance", "level", d.dice.oneOf(List.of("low", "medium", "high")));
  }

  private static void forceSwitch(PlanDraft d) {
    DegradeSwitch name = d.dice.oneOf(List.of(DegradeSwitch.values()));
    String position = d.dice.chance(75) ? "forced-on" : "forced-off";
    d.addStep("force-switch", "name", name, "position", position, DURATION, d.randomDuration());
  }

  private static void chooseLevel(PlanDraft d) {
    ServiceLevel level = d.dice.oneOf(List.of(ServiceLevel.values()));
    d.addStep("choose-level", "level", level, DURATION, d.randomDuration());
  }

  static void write(PlanDraft d) {
    d.addStep("client-write", "key", key(d), "value", "step " + (d.steps().size() + 1));
  }

  private static String key(PlanDraft d) {
    return d.dice.oneOf(List.of("a", "b"));
  }
}
