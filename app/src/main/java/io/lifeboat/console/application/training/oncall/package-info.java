/** Draws a case for a trainee on call, and turns it into an ordinary drill. */
@NullMarked
package io.lifeboat.console.application.training.oncall;

import org.jspecify.annotations.NullMarked;
