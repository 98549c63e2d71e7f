package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of checking a policy without a cluster: its errors, warnings and decisions. */
public final class PolicyCheck {
  private static final List<SampleHealth> SHOWN =
      List.of(SampleHealth.HEALTHY, SampleHealth.WITHOUT_QUORUM);

  private final PolicySource source;
  private final Map<String, Map<String, Map<String, String>>> tables = new LinkedHashMap<>();
  private List<PolicyFault> faults;
  private @Nullable DecisionCost cost;

  /**
   * The JSON report.
   *
   * @param tables by the sample's name, then by kind, then by priority
   */
  record Report(
      String file,
      PolicyLanguage language,
      int bytes,
      String sha256,
      boolean sound,
      List<PolicyFault> faults,
      Map<String, Map<String, Map<String, String>>> tables,
      @Nullable DecisionCost cost) {
    Report {
      faults = List.copyOf(faults);
    }
  }

  private PolicyCheck(PolicySource source, boolean timed) {
    this.source = source;
    ScriptEngines engines = new ScriptEngines();
    faults = engines.check(source);
    if (faults.isEmpty()) {
      try (Policy policy = engines.load(source)) {
        for (SampleHealth sample : SHOWN) {
          tables.put(sample.name(), decisionNames(PolicyTable.of(policy, sample.health())));
        }
        cost = timed ? DecisionCost.measure(policy) : null;
      } catch (PolicyFaultException e) {
        faults = List.of(e.fault());
      }
    }
  }

  /** A policy in a file, or one that comes with Lifeboat. */
  public static PolicySource source(String asked) throws UserErrorException {
    return PolicyFinder.find(asked);
  }

  public static PolicyCheck of(PolicySource source) {
    return new PolicyCheck(source, false);
  }

  /** Also measures the time of a decision, which takes up to a second. */
  public static PolicyCheck timed(PolicySource source) {
    return new PolicyCheck(source, true);
  }

  /** Prints the warnings of a policy that is about to run, without evaluating it. */
  public static void printWarnings(
      PolicySource source, String file, PrintWriter out, Messages messages) {}

  /** Whether the policy itself has an error. */
  public boolean hasErrors() {
    return faults.stream().anyMatch(fault -> fault.kind() != PolicyFault.Kind.ENGINE);
  }

  /** Whether only the engine failed, so that the policy was not checked. */
  public boolean isNotKnown() {
    return !faults.isEmpty() && !hasErrors();
  }

  /** Prints the errors, the warnings, a summary and the decisions. */
  public void print(String file, PrintWriter out, Messages messages) {
    printProblems(file, out, messages);
    new PolicyCheckTable(out, messages).print(report(file));
  }

  /** Prints only the errors and the warnings. */
  public void printProblems(String file, PrintWriter out, Messages messages) {
    PolicyCheckTable table = new PolicyCheckTable(out, messages);
    faults.forEach(fault -> table.print(file, fault));
  }

  Report report(String file) {
    int bytes = source.text().getBytes(StandardCharsets.UTF_8).length;
    return new Report(
        file, source.language(), bytes, source.sha256(), faults.isEmpty(), faults, tables, cost);
  }

  private static Map<String, Map<String, String>> decisionNames(PolicyTable table) {
    Map<String, Map<String, String>> words = new LinkedHashMap<>();
    table
        .treatments()
        .forEach(
            (request, treatment) ->
                words
                    .computeIfAbsent(request.kind().name(), kind -> new LinkedHashMap<>())
                    .put(request.priority().name(), treatment.name()));
    return words;
  }
}
