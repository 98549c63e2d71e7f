package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.degradation.policy.LocatedFault;
import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.console.application.policy.WarningTexts;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON report of {@code policy check}.
 *
 * @param tables by the sample's name, then by kind, then by priority
 */
record PolicyReport(
    String file,
    PolicyLanguage language,
    int bytes,
    String sha256,
    boolean sound,
    List<Fault> faults,
    List<Warning> warnings,
    Map<String, Map<String, Map<String, String>>> tables,
    @Nullable DecisionCost cost) {
  PolicyReport {
    faults = List.copyOf(faults);
    warnings = List.copyOf(warnings);
  }

  record Fault(
      String policy, int line, int column, PolicyFault.Kind kind, String message, String text) {
    static Fault of(LocatedFault error) {
      PolicyFault fault = error.fault();
      return new Fault(
          fault.policy(),
          fault.line(),
          error.column(),
          fault.kind(),
          fault.message(),
          fault.text());
    }
  }

  record Warning(int line, int column, PolicyWarning.Kind kind, String message, String text) {
    static Warning of(PolicyWarning warning, PolicySource source, Messages messages) {
      return new Warning(
          warning.line(),
          warning.column(),
          warning.kind(),
          messages.format(WarningTexts.of(warning)),
          source.line(warning.line()).strip());
    }
  }
}
