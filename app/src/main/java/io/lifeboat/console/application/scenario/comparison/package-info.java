/** Runs a scenario with clusters of different tolerance, and shows the results side by side. */
@NullMarked
package io.lifeboat.console.application.scenario.comparison;

import org.jspecify.annotations.NullMarked;
