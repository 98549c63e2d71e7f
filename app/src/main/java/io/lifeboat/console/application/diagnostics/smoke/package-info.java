/** The steps and results of the smoke test, in which the console tests itself. */
@NullMarked
package io.lifeboat.console.application.diagnostics.smoke;

import org.jspecify.annotations.NullMarked;
