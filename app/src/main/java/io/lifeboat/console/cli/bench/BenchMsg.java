package io.lifeboat.console.cli.bench;

import io.lifeboat.console.application.text.MessageKey;

/** Messages of {@code lifeboat bench}. */
enum BenchMsg implements MessageKey {
  ABOUT,
  CONSOLE_ABOUT,
  CONSOLE_FOOTER,
  OPTION_SECONDS,
  EXIT_MEASURED,
  RUNNING,
  HEAD_WINDOW,
  HEAD_CORE,
  HEAD_RENDERER,
  HEAD_SCENE,
  HEAD_CONSOLE,
  HEAD_CLUSTER,
  HEAD_MACHINE,
  HEAD_PULSES,
  HEAD_RESIDENT,
  MINIMISED,
  PERCENT,
  COUNT,
  NOT_KNOWN,
  START,
  UNCAUSED,
  LOAD,
  AGE_ABOUT,
  AGE_FOOTER,
  AGE_RUNNING,
  AGE_INCOMPLETE,
  OPTION_WRITES,
  OPTION_RATE,
  EXIT_INCOMPLETE,
  HEAD_WRITES,
  HEAD_FAILOVER,
  HEAD_AFTER_DETECTION,
  HEAD_TERMS,
  HEAD_RESTART,
  HEAD_CLUSTER_RESTART,
  HEAD_HEAP,
  HEAD_DISK,
  HEAD_THREADS,
  HEAD_OPEN_FILES,
  HEAD_RECORDING,
  WHOLE;

  @Override
  public String bundle() {
    return "bench";
  }
}
