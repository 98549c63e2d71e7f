/** Plays a drill for its author: once doing nothing, and once with the steps that solve it. */
@NullMarked
package io.lifeboat.console.application.training.rehearsal;

import org.jspecify.annotations.NullMarked;
