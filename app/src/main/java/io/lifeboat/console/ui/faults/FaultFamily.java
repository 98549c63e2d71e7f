package io.lifeboat.console.ui.faults;

import io.lifeboat.console.application.text.NemesisMsg;
import java.util.List;
import java.util.stream.Stream;

/** The categories of injectable faults. */
enum FaultFamily {
  PROCESSES(NemesisMsg.FAMILY_PROCESSES),
  LINKS(NemesisMsg.FAMILY_LINKS),
  LEADERSHIP(NemesisMsg.FAMILY_LEADERSHIP),
  MEMBERSHIP(NemesisMsg.FAMILY_MEMBERSHIP),
  LOAD(NemesisMsg.FAMILY_LOAD),
  DATA(NemesisMsg.FAMILY_DATA);

  private final NemesisMsg message;

  FaultFamily(NemesisMsg message) {
    this.message = message;
  }

  NemesisMsg message() {
    return message;
  }

  /** The fault types in this family, in display order. */
  List<FaultType> types() {
    return Stream.of(FaultType.values()).filter(type -> type.family() == this).toList();
  }
}
