/**
 * The trainee's window on another machine: both ends of its connection to the instructor's console.
 */
@NullMarked
package io.lifeboat.console.application.training.join;

import org.jspecify.annotations.NullMarked;
