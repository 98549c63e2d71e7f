/**
 * Scenario files and their runner. The format is documented in docs/reference/scenarios.md. A new
 * kind of step is a line in {@code StepKinds}, a new check a line in {@code Checks}.
 */
@NullMarked
package io.lifeboat.cluster.scenario;

import org.jspecify.annotations.NullMarked;
