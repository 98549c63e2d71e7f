package io.lifeboat.console.application.training.drill;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceView;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.training.drill.Checklist.Finding;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;

/** Checks how many more failures the cluster tolerates. */
final class MarginCheck {
  private MarginCheck() {}

  static Finding of(DrillProgress course, ConsoleState state) {
    ServiceView service = state.service();
    if (!service.marginKnown()) {
      return Finding.notChecked(ChecklistMsg.MARGIN_NOT_KNOWN);
    }
    int wanted = course.left().wantedMargin();
    if (service.margin() >= wanted) {
      return Finding.met(ChecklistMsg.MEMBERS_WORKING, service.available(), service.voters());
    }
    Finding open =
        service.available() == service.voters()
            ? Finding.open(ChecklistMsg.MEMBERS_TOO_FEW, service.voters(), 2 * wanted + 1)
            : Finding.open(ChecklistMsg.MEMBERS_MISSING, service.available(), service.voters());
    return open.askedIf(
        course.asksForRecovery() || service.margin() < course.left().struckMargin());
  }
}
