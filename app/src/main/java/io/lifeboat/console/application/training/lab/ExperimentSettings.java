package io.lifeboat.console.application.training.lab;

import java.util.List;

/**
 * The settings of an experiment.
 *
 * @param bytes the data to damage, in hexadecimal digits
 * @param others data that a misdirected write may put there; if empty, random bytes
 * @param burstBits the length of a burst; ignored for other errors
 * @param seed equal seeds produce equal errors
 */
public record ExperimentSettings(
    String bytes, List<String> others, LabError error, int burstBits, long trials, long seed) {
  public ExperimentSettings {
    others = List.copyOf(others);
  }
}
