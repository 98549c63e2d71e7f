/**
 * Failures that really happened. One file gives a card, a drill, a scenario and a demonstration.
 */
@NullMarked
package io.lifeboat.console.application.training.incident;

import org.jspecify.annotations.NullMarked;
