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
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultDefinition;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.scenario.EventKind;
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
    for (FaultDefinition<?> fault : Faults.ALL) {
      if (weightOf(fault.word()) > 0
          && moves.stream().noneMatch(move -> move.word().equals(fault.word()))) {
        moves.add(defaultMove(fault));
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
        episode("kill-new-member", MEMBERS, JOIN, Moves::killNewMember),
        new Move(
            "recover-quorum", RECOVERIES, 1, NOTHING, draft -> MajorityLoss.draw(draft, () -> {})),
        new Move("start-with-flags", CRASHES, 2, start, Moves::startWithFlags),
        fault("kill", CRASHES, List.of(EventKind.NODE_STARTED, EventKind.VOTE_GRANTED)),
        fault("freeze", CRASHES, ELECTION),
        move(CommandKind.RESTART, CRASHES, 2, start, draft -> draft.randomMs(0, 200)),
        move(CommandKind.ROLLING_RESTART, CRASHES, 1, ELECTION),
        electionMove("step-down", weightOf("step-down"), PlanDraft::leader),
        electionMove("force-election", weightOf("force-election"), PlanDraft::pickFollower),
        electionMove("transfer-leadership", 3, PlanDraft::pickFollower),
        fault("split-vote", ELECTIONS, ELECTION),
        fault("flap-leader", ELECTIONS, ELECTION, draft -> 200 + draft.randomMs(0, 200)));
  }

  private static List<Move> environmentMoves() {
    return List.of(
        fault("lose-host", SURROUNDINGS, ELECTION),
        fault("exhaust-memory", SURROUNDINGS, ELECTION),
        fault("fill-disk", SURROUNDINGS, ELECTION),
        fault("skew-clock", SURROUNDINGS, ELECTION),
        fault("expire-certificate", SURROUNDINGS, ELECTION, _ -> 0),
        fault("replace-key", SURROUNDINGS, ELECTION),
        fault("stranger", SURROUNDINGS, ELECTION),
        episode("refuse-connections", SURROUNDINGS, ELECTION, Moves::refuseConnections),
        fault("small-quota", SURROUNDINGS, ELECTION),
        episode(
            "corrupt-store", SURROUNDINGS, REPAIR, draft -> damageStore(draft, "corrupt-store")),
        episode("tear-store", SURROUNDINGS, REPAIR, draft -> damageStore(draft, "tear-store")),
        fault("slow-disk", SURROUNDINGS, ELECTION, draft -> draft.randomMs(10, 200)),
        move(CommandKind.RENEW_CERTIFICATES, SURROUNDINGS, 1, NOTHING));
  }

  private static List<Move> linkMoves() {
    return List.of(
        fault("isolate", PARTITIONS, ELECTION),
        fault("bridge", PARTITIONS, ELECTION),
        fault("majorities-ring", PARTITIONS, ELECTION),
        episode("partition", PARTITIONS, ELECTION, Moves::partition),
        new Move("heal-all", PARTITIONS, 1, NOTHING, Moves::healAndRearm),
        new Move(
            "cut-links", MESSAGES, 8, ELECTION, draft -> addMessageKindFault(draft, "cut-links")),
        episode(
            "hold-messages",
            MESSAGES,
            ELECTION,
            draft -> addMessageKindFault(draft, "hold-messages")),
        episode("disturb-links", MESSAGES, NOTHING, Moves::disturb),
        episode("catch-message", MESSAGES, NOTHING, Moves::catchMessage));
  }

  private static List<Move> dataMoves() {
    return List.of(
        episode(
            "damage-files",
            DAMAGE,
            List.of(EventKind.DAMAGE_FOUND, EventKind.REPAIR_STARTED),
            draft -> damage(draft, draft.dice.chance(55) ? draft.leader() : draft.pickFollower())),
        episode(
            "wipe-disk",
            DAMAGE,
            List.of(EventKind.DAMAGE_FOUND, EventKind.NODE_STARTED),
            draft ->
                wipe(draft, draft.dice.chance(30) ? draft.knownLeader() : draft.pickFollower())),
        new Move(
            "compact",
            COMPACTION,
            1,
            List.of(EventKind.LOG_COMPACTED, EventKind.SNAPSHOT_SENT),
            draft ->
                draft.addStep(
                    "compact", TARGET, draft.dice.chance(50) ? "all" : draft.pickTarget())),
        new Move("rebuild", REPAIRS, 4, REPAIR, Moves::rebuild),
        move(CommandKind.SCRUB, REPAIRS, 1, NOTHING),
        move(CommandKind.COMPARE, REPAIRS, 1, NOTHING),
        new Move("repair-records", REPAIRS, 1, NOTHING, Moves::repairRecords),
        episode("change-state", MEMORY, REPAIR, Moves::changeState),
        episode("apply-wrongly", MEMORY, REPAIR, Moves::applyWrongly),
        move(CommandKind.BACK_UP, BACKUPS, 1, NOTHING),
        backupMove("verify-backup", 1, NOTHING),
        backupMove("restore", 6, List.of(EventKind.RESTORE_STARTED)));
  }

  private static List<Move> serviceMoves() {
    return List.of(
        episode("load-burst", LOAD, NOTHING, Moves::burst),
        episode(
            "overload",
            LOAD,
            NOTHING,
            draft -> draft.addStep("overload", DURATION, draft.randomMs(50, 200))),
        fault("hot-key", LOAD, NOTHING, draft -> draft.dice.between(50, 100)),
        fault("slow-client", LOAD, NOTHING, draft -> draft.randomMs(10, 100)),
        loadMove("workload", Moves::changeWorkload),
        loadMove("client-write", Moves::write),
        loadMove("client-read", draft -> draft.addStep("client-read", "key", key(draft))),
        loadMove(
            "local-read",
            draft -> draft.addStep("local-read", "node", draft.pickFollower(), "key", key(draft))),
        settingMove("switch", Moves::setSwitch),
        settingMove("set-tolerance", Moves::setTolerance),
        settingMove("force-switch", Moves::forceSwitch),
        settingMove("choose-level", Moves::chooseLevel));
  }

  // Shapes that several moves share

  private static int weightOf(String fault) {
    return Faults.named(fault).orElseThrow().described().huntWeight();
  }

  /** A fault with the steps that it needs before or after it. */
  private static Move episode(
      String fault, Move.Family family, List<EventKind> causes, Consumer<PlanDraft> draw) {
    return new Move(fault, family, weightOf(fault), causes, draw);
  }

  private static Move fault(String word, Move.Family family, List<EventKind> causes) {
    return move(Faults.named(word).orElseThrow(), family, weightOf(word), causes);
  }

  private static Move fault(
      String word, Move.Family family, List<EventKind> causes, ToIntFunction<PlanDraft> value) {
    return move(Faults.named(word).orElseThrow(), family, weightOf(word), causes, value);
  }

  /** The step as it is described: with a target and a duration if it takes them. */
  private static Move move(
      CommandType kind, Move.Family family, int weight, List<EventKind> causes) {
    return new Move(
        kind.word(), family, weight, causes, draft -> addStep(draft, kind, List.of(), _ -> 0));
  }

  /** The same, and draws the value of its first parameter. */
  private static Move move(
      CommandType kind,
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
        draft -> addStep(draft, kind, first, _ -> value.applyAsInt(draft)));
  }

  /** The move of a fault that is not listed above. Its numbers are at most the usual ones. */
  static Move defaultMove(FaultDefinition<?> kind) {
    Description description = kind.description();
    return new Move(
        kind.word(),
        kind.described().kind().isDamage() ? DAMAGE : SURROUNDINGS,
        weightOf(kind.word()),
        ELECTION,
        draft ->
            addStep(draft, kind, description.parameters(), each -> drawUpToUsual(draft, each)));
  }

  private static Number drawUpToUsual(PlanDraft draft, Parameter parameter) {
    if (parameter.isWhole()) {
      return draft.dice.between((int) parameter.min(), (int) parameter.usual());
    }
    return draft.dice.oneOf(List.of(parameter.min(), parameter.usual()));
  }

  private static void addStep(
      PlanDraft draft,
      CommandType kind,
      List<Parameter> parameters,
      Function<Parameter, Number> value) {
    List<Object> fields = new ArrayList<>();
    if (kind.description().targets().isNode()) {
      fields.addAll(List.of(TARGET, draft.pickTarget()));
    }
    parameters.forEach(each -> fields.addAll(List.of(each.name(), value.apply(each))));
    if (kind.description().hasDuration()) {
      fields.addAll(List.of(DURATION, draft.randomDuration()));
    }
    draft.addStep(kind.word(), fields.toArray());
  }

  private static Move electionMove(String word, int weight, Function<PlanDraft, String> node) {
    return new Move(
        word, ELECTIONS, weight, ELECTION, draft -> draft.addStep(word, TARGET, node.apply(draft)));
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
        draft -> {
          draft.addStep("back-up");
          draft.advanceTime(100, 300);
          draft.await(EventKind.STEPS_ENDED);
          draft.addStep(word, "backup", "latest");
        });
  }

  // Members

  static void add(PlanDraft draft) {
    if (draft.canAdd()) {
      draft.awaitCommands();
      draft.addStep("add-node", "node", draft.addMember());
    }
  }

  private static void remove(PlanDraft draft) {
    if (draft.canRemove()) {
      draft.awaitCommands();
      draft.addStep("remove-node", TARGET, draft.removeMember());
    } else {
      replace(draft);
    }
  }

  private static void replace(PlanDraft draft) {
    if (draft.canAdd()) {
      draft.awaitCommands();
      draft.addStep(
          "replace-node", "node", draft.removeMemberToReplace(), "with", draft.addMember());
    }
  }

  private static void killNewMember(PlanDraft draft) {
    draft.addStep("kill-new-member", DURATION, draft.randomDuration());
    draft
        .dice
        .<Consumer<PlanDraft>>oneOf(List.of(Moves::add, Moves::replace, Moves::rebuild))
        .accept(draft);
  }

  private static void startWithFlags(PlanDraft draft) {
    String node = draft.pickFollower();
    draft.addStep("stop", TARGET, node);
    draft.await(EventKind.STEPS_ENDED);
    String flags = draft.dice.oneOf(List.of("--snapshot-count=20", "--pre-vote=false"));
    draft.addStep("start-with-flags", TARGET, node, "flags", flags);
  }

  // Links

  static void healAndRearm(PlanDraft draft) {
    draft.addStep("heal-all");
    draft.addStep("rearm");
  }

  /** Keeps a node from catching up, which otherwise takes only milliseconds. */
  static void starve(PlanDraft draft, String node, List<MessageKind> kinds) {
    draft.addStep(
        "cut-links", "from", "all", "to", node, "kinds", kinds, DURATION, draft.randomMs(250, 450));
  }

  /** The fault has no effect until a node restarts. */
  private static void refuseConnections(PlanDraft draft) {
    draft.addStep(
        "refuse-connections", TARGET, draft.pickTarget(), DURATION, draft.randomMs(300, 600));
    draft.addStep("kill", TARGET, draft.pickTarget(), DURATION, draft.randomMs(30, 100));
  }

  private static void partition(PlanDraft draft) {
    Object one =
        draft.dice.chance(50) ? List.of("minority") : List.of(draft.pickTarget(), "follower");
    List<String> other = draft.dice.chance(50) ? List.of("rest") : List.of("rest", "client");
    draft.addStep("partition", "groups", List.of(one, other), DURATION, draft.randomDuration());
  }

  private static void addMessageKindFault(PlanDraft draft, String word) {
    List<MessageKind> kinds =
        draft.dice.chance(85)
            ? draft.dice.pickWeighted(PARTS, part -> part.contains(MessageKind.HEARTBEAT) ? 10 : 1)
            : draft.dice.pickDistinct(
                List.of(MessageKind.values()), draft.dice.between(1, 5), _ -> 1);
    if (kinds.equals(List.of(MessageKind.CLIENT))) {
      draft.addStep(
          word, "from", draft.pickTarget(), "to", "client", DURATION, draft.randomDuration());
    } else if (draft.dice.chance(75)) {
      draft.addStep(word, "from", "all", "kinds", kinds, DURATION, draft.randomDuration());
    } else {
      draft.addStep(
          word,
          "from",
          draft.pickTarget(),
          "both",
          draft.dice.chance(50),
          "kinds",
          kinds,
          DURATION,
          draft.randomDuration());
    }
  }

  private static void disturb(PlanDraft draft) {
    String effect =
        draft.dice.oneOf(List.of("lossPercent", "duplicatePercent", "reorderPercent", "delayMs"));
    int amount = effect.equals("delayMs") ? draft.randomMs(10, 100) : draft.dice.between(10, 60);
    draft.addStep(
        "disturb-links",
        "from",
        draft.dice.chance(50) ? "all" : draft.pickTarget(),
        effect,
        amount,
        DURATION,
        draft.randomDuration());
  }

  private static void catchMessage(PlanDraft draft) {
    List<String> ends = draft.pickPair();
    draft.addStep(
        "catch-message",
        "from",
        ends.getFirst(),
        "to",
        ends.size() > 1 ? ends.getLast() : "client",
        "kind",
        draft.dice.oneOf(List.of(MessageKind.APPEND, MessageKind.VOTE, MessageKind.CONFIGURE)),
        "action",
        draft.dice.oneOf(List.of("drop", "hold", "duplicate")),
        DURATION,
        draft.randomDuration());
  }

  // Data

  /** Damage matters only when the files are read again: by their node, or for another one. */
  static void damage(PlanDraft draft, String node) {
    FileDamage damage =
        draft.dice.pickWeighted(
            List.of(FileDamage.values()),
            kind -> kind == FileDamage.FLIP_BITS || kind == FileDamage.MISDIRECT_RECORD ? 5 : 1);
    if (damage == FileDamage.MISDIRECT_RECORD && draft.dice.chance(50)) {
      misdirectNewRecord(draft, node);
      return;
    }
    draft.addStep("damage-files", TARGET, node, "damage", damage);
    draft.advanceTime(10, 60);
    if (draft.dice.chance(25)) {
      draft.addStep("kill", TARGET, node, DURATION, draft.randomMs(30, 150));
    } else if (node.equals(draft.leader()) && draft.dice.chance(70)) {
      draft.addStep("rebuild", TARGET, draft.pickFollower());
    } else if (draft.dice.chance(70)) {
      draft.addStep("scrub", TARGET, node);
    }
  }

  /** The node crashes before any scan, so it has only what it stored along with the record. */
  private static void misdirectNewRecord(PlanDraft draft, String node) {
    write(draft);
    draft.await(EventKind.STEPS_ENDED);
    draft.addStep(
        "damage-files",
        TARGET,
        node,
        "damage",
        FileDamage.MISDIRECT_RECORD,
        "index",
        NemesisCommand.DamageFiles.NEWEST);
    draft.await(EventKind.STEPS_ENDED);
    draft.addStep("kill", TARGET, node, DURATION, draft.randomMs(30, 150));
  }

  private static void rebuild(PlanDraft draft) {
    String node = draft.dice.chance(60) ? draft.pickFollower() : draft.pickTarget();
    if (draft.dice.chance(35)) {
      starve(draft, node, List.of(MessageKind.APPEND, MessageKind.INSTALL));
    }
    draft.addStep("rebuild", TARGET, node);
  }

  private static void changeState(PlanDraft draft) {
    String node = draft.pickTarget();
    draft.addStep("change-state", TARGET, node);
    spreadState(draft, node);
  }

  /** Nothing but a rebuild ends it. */
  private static void damageStore(PlanDraft draft, String word) {
    String node = draft.pickFollower();
    draft.addStep(word, TARGET, node);
    if (word.equals("corrupt-store")) {
      draft.await(EventKind.STEPS_ENDED);
      draft.addStep("compare");
      askWrongReplica(draft, node);
    }
    draft.await(EventKind.STEPS_ENDED);
    draft.addStep("rebuild", TARGET, node);
  }

  /** The load would soon replace a wrong value, so it mostly goes to a separate key. */
  private static void applyWrongly(PlanDraft draft) {
    String node = draft.dice.chance(70) ? draft.leader() : draft.pickFollower();
    if (draft.dice.chance(80)) {
      String key = "key-" + draft.steps().size();
      draft.addStep("apply-wrongly", TARGET, node, "key", key);
      draft.addStep("client-write", "key", key, "value", "right");
    } else {
      draft.addStep("apply-wrongly", TARGET, node);
    }
    spreadState(draft, node);
  }

  /** A wrong state spreads in a snapshot, to a node that is rebuilt or that returns. */
  private static void spreadState(PlanDraft draft, String node) {
    draft.advanceTime(30, 150);
    if (draft.dice.chance(35)) {
      draft.addStep("compare");
      draft.advanceTime(10, 50);
      askWrongReplica(draft, node);
    }
    if (draft.dice.chance(70)) {
      draft.addStep("compact", TARGET, node);
      draft.advanceTime(20, 60);
    }
    if (draft.dice.chance(50)) {
      draft.addStep("rebuild", TARGET, draft.pickFollower());
    }
  }

  /** A replica answers as the leader, in place of the leader, or when it is asked by name. */
  private static void askWrongReplica(PlanDraft draft, String node) {
    draft.await(EventKind.STEPS_ENDED);
    switch (draft.dice.between(1, 3)) {
      case 1 -> draft.addStep("transfer-leadership", TARGET, node);
      case 2 ->
          draft.addStep(
              "force-switch",
              "name",
              DegradeSwitch.STALE_READS,
              "position",
              "forced-on",
              DURATION,
              draft.randomDuration());
      default -> draft.addStep("local-read", "node", node, "key", key(draft));
    }
    draft.advanceTime(100, 200);
  }

  static void wipe(PlanDraft draft, String node) {
    draft.addStep("wipe-disk", TARGET, node);
    draft.advanceTime(30, 150);
    draft.addStep("start", TARGET, node.equals("leader") ? "killed" : node);
  }

  private static void repairRecords(PlanDraft draft) {
    String node = draft.pickFollower();
    draft.addStep("kill", TARGET, node, DURATION, draft.randomMs(200, 300));
    draft.advanceTime(50, 100);
    draft.addStep("repair-records", TARGET, node);
  }

  // Load and switches

  private static void burst(PlanDraft draft) {
    int rate = draft.dice.between(100, 400);
    draft.addStep("load-burst", "operationsPerSecond", rate, DURATION, draft.randomMs(50, 200));
  }

  private static void changeWorkload(PlanDraft draft) {
    draft.addStep(
        "workload", "enabled", draft.dice.chance(60), "writePercent", draft.dice.between(10, 100));
  }

  private static void setSwitch(PlanDraft draft) {
    List<SwitchName> free =
        SwitchName.ofCluster().stream().filter(name -> !Guards.includes(name)).toList();
    draft.addStep("switch", "name", draft.dice.oneOf(free), "on", draft.dice.chance(70));
  }

  private static void setTolerance(PlanDraft draft) {
    draft.addStep("set-tolerance", "level", draft.dice.oneOf(List.of("low", "medium", "high")));
  }

  private static void forceSwitch(PlanDraft draft) {
    DegradeSwitch degradeSwitch = draft.dice.oneOf(List.of(DegradeSwitch.values()));
    String position = draft.dice.chance(75) ? "forced-on" : "forced-off";
    draft.addStep(
        "force-switch",
        "name",
        degradeSwitch,
        "position",
        position,
        DURATION,
        draft.randomDuration());
  }

  private static void chooseLevel(PlanDraft draft) {
    ServiceLevel level = draft.dice.oneOf(List.of(ServiceLevel.values()));
    draft.addStep("choose-level", "level", level, DURATION, draft.randomDuration());
  }

  static void write(PlanDraft draft) {
    draft.addStep("client-write", "key", key(draft), "value", "step " + (draft.steps().size() + 1));
  }

  private static String key(PlanDraft draft) {
    return draft.dice.oneOf(List.of("a", "b"));
  }
}
