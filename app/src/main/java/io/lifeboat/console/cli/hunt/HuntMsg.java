package io.lifeboat.console.cli.hunt;

import io.lifeboat.console.application.text.MessageKey;

/** Messages of {@code lifeboat hunt}. */
enum HuntMsg implements MessageKey {
  ABOUT,
  FOOTER,
  OPTION_MINUTES,
  OPTION_RUNS,
  OPTION_SEED,
  OPTION_ALGORITHM,
  OPTION_NODES,
  OPTION_OFF,
  OPTION_OUT,
  OPTION_VERBOSE,
  EXIT_NOTHING,
  EXIT_FOUND,
  EXIT_NOT_KNOWN,
  GUARD_NOT_OFFERED,
  UNKNOWN_GUARD,
  NOT_A_FOLDER,
  HEADLINE,
  MINUTES,
  RUNS,
  EITHER,
  GUARDS_ON,
  GUARDS_OFF,
  PROGRESS,
  PROGRESS_SHRINKING,
  UNDECIDED,
  FOUND,
  FOUND_AGAIN,
  FINISHED,
  CHECK_BROKEN,
  STACK_TRACE,
  STACK_TRACE_PLAIN,
  ENDLESS_COMMAND,
  STEPS,
  REPRODUCED,
  NOT_REPRODUCED_YET,
  RUN_IT,
  OPEN_IT,
  SUMMARY,
  NOTHING_FOUND,
  TOO_FEW_VERDICTS,
  FINDINGS,
  INTERRUPTED;

  @Override
  public String bundle() {
    return "hunt";
  }
}
