package io.lifeboat.console.ui.workload;

import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ClientView;
import io.lifeboat.console.application.state.ConsoleState;

/** The load and its results. */
record WorkloadViewModel(WorkloadSettings settings, boolean counted, ClientView client) {

  static WorkloadViewModel of(ConsoleState state) {

    return new WorkloadViewModel(
        state.workload(), !state.client().equals(ClientView.NONE), state.client());
  }
}
