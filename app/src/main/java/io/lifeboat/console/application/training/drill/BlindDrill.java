package io.lifeboat.console.application.training.drill;

import io.lifeboat.console.application.files.BuiltInFile;

/**
 * A drill for a person who trains alone: the seed chooses the malfunctions, so they are a surprise.
 */
public final class BlindDrill {

  private BlindDrill() {}

  /** One or two malfunctions of many kinds. */
  public static Drill drill() {
    return BuiltInFile.read("drills/blind", "blind.json", DrillParser::read);
  }
}
