/** A drill in a terminal: its pages, and the answers to {@code lifeboat task}. */
@NullMarked
package io.lifeboat.console.application.training.drill.task;

import org.jspecify.annotations.NullMarked;
