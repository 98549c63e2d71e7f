package io.lifeboat.console.application.classroom;

import java.time.Duration;

/**
 * What the instructor's console accepts.
 *
 * @param strangers connections that have not shown the secret yet; each may guess once
 * @param penalty how long a wrong guess waits for its answer
 * @param pace the shortest time between two reports of one trainee
 * @param timeout how long one message may take
 */
record ClassLimits(
    int trainees,
    int strangers,
    int strangersPerAddress,
    long bytesPerTrainee,
    int recordingsPerTrainee,
    Duration penalty,
    Duration pace,
    Duration timeout) {
  static final ClassLimits DEFAULT =
      new ClassLimits(
          ClassServer.MAX_TRAINEES,
          32,
          8,
          512L * 1024 * 1024,
          200,
          Duration.ofSeconds(1),
          Duration.ofMillis(100),
          Duration.ofSeconds(10));
}
