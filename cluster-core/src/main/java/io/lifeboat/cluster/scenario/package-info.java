/**
 * Scenario files and their runner. The format is documented in docs/reference/scenarios.md. Steps
 * are derived from {@code CommandType}. A new check is a line in {@code Checks}.
 */
@NullMarked
package io.lifeboat.cluster.scenario;

import org.jspecify.annotations.NullMarked;
