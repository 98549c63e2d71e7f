package io.lifeboat.console.ui.side.load;

import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ClientRates;
import io.lifeboat.console.application.state.ConsoleState;

/** The load and its results. */
record WorkloadViewModel(WorkloadSettings settings, boolean counted, ClientRates client) {

  static WorkloadViewModel of(ConsoleState state) {

    return new WorkloadViewModel(
        state.workload(), !state.client().equals(ClientRates.NONE), state.client());
  }
}
