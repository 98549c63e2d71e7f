package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.LocatedFault;
import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import java.util.ArrayList;
import java.util.List;

/** Combines what the syntax tree and the dry run show, so that each mistake is reported once. */
final class ReviewBuilder {
  private static final int MAX_WARNINGS = 50;

  private final PolicySource source;
  private final List<Usage> usages;
  private final List<LocatedFault> errors = new ArrayList<>();
  private final List<PolicyWarning> warnings = new ArrayList<>();

  ReviewBuilder(PolicySource source, List<Usage> usages) {
    this.source = source;
    this.usages = new ArrayList<>(usages);
  }

  void addError(LocatedFault error) {
    errors.add(error);
  }

  void addWarning(PolicyWarning warning) {
    warnings.add(warning);
  }

  /** Adds a fault of the dry run. The usage that caused it gives the column, and no warning. */
  void addFault(PolicyFault fault) {
    Usage cause = usages.stream().filter(usage -> causes(usage, fault)).findFirst().orElse(null);
    if (cause == null) {
      errors.add(LocatedFault.atStartOfLine(source, fault));
      return;
    }
    usages.remove(cause);
    PolicyFault atCause = PolicyFault.of(source, cause.line(), fault.kind(), fault.message());
    errors.add(new LocatedFault(atCause, cause.column()));
  }

  private boolean causes(Usage usage, PolicyFault fault) {
    boolean isOnLine = usage.line() == fault.line();
    return switch (usage.kind()) {
      case UNKNOWN_NAME -> isOnLine && mentions(fault, usage.subject());
      // Python does not say which of its statements returned.
      case RESULT ->
          fault.kind() == PolicyFault.Kind.BAD_VERDICT
              && (isOnLine || source.language() == PolicyLanguage.PYTHON)
              && mentions(fault, usage.value().toString());
      default -> false;
    };
  }

  private static boolean mentions(PolicyFault fault, String word) {
    return fault.message().contains(VerdictParser.quote(word));
  }

  PolicyReview build() {
    List<PolicyWarning> all = new ArrayList<>(warnings);
    usages.forEach(usage -> WarningRules.judge(source.language(), usage).ifPresent(all::add));
    return new PolicyReview(errors, all.stream().distinct().limit(MAX_WARNINGS).toList());
  }
}
