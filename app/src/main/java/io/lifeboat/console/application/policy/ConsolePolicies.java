package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.HealthSnapshot;
import io.lifeboat.console.application.state.DegradationState.PolicyState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects the policy editor with the cluster: measurements and the active policy. */
public record ConsolePolicies(Supplier<ConsoleState> latest, CommandService commands)
    implements Measurements, PolicyActivation {
  /** The name for a policy that no operator activated. */
  private static final String FROM_THE_START = "–";

  @Override
  public Optional<Health> current() {
    return Optional.ofNullable(latest.get().degradation().health().latest());
  }

  @Override
  public List<HealthSnapshot> recorded() {
    return latest.get().degradation().health().recent();
  }

  /** The active policy according to the facts. */
  public Optional<PolicyVersion> active() {
    PolicyState policy = latest.get().degradation().policy();
    PolicySource source = policy.source();
    Long since = policy.sinceMillis();
    if (source == null || since == null) {
      return Optional.empty();
    }
    String by = policy.by();
    return Optional.of(
        new PolicyVersion(
            Draft.of(source), Instant.ofEpochMilli(since), by == null ? FROM_THE_START : by));
  }

  @Override
  public void activate(PolicySource source) {
    commands.submit(new SwitchCommand.ActivatePolicy(source, OperatorName.current()));
  }
}
