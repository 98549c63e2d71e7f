/**
 * Exercises with an instructor, who sees everything and injects faults, and a trainee, who sees
 * what an operator sees. Also the checkpoints to which they can return.
 */
@NullMarked
package io.lifeboat.console.application.training.instructor;

import org.jspecify.annotations.NullMarked;
