package io.lifeboat.console.ui.policy;

import io.lifeboat.console.application.policy.DraftFault;
import io.lifeboat.console.application.policy.HealthSample;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;

/** Display names of the terms used in policies. */
final class PolicyLabels {
  private PolicyLabels() {}

  static PolicyMsg of(HealthSample sample) {
    return switch (sample) {
      case HEALTHY -> PolicyMsg.SAMPLE_HEALTHY;
      case WITHOUT_QUORUM -> PolicyMsg.SAMPLE_WITHOUT_QUORUM;
      case WITHOUT_LEADER -> PolicyMsg.SAMPLE_WITHOUT_LEADER;
      case OVERLOADED -> PolicyMsg.SAMPLE_OVERLOADED;
      case DAMAGED -> PolicyMsg.SAMPLE_DAMAGED;
      case DISK_FULL -> PolicyMsg.SAMPLE_DISK_FULL;
      case NO_SAMPLES -> PolicyMsg.SAMPLE_NO_SAMPLES;
    };
  }

  static Text of(DraftFault fault) {
    return fault.line() > 0
        ? Text.of(PolicyMsg.FAULT_AT, fault.line(), fault.kind(), fault.message())
        : Text.of(PolicyMsg.FAULT_WITHOUT_LINE, fault.kind(), fault.message());
  }
}
