package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;
import java.util.List;
import org.graalvm.polyglot.Value;

/** A policy in Python that passed the gate, in its host. */
final class PythonPolicy implements Policy {
  private final PolicySource source;
  private final PythonRuntime runtime;
  private final PythonHost host;
  private final Value decide;
  private final boolean ownsHost;
  private volatile Budget budget = Budget.LOADING;

  /**
   * @param ownsHost whether closing the policy closes the host
   */
  PythonPolicy(
      PolicySource source, PythonRuntime runtime, PythonHost host, Value decide, boolean ownsHost) {
    this.source = source;
    this.runtime = runtime;
    this.host = host;
    this.decide = decide;
    this.ownsHost = ownsHost;
  }

  /** Switches to the budget for warmed-up code. */
  void markWarmedUp() {
    budget = Budget.DECISION;
  }

  @Override
  public PolicySource source() {
    return source;
  }

  @Override
  public Treatment decide(RequestClass request, Health health) throws PolicyFaultException {
    String word = evaluate(request, health);
    return VerdictParser.parse(word, request)
        .orElseThrow(() ->
            new PolicyFaultException(
                PolicyFault.of(
                    source,
                    line(source),
                    PolicyFault.Kind.BAD_VERDICT,
                    VerdictParser.invalidVerdictMessage(
                        "decide returned " + VerdictParser.quote(word)))));
  }

  /**
   * The line on which the function starts. The gate allows exactly one such definition, without
   * indentation.
   */
  private static int line(PolicySource source) {
    List<String> lines = source.text().lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith("def decide")) {
        return i + 1;
      }
    }
    return 0;
  }

  private String evaluate(RequestClass request, Health health) throws PolicyFaultException {
    try {
      return host.evaluatePolicy(source, decide, request, health, budget);
    } finally {
      if (host.isAbandoned()) {
        runtime.quarantine(source);
      }
    }
  }

  @Override
  public void close() {
    if (ownsHost) {
      host.close();
    }
  }
}
