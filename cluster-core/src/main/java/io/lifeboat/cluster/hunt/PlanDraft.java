package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.EventKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a plan while it is drawn, and what they probably have done to the cluster. A wrong
 * guess does no harm: the cluster refuses the step, and every outcome is expected.
 */
final class PlanDraft {
  private static final int EVENT_LIMIT_TIMEOUTS = 10;

  final Dice dice;

  /** Times are drawn in election timeouts, because the windows of faults scale with them. */
  private final int timeoutMs;

  private final List<DrawnStep> steps = new ArrayList<>();
  private final List<String> members = new ArrayList<>();
  private final List<String> retired = new ArrayList<>();
  private int lastNumber;
  private final boolean allowsDamage;
  private final boolean allowsCompaction;
  private int removalsLeft;

  /** Whether a change of members may be in progress. The cluster refuses a second one. */
  private boolean changing;

  private long nowMs;
  private long lastingUntilMs;
  private @Nullable String leader;
  private @Nullable String absent;
  private @Nullable EventKind event;

  /**
   * @param allowsDamage whether replicas are damaged, which can only be repaired from an intact
   *     majority
   * @param allowsCompaction whether the logs grow fast enough to be compacted
   */
  PlanDraft(Dice dice, int nodes, boolean allowsDamage, boolean allowsCompaction, int timeoutMs) {
    this.allowsCompaction = allowsCompaction;
    this.allowsDamage = allowsDamage;
    this.dice = dice;
    this.timeoutMs = timeoutMs;
    IntStream.rangeClosed(1, nodes).forEach(number -> members.add("n" + number));
    lastNumber = nodes;
    removalsLeft = nodes - 3;
  }

  boolean damages() {
    return allowsDamage;
  }

  boolean compacts() {
    return allowsCompaction;
  }

  List<DrawnStep> steps() {
    return List.copyOf(steps);
  }

  /** Adds a step with these names and values of fields, and returns its id. */
  int addStep(String word, Object... namesAndValues) {
    Map<String, Object> fields = Json.fields(namesAndValues);
    if (event != null) {
      fields.putAll(Json.fields("when", event, "withinMs", EVENT_LIMIT_TIMEOUTS * timeoutMs));
      event = null;
    }
    changing =
        word.endsWith("-node")
            || word.equals("rebuild")
            || (changing && !word.equals("await-recovery"));
    fields.put("expect", "any");
    steps.add(new DrawnStep(steps.size() + 1, nowMs, word, fields));
    return steps.size();
  }

  // Time

  /** A time between these percentages of the election timeout, in steps of 10 ms. */
  int randomMs(int leastPercent, int mostPercent) {
    return dice.between(leastPercent, mostPercent) * timeoutMs / 1_000 * 10;
  }

  void advanceTime(long ms) {
    nowMs += ms;
  }

  void advanceTime(int leastPercent, int mostPercent) {
    advanceTime(randomMs(leastPercent, mostPercent));
  }

  long nowMs() {
    return nowMs;
  }

  /** Makes most of the next faults last beyond this time. */
  void extendFaultsUntil(long ms) {
    lastingUntilMs = ms;
  }

  /** The duration of a fault that starts now. */
  long randomDuration() {
    return lastingUntilMs > nowMs && dice.chance(90)
        ? lastingUntilMs - nowMs + randomMs(50, 150)
        : randomMs(30, 500);
  }

  /** The next step waits for this event, and is aimed at its nodes. */
  void await(EventKind next) {
    event = next;
  }

  /** Most of the time, the next step waits for the commands before it. */
  void awaitCommands() {
    if (event == null && changing && dice.chance(85)) {
      event = EventKind.STEPS_ENDED;
    }
    changing = false;
  }

  // Nodes

  int size() {
    return members.size();
  }

  /** The node for a fault: that of the awaited event, or else often the leader. */
  String pickTarget() {
    if (event != null) {
      return event.hasPeer() && dice.chance(50) ? "event-peer" : "event-node";
    }
    return dice.chance(45) ? leader() : pickFollower();
  }

  /** The name of the leader if it is known, or else its role. */
  String leader() {
    return leader == null ? "leader" : leader;
  }

  /** A member that is present and not known to lead, if there is one. */
  String pickFollower() {
    List<String> followers =
        members.stream().filter(node -> !node.equals(leader) && !node.equals(absent)).toList();
    return dice.oneOf(followers.isEmpty() ? members : followers);
  }

  /** Two different nodes, if there are two. */
  List<String> pickPair() {
    return dice.pickDistinct(members, 2, node -> node.equals(leader) ? members.size() : 1);
  }

  /** The name of the leader. If it is not known, a step first hands leadership to a member. */
  String knownLeader() {
    String known = leader;
    if (known == null) {
      known = pickFollower();
      addStep("transfer-leadership", "target", known);
      advanceTime(80, 150);
      leader = known;
    }
    return known;
  }

  void forgetLeader() {
    leader = null;
  }

  /** Other faults spare this node; null when it is back. */
  void setAbsentNode(@Nullable String node) {
    absent = node;
  }

  List<String> membersExcept(String node) {
    return members.stream().filter(other -> !other.equals(node)).toList();
  }

  void retireAllExcept(String survivor) {
    retired.addAll(membersExcept(survivor));
    members.clear();
    members.add(survivor);
    removalsLeft = 0;
    forgetLeader();
  }

  /** The name of a new member, which is that of a retired one if there is any. */
  String readmit() {
    if (retired.isEmpty()) {
      return addMember();
    }
    members.add(retired.removeLast());
    return members.getLast();
  }

  boolean canAdd() {
    return lastNumber < ClusterConfig.MAX_SIZE;
  }

  /** The name of a new member. */
  String addMember() {
    members.add("n" + ++lastNumber);
    return members.getLast();
  }

  /** With damage, three members must be left even if every addition has failed. */
  boolean canRemove() {
    return allowsDamage ? removalsLeft > 0 : members.size() > 2;
  }

  /** A member that leaves without a successor. */
  String removeMember() {
    removalsLeft--;
    // A leader that is cut off cannot commit the removal.
    return leader != null && leader.equals(absent) ? pickFollower() : removeMemberToReplace();
  }

  /** A member that leaves. */
  String removeMemberToReplace() {
    String node =
        leader != null && !leader.equals(absent) && dice.chance(20) ? leader : pickFollower();
    members.remove(node);
    if (node.equals(leader)) {
      forgetLeader();
    }
    return node;
  }
}
