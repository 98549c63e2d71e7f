package io.lifeboat.console.application.diagnostics.smoke;

/**
 * A result of the smoke test.
 *
 * @param step the step that was reached, or the one that failed
 * @param reached false when the test has failed
 * @param sinceStartMs the time since the start of the JVM
 * @param detail the node concerned, or details of the failure, in English; may be empty
 */
public record SmokeProgress(SmokeStep step, boolean reached, long sinceStartMs, String detail) {}
