/** Automatic demonstrations on the console's cluster. */
@NullMarked
package io.lifeboat.console.application.training.demo;

import org.jspecify.annotations.NullMarked;
