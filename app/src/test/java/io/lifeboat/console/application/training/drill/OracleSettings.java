package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Everything that a trainee can set, as the cluster reports it.
 *
 * @param forced the degrade switches that the policy does not control
 * @param policy its name; empty for the built-in rules
 * @param flags those of etcd's members, each as "n1 --name=value"
 */
record OracleSettings(
    Set<SwitchName> switchesOn,
    ToleranceLevel tolerance,
    Map<DegradeSwitch, SwitchPosition> forced,
    @Nullable ServiceLevel chosen,
    String policy,
    WorkloadSettings load,
    Set<String> shelved,
    Set<String> flags) {

  /** They apply to one start, or only add reports. */
  private static final String HARMLESS_FLAG =
      ".* --(data-dir|force-new-cluster|initial-cluster[a-z-]*|log-level|metrics)(=.*)?";

  private static final String SPACE_FLAG = ".* --(quota-backend-bytes|auto-compaction-[a-z]+)=.*";

  /**
   * @param facts all up to the moment in question, for what the report does not have
   */
  static OracleSettings read(ClusterReport report, List<Fact> facts) {
    ToleranceLevel tolerance = ToleranceLevel.NONE;
    Map<DegradeSwitch, SwitchPosition> forced = new EnumMap<>(DegradeSwitch.class);
    ServiceLevel chosen = null;
    String policy = "";
    Set<String> shelved = new TreeSet<>();
    Set<String> flags = new TreeSet<>();
    for (Fact fact : facts) {
      switch (fact) {
        case Fact.ToleranceChanged f -> tolerance = f.level();
        case Fact.DegradeSwitchChanged f -> forced.put(f.name(), f.position());
        case Fact.ServiceLevelChanged f -> chosen = f.chosen();
        case Fact.PolicyActivated f -> policy = f.policy().name();
        case Fact.MembersSetUp f -> {
          flags.clear();
          f.nodes().stream()
              .filter(member -> member.id() != null)
              .forEach(
                  member -> member.flags().forEach(flag -> flags.add(member.node() + " " + flag)));
        }
        // No play lasts as long as the shortest shelving.
        case Fact.CommandRequested f when f.command() instanceof LogbookCommand.ActOnAlarm act -> {
          switch (act.act()) {
            case SHELVE -> shelved.add(act.alarm());
            case UNSHELVE -> shelved.remove(act.alarm());
            default -> {}
          }
        }
        default -> {}
      }
    }
    forced.values().removeIf(SwitchPosition.AUTO::equals);
    return new OracleSettings(
        report.switchesOn(), tolerance, forced, chosen, policy, report.workload(), shelved, flags);
  }

  /**
   * Whether these settings may stay.
   *
   * @param drill its file
   * @param isOverloaded whether more is asked of the cluster than it can answer
   */
  Oracle.Verdict judge(OracleSettings start, JsonNode drill, boolean isOverloaded) {
    List<String> left = new ArrayList<>();
    if (tolerance.compareTo(start.tolerance) < 0) {
      left.add("set-tolerance " + tolerance);
    }
    start.switchesOn.stream()
        .filter(name -> !switchesOn.contains(name))
        .forEach(name -> left.add("switch " + name));
    forced.forEach((name, position) -> {
      boolean sheds = isOverloaded && position == SwitchPosition.FORCED_ON;
      if (position != start.forced.get(name) && !sheds) {
        left.add("force-switch " + name);
      }
    });
    if (chosen != start.chosen && !(isOverloaded && chosen != ServiceLevel.NORMAL)) {
      left.add("choose-level " + chosen);
    }
    if (!policy.equals(start.policy)
        && !isOverloaded
        && !(start.policy.isEmpty() && BuiltInPolicies.NAMES.contains(policy))) {
      left.add("activate-policy " + policy);
    }
    if (!load.equals(start.load)) {
      left.add("workload " + load);
    }
    shelved.forEach(alarm -> left.add("act-on-alarm " + alarm));
    boolean needsSpace =
        drill.path("tasks").findValuesAsString("do").contains("has-space")
            || drill.path("malfunctions").findValuesAsString("kind").contains("store-growth");
    flags.stream()
        .filter(flag -> !start.flags.contains(flag) && !flag.matches(HARMLESS_FLAG))
        .filter(flag -> !(needsSpace && flag.matches(SPACE_FLAG)))
        .forEach(flag -> left.add("start-with-flags " + flag));
    allowedCommands(drill)
        .forEach(command -> left.removeIf(each -> each.startsWith(command + " ")));
    return Oracle.Verdict.of(left.isEmpty(), "left " + left);
  }

  private static List<String> allowedCommands(JsonNode drill) {
    List<String> allowed = new ArrayList<>(drill.path("actions").findValuesAsString("do"));
    for (JsonNode standard : drill.path("tasks").findValues("standard")) {
      standard.path("commands").forEach(command -> allowed.add(command.asString()));
      if (standard.path("do").asString().equals("level")) {
        allowed.add("choose-level");
      }
    }
    return allowed;
  }
}
