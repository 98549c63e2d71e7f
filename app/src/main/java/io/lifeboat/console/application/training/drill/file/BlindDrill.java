package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.console.application.files.BuiltInFile;

/** The random faults that a trainee on call may get. */
public final class BlindDrill {

  private BlindDrill() {}

  /** One or two malfunctions of many kinds. */
  public static Drill drill() {
    return BuiltInFile.read("drills/blind", "blind.json", DrillParser::read);
  }
}
