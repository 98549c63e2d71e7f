/** Runs a drill on a cluster: its clock, its malfunctions and its tasks. */
@NullMarked
package io.lifeboat.console.application.training.drill.play;

import org.jspecify.annotations.NullMarked;
