/** Connects each engine to the console. */
@NullMarked
package io.lifeboat.console.application.engine.wiring;

import org.jspecify.annotations.NullMarked;
