package io.lifeboat.console.cli.installation;

import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.cli.common.CliMsg;

/** The items that {@code doctor} reports, in order. JSON uses these names in lower case. */
enum DoctorItem {
  LIFEBOAT,
  JDK,
  JAVAFX,
  ATOMIX,
  PACKAGED,
  START_CACHE,
  OPERATING_SYSTEM,
  DISTRIBUTION,
  LOCALE,
  ENCODING,
  DISPLAY,
  SESSION,
  LIBRARIES_MISSING,
  FONT_FAMILIES,
  CHINESE_FONT,
  PROCESSORS,
  LOAD,
  MEMORY,
  MEMORY_FREE,
  HEAP_LIMIT,
  JVM_OPTIONS_SET,
  PORTS,
  CONFIG,
  DATA,
  LOGS,
  CACHE,
  TEMPORARY,
  ERROR_CODES;

  private static final KeysByName<DoctorItem> LABELS =
      KeysByName.of(DoctorItem.class, CliMsg.class, "doctor-*");

  MessageKey label() {
    return LABELS.key(this);
  }
}
