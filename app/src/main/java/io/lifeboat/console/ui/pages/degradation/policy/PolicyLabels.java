package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.console.application.policy.DraftFault;
import io.lifeboat.console.application.policy.HealthSample;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;

/** Display names of the terms used in policies. */
final class PolicyLabels {
  private static final KeysByName<HealthSample> SAMPLES =
      KeysByName.of(HealthSample.class, PolicyMsg.class, "sample-*");

  private PolicyLabels() {}

  static MessageKey of(HealthSample sample) {
    return SAMPLES.key(sample);
  }

  static Text of(DraftFault fault) {
    return fault.line() > 0
        ? Text.of(PolicyMsg.FAULT_AT, fault.line(), fault.kind(), fault.message())
        : Text.of(PolicyMsg.FAULT_WITHOUT_LINE, fault.kind(), fault.message());
  }

  /** With a shop's load, a class has the name that the customer's cards give it. */
  static Text of(RequestClass request, boolean isShop) {
    return CustomerExperience.nameOf(request)
        .filter(_ -> isShop)
        .orElseGet(() ->
            Text.of(
                PolicyMsg.REQUEST_CLASS,
                DegradationFormatter.heading(request.kind()),
                DegradationFormatter.heading(request.priority())));
  }
}
