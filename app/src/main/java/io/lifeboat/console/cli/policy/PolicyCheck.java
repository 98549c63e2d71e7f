package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of checking a policy without a cluster: its errors, warnings and decisions. */
public final class PolicyCheck {
  private static final List<SampleHealth> SHOWN =
      List.of(SampleHealth.HEALTHY, SampleHealth.WITHOUT_QUORUM, SampleHealth.OVERLOADED);

  private final PolicySource source;
  private final Map<String, Map<String, Map<String, String>>> tables = new LinkedHashMap<>();
  private PolicyReview review;
  private @Nullable DecisionCost cost;

  private PolicyCheck(PolicySource source, boolean timed) {
    this.source = source;
    ScriptEngines engines = new ScriptEngines();
    review = engines.review(source);
    if (review.errors().isEmpty()) {
      try (Policy policy = engines.load(source)) {
        for (SampleHealth sample : SHOWN) {
          tables.put(sample.name(), decisionNames(PolicyTable.of(policy, sample.health())));
        }
        cost = timed ? DecisionCost.measure(policy) : null;
      } catch (PolicyFaultException e) {
        review = new PolicyReview(List.of(e.locatedIn(source)), review.warnings());
      }
    }
  }

  /** A policy in a file, or one that comes with Lifeboat. */
  public static PolicySource source(String requested) throws UserErrorException {
    return PolicyFinder.find(requested);
  }

  public static PolicyCheck of(PolicySource source) {
    return new PolicyCheck(source, false);
  }

  /** Also measures the time of a decision. */
  public static PolicyCheck timed(PolicySource source) {
    return new PolicyCheck(source, true);
  }

  /** Prints the warnings of a policy that is about to run. The shipped ones have none. */
  public static void printWarnings(
      PolicySource source, String file, PrintWriter out, Messages messages) {
    if (!BuiltInPolicies.find(source.fileName()).equals(Optional.of(source))) {
      PolicyReview warnings =
          new PolicyReview(List.of(), new ScriptEngines().review(source).warnings());
      new PolicyCheckTable(out, messages).printProblems(file, source, warnings);
    }
  }

  /** Whether the policy itself has an error. */
  public boolean hasErrors() {
    return faults().stream().anyMatch(fault -> fault.kind() != PolicyFault.Kind.ENGINE);
  }

  /** Whether only the engine failed, so that the policy was not checked. */
  public boolean isNotKnown() {
    return !faults().isEmpty() && !hasErrors();
  }

  /** Prints the errors, the warnings, a summary and the decisions. */
  public void print(String file, PrintWriter out, Messages messages) {
    printProblems(file, out, messages);
    new PolicyCheckTable(out, messages).print(report(file, messages));
  }

  /** Prints only the errors and the warnings. */
  public void printProblems(String file, PrintWriter out, Messages messages) {
    new PolicyCheckTable(out, messages).printProblems(file, source, review);
  }

  private List<PolicyFault> faults() {
    return review.faults();
  }

  PolicyReport report(String file, Messages messages) {
    return new PolicyReport(
        file,
        source.language(),
        source.text().getBytes(StandardCharsets.UTF_8).length,
        source.sha256(),
        review.errors().isEmpty(),
        review.errors().stream().map(PolicyReport.Fault::of).toList(),
        review.warnings().stream()
            .map(each -> PolicyReport.Warning.of(each, source, messages))
            .toList(),
        tables,
        cost);
  }

  private static Map<String, Map<String, String>> decisionNames(PolicyTable table) {
    Map<String, Map<String, String>> words = new LinkedHashMap<>();
    table
        .treatments()
        .forEach((request, treatment) ->
            words
                .computeIfAbsent(request.kind().name(), kind -> new LinkedHashMap<>())
                .put(request.priority().name(), treatment.name()));
    return words;
  }
}
